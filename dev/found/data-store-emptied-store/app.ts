import { Store } from 'data-store';

const store = new Store({ path: 'store.json' });

export function set(key: string, value: string): void {
  store.set(key, value);
}

/** What the next start of the program would find. */
export const get = (key: string): unknown => new Store({ path: 'store.json' }).get(key);
