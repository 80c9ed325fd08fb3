import { promisify } from 'node:util';
import nconf from 'nconf';

nconf.file('config.json');
const save = promisify(nconf.save.bind(nconf));

export async function set(key: string, value: string): Promise<void> {
  nconf.set(key, value);
  await save();
}

/** What the next start of the program would find. */
export const get = (key: string): unknown => new nconf.Provider().file('config.json').get(key);
