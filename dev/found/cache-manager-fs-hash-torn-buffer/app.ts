import { DiskStore } from 'cache-manager-fs-hash';
import { always } from 'lockstep/assert';

const store = new DiskStore({ path: 'cache' });

/** Another request asks for the entry meanwhile. */
export async function set(key: string, value: string): Promise<void> {
  await Promise.all([store.set(key, Buffer.from(value.padEnd(2000))), get(key)]);
}

/** Reads twenty times in a row, as for an entry that is in demand. */
export async function get(key: string): Promise<string | undefined> {
  let found: Buffer | undefined;
  for (let count = 0; count < 20; count += 1) {
    found = (await store.get(key)) as Buffer | undefined;
    always('a buffer that is read was stored', found?.includes(0) !== true, { key });
  }
  return found?.toString().trim();
}
