import type { ControllerMessage, ControllerState } from '../../../../core/controller/index.ts';
import type { EventTime, Micros } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { MemberState, Payload } from '../../cluster.ts';
import type { Timer } from '../../steps/step.ts';

/** The input of a step: the kind of a message or request, or a timer. */
export type Cause = Payload['kind'] | `${Timer} timer`;

/**
 * A message to another member or to a discovery service. Messages have many hidden classes in V8, so reading their
 * `kind` is slow. The checks read the copy here, and the `cause` of a step.
 */
export type Sent = { [K in ControllerMessage['kind']]: SentOf<K> }[ControllerMessage['kind']];

interface SentOf<K extends ControllerMessage['kind']> {
  readonly to: number;
  readonly kind: K;
  readonly message: MessageOf<K>;
}

/** One step of a member, as its network and its disk saw it. The object is reused for the member's next step. */
export interface Step {
  readonly node: number;
  cause: Cause;
  /** The message or request, or null for a timer. */
  input: Payload | null;
  /** The sender of a message, or -1. */
  from: number;
  /** The id of a request, or -1. */
  request: number;
  /** The number of the event in which the step began. */
  event: number;
  /** The true time at which the step began. `now` is the same time by the member's clock. */
  at: Micros;
  now: Micros;
  before: MemberState;
  after: MemberState;
  /** The controller's states before and after the step, or undefined for a plain Raft member. */
  was: ControllerState | undefined;
  is: ControllerState | undefined;
  sent: Sent[];
  /** The responses to requests, each with the event in which it left. */
  responses: (EventTime & { readonly id: number; readonly body: ClusterTypes['Response'] })[];
  /** Each save, with the image that it has replaced. */
  saves: { readonly before: ClusterTypes['Durable'] | undefined; readonly after: ClusterTypes['Durable'] }[];
  notes: ClusterTypes['Note'][];
}

/** A message of one kind. */
export type MessageOf<K extends ControllerMessage['kind']> = Extract<ControllerMessage, { readonly kind: K }>;

/** Returns the message that is the input of a step, if it is of this kind. */
export function receivedIn<K extends ControllerMessage['kind']>(
  { cause, input }: Step,
  kind: K,
): MessageOf<K> | undefined {
  return cause === kind ? (input as MessageOf<K>) : undefined;
}

/** Returns the input of a step if it is a leader's append or snapshot. */
export function replicationIn(step: Step): MessageOf<'append' | 'snapshot'> | undefined {
  return receivedIn(step, 'append') ?? receivedIn(step, 'snapshot');
}

/** Returns the first message of a kind that a step has sent to a node, or to any node if `to` is -1. */
export function sentIn<K extends ControllerMessage['kind']>(
  { sent }: Step,
  kind: K,
  to: number,
): MessageOf<K> | undefined {
  for (const each of sent)
    if (each.kind === kind && (to < 0 || each.to === to)) return each.message as MessageOf<K>;
  return undefined;
}

/** Returns whether a member campaigns for votes or pre-votes. */
export function isCampaigning({ role }: MemberState): boolean {
  return role.kind === 'candidate' || role.kind === 'pre-candidate';
}

/** Returns whether the member of a step takes part in Raft, and is the one to which a message is addressed. */
export function isAddressee({ before, was }: Step, message: { readonly to: number }): boolean {
  return message.to === before.durable.incarnation && !before.durable.removed && was?.cluster !== 0;
}

/** Returns whether a member leads, and nothing keeps it from starting a change of the membership. */
export function isFreeToChange({ role, configuration, commit, fixed }: MemberState): boolean {
  if (role.kind !== 'leader' || role.transfer !== null) return false;
  return (
    Math.max(configuration.index, role.firstIndex) <= commit &&
    role.proposals.length < fixed.options.maxPending
  );
}

/** Returns whether the input of a step is an append or a snapshot of a current leader. */
export function isFromLeader(step: Step): boolean {
  const received = replicationIn(step);
  return received !== undefined && isAddressee(step, received) && received.term >= step.before.durable.term;
}

/** Returns whether a step has restarted Raft as another member, because the controller has joined or left a cluster. */
export function restartsRaft({ before, after, was, is }: Step): boolean {
  return after.fixed !== before.fixed || is?.cluster !== was?.cluster;
}
