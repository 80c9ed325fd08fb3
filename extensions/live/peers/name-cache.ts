import { lookup } from 'node:dns';
import type { LookupFunction } from 'node:net';

type Respond = Parameters<LookupFunction>[2];

/** The minimum time between two lookups of one name, in milliseconds. */
const REFRESH_MS = 1_000;

/**
 * Returns a resolver for the repeated attempts to reach one host. It has at most one lookup in progress, and uses the
 * last result meanwhile. A name server that cannot be reached takes seconds to fail, and would otherwise occupy the
 * threads that also sync the disk, and delay the first attempts after an outage.
 */
export function cachingLookup(resolve: LookupFunction = lookup): LookupFunction {
  let last: Parameters<Respond> | null = null;
  let waiting: Respond[] | null = null;
  let startedAt = -Infinity;
  return (host, options, respond) => {
    const known = last;
    const isDue = waiting === null && (known === null || performance.now() - startedAt >= REFRESH_MS);
    if (isDue) {
      startedAt = performance.now();
      waiting = [];
    }
    if (known === null) waiting?.push(respond);
    else process.nextTick(respond, ...known);
    if (!isDue) return;
    resolve(host, options, (...result) => {
      const [error] = result;
      if (error?.code !== 'EAI_AGAIN') last = error === null ? result : null;
      const waiters = waiting ?? [];
      waiting = null;
      for (const each of waiters) each(...result);
    });
  };
}
