import type { Micros } from '../../primitives/clock/micros.ts';
import type { ArmableFault, Fault, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { Disk, Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from './acceptance-result.ts';
import type { HeadlineRole } from './headline.ts';
import type { Measure, MeasureLimits, MeasuredSoFar, Observation } from './measure.ts';
import type { WorldView } from './world-view.ts';
import type { EventTime } from './event-time.ts';
import type { Excuse, ExemptionStart, OpenExemption } from './excuse.ts';
import type { Claim } from './claim.ts';
import type { ObligationResult } from './obligations.ts';

/**
 * - `always`: an invariant, which holds after every event.
 * - `eventually`: bounded liveness, which comes true within a time limit after its trigger.
 * - `sometimes`: coverage, which occurs at least once in a campaign.
 */
export type PropertyKind = 'always' | 'eventually' | 'sometimes';

/**
 * What a violation of a property means:
 *
 * - `documented`: one of the system's main promises is broken.
 * - `guarantee`: another promise to users is broken.
 * - `lemma`: a step of the protocol's correctness argument does not hold, so a promise can break later.
 * - `conformance`: the implementation behaves differently, which may be intended. No built-in property has this tier.
 */
export type PropertyTier = 'documented' | 'guarantee' | 'lemma' | 'conformance';

/** The description of a property, without its check. */
export interface PropertyInfo {
  /** Id in kebab case, unique within a scenario. */
  readonly id: string;
  /** The ids of deleted properties on the same subject. Each of them selects this one, but none excludes it. Set by Lockstep. */
  readonly formerIds?: readonly string[];
  /** One sentence that is true of a correct system. */
  readonly sentence: string;
  /** What a run needs in order to exercise it, such as `a read after a write`, unless its sentence says that. */
  readonly precondition?: string;
  /** Ids of the requirements that it covers. */
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly tier?: PropertyTier;
  /** The path of the file that states the rule. Reports do not show it. */
  readonly ruleFile?: string;
  /** Set if a run checks the property only when its id is selected. */
  readonly onlyIfNamed?: boolean;
  /** Set by `defineSystem` if the user has listed it, and has given no headlines. Summaries name it first. */
  readonly isOwn?: true;
  /** Upper bounds that it guarantees, by name of the measure, in the measure's unit. */
  readonly bounds?: Readonly<Record<string, number>>;
  /** The measure that it limits, if it checks such an objective. Set by Lockstep. */
  readonly objective?: { readonly measure: string; readonly limits: MeasureLimits };
  /** Descriptions of measures that it records, by name, for the HTML report of a campaign. */
  readonly measureDescriptions?: Readonly<Record<string, string>>;
  /**
   * The summary headline that this property belongs to, as its main or a supporting property, if any. Set by
   * `defineSystem`.
   */
  readonly headline?: HeadlineRole;
  /**
   * If a run checks only some properties: the title of the summary headline of each unchecked property, keyed
   * by its id. Set by Lockstep.
   */
  readonly uncheckedHeadlines?: Readonly<Record<string, string>>;
}

/**
 * Hooks that observe a run and check properties. Every hook is optional, and must not change the system. States are
 * *released* states: those after steps whose saves are durable.
 */
export interface Monitor<T extends ProcessTypes> {
  /**
   * Monitors that it depends on. Their hooks, except {@link Monitor.onWake}, are called before its own, and only once
   * if several monitors share them.
   */
  readonly parts?: readonly Monitor<T>[];
  /**
   * Limits {@link Monitor.onStep} to starts and to steps that change one of these {@link System.stateParts}. Default:
   * every step.
   */
  readonly stepsOf?: readonly string[];
  /** A step was released. `before` is undefined and `input` is null for the start. */
  onStep?(node: NodeIndex, before: T['State'] | undefined, after: T['State'], input: Input<T> | null): void;
  /** The node starts a save. Until the save is durable, the node sends nothing and takes no input. */
  onSaving?(node: NodeIndex, image: T['Durable']): void;
  /** The durable image was replaced. */
  onDurable?(node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']): void;
  /** Limits {@link Monitor.onSend} to these {@link System.messageKinds}. Default: all. */
  readonly sendsOf?: readonly string[];
  /** A message, or a client's request, has left its node. It can still be lost. */
  onSend?(from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Request'] | T['Response']): void;
  /** The message just sent was dropped by random loss. */
  onLost?(from: NodeIndex, to: NodeIndex): void;
  /** Limits {@link Monitor.onDeliver} to these kinds. Default: all. */
  readonly deliversOf?: readonly string[];
  /** A message reaches a running node, just before its step. */
  onDeliver?(from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Response'], sentAt: Micros): void;
  /**
   * A request reaches a node, just before its step. `origin` is the client, or -1 for the plan, whose requests arrive
   * without latency.
   */
  onRequest?(node: NodeIndex, id: number, body: T['Request'], origin: NodeIndex, sentAt: Micros): void;
  /** A response has left its node. */
  onRespond?(node: NodeIndex, id: number, body: T['Response'], origin: NodeIndex): void;
  /** The process has called `out.note`. */
  onNote?(node: NodeIndex, note: T['Note']): void;
  /** The node sets a timer with a delay in `[min, max]` on its own clock. */
  onTimerSet?(node: NodeIndex, timer: number, min: Micros, max: Micros): void;
  /** The node clears a timer. */
  onTimerClear?(node: NodeIndex, timer: number): void;
  /** A timer fires, just before the step. */
  onTimer?(node: NodeIndex, timer: number): void;
  /** The node starts with this disk content. */
  onStart?(node: NodeIndex, disk: Disk<T>): void;
  /** The node went down. `reason` is null for an injected crash. */
  onStop?(node: NodeIndex, reason: string | null): void;
  /** A fault was injected, with its targets resolved, or has ended. */
  onFault?(fault: Fault, ended: boolean): void;
  /**
   * A fault with a trigger, such as a crash at the next save, starts to wait for that trigger.
   * {@link Monitor.onFault} follows when it is injected.
   */
  onArmed?(fault: ArmableFault, planned: Fault): void;
  /** A planned fault matched no node, or had no effect. */
  onFaultSkipped?(planned: Fault): void;
  /**
   * An item of the plan that has waited for a state is about to take place. `position` is its index among the faults or
   * the requests. `bound` has the current time, and names in place of `@actor` and `@peer`.
   */
  onWaitEnd?(position: number, bound: TimedFault | TimedRequest): void;
  /** The request at this position of the plan has found its receiver, and is sent. */
  onPlannedRequest?(position: number): void;
  /** The run ends, and the state that this item of the plan has waited for has not come in time. */
  onStateMissed?(planned: TimedFault | TimedRequest): void;
  /** The acceptance phase has reached or missed a goal, or has completed or skipped a step. */
  onAcceptance?(result: AcceptanceResult): void;
  /** The condition of a link, a clock or a node has changed. */
  onConditions?(): void;
  /** A time requested with {@link Reporter.wakeAt} has come. */
  onWake?(): void;
  /**
   * Called when the run is about to end at `end`. Returns a later time if the monitor needs more time for its
   * verdict.
   */
  overtime?(end: Micros): Micros;
  /**
   * Called when any monitor reports a violation. If it returns true, the violation is discarded, the run continues, and
   * the property is undecided.
   */
  excuses?(property: PropertyInfo, violation: ViolationDetail): boolean;
  /** Like {@link Monitor.excuses}, but names the cause. Returns null if it cannot explain the violation. */
  excuseFor?(property: PropertyInfo, violation: ViolationDetail): Excuse | null;
  /** Like {@link Monitor.excuseFor}, for a violation that is not accepted, and may be the simulation's fault. Lockstep's own hook. */
  lackBehind?(property: PropertyInfo, violation: ViolationDetail): Excuse | null;
  /**
   * Called when any monitor has reported a violation of `property`. Returns observations that may explain it.
   */
  clues?(property: PropertyInfo, node: NodeIndex | null, violation?: ViolationDetail): readonly Clue[];
  /** The run has ended without a violation. Final checks go here. */
  onEnd?(): void;
}

/** The interface through which a monitor reports its results. */
export interface Reporter {
  /** Records that the property's precondition held, so the check could have failed. `times` defaults to 1. */
  exercise(property: string, times?: number): void;
  /**
   * Returns the counter that {@link Reporter.exercise} increments for a property. Monitors get it through
   * {@link counterOf}.
   */
  readonly counter?: (property: string) => Counter;
  /** Reports a violation. Unless it is accepted, the run ends after the current event, and no further one counts. */
  violate(property: string, violation: ViolationDetail): void;
  /** Records one observation of a measure, which is summarized as `{ n, min, p50, p99, max, mean }`. Reports link to `ended`, which is the current event by default, and to `began`. */
  measure(name: string, value: number, ended?: Micros | EventTime, began?: EventTime): void;
  /**
   * Records the length so far of an interval that is still open at the end of the run. It can miss an objective, but never
   * meet it.
   */
  measureOpen?(name: string, soFar: number, began?: EventTime): void;
  /** Records `right` successes in `n` observations, which are summarized as `{ n, right, share }`. */
  share(name: string, right: number, n: number): void;
  /** Calls `listener` with each further observation of a measure, whichever monitor records it. */
  onMeasure?(name: string, listener: (observation: Observation) => void): void;
  /** Returns what the monitors have recorded of a measure so far, or null if they have recorded nothing. */
  measured?(name: string): MeasuredSoFar | null;
  /**
   * Calls `check`, by default {@link Monitor.onWake}, after the events of this true time, or of the current one if it has
   * passed. Several times can be pending.
   */
  wakeAt(at: Micros, check?: () => void): void;
  /** Ends the run without a violation, because the program of this node fails at every start. */
  neverStarts?(node: NodeIndex): void;
  /** Records that a check took place, but found nothing to inspect. That earns no tick, and is not vacuous either. */
  nothingToCheck?(property: string): void;
  /**
   * Records that none of the run's checks could have failed, so that they do not count. The property is undecided unless
   * another run exercises it. `reason` begins with "because", and null withdraws an earlier one.
   */
  couldNotFail?(property: string, reason: string | null): void;
  /** Records whether the run has met an obligation, as `{ id, isMet, reason }`. The result is incomplete unless some run has. */
  obligation?(result: ObligationResult): void;
  /** Records a warning or a cause of an incomplete result that belongs to no single check, or refutes one. */
  claim?(claim: Claim): void;
  /** Records one check that is exempt or undecided, as the excuse says. `seen` is what looked like a failure. */
  excuse?(property: string, excuse: Excuse, seen?: string): void;
  /** Records an exemption that lasts for some time. It counts as one exempt check. */
  beginExemption?(property: string, excuse: Excuse, start: ExemptionStart): OpenExemption;
  /**
   * Records that the run's settings cannot meet the property's bound on its headline's measure. `bound` applies in its
   * place, in the measure's unit, and `reason` names the terms of that bound.
   */
  deriveBound?(property: string, bound: number, reason: string): void;
  /** Records that the run ends before the property can be decided. It gets no tick, and the verdict is incomplete. */
  undecided?(property: string, reason: string): void;
  /**
   * Records that the run's settings rule out what the property promises, so that it is not checked. `settings` names
   * them, such as `base_timeout 10 s`. A summary then shows what was measured instead.
   */
  exempt?(property: string, settings: string): void;
  /** Sends a request as the plan would, within a second. It works only in a recovery with a `maxRecovery`. */
  probe?(node: NodeIndex, body: unknown): void;
  /** Moves the clocks of all nodes ahead, within a second. It works only in a recovery with a `maxRecovery`. */
  moveClocks?(jump: ClockJump): void;
}

/** A jump of all clocks, with which a property tries to end a stall. */
export interface ClockJump {
  readonly by: Micros;
  /** The ids of the properties that can still be violated. All others may break through the jump itself. */
  readonly checked: readonly string[];
  /** The stall. It is reported in place of a crash or an event storm that follows the jump. */
  readonly stall: { readonly property: string; readonly violation: ViolationDetail };
}

/** Counts how often one property is exercised. */
export interface Counter {
  add(): void;
}

/**
 * Returns a counter of a property's exercises, for checks that run at nearly every event. Looking the
 * property up by id each time can take a tenth of a run's time.
 */
export function counterOf(report: Reporter, property: string): Counter {
  return (
    report.counter?.(property) ?? {
      add: () => {
        report.exercise(property);
      },
    }
  );
}

/** Creates a monitor that checks no property, and only collects data for the run's report. */
export type Watch<T extends ProcessTypes> = (
  view: WorldView<T>,
  report: Pick<Reporter, 'wakeAt'>,
) => Monitor<T>;

/** A violation as a monitor reports it. */
export interface ViolationDetail {
  /** The node involved, if any. */
  readonly node: NodeIndex | null;
  /** Other nodes involved. */
  readonly others?: readonly NodeIndex[];
  /** The violation, in one sentence. */
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  /**
   * The cause, if several can produce the same message. Failures with different causes are different kinds, and shrinking
   * keeps the cause. Both ignore numbers, and which node of a kind it names.
   */
  readonly cause?: string;
  /** For a crash: the notes of its step, which no monitor has got. Set by Lockstep. */
  readonly notes?: readonly unknown[];
  /** Set if an entry of `accept` that names no cause matches too, as it did before the property named causes. */
  readonly isCauseOptional?: true;
  /** The text that replaces the message in the signature, so that entries of `accept` outlast a rewording. Default: the message. */
  readonly groupedAs?: string;
  /**
   * The id of the more important property that the violated one helps to guarantee, if any. Summaries then
   * name that property's headline beside the violated one.
   */
  readonly protects?: string;
  /** A hint for the fix, if the configuration made the violation inevitable. */
  readonly remedy?: string;
  /** The message without this run's names and values, by which failures are grouped. Default: the message. */
  readonly pattern?: string;
  /** The numbers of earlier events that prove the violation. */
  readonly evidence?: readonly number[];
  /**
   * The names of what it is about, as messages and notes have them: keys, values, jobs or further nodes. The report shows
   * their last steps. Default: whatever looks like a name in its texts.
   */
  readonly subject?: readonly string[];
  /** For a missed deadline: the true time at which its clock started. */
  readonly since?: Micros;
  /** The number of the event that started it, which reports show. Default: the event at that time that has called `wakeAt` for this check. */
  readonly sinceEvent?: number | undefined;
  /** The id of the request with which the wait began, as `onRequest` has it. Reports show what followed from it. */
  readonly request?: number;
  /** Observations that may explain the violation. A replay does not compare them. */
  readonly clues?: readonly Clue[];
  /**
   * Computes further details of the violation that are expensive to find. It is called only for a run's first
   * violation, which is the one that is reported, and for the first of each kind that is accepted.
   */
  readonly more?: () => Pick<ViolationDetail, 'remedy' | 'pattern' | 'evidence'>;
  /** Called if the violation is an accepted failure, so that the monitor can look for the next one. */
  readonly onAccepted?: () => void;
  /**
   * Returns the paths of the fields and items in a node's state on which the violation depends. It is called
   * only for a violation that is being explained, and only while it is being reported.
   */
  readonly partsOf?: (node: NodeIndex) => readonly (readonly string[])[];
}

/** A group of properties with the monitor that checks them. */
export interface PropertyFamily<T extends ProcessTypes> {
  readonly name: string;
  readonly properties: readonly PropertyInfo[];
  /** Whether the monitor runs even if none of the family's properties is selected. Default: false. */
  readonly isAlwaysOn?: boolean;
  /** Other families' properties whose selection also starts the monitor, because its measures belong to them. */
  readonly measuresFor?: readonly string[];
  /**
   * Creates the monitor for one run. `selected` has the ids of the properties to check; reports of others are ignored.
   */
  monitor(view: WorldView<T>, report: Reporter, selected: ReadonlySet<string>): Monitor<T>;
}

export type { Measure };
