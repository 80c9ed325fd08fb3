import type { NodeRef, TimedRequest } from '../primitives/plan/fault-plan.ts';

/**
 * The requests with which an operator changes a cluster. Each function returns the body of a request to the leader, and
 * `member` is the name of a node. All but `transfer`, `stepDown` and `snapshot` need {@link Consensus.configuration}.
 */
export interface ConsensusOperations {
  /** Adds a spare node as a voter. It may be a learner until it has caught up. */
  addVoter?(this: void, member: string): object;
  /** Adds a spare node as a learner. */
  addLearner?(this: void, member: string): object;
  /** Makes a learner a voter. */
  promote?(this: void, member: string): object;
  /** Makes a voter a learner. */
  demote?(this: void, member: string): object;
  /** Removes a member, whose node keeps running. */
  remove?(this: void, member: string): object;
  /** Adds a removed node as a voter again, with the data that it has kept. Many libraries forbid that. */
  rejoin?(this: void, member: string): object;
  /** Replaces a voter with a spare node in one change, as joint consensus allows. */
  replace?(this: void, member: string, spare: string): object;
  /** Transfers the leadership to another voter. */
  transfer?(this: void, member: string): object;
  /** Transfers the leadership to a voter of the leader's choice. */
  stepDown?(this: void): object;
  /** Takes a snapshot, and compacts the log. */
  snapshot?(this: void): object;
}

/** The name of an operation. */
export type OperationKind = keyof ConsensusOperations;

/** The operations that change the configuration. */
export const MEMBERSHIP_CHANGES = [
  'addVoter',
  'addLearner',
  'promote',
  'demote',
  'remove',
  'rejoin',
  'replace',
] as const;

/** All operations. */
export const OPERATION_KINDS: readonly OperationKind[] = [
  ...MEMBERSHIP_CHANGES,
  'transfer',
  'stepDown',
  'snapshot',
];

/** Whether an operation names a member. The others concern the node that receives them. */
export function namesMember(kind: OperationKind): boolean {
  return kind !== 'stepDown' && kind !== 'snapshot';
}

/** An operation as the body of a plan's request. It becomes the system's own request when it is due. */
export interface PlannedOperation {
  readonly '@operation': OperationKind;
  readonly member?: NodeRef;
}

/** Returns the body of a plan's request for an operation. `member` is ignored if the operation names none. */
export function plannedOperation(kind: OperationKind, member: NodeRef): PlannedOperation {
  return { '@operation': kind, ...(namesMember(kind) && { member }) };
}

/** Whether the body of a plan's request is an operation. */
export function isPlannedOperation(body: unknown): body is PlannedOperation {
  return typeof body === 'object' && body !== null && '@operation' in body;
}

/** Returns the kinds of the operations among a plan's requests. */
export function operationsAmong(requests: readonly TimedRequest[]): readonly OperationKind[] {
  return requests.flatMap(({ body }) => (isPlannedOperation(body) ? [body['@operation']] : []));
}
