import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'lockstep/assert';
import { encode, post, valueOf } from './gateway.ts';
import type { KeyValue } from './gateway.ts';

/** How a watch is used. */
export interface WatchOptions {
  readonly seconds: number;
  /** Whether it asks to be told how far the history is complete, when it connects and then periodically. */
  readonly asksForProgress: boolean;
}

/** A message of a watch. One that has only a header is a progress notification. */
interface WatchResult {
  readonly header: { readonly revision: string };
  readonly created?: true;
  readonly canceled?: true;
  readonly compact_revision?: string;
  readonly events?: readonly { readonly kv: KeyValue }[];
}

const RECONNECT_MS = 500;

/** The change of each revision, as a response or an event has reported it. */
const changes = new Map<number, string>();

/** Checks that all responses and events agree about a revision. Each write changes one key. */
export function recordChange(revision: number, key: string, value: string | null): void {
  const change = `${key}=${value}`;
  const earlier = changes.get(revision) ?? change;
  always('a revision has one change', earlier === change, { revision, earlier, change });
  changes.set(revision, change);
}

/**
 * Watches all keys from a revision on, and checks etcd's guarantees: a watch is ordered, unique, reliable, resumable
 * and bookmarkable. After an error, it resumes on a random member.
 */
export async function follow(from: number, { seconds, asksForProgress }: WatchOptions): Promise<void> {
  const signal = AbortSignal.timeout(seconds * 1000);
  let next = from;
  while (!signal.aborted) {
    const keys = { key: encode('key'), range_end: encode('kez') };
    const create = { create_request: { ...keys, start_revision: next, progress_notify: asksForProgress } };
    try {
      const response = await post(
        'watch',
        asksForProgress ? [create, { progress_request: {} }] : [create],
        signal,
      );
      for await (const result of resultsOf(response)) next = check(result, next);
    } catch {
      // The member is down or cut off, or the time is over.
    }
    await sleep(RECONNECT_MS);
  }
}

/** Checks a message of a watch that expects the revision `next`, and returns the one that it expects afterwards. */
function check(
  { header, created, canceled, compact_revision: compacted, events }: WatchResult,
  next: number,
): number {
  // The events before a compaction are gone, and etcd says so instead of skipping them.
  if (compacted !== undefined) return Math.max(next, Number(compacted));
  if (created ?? canceled) return next;
  if (events === undefined) {
    const revision = Number(header.revision);
    always('a progress notification follows all earlier events', revision < next, { next, revision });
    always('a progress notification is not older than the watch', revision >= next - 1, { next, revision });
    return next;
  }
  let expected = next;
  for (const { kv } of events) {
    const revision = Number(kv.mod_revision);
    always('a watch skips no event', revision <= expected, { expected, revision });
    always('a watch never goes back', revision >= expected, { expected, revision });
    recordChange(revision, Buffer.from(kv.key, 'base64').toString(), valueOf(kv));
    expected = revision + 1;
  }
  return expected;
}

/** Yields the messages of a watch, one for each line of the response, until it is cancelled or fails. */
async function* resultsOf({ body }: Response): AsyncGenerator<WatchResult> {
  let partial = '';
  for await (const chunk of body ?? []) {
    const lines = (partial + Buffer.from(chunk as Uint8Array).toString()).split('\n');
    partial = lines.pop() ?? '';
    for (const line of lines) {
      const { result } = JSON.parse(line) as { readonly result?: WatchResult };
      if (result === undefined) return;
      yield result;
      if (result.canceled) return;
    }
  }
}
