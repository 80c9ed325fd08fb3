import type { Micros, NodeRef, Stream, Streams } from '../../sim/index.ts';
import type { PartitionShape } from '../file/scenario-words.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import { wordFrom } from './random-values.ts';
import type { Timing } from './raft-timing.ts';
import type { ChaosSettings } from '../file/section-shapes.ts';

/** What every generator of faults knows about the cluster it plagues. Microseconds. */
export interface FaultContext {
  readonly streams: Streams;
  readonly timing: Timing;
  /** See {@link electionScale}: the unit of what chaos measures out. */
  readonly scale: Micros;
  /** Nothing strikes at or after this time. */
  readonly end: Micros;
  /** `ctrl1` … */
  readonly voters: readonly NodeRef[];
  /** Nodes with blank disks, off at first. */
  readonly spares: readonly NodeRef[];
  /** Voters whose disks may be lost: a minority, also if all of {@link expendable} have left. */
  readonly losable: readonly NodeRef[];
  /** Voters that the operator may remove or demote. */
  readonly expendable: readonly NodeRef[];
  /** Spares that the operator may remove or demote, whatever for. */
  readonly dismissible: readonly NodeRef[];
  /** How often the operator may remove or demote the leader. */
  readonly leadersExpendable: number;
  readonly lasts: Range;
  readonly atLeader: number;
  readonly armed: number;
  readonly partitions: readonly (readonly [shape: PartitionShape, weight: number])[];
  /** The clock error that Raft allows for, in parts per million. */
  readonly driftBound: number;
  /** Longest latency of disks without a fault. */
  readonly diskLatency: Micros;
}

/** How long a fault lasts: below and above the time of an election alike, where the range allows both. */
export function faultDuration(context: FaultContext, stream: Stream): Micros {
  const [min, max] = context.lasts;
  if (min >= context.scale || max <= context.scale) return stream.int(min, max);
  return stream.chance(0.5) ? stream.int(min, context.scale) : stream.int(context.scale, max);
}

/** The node that a fault hits: the leader, now and then some follower, else a voter by name, rarely a spare. */
export function faultTarget(context: FaultContext, stream: Stream): NodeRef {
  if (stream.chance(context.atLeader)) return '@leader';
  if (stream.chance(0.15)) return '@follower';
  return anyMember(context, stream);
}

/** A member by name. */
function anyMember(context: FaultContext, stream: Stream): NodeRef {
  const spare = context.spares.length > 0 && stream.chance(0.15);
  return stream.pick(spare ? context.spares : context.voters);
}

/** Two different members, in either direction; null where there are no two. */
export function anyLink(context: FaultContext, stream: Stream): { from: NodeRef; to: NodeRef } | null {
  if (context.voters.length + context.spares.length < 2) return null;
  const one = stream.chance(context.atLeader) ? '@leader' : anyMember(context, stream);
  let other = anyMember(context, stream);
  while (other === one) other = stream.pick([...context.voters, ...context.spares]);
  return stream.chance(0.5) ? { from: one, to: other } : { from: other, to: one };
}

/**
 * How few voters there may be without an operator, whether spares may be among them, and how many nodes may be blank at a
 * time.
 */
interface Limits {
  readonly fewest: number;
  readonly withSpares: boolean;
  readonly mostBlank: number;
}

/**
 * Which voters may lose their disks, and which may be removed or demoted: whatever of it comes to pass, and in
 * whichever order, those who lost their disks are a minority of the voters there are. `fewest`: there may be as
 * few voters without an operator, while the cluster is young or when leaders have evicted silent members. `withSpares`:
 * spares may be among the few, since they have helped to found the cluster, or are left after an eviction. `mostBlank`: a
 * node is blank after it has lost its disk, when it returns after its removal, and as a spare; more of them at a time could
 * found another cluster.
 */
export function chooseFaultBudget(
  streams: Streams,
  { voters, spares }: Pick<FaultContext, 'voters' | 'spares'>,
  wipes: boolean,
  removals: boolean,
  { fewest, withSpares, mostBlank }: Limits,
): Pick<FaultContext, 'losable' | 'expendable' | 'dismissible' | 'leadersExpendable'> {
  const stream = streams.stream('draw/sacrifices');
  const count = Math.min(voters.length, fewest);
  const order = stream.shuffle(voters);
  const blank = Math.max(0, mostBlank - spares.length);
  const mostLost = Math.min(blank, Math.floor((count - 1) / 2));
  // A seed either loses disks or removes leaders: which node will lead is not known here.
  const lost = wipes && (!removals || stream.chance(0.6)) ? stream.int(Math.min(1, mostLost), mostLost) : 0;
  const mostLeaving = Math.min(blank - lost, count - 1 - 2 * lost, Math.max(1, count - 2));
  const leaving = removals ? Math.max(0, mostLeaving) : 0;
  const safe = withSpares ? count - 1 - 2 * lost - leaving : spares.length;
  return {
    losable: order.slice(0, lost),
    expendable: order.slice(lost, lost + leaving),
    dismissible: lost > 0 ? spares.slice(0, safe) : spares,
    leadersExpendable: lost === 0 ? Math.floor(leaving / 2) : 0,
  };
}

/** The settings of chaos that a swarm draws, where the file leaves them out. */
export function swarmChaos(
  streams: Streams,
  scale: Micros,
): Required<Pick<ChaosSettings, 'lasts' | 'atLeader' | 'armed' | 'absent'>> {
  const stream = streams.stream('draw/chaos');
  const reach = wordFrom(stream, [
    ['short', 2],
    ['mixed', 5],
    ['long', 2],
  ]);
  const [low, high] = reach === 'short' ? [0.05, 1] : reach === 'mixed' ? [0.1, 6] : [1, 15];
  return {
    lasts: [Math.max(1, Math.round(scale * low)), Math.round(scale * high)],
    atLeader: stream.pick([0, 0.3, 0.5, 0.5, 0.8]),
    armed: stream.pick([0, 0.4, 0.4, 0.8]),
    absent: 0.35,
  };
}
