import { promisify } from 'node:util';
import session from 'express-session';
import fileStore from 'session-file-store';

const store = new (fileStore(session))({ path: 'sessions', retries: 0 });
const cookie = { originalMaxAge: null };
const save = promisify(store.set.bind(store));

/** One request changes the session, while another of the same user only keeps it alive. */
export async function set(key: string, value: string): Promise<void> {
  const changed = { cookie, value };
  store.touch?.(key, { cookie }, () => undefined);
  await save(key, changed);
}

export const get = promisify(store.get.bind(store));
