import { KeyvFile } from 'keyv-file';

const open = () => new KeyvFile({ filename: 'store.json' });
const store = open();

export const set = (key: string, value: string): Promise<unknown> => store.set(key, value);
/** What the next start of the program would find. */
export const get = (key: string): Promise<unknown> => open().get(key);
