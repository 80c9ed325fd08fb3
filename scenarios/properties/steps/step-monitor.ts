import type { ControllerNote, ControllerState } from '../../../core/controller/index.ts';
import { missing } from '../../../sim/primitives/values/missing.ts';
import { counterOf } from '../../../sim/index.ts';
import type { Counter, Input, Micros } from '../../../sim/index.ts';
import { NodeNames } from '../../observers/labels/field-format.ts';
import { formatMembershipPayload } from '../../observers/labels/membership-labels.ts';
import { isMembershipPayload } from '../../nodes/raft-cluster/membership-kinds.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor, MemberState, Payload, Reporter, View } from '../cluster.ts';
import { ownMessages } from './own-messages.ts';
import { routineOf, ROUTINES } from './routine.ts';
import { TIMERS, TRAITS, traitsOf } from './step.ts';
import type { Cause, ControllerStep, Rule, SentMessage, RaftStep } from './step.ts';

type State = ClusterTypes['State'];

const TIMER_CAUSES: readonly Cause[] = TIMERS.map((name) => `${name} timer` as const);

/**
 * The number of routine steps of each kind, such as heartbeats, that are checked at a member after each
 * change of its leader, its role, or a link, clock or node. At a leader, it is multiplied by the number of
 * members. Checking all steps would make a run 20 % slower.
 */
const REPEATS_CHECKED = 3;

/** Frequent inputs that other components handle. Unless Raft's state changes, its rules have nothing to check. */
const BESIDE_RAFT: ReadonlySet<Cause> = new Set<Cause>([
  'gossip timer',
  'gossip-ping',
  'gossip-ack',
  'gossip-ping-request',
  'discovery timer',
  'hello',
  'hello-answer',
  'founding-chosen',
  'founding-chosen-ack',
  'expiry timer',
  'repair timer',
]);

/** The step that a member is taking. Each member has one such object, which is reused for every step. */
class CurrentStep implements ControllerStep {
  readonly node: number;
  cause: Cause = 'start';
  from = -1;
  message: RaftStep['message'] = undefined;
  before!: MemberState;
  after!: MemberState;
  /** The controller's states before and after the step. Only controller rules read them. */
  was!: ControllerState;
  is!: ControllerState;
  sent: SentMessage[] = [];
  notes: ControllerNote[] = [];
  /** A bit mask of timers; see {@link RaftStep}. */
  set = 0;
  /**
   * The member's local time for this step, read at its first save or at its completion, whichever comes
   * first. It is -1 until then.
   */
  now: Micros = -1;
  /**
   * By kind of routine step, such as heartbeats: the number of such steps since the last change of the
   * member's leader or role, or of a link, clock or node.
   */
  readonly repeats = new Int32Array(ROUTINES);
  /** The minimum and maximum delay of timer number n, at 2n and 2n + 1. `min` and `max` take its bit. */
  readonly bounds: Micros[] = TIMERS.flatMap(() => [0, 0]);
  private readonly view: View;

  constructor(node: number, view: View) {
    this.node = node;
    this.view = view;
  }

  min(timer: number): Micros {
    return this.bounds[2 * (31 - Math.clz32(timer))] ?? missing('timer');
  }

  max(timer: number): Micros {
    return this.bounds[2 * (31 - Math.clz32(timer)) + 1] ?? missing('timer');
  }

  name(node: number): string {
    return this.view.name(node);
  }

  /**
   * Counts a routine step, such as a heartbeat, and returns whether enough steps of its kind have been
   * checked to skip this one.
   */
  isRepetition(
    was: MemberState | undefined,
    is: MemberState | undefined,
    input: Input<ClusterTypes> | null,
  ): boolean {
    if (input === null || is === undefined || was?.leader !== is.leader || was.role.kind !== is.role.kind) {
      this.repeats.fill(0);
      return false;
    }
    const routine = routineOf(was, is, input);
    if (routine < 0) return false;
    const repeats = this.repeats[routine] ?? missing('routine');
    if (repeats >= REPEATS_CHECKED * (is.leader === this.node ? is.configuration.members.length : 1))
      return true;
    this.repeats[routine] = repeats + 1;
    return false;
  }

  /** Stores the step's input and states. Returns whether they are a controller's. */
  fill(before: State, after: State, input: Input<ClusterTypes> | null): boolean {
    this.from = input?.kind === 'receive' ? input.from : -1;
    if (input === null || input.kind === 'timer') {
      this.cause = TIMER_CAUSES[input?.timer ?? TIMERS.length] ?? 'start';
      this.message = undefined;
    } else if (input.kind === 'receive') {
      this.cause = input.message.kind as Cause;
      this.message = input.message as RaftStep['message'];
    } else {
      this.cause = 'request';
      this.message = input.body;
    }
    const is = asController(after);
    if (is === undefined) {
      this.before = before as MemberState;
      this.after = after as MemberState;
      return false;
    }
    this.was = before as ControllerState;
    this.is = is;
    this.before = this.was.raft;
    this.after = is.raft;
    return true;
  }

  /** Clears the effects and the time of a step that has been checked, skipped or interrupted. */
  forget(): void {
    if (this.sent.length > 0) this.sent = [];
    if (this.notes.length > 0) this.notes = [];
    this.set = 0;
    this.now = -1;
  }
}

/** The step rules that are selected for a run. */
interface Rules {
  readonly raft: readonly Rule<RaftStep>[];
  readonly controller: readonly Rule<ControllerStep>[];
}

/** A rule with the counter of its checks. Its functions are copied, because rules have many hidden classes in V8. */
interface CountedRule {
  readonly rule: Rule<ControllerStep>;
  readonly when: Rule<ControllerStep>['when'];
  readonly check: Rule<ControllerStep>['check'];
  readonly exercised: Counter;
}

/**
 * The step rules that apply to steps with one particular cause (such as a kind of message) and one
 * combination of {@link TRAITS}.
 */
type ApplicableRules = Readonly<Record<keyof Rules, readonly CountedRule[]>>;

/**
 * Checks that each step of a member keeps the step rules for its cause, which the `*-rules.ts` tables declare. A step
 * that a crash interrupts is exempt, and so are routine steps beyond {@link REPEATS_CHECKED}. Raft's rules do not apply
 * to a blank controller's messages, or to an input in {@link BESIDE_RAFT} that leaves Raft's state unchanged.
 *
 * Effects occur both before and after the release of the state, so a step is complete only when the next event begins
 * or time passes.
 */
export class StepMonitor implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly rules: Rules;
  private readonly byCause = new Map<Cause, ApplicableRules[]>();
  /** By node: its current step, or undefined if the node is not a member. */
  private readonly steps: (CurrentStep | undefined)[] = [];
  /**
   * The last step whose saves have become durable, until it has been checked. `releasedIn` is the number of
   * the simulator event in which that happened.
   */
  private released: CurrentStep | null = null;
  private releasedIn = -1;
  /** The last completed step, if it is not checked because enough routine steps of its kind have been. */
  private skipped: CurrentStep | null = null;
  /** Whether `released` is a controller's step. */
  private isController = false;
  /** The true time of the pending wake-up, or -1. It checks `released` unless another hook does so first. */
  private wakesAt: Micros = -1;

  constructor(rules: Rules, view: View, report: Reporter) {
    this.rules = rules;
    this.view = view;
    this.report = report;
    for (let node = 0; node < view.nodeCount; node += 1)
      this.steps.push(view.isMember(node) ? new CurrentStep(node, view) : undefined);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const step = this.steps[node];
    if (step === undefined) return;
    if (this.released !== null) this.checkReleased();
    const { view } = this;
    this.releasedIn = view.events;
    if (step.isRepetition(asMember(before), asMember(after), input)) {
      this.skipped = step;
      step.forget();
      return;
    }
    this.skipped = null;
    this.isController = step.fill(before ?? after, after, input);
    if (step.now < 0) step.now = view.localClock(node);
    this.released = step;
    if (this.wakesAt === view.now) return;
    this.wakesAt = view.now;
    this.report.wakeAt(view.now, () => this.onInstantEnd());
  }

  onSaving(node: number): void {
    const step = this.current(node);
    if (step !== undefined && step.now < 0) step.now = this.view.localClock(node);
  }

  onSend(from: number, to: number, message: Payload): void {
    // The host of a killed member refuses connections without a step.
    if (message.kind !== 'connection-refused') this.current(from)?.sent.push({ to, message });
  }

  onNote(node: number, note: ControllerNote): void {
    this.current(node)?.notes.push(note);
  }

  onTimerSet(node: number, timer: number, min: Micros, max: Micros): void {
    const step = this.current(node);
    if (step === undefined) return;
    step.set |= 1 << timer;
    step.bounds[2 * timer] = min;
    step.bounds[2 * timer + 1] = max;
  }

  onStop(node: number): void {
    this.current(node);
    const step = this.steps[node];
    if (step === undefined) return;
    if (this.released === step) this.released = null;
    step.forget();
  }

  onConditions(): void {
    for (const step of this.steps) if (step !== undefined) step.repeats.fill(0);
  }

  private onInstantEnd(): void {
    this.wakesAt = -1;
    this.checkReleased();
  }

  /**
   * Returns the step to which a node's effects belong now, or undefined if that step is skipped or the node
   * is not a member. It first checks the node's step of an earlier event, if that is still unchecked, so call
   * it before changing the reused object, even if the result is not needed.
   */
  private current(node: number): CurrentStep | undefined {
    const step = this.steps[node];
    if (step === this.skipped) return this.releasedIn === this.view.events ? undefined : step;
    if (step === this.released && this.releasedIn !== this.view.events) this.checkReleased();
    return step;
  }

  private checkReleased(): void {
    const step = this.released;
    if (step === null) return;
    this.released = null;
    if (this.isController && step.was.forwarded !== step.is.forwarded) step.sent = ownMessages(step);
    const applicable = this.rulesFor(step);
    let { raft } = applicable;
    if (this.isController) {
      this.check(applicable.controller, step);
      if (step.before.fixed !== step.after.fixed) {
        // The controller has bootstrapped, joined or left a cluster, and has restarted its Raft.
        step.cause = 'start';
        step.before = step.after;
        raft = this.rulesFor(step).raft;
      } else if (step.was.cluster === 0 && step.from >= 0) {
        // A blank controller does not pass messages to its Raft.
        raft = [];
      } else if (step.before === step.after && BESIDE_RAFT.has(step.cause)) {
        raft = [];
      }
    }
    this.check(raft, step);
    step.forget();
  }

  private rulesFor(step: RaftStep): ApplicableRules {
    const { cause } = step;
    const traits = traitsOf(step);
    return (this.byCause.getOrInsertComputed(cause, () => [])[traits] ??= this.select(cause, traits));
  }

  private select(cause: Cause, traits: number): ApplicableRules {
    const chosen = (rules: readonly Rule<ControllerStep>[]): CountedRule[] =>
      rules
        .filter(
          ({ on, only }) =>
            (on?.includes(cause) ?? true) && (only === undefined || (traits & TRAITS[only]) !== 0),
        )
        .map((rule) => ({
          rule,
          when: rule.when,
          check: rule.check,
          exercised: counterOf(this.report, rule.id),
        }));
    return { raft: chosen(this.rules.raft), controller: chosen(this.rules.controller) };
  }

  private check(rules: readonly CountedRule[], step: CurrentStep): void {
    for (const { rule, when, check, exercised } of rules) {
      if (when?.(step) === false) continue;
      exercised.add();
      const problem = check(step);
      if (problem === null) continue;
      const protects = rule.protects?.(step);
      this.report.violate(rule.info.id, {
        ...(protects !== undefined && { protects }),
        node: step.node,
        others: step.from < 0 ? [] : [step.from],
        message: `${step.name(step.node)} ${problem}.`,
        expected: rule.expected,
        seen: describe(step, this.view),
        evidence: [this.releasedIn],
      });
    }
  }
}

/** Formats a step, such as `vote from ctrl2: follower in term 3 → follower in term 4; sent vote-response`. */
function describe(step: RaftStep, view: View): string {
  const names = new NodeNames(Array.from({ length: view.nodeCount }, (_, node) => view.name(node)));
  const label = (payload: Payload): string =>
    isMembershipPayload(payload) ? formatMembershipPayload(payload, names) : payload.kind;
  const { cause, from, message, before, after, sent } = step;
  const [was, is] = [before, after].map(({ role, durable }) => `${role.kind} in term ${durable.term}`);
  const kinds = [...new Set(sent.map((each) => label(each.message)))].join(', ');
  const input = from < 0 || message === undefined ? cause : `${label(message)} from ${step.name(from)}`;
  return `${input}: ${was === is ? is : `${was} → ${is}`}; sent ${kinds === '' ? 'nothing' : kinds}`;
}
