import type { Micros, NodeRef, Stream, Streams } from '../../../sim/index.ts';
import type { PartitionShape } from '../../input/file/scenario-keywords.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { pickWeighted } from './random-values.ts';
import type { Timing } from './raft-timing.ts';
import type { ChaosSettings } from '../../input/file/section-schemas.ts';

/** The information about the cluster that all fault generators share. Times are in microseconds. */
export interface FaultContext {
  readonly streams: Streams;
  readonly timing: Timing;
  /**
   * The approximate duration of an election, in microseconds. The times of generated faults are multiples of
   * it; see {@link electionScale}.
   */
  readonly scale: Micros;
  /** The end of the chaos phase. No fault is injected at or after it. */
  readonly end: Micros;
  /** The names of the initial voters: `ctrl1`, `ctrl2`, and so on. */
  readonly voters: readonly NodeRef[];
  /** The nodes with blank disks, which are initially powered off. */
  readonly spares: readonly NodeRef[];
  /**
   * The names of the voters whose disks a fault may destroy. They stay a minority of the voters even if all
   * of {@link expendable} are removed.
   */
  readonly losable: readonly NodeRef[];
  /** Voters that the operator may remove or demote. */
  readonly expendable: readonly NodeRef[];
  /** The names of the spares that the generated operator actions may remove or demote. */
  readonly dismissible: readonly NodeRef[];
  /** The number of times that the operator may remove or demote the leader. */
  readonly leadersExpendable: number;
  readonly lasts: Range;
  readonly atLeader: number;
  readonly armed: number;
  readonly partitions: readonly (readonly [shape: PartitionShape, weight: number])[];
  /** The clock error that Raft allows for, in parts per million. */
  readonly driftBound: number;
  /** The maximum disk latency in the absence of faults. */
  readonly diskLatency: Micros;
}

/**
 * Draws the duration of a fault. If the range allows it, durations below and above the time of an election
 * are equally likely.
 */
export function faultDuration(context: FaultContext, stream: Stream): Micros {
  const [min, max] = context.lasts;
  if (min >= context.scale || max <= context.scale) return stream.int(min, max);
  return stream.chance(0.5) ? stream.int(min, context.scale) : stream.int(context.scale, max);
}

/**
 * Draws the target of a fault: the leader, sometimes a follower, otherwise a named voter, and rarely a spare.
 */
export function faultTarget(context: FaultContext, stream: Stream): NodeRef {
  if (stream.chance(context.atLeader)) return '@leader';
  if (stream.chance(0.15)) return '@follower';
  return anyMember(context, stream);
}

/** Draws the name of a voter, or occasionally of a spare. */
function anyMember(context: FaultContext, stream: Stream): NodeRef {
  const spare = context.spares.length > 0 && stream.chance(0.15);
  return stream.pick(spare ? context.spares : context.voters);
}

/** Draws a link between two different members, or returns null if there is only one. */
export function anyLink(context: FaultContext, stream: Stream): { from: NodeRef; to: NodeRef } | null {
  if (context.voters.length + context.spares.length < 2) return null;
  const one = stream.chance(context.atLeader) ? '@leader' : anyMember(context, stream);
  let other = anyMember(context, stream);
  while (other === one) other = stream.pick([...context.voters, ...context.spares]);
  return stream.chance(0.5) ? { from: one, to: other } : { from: other, to: one };
}

/**
 * The limits within which {@link chooseFaultBudget} selects the nodes that may lose their disks or be
 * removed: the fewest voters that can exist without an operator's action, whether spares can be among them,
 * and the most nodes that may be blank at once.
 */
interface BudgetLimits {
  readonly fewest: number;
  readonly withSpares: boolean;
  readonly maxBlank: number;
}

/**
 * Chooses which voters may lose their disks, and which may be removed or demoted. Whatever subset of this
 * happens, in any order, the voters that lost their disks remain a minority.
 *
 * - `fewest`: the number of voters can drop this low without an operator, during the bootstrap or after
 *   evictions.
 * - `withSpares`: spares may be among those voters, because they took part in the bootstrap or remain after
 *   an eviction.
 * - `maxBlank`: more blank nodes at once could bootstrap a second cluster. A node is blank as a spare, after
 *   losing its disk, and when it returns after its removal.
 */
export function chooseFaultBudget(
  streams: Streams,
  { voters, spares }: Pick<FaultContext, 'voters' | 'spares'>,
  wipes: boolean,
  removals: boolean,
  { fewest, withSpares, maxBlank }: BudgetLimits,
): Pick<FaultContext, 'losable' | 'expendable' | 'dismissible' | 'leadersExpendable'> {
  const stream = streams.stream('draw/sacrifices');
  const count = Math.min(voters.length, fewest);
  const order = stream.shuffle(voters);
  const blank = Math.max(0, maxBlank - spares.length);
  const maxLost = Math.min(blank, Math.floor((count - 1) / 2));
  // A seed either loses disks or removes leaders, because it is not known here which node will lead.
  const lost = wipes && (!removals || stream.chance(0.6)) ? stream.int(Math.min(1, maxLost), maxLost) : 0;
  const maxLeaving = Math.min(blank - lost, count - 1 - 2 * lost, Math.max(1, count - 2));
  const leaving = removals ? Math.max(0, maxLeaving) : 0;
  const safe = withSpares ? count - 1 - 2 * lost - leaving : spares.length;
  return {
    losable: order.slice(0, lost),
    expendable: order.slice(lost, lost + leaving),
    dismissible: lost > 0 ? spares.slice(0, safe) : spares,
    leadersExpendable: lost === 0 ? Math.floor(leaving / 2) : 0,
  };
}

/** Draws the chaos settings of a swarm, which apply if the file omits them. */
export function swarmChaos(
  streams: Streams,
  scale: Micros,
): Required<Pick<ChaosSettings, 'lasts' | 'atLeader' | 'armed' | 'absent'>> {
  const stream = streams.stream('draw/chaos');
  const reach = pickWeighted(stream, [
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
