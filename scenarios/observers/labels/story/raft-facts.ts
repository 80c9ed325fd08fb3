import { lastIndex, termAt } from '../../../../core/raft/index.ts';
import type { ParsedConsensus } from '../../../../sim/consensus/declaration.ts';
import { MemberReader } from '../../../../sim/consensus/members/member-reader.ts';
import type { Member } from '../../../../sim/consensus/members/member-reader.ts';
import { traitsOf } from '../../../../sim/consensus/members/member-traits.ts';
import { ObservedCluster } from '../../../../sim/consensus/members/observed-cluster.ts';
import { ClusterFacts } from '../../../../sim/consensus/story/cluster-facts.ts';
import type { OperationFormatters } from '../../../../sim/consensus/story/cluster-history.ts';
import type { NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import type { MemberState } from '../../../properties/cluster.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { MessageFormatter } from '../message-labels.ts';

/** The properties that mean two leaders, a lost entry or a stale read. The other lemmas are about a single step. */
const CONFLICTS: readonly string[] = [
  ...['one-leader-per-term', 'one-answer-200', 'elected-by-majority'],
  ...['leader-completeness', 'state-machine-safety', 'log-matching', 'durable-quorum'],
  ...['acknowledged-is-durable', 'linearizable', 'read-index-sound', 'read-your-writes'],
];

/** The number of entries that are read at the end of a log. */
const LOG_END = 16;

/** An operator's action is an operation without a key. The requests that members get for it are only its attempts. */
function operationFormatters(names: readonly string[]): OperationFormatters {
  const formatter = new MessageFormatter(names);
  return {
    request: (body: ClusterTypes['Request']) =>
      body.kind === 'operation' && !('key' in body) ? formatter.message(body) : undefined,
    response: (body: ClusterTypes['Response']) => formatter.message(body) ?? body.kind,
  };
}

/** A bug can leave a state that is invalid. Its member then reports nothing, and the failure is still shown. */
class TolerantReader extends MemberReader {
  override of(view: WorldView<ProcessTypes>, node: NodeIndex): Member | null {
    return this.ofAnyState(view.state(node));
  }
}

/** Records the votes, commits and history of the built-in cluster, as for a system that declares `consensus`. */
export function raftFacts(view: WorldView<ProcessTypes>, names: readonly string[]): ClusterFacts {
  const members = names.flatMap((_, node) => (view.isMember(node) ? [node] : []));
  const reading =
    <Value>(read: (member: MemberState) => Value) =>
    (state: ClusterTypes['State']): Value | undefined => {
      const member = asMember(state);
      return member && read(member);
    };
  const namesOf = ({ configuration }: MemberState, isVoter: boolean): string[] =>
    configuration.members.flatMap(({ id, suffrage }) =>
      (suffrage === 'voter') === isVoter && members.includes(id) ? (names[id] ?? []) : [],
    );
  const declared: ParsedConsensus = {
    role: reading(({ role }) => role.kind),
    term: reading(({ durable }) => durable.term),
    vote: reading(({ durable }) => (members.includes(durable.vote) ? names[durable.vote] : null)),
    applied: reading(({ replica }) => [{ index: replica.applied }]),
    log: reading((member) => {
      const first = Math.max(1, member.durable.log.baseIndex, lastIndex(member) - LOG_END + 1);
      const indexes = Array.from({ length: lastIndex(member) - first + 1 }, (_, at) => first + at);
      return indexes.map((index) => ({ index, term: termAt(member.durable.log, index) }));
    }),
    configuration: reading((member) => ({ voters: namesOf(member, true), learners: namesOf(member, false) })),
  };
  const cluster = new ObservedCluster(
    view,
    new TolerantReader(declared, names, members),
    traitsOf([], undefined),
  );
  return new ClusterFacts(
    cluster,
    ({ property }) => CONFLICTS.includes(property),
    operationFormatters(names),
  );
}
