import type { ControllerMessage, ControllerNote, ControllerState } from '../../../core/controller/index.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { MemberState, Payload } from '../cluster.ts';
import { always } from '../declaration.ts';
import type { Declaration, Subject } from '../declaration.ts';

/** The bit of each timer of a controller in {@link RaftStep.set}. A plain member has the first four. */
export const BIT = {
  election: 1 << 0,
  heartbeat: 1 << 1,
  transfer: 1 << 2,
  apply: 1 << 3,
  beat: 1 << 4,
  expiry: 1 << 5,
  repair: 1 << 6,
  leaderless: 1 << 7,
  discovery: 1 << 8,
  founding: 1 << 9,
  gossip: 1 << 10,
  joining: 1 << 11,
  operating: 1 << 12,
  eviction: 1 << 13,
  preference: 1 << 14,
  forwarding: 1 << 15,
} as const;

/** The name of a timer of a member or a controller. */
export type Timer = keyof typeof BIT;

/** The timer names, indexed by timer number. */
export const TIMERS = Object.keys(BIT) as readonly Timer[];

/** The reason for a step: a kind of message, a timer, a client's request, or the member's start. */
export type Cause = ControllerMessage['kind'] | `${Timer} timer` | 'request' | 'start';

/** The type of the message or request that a step with this cause receives. */
type StepInput<C extends Cause> = C extends 'request'
  ? ClusterTypes['Request']
  : C extends ControllerMessage['kind']
    ? Extract<ControllerMessage, { readonly kind: C }>
    : undefined;

/** A message or response that a member has sent, with its destination. */
export interface SentMessage<P = Payload> {
  readonly to: number;
  readonly message: P;
}

/** One complete step of a member: its input, its states before and after, and its effects. */
export interface RaftStep<C extends Cause = Cause> {
  readonly node: number;
  readonly cause: C;
  /** The sender of the message, or -1 for other causes. */
  readonly from: number;
  readonly message: StepInput<C>;
  /** The member's local time when it took the step. */
  readonly now: Micros;
  /** The member's Raft state before the step. At a start, it equals `after`. */
  readonly before: MemberState;
  readonly after: MemberState;
  readonly sent: readonly SentMessage[];
  readonly notes: readonly ControllerNote[];
  /** The bit mask of the timers that the step has set. */
  readonly set: number;
  /**
   * Returns the lower bound of the delay with which the timer with this bit was last set. `max` returns the
   * upper bound.
   */
  min(timer: number): Micros;
  max(timer: number): Micros;
  name(node: number): string;
}

/** A step of a controller, with its complete state before (`was`) and after (`is`). */
export interface ControllerStep<C extends Cause = Cause> extends RaftStep<C> {
  readonly was: ControllerState;
  readonly is: ControllerState;
}

/**
 * The features of a step, other than its cause, to which a rule can be restricted. The monitor computes them
 * once per step instead of once per rule.
 */
export const TRAITS = {
  /** The member leads after the step. */
  leader: 1 << 0,
  /** The step starts the member, or changes its term or its role. */
  'new role': 1 << 1,
  'new log': 1 << 2,
  'sets a timer': 1 << 3,
  /** The member knew of its removal before the step. */
  removed: 1 << 4,
  /** The member leads after the step, and is transferring leadership. */
  transfer: 1 << 5,
} as const;

/** Returns the bit mask of a step's {@link TRAITS}. */
export function traitsOf(step: RaftStep): number {
  const { cause, set, before, after } = step;
  const { role, durable } = after;
  let traits = set === 0 ? 0 : TRAITS['sets a timer'];
  if (role.kind === 'leader')
    traits |= role.transfer === null ? TRAITS.leader : TRAITS.leader | TRAITS.transfer;
  if (cause === 'start' || hasNewRole(step)) traits |= TRAITS['new role'];
  if (durable.log !== before.durable.log) traits |= TRAITS['new log'];
  return before.durable.removed ? traits | TRAITS.removed : traits;
}

/** The steps with one of some causes that meet a condition. */
interface Opportunity {
  readonly on: readonly Cause[];
  readonly when: (step: RaftStep) => boolean;
}

/** The definition of a rule that every single step of every correct implementation obeys. */
interface RuleDefinition<C extends Cause, S> {
  readonly id: string;
  readonly subject: Subject;
  readonly sentence: string;
  /** The ids of the requirements that the rule covers. Default: those of Raft's safety. */
  readonly requirements?: readonly string[];
  /** The causes of the steps to which the rule applies. Default: all causes. */
  readonly on?: readonly C[];
  /** The trait that a step must have for the rule to apply. Default: none is required. */
  readonly only?: keyof typeof TRAITS;
  /** Returns whether the rule applies to a step, which then counts as a check. Default: it always applies. */
  readonly when?: (step: S) => boolean;
  /**
   * For a rule that forbids something: the steps in which a member could do it. They count as checks too, because a
   * correct member may never take a step to which the rule applies.
   */
  readonly opportunity?: Opportunity;
  /**
   * Returns a description of the violation, as the words that follow the member's name, or null if the step
   * is correct.
   */
  readonly check: (step: S) => string | null;
  /**
   * For a rule that supports several properties: returns the id of the property that this violation puts at
   * risk.
   */
  readonly protects?: (step: S) => string | undefined;
  /** A short description of the correct behaviour, for the violation report. */
  readonly expected: string;
}

/** A step rule, ready to be checked. Its type omits the causes; the monitor gives it only matching steps. */
export interface Rule<S> extends RuleDefinition<Cause, S> {
  readonly info: PropertyInfo & Declaration;
}

/** Creates a rule about Raft, which applies to both plain members and controllers. */
export function raftRule<C extends Cause = Cause>(
  definition: RuleDefinition<C, RaftStep<C>>,
): Rule<RaftStep> {
  return ruleOf(definition) as Rule<RaftStep>;
}

/** Creates a rule about the controller layer above Raft. */
export function controllerRule<C extends Cause = Cause>(
  definition: RuleDefinition<C, ControllerStep<C>>,
): Rule<ControllerStep> {
  return ruleOf(definition) as Rule<ControllerStep>;
}

function ruleOf(definition: RuleDefinition<Cause, never>): Rule<never> {
  const { id, subject, sentence, requirements } = definition;
  const described = { ...always(id, sentence, requirements), ...preconditionOf(definition) };
  return { ...definition, info: { ...described, tier: 'lemma', subject } };
}

const TRAIT_DESCRIPTIONS: Readonly<Record<keyof typeof TRAITS, string>> = {
  leader: 'after which the member leads',
  'new role': "that changes the member's role or term",
  'new log': "that changes the member's log",
  'sets a timer': 'that sets a timer',
  removed: 'of a member that knows of its removal',
  transfer: 'of a leader that transfers leadership',
};

/** Describes the steps that a rule selects. Its sentence states the condition `when`. */
function preconditionOf({
  on,
  only,
  when,
}: RuleDefinition<Cause, never>): Pick<PropertyInfo, 'precondition'> {
  const parts = [
    ...(only === undefined ? [] : [TRAIT_DESCRIPTIONS[only]]),
    ...(on === undefined ? [] : [`on ${on.map((cause) => `'${cause}'`).join(' or ')}`]),
  ];
  const condition = when === undefined ? '' : ', in the situation that the rule describes';
  return parts.length === 0 ? {} : { precondition: `a step ${parts.join(', ')}${condition}` };
}

type OfKind<K> = Extract<Payload, { readonly kind: K }>;

/** Returns the first message of this kind that the step has sent to a node, or undefined. */
export function sentTo<K extends Payload['kind']>(
  { sent }: Pick<RaftStep, 'sent'>,
  node: number,
  kind: K,
): OfKind<K> | undefined {
  return sent.find(({ to, message }) => to === node && message.kind === kind)?.message as
    | OfKind<K>
    | undefined;
}

/** Returns whether the step has changed the member's role or term. */
export function hasNewRole({ before, after }: Pick<RaftStep, 'before' | 'after'>): boolean {
  return before.role.kind !== after.role.kind || before.durable.term !== after.durable.term;
}

/** The kinds of Raft's messages. */
export const RAFT_MESSAGES = [
  'append',
  'append-response',
  'snapshot',
  'vote',
  'vote-response',
  'timeout-now',
] as const;

/**
 * Returns whether a message is addressed to the member's current incarnation, and the member does not know of
 * its removal.
 */
export function isAddressed(step: {
  readonly before: MemberState;
  readonly message: { readonly to: number };
}): boolean {
  return step.message.to === step.before.durable.incarnation && !step.before.durable.removed;
}
