import type { Replicated } from '../../../core/controller/index.ts';
import {
  committedConfiguration,
  configurationAt,
  isLeader,
  lastIndex,
  memberWithId,
} from '../../../core/raft/index.ts';
import type { Configuration, RaftState } from '../../../core/raft/index.ts';
import { PEER, messageState } from '../../../sim/index.ts';
import type { NodeIndex, Participants, StateDefinition, WorldView } from '../../../sim/index.ts';
import { payloadKinds } from './digest.ts';
import { asImage, asMember } from './types.ts';
import type { ClusterTypes } from './types.ts';

type State = StateDefinition<ClusterTypes>;
type Message = ClusterTypes['Message'];
type Member = RaftState<Replicated>;

/** The kinds of message that belong to a protocol with several steps, apart from replication and heartbeats. */
const PROTOCOL_MESSAGE = /^(join-|founding-|operate-|sync-|hello|vote|snapshot|timeout-now)/;

const JOIN_LAYERS = ['network', 'state', 'consistency'] as const;

/** The states that the cluster's plans can wait for: each message of its protocols, and the steps that send none. */
export const CLUSTER_STATES: ReadonlyMap<string, State> = new Map<string, State>([
  [
    'leader-serving',
    { kind: 'condition', label: '@actor serves as the leader', stepsOf: ['raft'], holds: servingLeader },
  ],
  [
    'disk-expendable',
    { kind: 'condition', label: 'the voters can lose a disk', stepsOf: ['raft'], holds: expendableDisk },
  ],
  ...payloadKinds
    .filter((kind) => PROTOCOL_MESSAGE.test(kind))
    .map((kind) => [kind, messageState<ClusterTypes>(kind)] as const),
  ...JOIN_LAYERS.flatMap((layer) => [
    variant('join-check', layer, (message) => message.layer === layer),
    variant('join-finding', layer, ({ finding }) => finding.layer === layer),
  ]),
  variant('vote', 'request', ({ preVote }) => !preVote, 'no pre-vote'),
  variant('vote-response', 'granted', ({ preVote, granted }) => granted && !preVote),
  [
    'elected',
    step('@actor has been elected', (before, after) => (isLeader(after) && !isLeader(before) ? -1 : null)),
  ],
  ['transfer-begun', step('@actor has begun a transfer to @peer', transferTarget)],
  ['snapshot-installed', step('@actor has installed a snapshot', installsSnapshot)],
  [
    'log-compacted',
    step('@actor has compacted its log as a follower', (before, after) =>
      compactsAsFollower(before, after) ? -1 : null,
    ),
  ],
  [
    'log-emptied',
    step('@actor has compacted its whole log as a follower', (before, after) =>
      compactsAsFollower(before, after) && after.durable.log.length === 0 ? -1 : null,
    ),
  ],
  [
    'term-changed',
    step('@actor has changed its term', (before, after) =>
      after.durable.term > before.durable.term ? -1 : null,
    ),
  ],
  ...changeStates('addition', (before, after) =>
    after.members.find(({ id }) => memberWithId(before, id) === undefined),
  ),
  ...changeStates('promotion', (before, after) =>
    after.members.find(
      ({ id, suffrage }) => suffrage === 'voter' && memberWithId(before, id)?.suffrage !== 'voter',
    ),
  ),
  ...changeStates('removal', (before, after) =>
    before.members.find(({ id }) => memberWithId(after, id) === undefined),
  ),
]);

/** Whether a state has a second participant. Its label names all that it has. */
export function hasPeer(state: string): boolean {
  return CLUSTER_STATES.get(state)?.label.includes(PEER) === true;
}

/**
 * Finds a leader that has committed an entry of its own term, and that no cut keeps from a majority. This decides when
 * the faults of stored scenarios are injected, so it does not follow the record of availability.
 */
function servingLeader(view: WorldView<ClusterTypes>): Participants | null {
  for (let actor = 0; actor < view.nodeCount && view.isMember(actor); actor++) {
    const member = asMember(view.state(actor));
    if (member?.role.kind !== 'leader' || member.role.transfer !== null) continue;
    if (member.commit < member.role.firstIndex || view.isPaused(actor)) continue;
    const voters = member.configuration.members.filter(({ suffrage }) => suffrage === 'voter');
    const followers = voters.filter(
      ({ id }) =>
        id === actor ||
        (asMember(view.state(id))?.durable.term === member.durable.term &&
          !view.isPaused(id) &&
          !view.link(actor, id).cut &&
          !view.link(id, actor).cut),
    );
    if (2 * followers.length > voters.length) return { actor };
  }
  return null;
}

/** Finds the member with the newest configuration, if a majority of its voters would have their data after one more loss. */
function expendableDisk(view: WorldView<ClusterTypes>): Participants | null {
  let newest: { readonly actor: NodeIndex; readonly configuration: Configuration } | undefined;
  for (let actor = 0; actor < view.nodeCount && view.isMember(actor); actor++) {
    const disk = asImage(view.durable(actor));
    if (disk === undefined) continue;
    const configuration = configurationAt(disk.log, disk.snapshot, disk.log.baseIndex + disk.log.length);
    if (configuration.index > (newest?.configuration.index ?? 0)) newest = { actor, configuration };
  }
  if (newest === undefined) return null;
  const voters = newest.configuration.members.filter(({ suffrage }) => suffrage === 'voter');
  const withData = voters.filter(
    ({ id, incarnation }) => asImage(view.durable(id))?.incarnation === incarnation,
  );
  return 2 * (withData.length - 1) > voters.length ? { actor: newest.actor } : null;
}

function transferTarget({ role: before }: Member, { role: after }: Member): NodeIndex | null {
  if (after.kind !== 'leader' || after.transfer === null) return null;
  return before.kind === 'leader' && before.transfer !== null ? null : after.transfer.target;
}

function compactsAsFollower(before: Member, after: Member): boolean {
  return after.durable.log.baseIndex > before.durable.log.baseIndex && !isLeader(after);
}

/** Only a snapshot from the leader can reach beyond the end of a log, apart from that of a bootstrap, which has no leader. */
function installsSnapshot(before: Member, after: Member): NodeIndex | null {
  const { index } = after.durable.snapshot;
  const isBeyondLog = index > before.durable.snapshot.index && index > lastIndex(before);
  return isBeyondLog && after.leader >= 0 && !isLeader(after) ? -1 : null;
}

/** Returns the state `KIND-NAME`, which only some messages of a kind reach. */
function variant<Kind extends Message['kind']>(
  kind: Kind,
  name: string,
  matches: (message: Extract<Message, { readonly kind: Kind }>) => boolean,
  detail = name,
): readonly [string, State] {
  const label = `@actor has sent ${kind} (${detail}) to @peer`;
  return [`${kind}-${name}`, { kind: 'message', message: kind, label, matches }];
}

function step(label: string, reachedBy: (before: Member, after: Member) => NodeIndex | null): State {
  return {
    kind: 'step',
    stepsOf: ['raft'],
    label,
    reachedBy(before, after) {
      const [from, to] = [asMember(before), asMember(after)];
      return from === undefined || to === undefined || from === to ? null : reachedBy(from, to);
    },
  };
}

/** Returns the two states of a change of the membership, in which the leader is the actor and its subject is the peer. */
function changeStates(
  name: string,
  subjectOf: (before: Configuration, after: Configuration) => { readonly id: NodeIndex } | undefined,
): readonly (readonly [string, State])[] {
  const when = (verb: string, of: (member: Member) => Configuration): readonly [string, State] => [
    `${name}-${verb}`,
    step(`@actor has ${verb} the ${name} of @peer`, (before, after) =>
      !isLeader(before) || of(before).index >= of(after).index
        ? null
        : (subjectOf(of(before), of(after))?.id ?? null),
    ),
  ];
  return [when('proposed', ({ configuration }) => configuration), when('committed', committedConfiguration)];
}
