import type { ControllerMessage, ControllerState } from '../../../core/controller/index.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { MemberState, Payload } from '../cluster.ts';

/** The bit of each timer of a controller in {@link Step.armed} and {@link Step.set}. A plain member has the first four. */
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
} as const;

/** The name of a timer. */
export type Timer = keyof typeof BIT;

/** The timers, by their numbers. */
export const TIMERS = Object.keys(BIT) as readonly Timer[];

/** Why a member takes a step: a message of this kind, a timer, a client's request, or its start. */
export type Cause = ControllerMessage['kind'] | `${Timer} timer` | 'request' | 'start';

/** What a step with this cause has taken. */
type Taken<C extends Cause> = C extends 'request'
  ? ClusterTypes['Request']
  : C extends ControllerMessage['kind']
    ? Extract<ControllerMessage, { readonly kind: C }>
    : undefined;

/** A message or a response that has left a member. */
export interface Sent<P = Payload> {
  readonly to: number;
  readonly message: P;
}

/** One whole step of a member: its input, its states, and its effects. */
export interface Step<C extends Cause = Cause> {
  readonly node: number;
  readonly cause: C;
  /** The sender of the message; -1 for other causes. */
  readonly from: number;
  readonly message: Taken<C>;
  /** The member's own clock when it took the step. */
  readonly now: Micros;
  /** The state of its Raft. At a start, `before` is `after`. */
  readonly before: MemberState;
  readonly after: MemberState;
  readonly sent: readonly Sent[];
  /** The timers that run after the step, a bit for each. */
  readonly armed: number;
  /** The timers that the step has set. */
  readonly set: number;
  /** The range with which the timer with this bit was set last. */
  min(timer: number): Micros;
  max(timer: number): Micros;
  name(node: number): string;
}

/** A step of a controller, with its whole state. */
export interface ControllerStep<C extends Cause = Cause> extends Step<C> {
  readonly was: ControllerState;
  readonly is: ControllerState;
}

/** What a step may have, beside its cause, that a rule is about. The monitor asks for each once, and not once for each rule. */
export const TRAITS = {
  /** The member leads after the step. */
  leader: 1 << 0,
  /** The step starts the member, or changes its term or the kind of its role. */
  'new role': 1 << 1,
  'new log': 1 << 2,
  'sets a timer': 1 << 3,
  /** The member knew of its removal before the step. */
  removed: 1 << 4,
  /** The member leads after the step, and is handing over. */
  transfer: 1 << 5,
} as const;

/** The traits of a step, a bit for each. */
export function traitsOf(step: Step): number {
  const { cause, set, before, after } = step;
  const { role, durable } = after;
  let traits = set === 0 ? 0 : TRAITS['sets a timer'];
  if (role.kind === 'leader')
    traits |= role.transfer === null ? TRAITS.leader : TRAITS.leader | TRAITS.transfer;
  if (cause === 'start' || hasNewRole(step)) traits |= TRAITS['new role'];
  if (durable.log !== before.durable.log) traits |= TRAITS['new log'];
  return before.durable.removed ? traits | TRAITS.removed : traits;
}

/** A row of the table: what a single step must never do, whatever happens later. */
interface Row<C extends Cause, S> {
  readonly id: string;
  readonly sentence: string;
  /** Absent: those of Raft's safety. */
  readonly requirements?: readonly string[];
  /** The causes of the steps that it is about; absent: all. */
  readonly on?: readonly C[];
  /** The trait of the steps that it is about; absent: any. */
  readonly only?: keyof typeof TRAITS;
  /** Whether the step exercises the rule; absent: each does. */
  readonly when?: (step: S) => boolean;
  /** What the member does wrong, as the words that follow its name; null for nothing. */
  readonly wrong: (step: S) => string | null;
  /** For a rule that serves several properties: the id of the one that this wrong step puts at risk. */
  readonly protects?: (step: S) => string | undefined;
  /** What it should have done, in a few words. */
  readonly expected: string;
}

/** A row, ready to be checked. */
export interface Rule<S> {
  readonly info: PropertyInfo;
  readonly on: readonly Cause[] | null;
  readonly only: keyof typeof TRAITS | null;
  readonly when: ((step: S) => boolean) | null;
  readonly wrong: (step: S) => string | null;
  readonly protects: ((step: S) => string | undefined) | null;
  readonly expected: string;
}

/** A rule about Raft, for plain members and controllers alike. */
export function raftRule<C extends Cause = Cause>(row: Row<C, Step<C>>): Rule<Step> {
  return ruleOf(row) as Rule<Step>;
}

/** A rule about what controllers do above Raft. */
export function controllerRule<C extends Cause = Cause>(
  row: Row<C, ControllerStep<C>>,
): Rule<ControllerStep> {
  return ruleOf(row) as Rule<ControllerStep>;
}

/** The monitor gives a rule only steps of the causes that it names, which the type of a rule no longer says. */
function ruleOf(row: Row<Cause, never>): Rule<never> {
  const {
    id,
    sentence,
    requirements = ['C4', 'S0.7'],
    on = null,
    only = null,
    when = null,
    protects = null,
    wrong,
    expected,
  } = row;
  return { info: { id, sentence, requirements, kind: 'always' }, on, only, when, wrong, protects, expected };
}

type OfKind<K> = Extract<Payload, { readonly kind: K }>;

/** The first message of this kind that the step has sent to a node. */
export function sentTo<K extends Payload['kind']>(
  { sent }: Pick<Step, 'sent'>,
  node: number,
  kind: K,
): OfKind<K> | undefined {
  for (let i = 0; i < sent.length; i += 1) {
    const each = sent[i];
    if (each?.to === node && each.message.kind === kind) return each.message as OfKind<K>;
  }
  return undefined;
}

/** All messages of this kind that the step has sent. */
export function allSent<K extends Payload['kind']>(
  { sent }: Pick<Step, 'sent'>,
  kind: K,
): readonly Sent<OfKind<K>>[] {
  return sent.filter((each): each is Sent<OfKind<K>> => each.message.kind === kind);
}

/** Whether the step has changed the kind of the role, or the term. */
export function hasNewRole({ before, after }: Pick<Step, 'before' | 'after'>): boolean {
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

/** Whether the message is meant for the member as it is, and the member still takes part. */
export function isAddressed({
  before,
  message,
}: {
  readonly before: MemberState;
  readonly message: { readonly to: number };
}): boolean {
  return message.to === before.durable.incarnation && !before.durable.removed;
}
