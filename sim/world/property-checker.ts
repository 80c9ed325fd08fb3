import type { Micros } from '../primitives/clock/micros.ts';
import { LocatedError, STACK_CLUE } from '../primitives/process/located-error.ts';
import type { NodeIndex, ProcessTypes } from '../primitives/process/process.ts';
import type { PropertyResult } from './spec/run-spec.ts';
import type { WorldView } from '../checks/property/world-view.ts';
import { eventTimeOf } from '../checks/property/event-time.ts';
import type { EventTime } from '../checks/property/event-time.ts';
import type { Measure } from '../checks/property/measure.ts';
import { BUILT_IN, NO_CRASH, NO_STORM } from '../checks/property/built-in.ts';
import { thrownText } from '../primitives/values/thrown-text.ts';
import { patternOfError } from '../checks/property/message-pattern.ts';
import type {
  ClockJump,
  Monitor,
  PropertyFamily,
  PropertyInfo,
  Reporter,
  ViolationDetail,
  Watch,
} from '../checks/property/property.ts';
import { WakeList } from '../checks/property/wake-list.ts';
import { RunawayError } from '../primitives/process/runaway-error.ts';
import type { Violation } from '../checks/property/violation.ts';
import { acceptedProperty } from '../checks/property/accepted-failure.ts';
import type { AcceptedFailure, AcceptedResult } from '../checks/property/accepted-failure.ts';
import { UNHANDLED_EVENT, failureSignature } from '../checks/property/failure-signature.ts';
import type { SignatureContext } from '../checks/property/failure-signature.ts';
import { signatureOf } from '../checks/property/signature.ts';
import { AcceptedFailures } from './accepted-failures.ts';
import type { Signatures } from './accepted-failures.ts';
import type { Probes } from './events/probes.ts';
import { MeasureLog } from './measure-log.ts';
import { PropertyTally } from './property-tally.ts';
import { defineExcuse } from '../checks/property/excuse.ts';
import { UNMET } from '../checks/property/claim.ts';
import type { Claim } from '../checks/property/claim.ts';
import { claimOfObligation } from '../checks/property/obligations.ts';

/** A jump of the clocks can expire leases and data, on which other properties rely. */
export const AFTER_CLOCK_JUMP = defineExcuse({
  effect: 'undecided',
  cause: 'after the clocks were moved ahead',
  remedy: 'To decide it, give the system a fixed `recovery`, or the scenario `maxClockJump: 0s`.',
});

/** A monitor has declared that the run's settings cannot keep the promise. It counts once for each run. */
export const RULED_OUT = defineExcuse({ effect: 'exempt', cause: 'with settings that rule the promise out' });

/**
 * The maximum number of wake-ups at one instant. More indicate a monitor that keeps requesting the current
 * time.
 */
const WAKES_PER_INSTANT = 1_000_000;

/** A requested wake-up, with the event that has requested it. One that another wake-up requests inherits that event. */
interface Wake extends EventTime {
  readonly check: () => void;
}

/** The parts of a run that a checker can do without. */
interface CheckerOptions<T extends ProcessTypes> {
  readonly probes?: Probes<T>;
  /** See `RunSpec.accept`. */
  readonly accept?: readonly AcceptedFailure[] | undefined;
  /** See `System.instances`. */
  readonly instances?: SignatureContext['instances'] | undefined;
}

/**
 * Runs the monitors of a run, and records its results: how often each property was exercised, the measures,
 * and the first violation that is not accepted.
 */
export class PropertyChecker<T extends ProcessTypes> {
  readonly monitors: readonly Monitor<T>[];
  private readonly view: WorldView<T>;
  private readonly probes: Probes<T> | undefined;
  private readonly tallies = new Map<string, PropertyTally>();
  /** The tallies of the unselected properties, which are counted but never reported. */
  private readonly unselected = new Map<string, PropertyTally>();
  private readonly measureLog = new MeasureLog();
  private readonly wakes = new WakeList<Wake>();
  /** The wake-up that is running, or null. */
  private waking: Wake | null = null;
  private readonly acceptedFailures: AcceptedFailures;
  private readonly instances: SignatureContext['instances'];
  /** Whether the run checks no property. Such a run, for example a calibration, must see each crash. */
  private readonly isUnchecked: boolean;
  private found: Violation | null = null;
  private isGivenUp = false;
  private lastJump: ClockJump | null = null;
  /** See {@link Reporter.neverStarts}. */
  neverStarted: string | null = null;
  /** See {@link Reporter.claim}. */
  readonly claims: Claim[] = [];

  /**
   * `selected` lists the ids of the properties to check, or is undefined for all. An unknown id is an error.
   * `watch` creates further monitors that receive all events and check nothing.
   */
  constructor(
    families: readonly PropertyFamily<T>[],
    selected: readonly string[] | undefined,
    view: WorldView<T>,
    watch: Watch<T> | readonly Watch<T>[] = [],
    { probes, accept = [], instances = [] }: CheckerOptions<T> = {},
  ) {
    this.isUnchecked = selected?.length === 0;
    this.acceptedFailures = new AcceptedFailures(this.isUnchecked ? [] : accept);
    this.instances = instances;
    this.probes = probes;
    this.view = view;
    const tallyOf = (info: PropertyInfo): PropertyTally =>
      new PropertyTally(info, (reason) => this.acceptedFailures.recordGap(info.id, reason, view.now));
    for (const info of BUILT_IN) this.tallies.set(info.id, tallyOf(info));
    const wanted = selected === undefined ? null : new Set(selected);
    // Any monitor may be the one that records the measure of an objective.
    const needsMeasures = families.some(({ properties }) =>
      properties.some(({ id, objective }) => objective !== undefined && wanted?.has(id) === true),
    );
    const monitors: Monitor<T>[] = [];
    for (const family of families) {
      const chosen = new Set<string>();
      for (const info of family.properties) {
        if (this.tallies.has(info.id) || this.unselected.has(info.id)) {
          throw new Error(`two properties have the same id: ${info.id}`);
        }
        if (wanted?.has(info.id) ?? info.onlyIfNamed !== true) {
          chosen.add(info.id);
          this.tallies.set(info.id, tallyOf(info));
        } else {
          this.unselected.set(info.id, new PropertyTally(info));
          if (needsMeasures && info.objective === undefined && info.onlyIfNamed !== true) chosen.add(info.id);
        }
      }
      const isMeasuring = family.measuresFor?.some((id) => wanted?.has(id) ?? true) === true;
      if (chosen.size > 0 || isMeasuring || family.isAlwaysOn === true)
        monitors.push(family.monitor(view, this.reporter(monitors.length), chosen));
    }
    for (const id of selected ?? []) {
      if (!this.tallies.has(id)) throw new Error(`there is no property ${id}`);
    }
    for (const each of typeof watch === 'function' ? [watch] : watch)
      monitors.push(each(view, this.reporter(monitors.length)));
    this.monitors = monitors;
  }

  /** The first violation, or null. */
  get violation(): Violation | null {
    return this.found;
  }

  /** See `RunResult.accepted`. */
  get accepted(): readonly AcceptedResult[] {
    return this.acceptedFailures.results.filter((each) => !this.unselected.has(acceptedProperty(each)));
  }

  /** Whether a monitor has ended the run. */
  get endsRun(): boolean {
    return this.found !== null || this.neverStarted !== null || this.isGivenUp;
  }

  /** Returns the time until which the monitors need the run to continue, which is at least `end`. */
  overtime(end: Micros): Micros {
    return Math.max(end, ...this.monitors.map((monitor) => monitor.overtime?.(end) ?? end));
  }

  /** The true time of the next requested wake-up, or Infinity if there is none. */
  get nextWake(): Micros {
    return this.wakes.next;
  }

  /** Wakes all monitors that requested the next wake-up time. */
  wake(): void {
    const at = this.wakes.next;
    for (let woken = 0; this.wakes.next <= at && this.found === null; woken += 1) {
      if (woken > WAKES_PER_INSTANT) throw new Error(`monitors keep asking to be woken at ${at}`);
      this.waking = this.wakes.pop();
      this.waking.check();
    }
    this.waking = null;
  }

  /**
   * Returns the event to which a monitor is reacting, if that has taken place at this time. One function can wait for
   * several events of an instant, and then it is unknown which of them is meant.
   */
  private causeAt(time: Micros | undefined): number | undefined {
    const { waking, view } = this;
    if (waking === null) return time === view.now ? view.currentEvent : undefined;
    const isRival = ({ check, at, event }: Wake): boolean =>
      check === waking.check && at === time && event !== waking.event;
    return waking.at !== time || this.wakes.some(isRival) ? undefined : waking.event;
  }

  /** Records a node's start, which exercises the built-in properties. */
  nodeStarted(): void {
    for (const { id } of BUILT_IN) this.tallyOf(id).add();
  }

  /** Reports a violation of `no-crash` for an error that a process threw. */
  nodeCrashed(node: NodeIndex, error: unknown, notes: readonly unknown[]): void {
    const message = error instanceof Error ? error.message : thrownText(error);
    const { places, remedy: hint, source, frames = [], emitter } = error instanceof LocatedError ? error : {};
    const pattern = source === undefined ? undefined : patternOfError(message, source);
    const detail = {
      node,
      message,
      notes,
      expected: 'no uncaught error',
      seen: places === undefined ? `it threw: ${message}` : `it threw at ${places}`,
      ...(hint !== undefined && { remedy: hint }),
      ...(pattern !== undefined && { pattern }),
      ...(frames.length > 0 && { clues: [{ label: STACK_CLUE, lines: frames }] }),
      ...(error instanceof RunawayError && error.detail),
    };
    if (emitter !== undefined) {
      const { kind, frame, isLastUse } = emitter;
      const seen = `${UNHANDLED_EVENT}, of the ${kind} ${isLastUse ? 'last used by' : 'from'} ${frame}`;
      // Whoever holds a pooled connection uses it on several lines.
      const ofKind = isLastUse ? seen.replace(/:\d+:\d+/, '') : seen;
      // One missing listener has many messages. An entry of `accept` that names one of them still matches.
      const isAccepted = this.acceptedFailures.has(this.signatureOf(NO_CRASH.id, detail, places));
      if (isAccepted) this.recordViolation(NO_CRASH.id, { ...detail, seen }, places);
      else this.recordViolation(NO_CRASH.id, { ...detail, seen, pattern: ofKind });
      return;
    }
    // The place at which an endless step is stopped depends on the machine.
    this.recordViolation(NO_CRASH.id, detail, error instanceof RunawayError ? undefined : places);
  }

  /** Reports a violation of `no-storm`. */
  eventLimitExceeded(detail: ViolationDetail): void {
    this.recordViolation(NO_STORM.id, detail);
  }

  /** Returns the result of each checked property, in the order of the families. */
  results(): PropertyResult[] {
    return Array.from(this.tallies.values(), (tally) =>
      tally.result(this.found?.property === tally.info.id, this.view.now),
    );
  }

  /**
   * The individual observations of each measure, by name. Shares are not included, because only their counts
   * are kept.
   */
  get observed(): ReadonlyMap<string, readonly number[]> {
    return this.measureLog.observed;
  }

  get peaks(): MeasureLog['peaks'] {
    return this.measureLog.peaks;
  }

  /** Returns the summary of each measure, sorted by name. */
  measures(): Record<string, Measure> {
    return this.measureLog.summaries();
  }

  /**
   * Keeps the first violation of a selected property that no monitor excuses, and that is not accepted. The rest of the
   * current event still runs, because the world reads `endsRun` only after it. `places` is the call chain of an error.
   */
  private recordViolation(property: string, found: ViolationDetail, places?: string): void {
    if (this.found !== null || this.unselected.has(property)) return;
    const { view, acceptedFailures, lastJump } = this;
    const outline = acceptedFailures.concerns(property) ? this.signatureOf(property, found, places) : null;
    if (outline !== null && acceptedFailures.isRepeated(outline)) return found.onAccepted?.();
    if (lastJump !== null && !lastJump.checked.includes(property)) {
      if (BUILT_IN.some(({ id }) => id === property)) {
        this.recordViolation(lastJump.stall.property, lastJump.stall.violation);
        this.endIfAccepted(lastJump.stall.property);
      } else this.tallyOf(property).excuse(AFTER_CLOCK_JUMP, found.seen);
      return;
    }
    const tally = this.tallyOf(property);
    const { info } = tally;
    // A monitor can report a violation while it is being created, before this list is assigned.
    const monitors = this.monitors as readonly Monitor<T>[] | undefined;
    for (const monitor of monitors ?? []) {
      const excuse = monitor.excuseFor?.(info, found) ?? null;
      if (excuse !== null) tally.excuse(excuse, found.seen);
      else if (monitor.excuses?.(info, found) === true)
        tally.leaveUndecided(`a monitor has excused a violation: ${found.seen}`);
      else continue;
      tally.hasDiscardedViolation = true;
      return;
    }
    const detail = { ...found, ...found.more?.() };
    const signature = this.signatureOf(property, detail, places);
    const { cause: _, ...uncaused } = detail;
    const broader = detail.isCauseOptional && { withoutCause: this.signatureOf(property, uncaused, places) };
    if (outline !== null && this.accepts(tally, { signature, outline, ...broader }, detail.message))
      return found.onAccepted?.();
    const [lack] = this.isUnchecked
      ? []
      : (monitors ?? []).flatMap((each) => each.lackBehind?.(info, found) ?? []);
    if (lack !== undefined) {
      tally.excuse(lack, signature);
      tally.hasDiscardedViolation = true;
      return BUILT_IN.includes(info) ? this.giveUp() : found.onAccepted?.();
    }
    const observed = monitors?.flatMap((monitor) => monitor.clues?.(info, found.node, found) ?? []) ?? [];
    const clues = [...acceptedFailures.clues(), ...(found.clues ?? []), ...observed];
    const versions = Array.from({ length: view.nodeCount }, (_, node) => node).flatMap((node) => {
      const version = view.version?.(node);
      return version === undefined ? [] : [[view.name(node), version] as const];
    });
    const sinceEvent = 'sinceEvent' in detail ? detail.sinceEvent : this.causeAt(detail.since);
    const violation: Violation = {
      property: info.id,
      atMicros: view.now,
      node: detail.node === null ? null : view.name(detail.node),
      others: (detail.others ?? []).map((node) => view.name(node)),
      message: detail.message,
      expected: detail.expected,
      seen: detail.seen,
      event: view.events,
      ...(detail.cause === undefined ? {} : { cause: detail.cause }),
      ...(detail.protects === undefined ? {} : { protects: detail.protects }),
      ...(detail.remedy === undefined ? {} : { remedy: detail.remedy }),
      ...(detail.pattern === undefined ? {} : { pattern: detail.pattern }),
      ...(detail.evidence === undefined ? {} : { evidence: detail.evidence }),
      ...(detail.subject === undefined ? {} : { subject: detail.subject }),
      ...(detail.since === undefined ? {} : { since: detail.since }),
      ...(sinceEvent === undefined ? {} : { sinceEvent }),
      ...(detail.request === undefined ? {} : { request: detail.request }),
      ...(versions.length === 0 ? {} : { versions: Object.fromEntries(versions) }),
      ...(clues.length > 0 && { clues }),
    };
    this.found = signatureOf(violation) === signature ? violation : { ...violation, signature };
  }

  private signatureOf(property: string, detail: ViolationDetail, places: string | undefined): string {
    const node = detail.node === null ? null : this.view.name(detail.node);
    const message = detail.groupedAs ?? detail.message;
    return failureSignature({ ...detail, property, node, message }, { instances: this.instances, places });
  }

  /** Counts a violation if it is an accepted failure. The run then continues, so that it can show others. */
  private accepts(tally: PropertyTally, signatures: Signatures, message: string): boolean {
    const outcome = this.acceptedFailures.record(signatures, { atMicros: this.view.now, message });
    if (outcome !== 'first') return outcome === 'later';
    tally.acceptFailure();
    if (BUILT_IN.includes(tally.info)) this.endIfAccepted(tally.info.id);
    return true;
  }

  /** Ends the run after a crash or a storm that was reported as an accepted failure of `property`. */
  private endIfAccepted(property: string): void {
    if (this.found === null && this.acceptedFailures.endAt(property)) this.giveUp();
  }

  /** Ends the run without evidence. A step that has thrown leaves no state to continue from, and a storm would not end. */
  private giveUp(): void {
    this.isGivenUp = true;
    for (const each of this.tallies.values()) each.hasDiscardedViolation = true;
  }

  private tallyOf(property: string): PropertyTally {
    const tally = this.tallies.get(property) ?? this.unselected.get(property);
    if (tally === undefined)
      throw new Error(`a monitor reports on a property that no family has: ${property}`);
    return tally;
  }

  /** Creates the reporter of the monitor that gets this index in `monitors`. */
  private reporter(monitor: number): Reporter {
    const onWake = (): void => this.monitors[monitor]?.onWake?.();
    return {
      exercise: (property, times = 1) => {
        this.tallyOf(property).exercised += times;
      },
      counter: (property) => this.tallyOf(property),
      violate: (property, detail) => {
        this.recordViolation(property, detail);
      },
      measure: (name, value, ended = this.view.now, began) => {
        const { at, event } = typeof ended === 'number' ? { at: ended, event: this.causeAt(ended) } : ended;
        this.measureLog.observe(name, { value, at, event, began });
      },
      measureOpen: (name, value, began) =>
        this.measureLog.observe(name, { value, ...eventTimeOf(this.view), began, isOpen: true }),
      share: (name, right, n) => this.measureLog.count(name, right, n),
      onMeasure: (name, listener) => this.measureLog.listen(name, listener),
      measured: (name) => this.measureLog.soFar(name),
      neverStarts: (node) => {
        this.neverStarted ??= this.view.name(node);
      },
      nothingToCheck: (property) => {
        this.tallyOf(property).hadNothingToCheck = true;
      },
      couldNotFail: (property, reason) => {
        this.tallyOf(property).couldNotFail = reason;
      },
      obligation: (result) => void this.claims.push(claimOfObligation(result)),
      claim: (claim) => {
        // Verdicts take any other kind from a monitor for a warning.
        const isWarning = claim.severity === undefined && claim.isMet !== true;
        this.claims.push(isWarning ? claim : { ...claim, kind: UNMET, key: claim.key ?? claim.kind });
      },
      excuse: (property, excuse, seen) => this.tallyOf(property).excuse(excuse, seen),
      beginExemption: (property, excuse, { nodes, ...start }) =>
        this.tallyOf(property).beginExemption(
          excuse,
          { nodes: nodes.map((node) => this.view.name(node)), ...start },
          this.view,
        ),
      deriveBound: (property, bound, reason) => {
        this.tallyOf(property).derivedBound = { bound, reason };
      },
      undecided: (property, reason) => this.tallyOf(property).leaveUndecided(reason),
      exempt: (property, settings) => {
        const tally = this.tallyOf(property);
        if (tally.exemption === null) tally.excuse(RULED_OUT);
        tally.exemption ??= settings;
      },
      probe: (node, body) => this.probes?.add(node, body),
      moveClocks: (jump) => {
        // A property that is not selected must not end the checks of those that are.
        if (this.unselected.has(jump.stall.property)) return;
        this.lastJump = jump;
        this.probes?.moveClocks(jump.by);
      },
      wakeAt: (time, check = onWake) => {
        const { at, event } = this.waking ?? eventTimeOf(this.view);
        this.wakes.add(Math.max(time, this.view.now), { check, at, event });
      },
    };
  }
}
