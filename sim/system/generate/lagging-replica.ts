import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import { overInTime } from './generate-fault.ts';

/** The nodes, kinds of fault and time that {@link laggingReplicaFaults} can use. */
export interface LagChoices {
  /** The members that sync files to their disks. */
  readonly replicas: readonly string[];
  readonly faults: readonly FaultOption[];
  readonly chaos: Micros;
}

/** With fewer replicas, the others cannot make progress without the one that lags. */
const MIN_REPLICAS = 3;

/** The share of runs that have a lagging replica. */
const SHARE = 0.25;

/** The relative weights of the faults that make a replica lag. With a slow disk, it keeps taking new work. */
const LAGS = [
  ['diskSlow', 3],
  ['slow', 1],
  ['clog', 1],
  ['pause', 1],
] as const;

/** The faults that interrupt the other replicas. */
const INTERRUPTIONS = ['crash', 'isolate', 'pause'] as const;

/**
 * Draws all faults for some runs of a replicated system, and returns null for any other run. One replica lags, while
 * the others are interrupted several times, and have time to recover in between. The lagging replica then has work
 * from several leaders or views in progress at once. Independent faults rarely achieve that, because they overlap,
 * and so keep the others from making progress.
 */
export function laggingReplicaFaults(
  seed: number | string,
  { replicas, faults, chaos }: LagChoices,
): readonly TimedFault[] | null {
  const stream = streams(seed).stream('generate/lagging-replica');
  const lags = LAGS.filter(([kind]) => faults.includes(kind));
  const interruptions = INTERRUPTIONS.filter((kind) => faults.includes(kind));
  if (replicas.length < MIN_REPLICAS || lags.length === 0 || interruptions.length === 0) return null;
  if (chaos < SECOND || !stream.chance(SHARE)) return null;

  const [lagging = '', ...others] = stream.shuffle(replicas);
  const start = between(stream, 0, chaos / 4);
  // The protocol's timeouts are unknown, so the runs try several time scales.
  const period = chaos / stream.pick([4, 6, 8]);
  // Most runs have one kind of lag, because a second one can hold back the work that the first would delay.
  const kinds = new Set(Array.from({ length: stream.pick([1, 1, 2]) }, () => stream.weighted(lags)));
  return [
    ...[...kinds].flatMap((kind) => lagOf(stream, kind, lagging, others, { start, period, chaos })),
    ...interruptionsOf(stream, stream.pick(interruptions), others, { start, period, chaos }),
  ].toSorted((a, b) => a.at - b.at);
}

/** When the lag starts, the mean time between two interruptions, and when all faults have ended. */
interface Timing {
  readonly start: Micros;
  readonly period: Micros;
  readonly chaos: Micros;
}

/** Draws the faults of one kind that delay the work of `node` by one or more periods. */
function lagOf(
  stream: Stream,
  kind: (typeof LAGS)[number][0],
  node: string,
  others: readonly string[],
  { start, period, chaos }: Timing,
): readonly TimedFault[] {
  const left = chaos - start;
  if (kind === 'diskSlow' || kind === 'slow') {
    const latency = [0, between(stream, period, 3 * period)] as const;
    const fault: Fault = kind === 'slow' ? { kind, target: node, latency } : { kind, node, latency };
    return [{ at: start, fault: overInTime(fault, left) }];
  }
  const length = between(stream, period, left);
  if (kind === 'pause') return [{ at: start, fault: { kind, node, for: length } }];
  // The links open at different times, so that old messages of one replica follow new ones of another.
  return others.map((from) => ({
    at: start,
    fault: { kind, link: { from, to: node }, for: length - between(stream, 0, period / 8) },
  }));
}

/** Draws a fault about once in each period. It hits some or all of the nodes, because any of them may be the leader. */
function interruptionsOf(
  stream: Stream,
  kind: (typeof INTERRUPTIONS)[number],
  nodes: readonly string[],
  { start, period, chaos }: Timing,
): readonly TimedFault[] {
  const timed: TimedFault[] = [];
  for (let at = start + between(stream, 0, period / 2); at < chaos - period;) {
    // A node loses its role in the shortest crash, but in other faults only once the others have timed out.
    const length = between(stream, MILLISECOND, kind === 'crash' ? period / 8 : period);
    for (const node of stream.shuffle(nodes).slice(0, stream.int(1, nodes.length)))
      timed.push({ at, fault: { kind, node, for: length } });
    at += length + between(stream, period / 2, 1.5 * period);
  }
  return timed;
}

/** Draws a time from a range, in whole milliseconds. */
function between(stream: Stream, min: Micros, max: Micros): Micros {
  return stream.int(Math.ceil(min / MILLISECOND), Math.floor(max / MILLISECOND)) * MILLISECOND;
}
