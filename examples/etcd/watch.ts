import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'lockstep/assert';
import { encode, post, valueOf } from './gateway.ts';
import type { KeyValue } from './gateway.ts';

interface WatchResult {
  readonly compact_revision?: string;
  readonly events?: readonly { readonly kv: KeyValue }[];
}

/** A watch moves to another member after this long, which tests that it can be resumed. */
const WATCH_MS = 7000;

/** The change of each revision, as a response or an event has reported it. */
const changes = new Map<number, string>();

/** The revision of the next event. The first write makes revision 2, and each write changes one key. */
let next = 2;

/** Checks that all responses and events agree about a revision. */
export function recordChange(revision: number, key: string, value: string | null): void {
  const change = `${key}=${value}`;
  const earlier = changes.get(revision) ?? change;
  always('a revision has one change', earlier === change, { revision, earlier, change });
  changes.set(revision, change);
}

function handle({ compact_revision: compacted, events = [] }: WatchResult): void {
  // The events before a compaction are gone, and etcd says so instead of skipping them.
  if (compacted !== undefined) next = Math.max(next, Number(compacted));
  for (const { kv } of events) {
    const revision = Number(kv.mod_revision);
    always('a watch gets each event once and in order', revision === next, { expected: next, revision });
    recordChange(revision, Buffer.from(kv.key, 'base64').toString(), valueOf(kv));
    next = revision + 1;
  }
}

async function watchOneMember(): Promise<void> {
  const request = { create_request: { key: encode('key'), range_end: encode('kez'), start_revision: next } };
  const { body } = await post('watch', request, AbortSignal.timeout(WATCH_MS));
  let partial = '';
  for await (const chunk of body ?? []) {
    const lines = (partial + Buffer.from(chunk as Uint8Array).toString()).split('\n');
    partial = lines.pop() ?? '';
    for (const line of lines) {
      const { result } = JSON.parse(line) as { readonly result?: WatchResult };
      if (result !== undefined) handle(result);
      if (result === undefined || result.compact_revision !== undefined) return;
    }
  }
}

/** Watches all keys for good, and checks the guarantees of etcd's watches: ordered, unique, reliable and resumable. */
export async function watch(): Promise<never> {
  for (;;) {
    await watchOneMember().catch(() => undefined);
    await sleep(500);
  }
}
