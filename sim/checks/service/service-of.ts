import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';
import type { Outage } from '../../runs/results/outage.ts';
import type { ServedOperations, ServiceLevel, WorstClients } from '../../runs/results/service-level.ts';
import { lengthOf, outagesIn } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';
import { faultBefore } from './outage-fault.ts';
import { slowestRecovery } from './recoveries.ts';

/** The minimum length of an outage. A shorter period without service may be just one slow response. */
const MIN_OUTAGE = SECOND;

/**
 * Computes the service level from the clients' waits, or returns null if there are none. `end` is the time up
 * to which the run is known.
 */
export function serviceOf(
  waits: readonly ClientWait[],
  end: Micros,
  name: (client: NodeIndex) => string,
  faults: readonly FaultPeriod[] = [],
): ServiceLevel | null {
  if (waits.length === 0) return null;
  const clients = new Map<string, ClientWait[]>();
  for (const wait of waits.toSorted((a, b) => a.client - b.client)) {
    const ownWaits = clients.get(name(wait.client));
    if (ownWaits === undefined) clients.set(name(wait.client), [wait]);
    else ownWaits.push(wait);
  }
  const all = servedOf(waits);
  const [reads, writes] = ['read', 'write'].map((kind) => waits.filter(({ what }) => what === kind));
  const outages = outagesOf(waits, end, faults);
  const longest = longestOf(outages);
  const recovery = slowestRecovery(waits, end, faults, outages.at(-1));
  const worst = all.p99 === undefined ? null : worstOf(clients, all.p99);
  const [slowest] = waits.filter(({ isServed }) => isServed).sort((a, b) => lengthOf(b) - lengthOf(a));
  return {
    ...all,
    ...(reads?.[0] && { reads: servedOf(reads) }),
    ...(writes?.[0] && { writes: servedOf(writes) }),
    ...(longest && { outages: { times: outages.length, longest, all: outages } }),
    ...(recovery && { recovery }),
    ...(worst && { worst }),
    ...(slowest && {
      slowest: { client: name(slowest.client), from: slowest.from, took: lengthOf(slowest) },
    }),
    ...(clients.size > 1 && {
      clients: [...clients].map(([client, ownWaits]) => ({ client, ...servedOf(ownWaits) })),
    }),
  };
}

/** Returns the outages of a run in order, each with the fault that preceded it. */
export function outagesOf(
  waits: readonly ClientWait[],
  end: Micros,
  faults: readonly FaultPeriod[],
): readonly Outage[] {
  return outagesIn(waits, end)
    .filter((span) => lengthOf(span) >= MIN_OUTAGE)
    .map((span) => {
      const fault = faultBefore(span, faults, waits);
      return { from: span.from, length: lengthOf(span), ...(fault && { fault }) };
    });
}

/** Returns the longest outage. Of equally long ones, it returns the first. */
export function longestOf(outages: readonly Outage[]): Outage | undefined {
  return outages.toSorted((a, b) => b.length - a.length)[0];
}

function servedOf(waits: readonly ClientWait[]): ServedOperations {
  const took = Float64Array.from(
    waits.filter(({ isServed }) => isServed),
    lengthOf,
  ).sort();
  const all = { asked: waits.length, served: took.length };
  const p50 = took[Math.ceil(took.length / 2) - 1];
  const p99 = took[Math.ceil(0.99 * took.length) - 1];
  return p50 === undefined || p99 === undefined ? all : { ...all, p50, p99 };
}

/**
 * Returns the client with the largest share of requests that were not served `within` the given time, or null
 * if all clients got the same service.
 */
function worstOf(clients: ReadonlyMap<string, readonly ClientWait[]>, within: Micros): WorstClients | null {
  const late = (waits: readonly ClientWait[]): number =>
    waits.filter((wait) => !wait.isServed || lengthOf(wait) > within).length / waits.length;
  const [worst, ...others] = [...clients].sort(([, a], [, b]) => late(b) - late(a));
  if (worst === undefined || others.length === 0) return null;
  const level = { late: late(worst[1]), lateOfOthers: late(others.flatMap(([, waits]) => waits)) };
  return level.late === level.lateOfOthers ? null : { clients: [worst[0]], within, ...level };
}
