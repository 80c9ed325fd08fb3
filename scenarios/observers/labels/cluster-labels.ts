import type { ControllerNote } from '../../../core/controller/index.ts';
import { formatDuration } from '../../../sim/index.ts';
import type { ReportFormatters } from '../../../sim/index.ts';
import { isVoter, lastIndex } from '../../../core/raft/index.ts';
import type { BalancerAction } from '../../nodes/balancer/balancer-state.ts';
import type { OperatorAction } from '../../nodes/raft-cluster/operator-action.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { NodeNames } from './field-format.ts';
import { MessageFormatter } from './message-labels.ts';
import { operatorResponses } from './operator-responses.ts';
import { ClusterNarrator } from './story/cluster-narrator.ts';
import { raftFacts } from './story/raft-facts.ts';
import { PACE_PROPERTIES } from '../../properties/pace/properties.ts';
import { subsystemOf } from './subsystems/subsystem-of.ts';

/** Returns the report formatters of the controller cluster. `names` lists the node names by index. */
export function clusterFormatters(names: readonly string[]): ReportFormatters {
  const formatter = new MessageFormatter(names);
  const nodes = new NodeNames(names);
  return {
    message: (message: Parameters<MessageFormatter['message']>[0] | OperatorAction) =>
      isOperatorAction(message) ? formatAction(message) : formatter.message(message),
    request: (body: Parameters<MessageFormatter['message']>[0] | OperatorAction) =>
      isOperatorAction(body) ? undefined : formatRequest(body.kind, formatter.message(body)),
    note: (note: ControllerNote) => formatter.note(note),
    action: (did: BalancerAction) =>
      did.kind === 'server-marked' ? `marks ${nodes.of(did.node)} ${did.isUp ? 'up' : 'down'}` : undefined,
    story: () => new ClusterNarrator(nodes),
    facts: (view) => raftFacts(view, names),
    mark: markOf,
    state: (state: ClusterTypes['State']) => formatState(state, names),
    isNoticedLate: ({ property }) => PACE_PROPERTIES.some(({ id }) => id === property),
    subsystem: (violation, lastStep, read) => subsystemOf(violation, nodes, lastStep, read),
    operator: (state: ClusterTypes['State'], now) => operatorResponses(state, now, names),
  };
}

/** Describes a request of the plan: an operation that a client starts, or a request that a controller receives. */
function formatRequest(kind: string, label: string | undefined): string | undefined {
  if (label?.startsWith('request ') === true) return `receives a ${label}`;
  return kind === 'operation' && label !== undefined ? `requests ${label}` : undefined;
}

/** The timeline marks the notes that the main properties are about. Leadership already shows in a lane's colour. */
function markOf(note: ControllerNote): ReturnType<NonNullable<ReportFormatters['mark']>> {
  if (note.kind === 'leaderless') return 'warning';
  if (note.kind === 'local-status') return note.online ? 'online' : 'offline';
  if (note.kind !== 'join-ended' || note.outcome === 'repeated') return undefined;
  return note.outcome === 'joined' ? 'join' : 'failed-join';
}

/** Formats a member's Raft state as table columns. Returns undefined for clients, balancers and services. */
function formatState(
  state: ClusterTypes['State'],
  names: readonly string[],
): Readonly<Record<string, string>> | undefined {
  const member = asMember(state);
  if (member === undefined) return undefined;
  const { role, durable, leader, commit, replica } = member;
  const nameOf = (node: number): string => names[node] ?? '–';
  return {
    role: role.kind === 'follower' && !isVoter(member) ? 'non-voter' : role.kind,
    term: String(durable.term),
    leader: nameOf(leader),
    'voted for': nameOf(durable.vote),
    last: String(lastIndex(member)),
    commit: String(commit),
    applied: String(replica.applied),
  };
}

/**
 * Whether a payload is an operator's action of a plan. Some messages have the same `kind`, but they have a
 * tag or identify a node by index.
 */
function isOperatorAction(payload: { readonly kind: string }): payload is OperatorAction {
  if (payload.kind === 'transfer') return !('tag' in payload);
  return 'node' in payload && typeof payload.node === 'string';
}

/** Describes an operator's action of a plan. */
export function formatAction(action: OperatorAction): string {
  switch (action.kind) {
    case 'join':
      return formatJoin(action.node, action.as ?? 'voter');
    case 'init':
      return `bootstrap a cluster with ${action.node}`;
    case 'apiDown':
      return `take the API of ${action.node} down for ${formatDuration(action.for)}`;
    case 'transfer':
      return `transfer leadership to ${action.to ?? 'any voter'}`;
    case 'remove':
    case 'promote':
    case 'demote':
      return `${action.kind} ${action.node}`;
  }
}

/** Describes a request to add a node. */
export function formatJoin(node: string, suffrage: 'voter' | 'learner'): string {
  return `join ${node} as ${suffrage}`;
}
