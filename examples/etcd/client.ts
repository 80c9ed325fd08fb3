import { always, operation } from 'lockstep/assert';
import { call, encode, valueOf } from './gateway.ts';
import type { EtcdResponse } from './gateway.ts';
import { follow, recordChange } from './watch.ts';
import type { WatchOptions } from './watch.ts';

/** The highest revision that a response has had. */
let latest = 1;

/** Makes a linearizable call, whose revision cannot be older than one that this client has seen before. */
async function ordered(path: string, body: object): Promise<EtcdResponse & { readonly revision: number }> {
  const before = latest;
  const response = await call(path, body);
  const revision = Number(response.header.revision);
  always('the revision never decreases', revision >= before, { before, revision });
  latest = Math.max(latest, revision);
  return { ...response, revision };
}

/** Writes a value. After an error, the write may still take effect, so its operation stays open. */
export async function put(key: string, value: string): Promise<void> {
  const write = operation({ kind: 'put', key, value });
  const { revision } = await ordered('kv/put', { key: encode(key), value: encode(value) });
  write.ok(null);
  recordChange(revision, key, value);
}

/** Deletes a key. For the model, that writes null. */
export async function remove(key: string): Promise<void> {
  const write = operation({ kind: 'put', key, value: null });
  await ordered('kv/deleterange', { key: encode(key) });
  write.ok(null);
}

/** Reads a value, which is null for a key that has none. */
export async function get(key: string): Promise<string | null> {
  const read = operation({ kind: 'get', key });
  const { kvs = [] } = await ordered('kv/range', { key: encode(key) }).catch((error: unknown) => {
    read.fail();
    throw error;
  });
  read.ok(valueOf(kvs[0]));
  return valueOf(kvs[0]);
}

/** Starts a watch at a revision near the latest one that this client knows, in the past or in the future. */
export function watch(offset: number, options: WatchOptions): void {
  // The first write makes revision 2.
  void follow(Math.max(2, latest + offset), options);
}

/** Discards the history before the current revision. */
export async function compact(): Promise<void> {
  const { revision } = await ordered('kv/range', { key: encode('key') });
  await call('kv/compaction', { revision }).catch((error: unknown) => {
    if (!String(error).includes('has been compacted')) throw error;
  });
}

/** Makes one member rewrite its database file. */
export async function defragment(): Promise<void> {
  await call('maintenance/defragment', {});
}
