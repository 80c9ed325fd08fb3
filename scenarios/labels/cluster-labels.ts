import type { ControllerNote } from '../../core/controller/index.ts';
import { formatDuration } from '../../sim/index.ts';
import type { SystemWords } from '../../sim/index.ts';
import { isVoter, lastIndex } from '../../core/raft/index.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import { asMember } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { NodeNames } from './field-format.ts';
import { MessageWords } from './message-labels.ts';
import { operatorAnswers } from './operator-responses.ts';
import { subsystemOf } from './subsystems/subsystem-of.ts';

/** The words for everything that reports tell of the controller cluster. `names`: those of the nodes, by their index. */
export function clusterWords(names: readonly string[]): SystemWords {
  const words = new MessageWords(names);
  return {
    message: (message: Parameters<MessageWords['message']>[0] | OperatorAction) =>
      isOperatorAction(message) ? formatAction(message) : words.message(message),
    note: (note: ControllerNote) => words.note(note),
    state: (state: ClusterTypes['State']) => formatState(state, names),
    subsystem: (violation) => subsystemOf(violation, new NodeNames(names)),
    operator: (state: ClusterTypes['State'], now) => operatorAnswers(state, now, names),
  };
}

/** How a member stands in Raft, as the columns of a table; undefined for clients, balancers and services. */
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

/** Whether it is what a plan tells an operator to do. Some messages have the same kinds, but a tag, or a node by its index. */
function isOperatorAction(payload: { readonly kind: string }): payload is OperatorAction {
  if (payload.kind === 'transfer') return !('tag' in payload);
  return 'node' in payload && typeof payload.node === 'string';
}

/** What a plan tells an operator to do, in words. */
export function formatAction(action: OperatorAction): string {
  switch (action.kind) {
    case 'join':
      return joining(action.node, action.as ?? 'voter');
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

/** A request to add a node, in words. */
export function joining(node: string, suffrage: 'voter' | 'learner'): string {
  return `join ${node} as ${suffrage}`;
}
