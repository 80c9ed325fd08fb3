import type { NodeIndex } from '../../process/process.ts';
import type { Routine } from '../../world/spec/acceptance.ts';
import { hasMember, hasVoter } from '../members/configuration.ts';
import type { Configuration } from '../members/configuration.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { plannedOperation } from '../operations.ts';
import { argumentsOf, formatOperation, operationRequest } from '../plans/declared-requests.ts';
import { SUBJECTS } from '../plans/procedures.ts';
import { FOLLOWER, resolveSymbol } from '../plans/symbols.ts';
import type { ClusterGoals } from './cluster-goals.ts';
import type { OPERATION_STEPS } from './steps.ts';

type Kind = (typeof OPERATION_STEPS)[number];

/** The current leader with its configuration, and the node that an operation is about. */
interface Situation {
  readonly leader: NodeIndex;
  readonly configuration: Configuration;
  readonly subject: NodeIndex;
}

const votes = ({ configuration, subject }: Situation): boolean => hasVoter(configuration, subject);
const belongs = ({ configuration, subject }: Situation): boolean => hasMember(configuration, subject);

/** The effect that each operation must have. */
const EFFECTS: Readonly<Record<Kind, (situation: Situation) => boolean>> = {
  addVoter: votes,
  addLearner: belongs,
  promote: votes,
  rejoin: votes,
  demote: (situation) => !votes(situation),
  remove: (situation) => !belongs(situation),
  replace: (situation) => !votes(situation),
  transfer: ({ leader, subject }) => leader === subject,
  stepDown: ({ leader, subject }) => leader !== subject,
};

/** Whether a library must accept an operation. It may refuse to remove its leader, or to leave a single voter. */
function isReasonable(kind: Kind, situation: Situation): boolean {
  const {
    leader,
    subject,
    configuration: { voters },
  } = situation;
  if (kind === 'demote' || kind === 'remove') return leader !== subject && voters.length > 2;
  if (kind === 'replace') return leader !== subject;
  if (kind === 'stepDown') return voters.length > 1;
  if (kind === 'promote') return belongs(situation);
  return kind !== 'transfer' || votes(situation);
}

/** Requires that a healthy cluster performs an operation, and still works. Returns false if no node fits. */
export function* operationStep(kind: Kind, cluster: ObservedCluster, goals: ClusterGoals): Routine<boolean> {
  const leader = cluster.leader()?.node;
  if (leader === undefined) return false;
  // Each voter leads in turn, because an earlier term may have left something behind that stops it from serving.
  const attempts =
    kind === 'transfer'
      ? resolveSymbol(cluster, FOLLOWER, leader).map((node) => [node])
      : [argumentsOf(cluster, plannedOperation(kind, SUBJECTS[kind] ?? FOLLOWER), leader)];
  for (const nodes of attempts)
    if (nodes === null || !(yield* perform(kind, nodes, cluster, goals)) || !(yield* goals.works()))
      return false;
  return attempts.length > 0;
}

function* perform(
  kind: Kind,
  nodes: readonly NodeIndex[],
  cluster: ObservedCluster,
  goals: ClusterGoals,
): Routine<boolean> {
  const { view, membership } = cluster;
  const subject = nodes[0] ?? cluster.leader()?.node ?? -1;
  const under = (leader: NodeIndex): Situation => ({
    leader,
    subject,
    configuration: membership.seenBy(leader),
  });
  const applies = (): boolean => {
    const leader = cluster.leader()?.node;
    if (leader === undefined || EFFECTS[kind](under(leader))) return true;
    const needed = [...nodes, ...membership.seenBy(leader).voters];
    return isReasonable(kind, under(leader)) && needed.every((node) => cluster.reaches(leader, node));
  };
  const label = formatOperation(
    kind,
    nodes.map((node) => view.name(node)),
  );
  const since = view.now;
  let retryAt = since;
  return yield* goals.reach(
    'operation',
    `the operation '${label}'`,
    (leader) => {
      const situation = under(leader);
      const isJoint = situation.configuration.oldVoters.length > 0;
      if (isJoint) return { nodes: [leader], what: `${view.name(leader)} stays in a joint configuration` };
      if (EFFECTS[kind](situation)) return null;
      if (view.now >= retryAt) {
        goals.send(leader, operationRequest(cluster, kind, nodes));
        retryAt = view.now + Math.max(2 * goals.timeout, (view.now - since) / 4);
      }
      return goals.unserved(leader);
    },
    applies,
  );
}
