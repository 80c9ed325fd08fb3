import type { ControllerNote, ControllerState } from '../../../../core/controller/index.ts';
import { lastIndex } from '../../../../core/raft/index.ts';
import type { ClockFormat, StateFields, Subsystem, Violation } from '../../../../sim/index.ts';
import { isObjectiveId } from '../../../../sim/index.ts';
import type { ReadState } from '../../../../sim/primitives/values/watched-reads.ts';
import type { MemberState } from '../../../properties/cluster.ts';
import { HEADLINES } from '../../../properties/headlines.ts';
import { MEMBERSHIP_KINDS } from '../../../nodes/raft-cluster/membership-kinds.ts';
import { asController, asForeign, asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { earlierOf } from '../../../nodes/releases/own-version.ts';
import { ALL_PROPERTIES, subjectOf } from '../../../system/known-properties.ts';
import type { NodeNames } from '../field-format.ts';
import { electionDetails, electionState } from './election-fields.ts';
import { joinDetails, joinState } from './join-fields.ts';
import { leaderlessDetails, leaderlessState } from './leaderless-fields.ts';
import { partThatCovers } from './read-part.ts';
import { statusDetails, statusState } from './status-fields.ts';
import type { Subject } from '../../../properties/declaration.ts';

type Payload = ClusterTypes['Message'] | ClusterTypes['Request'] | ClusterTypes['Response'];

/** The kind of a message, request, response or note. */
type Kind = (Payload | ControllerNote)['kind'];

/** A {@link Subsystem} whose messages and notes are listed by kind. */
interface Definition extends Omit<Subsystem, 'includes'> {
  readonly kinds: readonly Kind[];
}

/** The parts of the cluster on which a violation report can focus. */
type Parts = Readonly<Partial<Record<Subject, Definition>>>;

const startingWith = (...prefixes: readonly string[]): readonly Kind[] =>
  MEMBERSHIP_KINDS.filter((kind) => prefixes.some((prefix) => kind.startsWith(prefix)));

const RAFT_TIMERS = ['election', 'heartbeat', 'transfer'];

const CLIENT_TIMERS = ['attempt', 'backoff'];

const ELECTION_KINDS: readonly Kind[] = [
  ...(['vote', 'vote-response', 'append', 'append-response', 'snapshot', 'timeout-now'] as const),
  ...(['transfer', 'transferred', 'transfer-started', 'leadership-lost', 'removed'] as const),
];

const RAFT_KINDS: readonly Kind[] = [
  ...ELECTION_KINDS,
  ...(['open-session', 'command', 'read', 'change', 'operation', 'outcome'] as const),
  ...([
    'session',
    'result',
    'answer',
    'changed',
    'refused',
    'balancer-refusal',
    'connection-refused',
  ] as const),
  ...(['forward', 'forward-response'] as const),
  ...(['pre-candidate', 'candidate', 'leadership-gained', 'leader-known'] as const),
  ...(['configuration', 'truncated', 'compacted', 'snapshot-installed'] as const),
];

/**
 * By property id: additional kinds of message that its violation report shows, beyond those of the part of
 * the cluster (such as elections or joins) that the property belongs to.
 */
const ALSO_READS: Readonly<Record<string, readonly Kind[]>> = {
  'endpoint-exact': ['http', 'http-response'],
  'reads-by-lease': ['read', 'answer', 'forward', 'forward-response'],
  'transfer-ends': ['refused'],
  'transfer-moves-leadership': [...startingWith('operate'), 'operator-wish'],
  'leadership-events': ['cluster-event'],
  'membership-events': ['cluster-event'],
  'membership-remembered': ['cluster-event'],
  'listed-members': ['cluster-event'],
  'peer-events': ['cluster-event'],
  'leader-events': ['cluster-event'],
  'repairs-when-warned': ['hello'],
  'one-cluster-id': [...startingWith('founding', 'init'), 'rival-cluster'],
  'late-answers-change-nothing': startingWith('founding', 'operate'),
  'asks-are-redirected': startingWith('operate'),
  'verdicts-are-informed': startingWith('operate'),
};

/**
 * Returns the part of the cluster that a violated property concerns, such as elections or joins. The
 * violation report shows only that part's messages, timers and state. Returns undefined if the property
 * concerns all parts.
 */
export function subsystemOf(
  violation: Violation,
  names: NodeNames,
  lastStep?: StateChange,
  read?: ReadState,
): Subsystem | undefined {
  const id = violation.protects ?? violation.property;
  const parts = definitions(violation, names);
  const isBuiltIn = isObjectiveId(id) || ALL_PROPERTIES.some((property) => property.id === id);
  const definition = isBuiltIn ? parts[subjectOf(id) ?? 'cluster'] : partOfOwnProperty(parts, lastStep, read);
  if (definition === undefined) return undefined;
  const { kinds, ...rest } = definition;
  const included = new Set<string>([...kinds, ...(ALSO_READS[violation.property] ?? [])]);
  return { ...rest, includes: ({ kind }: { readonly kind: string }) => included.has(kind) };
}

/** The states of a node around one step. `before` is undefined at a start. */
interface StateChange {
  readonly before: unknown;
  readonly after: unknown;
}

/**
 * Returns the part of the cluster that a user's property concerns: the one that has the fields which it has `read`. The
 * property held before the run's last step, so among equals it is the first part whose state that step changed.
 * Elections come first, because the other parts react to them. If the step changed none, the Raft log comes first.
 */
function partOfOwnProperty(
  parts: Parts,
  step: StateChange | undefined,
  read: ReadState | undefined,
): Definition {
  const fields = (part: Definition, state: unknown): string =>
    state === undefined ? '' : JSON.stringify(part.state?.(state, String));
  const withState = HEADLINES.flatMap(({ subject }) => parts[subject] ?? []).filter(
    (part) => 'state' in part,
  );
  const changed = withState.filter((part) => fields(part, step?.before) !== fields(part, step?.after));
  const log = { kinds: RAFT_KINDS, timers: RAFT_TIMERS, state: ofMember(logState) };
  const first = changed[0] ?? log;
  return read?.state === undefined ? first : partThatCovers([first, ...changed, log, ...withState], read);
}

function logState(member: MemberState): StateFields {
  return {
    role: member.role.kind,
    term: String(member.durable.term),
    'last entry': String(lastIndex(member)),
    commit: String(member.commit),
    applied: String(member.replica.applied),
  };
}

function definitions({ node, others }: Violation, names: NodeNames): Parts {
  const isInvolved = (name: string): boolean => others.length === 0 || name === node || others.includes(name);
  const elections: Definition = {
    kinds: ELECTION_KINDS,
    timers: RAFT_TIMERS,
    state: ofMember((member) => electionState(member, names)),
    details: ofMember((member, time) => electionDetails(member, names, time)),
  };
  const membership: Definition = {
    kinds: [...RAFT_KINDS, ...startingWith('operate', 'join'), 'evicted', 'preferred-handover'],
    timers: [...RAFT_TIMERS, 'joining', 'operating', 'eviction', 'preference', ...CLIENT_TIMERS],
  };
  return {
    'single-leader': elections,
    'leader-endpoint': elections,
    'status-convergence': {
      kinds: ['heartbeat', 'sync-request', 'sync-response', 'local-status', 'audit'],
      timers: ['beat', 'expiry', 'repair'],
      state: ofController((controller) => statusState(controller, names)),
      details: ofController((controller, time) => statusDetails(controller, names, time, isInvolved)),
    },
    'leaderless-warning': {
      kinds: ['leaderless', 'brief-leaders', 'leaderless-ended'],
      timers: ['leaderless'],
      state: ofController((controller, time) => leaderlessState(controller, names, time)),
      details: ofController(leaderlessDetails),
    },
    'join-validation': {
      kinds: [
        ...startingWith('join'),
        'join-audit',
        'join-ended',
        'join-reservation',
        'join-binding',
        'join-given-up',
        'api-outage',
      ],
      timers: ['joining'],
      state: ofController((controller, time) => joinState(controller, names, time)),
      details: ofController((controller, time) => joinDetails(controller, names, time)),
    },
    replication: { kinds: RAFT_KINDS, timers: [...RAFT_TIMERS, 'apply', 'forwarding', ...CLIENT_TIMERS] },
    discovery: {
      kinds: [...startingWith('hello', 'lookup', 'register', 'founding', 'gossip', 'init'), 'gossip', 'lie'],
      timers: ['discovery', 'founding', 'gossip'],
    },
    'membership-changes': membership,
    preference: membership,
  };
}

type Fields<State> = (state: State, time: ClockFormat) => StateFields;

function ofMember(fields: Fields<MemberState>): NonNullable<Subsystem['state']> {
  return (state: ClusterTypes['State'], time) => {
    const member = asMember(state);
    return member === undefined ? undefined : fields(member, time);
  };
}

function ofController(fields: Fields<ControllerState>): NonNullable<Subsystem['state']> {
  return (state: ClusterTypes['State'], time) => {
    const controller = asController(state) ?? asForeign(state);
    // These fields are the current version's.
    return controller === undefined || earlierOf(state) !== undefined ? undefined : fields(controller, time);
  };
}
