import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, NodeRef, Stream, Streams } from '../../../sim/index.ts';
import { MAX_DURATION } from '../../input/file/plan-size.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import type { Episode } from '../../input/file/scenario-keywords.ts';
import { FOREIGN } from '../../nodes/raft-cluster/outsiders.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { ClusterSize } from './cluster-size.ts';
import type { Timing } from './raft-timing.ts';
import { drawMultiple } from './random-values.ts';
import { separateRoles } from './role-partitions.ts';

/** The settings of a run that its episodes (scripted sequences of faults and requests) depend on. */
interface EpisodeContext {
  readonly size: ClusterSize;
  readonly timing: Timing;
  /** The threshold of the leaderless warning. */
  readonly warnAfter: Micros;
  /** The end of the features' openings. The cluster exists by then, but may have to elect a leader. */
  readonly start: Micros;
}

/** The scripted sequences of faults and requests (episodes) of a run, before the run's duration is known. */
export interface Episodes {
  /** No other fault is generated before this time, so that the initial episodes run undisturbed. */
  readonly quietUntil: Micros;
  /** The shortest duration that has room for all episodes. */
  readonly minDuration: Micros;
  /** The times at which every client writes. */
  readonly writes: readonly Micros[];
  /** Returns the faults and requests of all episodes, for a run whose chaos phase ends at `end`. */
  actions(end: Micros): readonly ScenarioAction[];
}

/** A sequence of faults and requests, with times relative to its start. */
interface Sequence {
  readonly actions: readonly ScenarioAction[];
  readonly length: Micros;
}

/**
 * The parts of an episode. `quiet` runs undisturbed at the start of the run. `later` runs at any time after
 * that, among the other faults.
 */
interface EpisodeParts {
  readonly quiet?: Sequence;
  readonly later?: Sequence;
  /** Whether `quiet` must wait for a second election round, because it has no effect if there is no leader yet. */
  readonly needsLeader?: boolean;
  /** The time after the start of `quiet` at which every client writes. */
  readonly writesAt?: Micros;
}

/** The number of consecutive messages in an election: a request and a response for the pre-vote and the vote. */
const ELECTION_MESSAGES = 4;

/** The share of the runs that have an episode which takes long, and which few bugs need. */
const OCCASIONAL = 0.25;

const GENERATORS: Readonly<Record<Episode, (context: EpisodeContext, stream: Stream) => EpisodeParts>> = {
  joinBlank,
  joinInitialized,
  isolateLeader,
  loseQuorum,
  joinWithoutApi,
  divergeLogs,
  failTransfer,
  missReplacement,
  partitionCluster,
  separateRoles: (_context, stream) => ({ quiet: separateRoles(stream) }),
};

/**
 * Generates the scripted sequences of faults and requests (episodes) that a scenario includes in every run.
 * The parts that must run without other faults come first, in the order given.
 */
export function generateEpisodes(
  names: readonly Episode[],
  context: EpisodeContext,
  streams: Streams,
): Episodes {
  const { heartbeatTimeout, electionTimeout, latency } = context.timing;
  const parts = names.map((name) => GENERATORS[name](context, streams.stream(`draw/episodes/${name}`)));
  const quiet: ScenarioAction[] = [];
  const writes: Micros[] = [];
  // The first election normally ends within two heartbeat timeouts. After a split vote, it needs a second round.
  const firstRoundEnd = 2 * heartbeatTimeout + ELECTION_MESSAGES * latency[1];
  const secondRoundEnd = 2 * (heartbeatTimeout + electionTimeout);
  let quietUntil = context.start + (names.length === 0 ? 0 : Math.min(firstRoundEnd, secondRoundEnd));
  for (const { quiet: sequence, needsLeader, writesAt } of parts) {
    if (sequence === undefined) continue;
    if (needsLeader === true) quietUntil = Math.max(quietUntil, context.start + secondRoundEnd);
    const actions =
      needsLeader === true && names.includes('partitionCluster')
        ? sequence.actions.map(awaitLeader)
        : sequence.actions;
    quiet.push(...delayActions(actions, quietUntil));
    if (writesAt !== undefined) writes.push(quietUntil + writesAt);
    quietUntil += sequence.length;
  }
  const later = parts.flatMap((part) => part.later ?? []);
  return {
    quietUntil,
    writes,
    minDuration: Math.min(MAX_DURATION, quietUntil + Math.max(0, ...later.map(({ length }) => length))),
    actions(end) {
      const stream = streams.stream('draw/episodes/times');
      const start = (length: Micros): Micros => stream.int(quietUntil, Math.max(quietUntil, end - length));
      return [...quiet, ...later.flatMap(({ actions, length }) => delayActions(actions, start(length)))];
    },
  };
}

/** Makes an action at the start of an episode wait for a leader, because a partition can leave an election behind. */
function awaitLeader(action: ScenarioAction): ScenarioAction {
  return action.at === 0 ? { ...action, after: { state: 'leader-serving' } } : action;
}

/** Returns the actions with `delay` added to their times. */
export function delayActions(actions: readonly ScenarioAction[], delay: Micros): readonly ScenarioAction[] {
  return actions.map((action) => ({ ...action, at: action.at + delay }));
}

/** An address at which no node listens. */
const UNUSED_ADDRESS = 'tls:nowhere.lockstep:1280';

/**
 * Generates the episode in which the first spare starts with a blank disk, and the operator requests its
 * join. Half of the time, an earlier request has a wrong address.
 */
function joinBlank({ size }: EpisodeContext, stream: Stream): EpisodeParts {
  if (size.spares === 0) return {};
  const node = memberName(size.voters);
  const join = { kind: 'join', node, via: anyVoter(size, stream) } as const;
  // This request precedes the start, because a running blank node would request its own join, with the
  // correct address.
  const mistaken = stream.chance(0.5) ? [{ at: 0, operator: { ...join, address: UNUSED_ADDRESS } }] : [];
  const start = drawMultiple(stream, SECOND, 0.2, 1);
  const requested = start + drawMultiple(stream, SECOND, 0, 1) + mistaken.length * 3 * SECOND;
  const actions: readonly ScenarioAction[] = [
    ...mistaken,
    { at: start, fault: { kind: 'start', node } },
    { at: requested, operator: join },
  ];
  return { quiet: { actions, length: requested + drawMultiple(stream, SECOND, 2, 3) } };
}

/**
 * Generates the episode in which the first spare starts while its API is down, and the operator requests its
 * join. The spare is stopped again before its API comes up, so it is still blank for a later episode.
 */
function joinWithoutApi({ size }: EpisodeContext, stream: Stream): EpisodeParts {
  if (size.spares === 0) return {};
  const node = memberName(size.voters);
  const requested = drawMultiple(stream, SECOND, 0.1, 0.5);
  const length = requested + 2 * SECOND;
  const actions: readonly ScenarioAction[] = [
    { at: 0, fault: { kind: 'start', node } },
    { at: MILLISECOND, operator: { kind: 'apiDown', node, for: length + SECOND } },
    { at: requested, operator: { kind: 'join', node, via: anyVoter(size, stream) } },
    { at: length, fault: { kind: 'crash', node } },
  ];
  return { quiet: { actions, length } };
}

/**
 * Generates the episode in which the operator tries to join initialized nodes: a controller of another
 * cluster, and a voter under another suffrage or address. Later the first spare is removed, keeps its disk,
 * and is asked to join.
 */
function joinInitialized({ size }: EpisodeContext, stream: Stream): EpisodeParts {
  const join = (node: NodeRef) => ({ kind: 'join', node, via: anyVoter(size, stream) }) as const;
  const changed = stream.pick([{ as: 'learner' }, { address: UNUSED_ADDRESS }] as const);
  const second = drawMultiple(stream, SECOND, 1, 2);
  const quiet = {
    actions: [
      { at: 0, operator: join(FOREIGN) },
      { at: second, operator: { ...join(anyVoter(size, stream)), ...changed } },
    ],
    length: second + drawMultiple(stream, SECOND, 1, 2),
  };
  if (size.spares === 0) return { quiet };
  const node = memberName(size.voters);
  const requested = drawMultiple(stream, SECOND, 2, 8);
  const actions: readonly ScenarioAction[] = [
    { at: 0, operator: { kind: 'remove', node } },
    { at: requested, operator: join(node) },
  ];
  return { quiet, later: { actions, length: requested + 5 * SECOND } };
}

/**
 * Generates the episode in which the leader is isolated for long enough to step down and log its leaderless
 * warning.
 */
function isolateLeader({ timing, warnAfter }: EpisodeContext, stream: Stream): EpisodeParts {
  const length = timing.leaderLeaseTimeout + timing.heartbeatInterval + warnAfter + 2 * SECOND;
  const fault = {
    kind: 'isolate',
    node: '@leader',
    for: length + drawMultiple(stream, SECOND, 0, 8),
  } as const;
  return { quiet: { actions: [{ at: 0, fault }], length }, needsLeader: true };
}

/**
 * Generates the episode in which a cluster with a leader is partitioned for longer than an election takes. That happens
 * twice, with the leader on either side: once undisturbed, and once among the other faults.
 */
function partitionCluster({ size, timing }: EpisodeContext, stream: Stream): EpisodeParts {
  const { heartbeatTimeout, electionTimeout, latency } = timing;
  // A follower notices within three heartbeat timeouts that its leader is gone.
  const election = 3 * heartbeatTimeout + ELECTION_MESSAGES * latency[1];
  // The first spare joins in most runs.
  const members = size.voters + Math.min(1, size.spares);
  const minority = Math.max(1, Math.ceil(members / 2) - 1);
  const partition = (isLeaderInMinority: boolean): Sequence => {
    const followers = (count: number): readonly NodeRef[] => Array<NodeRef>(count).fill('@follower');
    const rest = [
      ...followers(size.voters + size.spares - minority),
      ...Array<NodeRef>(size.spares).fill('@learner'),
    ];
    const groups = isLeaderInMinority
      ? [['@leader', ...followers(minority - 1)], rest]
      : [followers(minority), ['@leader', ...rest]];
    const length = election + drawMultiple(stream, electionTimeout, 0, 0.5);
    const after = { state: 'leader-serving' };
    return { actions: [{ at: 0, after, fault: { kind: 'partition', groups, for: length } }], length };
  };
  const isLeaderInMinority = stream.chance(0.5);
  return { quiet: partition(isLeaderInMinority), later: partition(!isLeaderInMinority) };
}

/**
 * Generates the episode in which the leader is isolated just as every client writes, so that it has entries that it
 * cannot commit. Its successors are isolated after their first few appends. So when it returns, its longer log competes
 * with logs of a later term (Raft paper, section 5.4.1).
 */
function divergeLogs({ size, timing }: EpisodeContext, stream: Stream): EpisodeParts {
  const length = drawMultiple(stream, timing.heartbeatTimeout, 2, 3);
  const members = size.voters + Math.min(1, size.spares);
  const successors = Array.from({ length: members }, (_, index): ScenarioAction => {
    const when = { on: 'send', n: stream.int(members - 1, 2 * members), message: 'append' } as const;
    return { at: 0, fault: { kind: 'isolate', node: memberName(index), when, for: length } };
  });
  const first = { at: 0, fault: { kind: 'isolate', node: '@leader', for: length } } as const;
  return { quiet: { actions: [first, ...successors], length }, needsLeader: true, writesAt: 0 };
}

/**
 * Generates the episode in which the nodes are partitioned into three groups without a majority, for long
 * enough to log their leaderless warnings.
 */
function loseQuorum({ size, timing, warnAfter }: EpisodeContext, stream: Stream): EpisodeParts {
  const names = Array.from({ length: size.voters + size.spares }, (_, index) => memberName(index));
  // Distribute the voters first, so that no group has a majority of them.
  const dealt = [...stream.shuffle(names.slice(0, size.voters)), ...names.slice(size.voters)];
  const groups = [0, 1, 2]
    .map((group) => dealt.filter((_, index) => index % 3 === group))
    .filter((group) => group.length > 0);
  if (groups.length < 2) return {};
  // A follower notices within three heartbeat timeouts that its leader is gone.
  const length = 3 * timing.heartbeatTimeout + warnAfter + drawMultiple(stream, SECOND, 2, 10);
  return { later: { actions: [{ at: 0, fault: { kind: 'partition', groups, for: length } }], length } };
}

/** Generates the episode in which the operator transfers leadership to a voter that is paused until the transfer has failed. */
function failTransfer({ size, timing }: EpisodeContext, stream: Stream): EpisodeParts {
  if (!stream.chance(OCCASIONAL)) return {};
  const to = anyVoter(size, stream);
  const length = timing.electionTimeout + drawMultiple(stream, SECOND, 1, 2);
  const actions: readonly ScenarioAction[] = [
    { at: 0, operator: { kind: 'transfer', to } },
    { at: timing.latency[0], fault: { kind: 'pause', node: to, for: length } },
  ];
  return { quiet: { actions, length }, needsLeader: true };
}

/**
 * Generates the episode in which a voter is isolated while the first spare is removed, wiped and joins again. It returns
 * just as the leader is isolated, and so requests votes with an outdated configuration.
 */
function missReplacement({ size, timing }: EpisodeContext, stream: Stream): EpisodeParts {
  if (size.spares === 0 || !stream.chance(OCCASIONAL)) return {};
  const node = memberName(size.voters);
  const wiped = drawMultiple(stream, SECOND, 2, 4);
  const length = wiped + drawMultiple(stream, SECOND, 4, 7);
  const actions: readonly ScenarioAction[] = [
    { at: 0, fault: { kind: 'isolate', node: anyVoter(size, stream), for: length } },
    { at: 0, operator: { kind: 'remove', node } },
    { at: wiped, fault: { kind: 'diskWipe', node: '@removed', for: 100 * MILLISECOND } },
    { at: wiped + SECOND, operator: { kind: 'join', node } },
    { at: length, fault: { kind: 'isolate', node: '@leader', for: 2 * timing.electionTimeout } },
  ];
  return { quiet: { actions, length }, needsLeader: true };
}

function anyVoter({ voters }: ClusterSize, stream: Stream): NodeRef {
  return memberName(stream.int(0, voters - 1));
}
