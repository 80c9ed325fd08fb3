import { MILLISECOND, drawFault } from '../../../sim/index.ts';
import type {
  FaultTrigger,
  Fault,
  FieldDraws,
  LinkRef,
  Micros,
  NodeRef,
  Stream,
} from '../../../sim/index.ts';
import type { ChaosFault } from '../../input/file/scenario-keywords.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import { shareIn, drawMultiple, pickWeighted } from './random-values.ts';
import { faultDuration, anyLink, faultTarget } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';

/** The kinds of fault that are drawn on their own, without follow-up actions. */
type PlainKind = Exclude<ChaosFault, 'diskWipe' | 'diskCorrupt'>;

/**
 * Draws a fault of the given kind. The result has several faults if the kind needs them, and none if the
 * cluster is too small.
 */
export function generateFault(
  context: FaultContext,
  kind: PlainKind,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  return faultsOf(context, kind, stream).map((fault) => ({ at, fault }));
}

/**
 * Draws the faults of one kind. Partitions and crashes have their own generators, and all other kinds are
 * drawn field by field.
 */
function faultsOf(context: FaultContext, kind: PlainKind, stream: Stream): readonly Fault[] {
  if (kind === 'partition') return generatePartition(context, stream);
  if (kind === 'crash') return [generateCrash(context, stream)];
  const draws = { ...fieldDraws(context, stream) };
  if (kind === 'duplicate') draws.share = () => shareIn(stream, [0.1, 1]);
  if (kind === 'diskSlow') {
    const longest = Math.max(context.diskLatency, drawMultiple(stream, context.scale, 0.02, 0.5));
    draws.latency = () => [0, longest];
  }
  const fault = drawFault(kind, draws);
  return fault === null ? [] : [fault];
}

function fieldDraws(context: FaultContext, stream: Stream): FieldDraws {
  return {
    node: () => faultTarget(context, stream),
    link: () => anyLink(context, stream),
    target: () => linkOrNode(context, stream),
    targetOrAll: () => linkOrNode(context, stream),
    groups() {
      const members = stream.shuffle([...context.voters, ...context.spares]);
      return members.length < 2 ? null : split(members, stream.int(1, members.length - 1));
    },
    duration: () => faultDuration(context, stream),
    period: () => drawMultiple(stream, context.scale, 0.02, 0.6),
    latency: () => drawSlowLatency(context, stream),
    share: () => shareIn(stream, [0.05, 0.9]),
    ppm: () => generateDrift(context, stream),
    // Flags are mostly off. Clients then still reach an isolated member, which is how stale responses are caught.
    flag: () => stream.chance(0.2) || undefined,
    trigger: () => undefined,
  };
}

/** Draws a crash that is either immediate, or armed for a point between two effects. */
function generateCrash(context: FaultContext, stream: Stream): Fault {
  const node = faultTarget(context, stream);
  // Some nodes restart before any other has noticed, so that only their lost state matters.
  const time = stream.chance(0.25)
    ? drawMultiple(stream, context.timing.heartbeatTimeout, 0.02, 0.6)
    : faultDuration(context, stream);
  if (!stream.chance(context.armed)) return { kind: 'crash', node, for: time };
  return { kind: 'crash', node, when: crashPoint(stream), for: time };
}

function crashPoint(stream: Stream): FaultTrigger {
  const event = pickWeighted(stream, [
    ['save', 4],
    ['saved', 3],
    ['append', 3],
    ['append-response', 1],
    ['vote', 2],
    ['vote-response', 2],
    ['snapshot', 1],
    ['timeout-now', 1],
    ['any', 2],
  ]);
  return triggerOf(event, stream.chance(0.6) ? 1 : stream.int(2, 12));
}

/**
 * Returns the trigger for the n-th start of a save, completion of a save, or send of a message kind (or of
 * `any` kind).
 */
export function triggerOf(event: string, n: number): FaultTrigger {
  if (event === 'save' || event === 'saved') return { on: event, n };
  return event === 'any' ? { on: 'send', n } : { on: 'send', n, message: event };
}

/** Draws a drift that is exactly at the bound half of the time, because that is where lease bugs show. */
function generateDrift(context: FaultContext, stream: Stream): number {
  const size = stream.chance(0.5) ? context.driftBound : stream.int(0, context.driftBound);
  return stream.chance(0.5) || size === 0 ? size : -size;
}

function linkOrNode(context: FaultContext, stream: Stream): NodeRef | LinkRef {
  const link = anyLink(context, stream);
  return link !== null && stream.chance(0.4) ? link : faultTarget(context, stream);
}

/**
 * Draws the latency of a slow link: a few times the normal delay, or so long that a message outlives an
 * election.
 */
function drawSlowLatency(context: FaultContext, stream: Stream): readonly [Micros, Micros] {
  const usual = Math.max(MILLISECOND, context.timing.latency[1]);
  const longest = stream.chance(0.5)
    ? drawMultiple(stream, usual, 2, 12)
    : drawMultiple(stream, context.scale, 0.3, 2.5);
  return [stream.chance(0.5) ? 0 : Math.floor(longest / 2), longest];
}

/**
 * Draws a partition topology, as the list of faults that create it. The list is empty if there are too few
 * members.
 */
function generatePartition(context: FaultContext, stream: Stream): readonly Fault[] {
  const members = stream.shuffle([...context.voters, ...context.spares]);
  const topology = stream.weighted(context.partitions);
  const time = faultDuration(context, stream);
  if (members.length < 2) return [];
  switch (topology) {
    case 'halves':
      return [groups(split(members, stream.int(1, members.length - 1)), time)];
    case 'minority':
      return [groups(split(members, Math.max(1, Math.floor((members.length - 1) / 2))), time)];
    case 'bridge': {
      // One member still reaches both sides.
      const [bridge, ...others] = members;
      if (bridge === undefined || others.length < 2) return [groups(split(members, 1), time)];
      return [groups(split(others, Math.floor(others.length / 2)), time)];
    }
    case 'ring':
      return members.length < 4 ? [groups(split(members, 1), time)] : ring(members, time);
    case 'oneWay': {
      const [first, second] = split(members, stream.int(1, members.length - 1));
      return [{ kind: 'partition', groups: [first, second], oneWay: true, for: time }];
    }
  }
}

function split(members: readonly NodeRef[], at: number): readonly [readonly NodeRef[], readonly NodeRef[]] {
  return [members.slice(0, at), members.slice(at)];
}

function groups(parts: readonly (readonly NodeRef[])[], time: number): Fault {
  return { kind: 'partition', groups: parts, for: time };
}

/** Returns the faults for a ring, in which each member reaches only its two neighbours. */
function ring(members: readonly NodeRef[], time: number): readonly Fault[] {
  const count = members.length;
  const faults: Fault[] = [];
  for (let i = 0; i < count - 2; i++) {
    const one = members[i];
    // The first member's other neighbour is the last.
    const nonNeighbours = members.slice(i + 2, i === 0 ? count - 1 : count);
    if (one !== undefined && nonNeighbours.length > 0) faults.push(groups([[one], nonNeighbours], time));
  }
  return faults;
}
