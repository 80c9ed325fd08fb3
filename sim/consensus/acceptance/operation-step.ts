import type { NodeIndex } from '../../primitives/process/process.ts';
import type { Obstacle } from '../../checks/property/acceptance-result.ts';
import type { Routine } from '../../world/spec/acceptance.ts';
import { hasMember, hasVoter } from '../members/configuration.ts';
import type { Configuration } from '../members/configuration.ts';
import { plannedOperation } from '../operations.ts';
import { argumentsOf, formatOperation, operationRequest } from '../plans/declared-requests.ts';
import { SUBJECTS } from '../plans/procedures.ts';
import { FOLLOWER, resolveSymbol } from '../plans/symbols.ts';
import type { ClusterGoals, PhaseParts } from './cluster-goals.ts';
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

/** The place in the configuration that an operation must give to its last argument. */
interface Outcome {
  readonly place: ReturnType<typeof placeOf>;
  /** The operations that could give it another place, if a request of the plan takes effect late. */
  readonly rivals: readonly Kind[];
}

/** The outcomes of the operations whose effect another change has too. A removal also takes a vote away, for example. */
const OUTCOMES: Readonly<Partial<Record<Kind, Outcome>>> = {
  addLearner: { place: 'a learner', rivals: ['addVoter', 'promote', 'replace'] },
  demote: { place: 'a learner', rivals: ['remove', 'replace'] },
  replace: { place: 'a voter', rivals: ['remove', 'demote'] },
};

function placeOf(configuration: Configuration, node: NodeIndex): 'a voter' | 'a learner' | 'no member' {
  if (hasVoter(configuration, node)) return 'a voter';
  return hasMember(configuration, node) ? 'a learner' : 'no member';
}

/** Says how the outcome of an operation that has had its effect is wrong, or returns null. */
function wrongOutcome(
  kind: Kind,
  node: NodeIndex,
  { leader, configuration }: Situation,
  { cluster, planned }: PhaseParts,
): Obstacle | null {
  const [outcome, place] = [OUTCOMES[kind], placeOf(configuration, node)];
  if (outcome === undefined || outcome.place === place) return null;
  if (outcome.rivals.some((rival) => planned.includes(rival))) return null;
  const what = `${cluster.view.name(node)} is ${place} in the leader's new configuration, and should be ${outcome.place}`;
  return { nodes: [leader], what };
}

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

/** The operations that take the vote from their first argument. */
const TAKE_A_VOTE: readonly Kind[] = ['demote', 'remove', 'replace'];

/** Whether an operation, or the quorum after it, may depend on a member that has failed to catch up. */
function needsStuckMember(
  kind: Kind,
  nodes: readonly NodeIndex[],
  { subject, configuration: { voters } }: Situation,
  cluster: PhaseParts['cluster'],
): boolean {
  const isStuck = (node: NodeIndex): boolean => cluster.isStuck(node);
  if (kind === 'stepDown') return voters.some(isStuck);
  if (!TAKE_A_VOTE.includes(kind)) return nodes.some(isStuck);
  const after = [...voters.filter((node) => node !== subject), ...nodes.slice(1)];
  return 2 * after.filter(isStuck).length >= after.length;
}

/** Requires that a healthy cluster performs an operation, and still works. Returns false if no node fits. */
export function* operationStep(kind: Kind, parts: PhaseParts, goals: ClusterGoals): Routine<boolean> {
  const { cluster } = parts;
  const leader = cluster.leader()?.node;
  if (leader === undefined) return false;
  // Each voter leads in turn, because an earlier term may have left something behind that stops it from serving.
  const attempts =
    kind === 'transfer'
      ? resolveSymbol(cluster, FOLLOWER, leader).flatMap((node) => (cluster.isStuck(node) ? [] : [[node]]))
      : [argumentsOf(cluster, plannedOperation(kind, SUBJECTS[kind] ?? FOLLOWER), leader)];
  for (const nodes of attempts)
    if (nodes === null || !(yield* perform(kind, nodes, parts, goals)) || !(yield* goals.works()))
      return false;
  return attempts.length > 0;
}

function* perform(
  kind: Kind,
  nodes: readonly NodeIndex[],
  parts: PhaseParts,
  goals: ClusterGoals,
): Routine<boolean> {
  const { cluster } = parts;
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
    return (
      isReasonable(kind, under(leader)) &&
      needed.every((node) => cluster.reaches(leader, node)) &&
      !needsStuckMember(kind, nodes, under(leader), cluster)
    );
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
      if (EFFECTS[kind](situation)) return wrongOutcome(kind, nodes.at(-1) ?? subject, situation, parts);
      if (view.now >= retryAt) {
        goals.send(leader, operationRequest(cluster, kind, nodes));
        retryAt = view.now + Math.max(2 * goals.timeout, (view.now - since) / 4);
      }
      return goals.unserved(leader);
    },
    applies,
  );
}
