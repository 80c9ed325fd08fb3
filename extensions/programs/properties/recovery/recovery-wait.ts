import { missed } from '../../../../sim/checks/property/claim.ts';
import { count, durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { MINUTE, SECOND, SLOW_RECOVERY, defineExcuse } from '../../../../sim/index.ts';
import type {
  Excuse,
  Micros,
  ProcessTypes,
  Reporter,
  ViolationDetail,
  WorldView,
} from '../../../../sim/index.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { DEFAULT_TIMEOUT } from '../ready-made/timing.ts';
import type { QuietPeriod } from '../ready-made/timing.ts';
import { runningPrograms } from '../running-nodes.ts';
import { AFTER_SILENCE, asSilentOutage, silenceBehind } from '../silent-connections.ts';
import { ClockJumps, DeadlineSearch } from './clock-jumps.ts';
import type { Pending } from './clock-jumps.ts';
import { AwaitedExpiries, REACTION_TIME, expiriesIn, formatExpiry, unfinishedWork } from './expiries.ts';
import type { Expiry } from './expiries.ts';

/** A system that recovers only after a longer jump of the clocks has an outage that its users would hardly accept. */
const MAX_PLAUSIBLE_LEASE = 15 * MINUTE;

/** The number of events after which a wait ends. The run's `maxRecovery` bounds its virtual time. */
const MAX_EVENTS = 50_000;

/** The number of events that the start of a program counts as, because it loads all modules again. */
const EVENTS_PER_START = 100;

/**
 * A deadline can hide in data, such as a timestamp in a row or a lock file. So a wait lasts this long even if nothing
 * is known to expire, unless the system is busy enough to have had this many events.
 */
const HIDDEN_DEADLINE = { time: 15 * MINUTE, events: 3000 };

/** The shortest interval between two retries. */
const MIN_RETRY_INTERVAL = 10 * SECOND;

/** The system was visibly catching up, or a request was merely slow, and the wait has reached its bound. */
export const WAIT_GIVEN_UP = defineExcuse({
  effect: 'undecided',
  cause: 'while the system might still have recovered',
  remedy: 'To wait longer, give the system a longer `recovery`, or the scenario a longer `maxRecovery`.',
});

/** What keeps a liveness property from holding at the moment. */
export interface Outstanding {
  /** The request, job or session. If it changes, the system has made progress, and may be waiting for new things. */
  readonly subject: unknown;
  /** Whether it is a violation unless the system is seen to recover. Otherwise, the bound leaves it undecided. */
  readonly isOverdue: boolean;
  /** Whether only a known expiry can repair it, as for data that a working system has not returned. Default: false. */
  readonly needsExpiry?: boolean;
  /** Whether a jump of the clocks would hide it, as it would end a hanging call by some timeout. Default: false. */
  readonly forbidsJump?: boolean;
  /** Whether requests that were sent after the recovery stay unserved, which a silent connection does not excuse. Default: false. */
  readonly isOutage?: boolean;
  /** Set if nothing but the clock can change it: the time in which it shows whether a jump has done so. */
  readonly repeatsEvery?: Micros;
  /** Set if a correct system may stay like this. It then replaces the violation at the end of the wait. */
  readonly excuse?: Excuse;
  /** Describes it. `waited` is the time without faults, such as `3 min`. */
  readonly violation: (waited: string) => ViolationDetail;
  /** Sends the requests that would show a recovery, if it does not show by itself. */
  readonly retry?: () => void;
  /** Makes the property overlook it, because it is an accepted failure. A new wait then begins for whatever else is outstanding. */
  readonly setAside?: () => void;
  /** Set if only another run can show that it is a failure. It then replaces the violation, and `setAside` follows. */
  readonly suspect?: () => void;
}

/** A property whose verdict a {@link RecoveryWait} decides. */
export interface AwaitedProperty {
  readonly id: string;
  readonly quiet?: QuietPeriod;
  /** Inspects the system. Returns null if the property holds. */
  readonly outstanding: () => Outstanding | null;
}

/** The state of the wait for one {@link Outstanding.subject}. */
interface Stall {
  readonly subject: unknown;
  readonly since: Micros;
  readonly costBefore: number;
  readonly expiries: AwaitedExpiries;
  /** The last time at which the system had something to wait for; -Infinity if never. */
  pendingAt: Micros;
  /** The last time at which an expiry was pending that the wait can reach without a jump; at first, `since`. */
  reachableAt: Micros;
  retryAt: Micros;
  readonly search: DeadlineSearch;
  /** The time of the verdict, once it is known. It leaves the last retry time for its response. */
  verdictAt: Micros | null;
}

/**
 * The rule for the end of a run. While something is outstanding, time passes until the system recovers, or until
 * everything that it can be waiting for has expired. If the run allows it, the clocks are then moved ahead, which also
 * spares a busy system the long wait. What is still outstanding then is a violation.
 *
 * The property's monitor passes `onWake` and `overtime` on. A run without `maxRecovery` gets no further time and no
 * further requests, and fails only for what is overdue.
 */
export class RecoveryWait {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly property: AwaitedProperty;
  /** The time of the next check, or Infinity. A check that schedules no further one ends the wait. */
  private checkAt = Infinity;
  /** It is null outside of a wait. A new subject replaces it, until `maxCost` is reached. */
  private stall: Stall | null = null;
  /** The cost at which the current wait ends. A new subject does not raise it. */
  private maxCost = Infinity;
  /** The first overdue thing of the current wait, for the warning after a recovery. */
  private overdue: string | null = null;
  /** Whether the wait is suspended until a silent connection is given up. */
  private awaitsSilence = false;
  /** Whether the current check has ended with a violation that was set aside. */
  private hasSetAside = false;
  private readonly jumps: ClockJumps;
  private readonly programs = new WeakSet<RunningProgram>();
  /** The number of entries in `programs`: the starts of programs that checks have seen during waits. */
  private starts = 0;

  constructor(view: WorldView<ProcessTypes>, report: Reporter, property: AwaitedProperty) {
    this.view = view;
    this.report = report;
    this.property = property;
    this.jumps = ClockJumps.of(view);
  }

  get isWaiting(): boolean {
    return this.stall !== null || this.awaitsSilence;
  }

  /** Whether any property has moved the clocks ahead, so that data may have expired. */
  get hasJumped(): boolean {
    return this.jumps.total > 0;
  }

  /** Sets the time of the first check. It has no effect during a wait. */
  beginAt(at: Micros): void {
    if (!this.isWaiting) this.schedule(at);
  }

  /** Makes the first check now. It has no effect during a wait. */
  begin(): void {
    if (!this.isWaiting) this.check();
  }

  onWake(): void {
    if (this.view.now >= this.checkAt) this.check();
  }

  overtime(end: Micros): Micros {
    return this.isWaiting ? Math.max(end, this.checkAt) : end;
  }

  /** The latest time for a verdict. */
  private get limit(): Micros {
    const { latestEnd, plannedEnd, now } = this.view;
    const afterJump = (this.stall?.search.latestReaction ?? -Infinity) + 2 * DEFAULT_TIMEOUT;
    return Math.max(latestEnd ?? plannedEnd ?? now, afterJump);
  }

  /** The work of the run so far, in events. */
  private get cost(): number {
    const { view } = this;
    // No check sees a program that exits at once. Runs without jumps do not count its starts, and so keep their length.
    const nodes = Array.from({ length: this.jumps.areAllowed ? view.nodeCount : 0 }, (_, node) => node);
    const restarts = nodes.reduce(
      (sum, node) => sum + (programOf(view.state(node))?.kernel.restarts ?? 0),
      0,
    );
    return view.events + EVENTS_PER_START * (this.starts + restarts);
  }

  private get waited(): string {
    return durationOfMicros(Math.floor((this.view.now - this.view.recoveryFrom) / SECOND) * SECOND);
  }

  private schedule(at: Micros): void {
    this.checkAt = at;
    this.report.wakeAt(at);
  }

  private check(): void {
    const { view, report } = this;
    const { id, quiet } = this.property;
    const outstanding = this.property.outstanding();
    const hasDeadline = view.latestEnd === undefined || quiet?.isStated === true;
    // Without further requests, nothing shows that an outage lasts.
    const isOutage = outstanding?.isOutage === true && view.latestEnd !== undefined;
    const silence = outstanding && silenceBehind(view, () => outstanding.violation(this.waited), isOutage);
    this.checkAt = Infinity;
    this.awaitsSilence = false;
    const hasRecovered = !this.hasSetAside;
    this.hasSetAside = false;
    if (outstanding === null) {
      const when = this.hasJumped
        ? `after all clocks were moved ahead by ${durationOfMicros(this.jumps.total)}`
        : `${this.waited} into the recovery`;
      const text = `${id} held only ${when}; before that: ${this.overdue}`;
      if (this.overdue !== null) report.claim?.({ kind: SLOW_RECOVERY, key: id, text });
      const remedy = 'If the system may take that long, give the property the option recoversWithin.';
      if (hasRecovered && this.jumps.total > MAX_PLAUSIBLE_LEASE)
        report.claim?.(
          missed(
            `the recovery for ${id}`,
            `because it needed all clocks to be moved ahead, by ${durationOfMicros(this.jumps.total)}`,
            remedy,
          ),
        );
    } else if (silence !== null && outstanding.needsExpiry === true) {
      // Silence explains a missing response well, but missing data in a response only in some systems.
      report.excuse?.(id, AFTER_SILENCE, outstanding.violation(this.waited).seen);
    } else if (silence === 'pending' && (isOutage || !hasDeadline)) {
      this.awaitsSilence = true;
      if (isOutage) outstanding.retry?.();
      this.schedule(view.now + (isOutage ? DEFAULT_TIMEOUT : MIN_RETRY_INTERVAL));
    } else if (silence !== null && isOutage) {
      this.violate(outstanding, asSilentOutage(view, outstanding.violation(this.waited)));
    } else if (silence !== null && outstanding.isOutage === true) {
      report.excuse?.(id, AFTER_SILENCE, outstanding.violation(this.waited).seen);
    } else if (silence !== null) {
      // The violation is discarded, and takes the property's tick with it.
      this.violate(outstanding, outstanding.violation(this.waited));
      if (!outstanding.isOverdue) report.nothingToCheck?.(id);
    } else if (outstanding.isOverdue && hasDeadline) {
      const hint = outstanding.needsExpiry === true ? undefined : quiet?.hint;
      this.violate(outstanding, withHint(outstanding.violation(quiet?.label ?? this.waited), hint));
    } else this.waitFor(outstanding);
    if (this.checkAt < Infinity) return;
    [this.stall, this.overdue] = [null, null];
    this.jumps.leave(id);
    if (this.hasSetAside as boolean) this.check();
  }

  private violate({ setAside, suspect }: Outstanding, violation: ViolationDetail): void {
    const onAccepted = (): void => {
      setAside?.();
      this.hasSetAside = true;
    };
    if (suspect === undefined)
      return this.report.violate(this.property.id, { ...violation, ...(setAside && { onAccepted }) });
    suspect();
    onAccepted();
  }

  private waitFor(outstanding: Outstanding): void {
    const { view } = this;
    const { now } = view;
    const stall = this.stallOf(outstanding);
    const { limit } = this;
    const expiries = stall.expiries.update(expiriesIn(view), now, limit);
    const work = unfinishedWork(view);
    const isPending = work !== null || expiries.some(({ due }) => due < limit);
    if (isPending) stall.pendingAt = now;
    const mayHaveHiddenDeadline =
      outstanding.needsExpiry !== true &&
      now - stall.since < HIDDEN_DEADLINE.time &&
      this.cost - stall.costBefore < HIDDEN_DEADLINE.events;
    const isQuiet = now - stall.pendingAt >= REACTION_TIME && !mayHaveHiddenDeadline;
    const isAtBound = this.cost >= this.maxCost || now + DEFAULT_TIMEOUT >= limit;
    if (expiries.some((expiry) => this.canReach(expiry, stall))) stall.reachableAt = now;
    const isExpensive =
      this.cost - stall.costBefore >= HIDDEN_DEADLINE.events && now - stall.reachableAt >= REACTION_TIME;
    const pending = {
      expiries: expiries.filter(({ due }) => due < limit),
      hasWork: work !== null,
      isWaitOver: isQuiet || isAtBound || isExpensive,
    };
    if (this.searchesDeadline(outstanding, stall, pending)) {
      this.schedule(now + SECOND);
      return;
    }
    const hasExpired = isQuiet || stall.search.hasFailed;
    const isHopeless = hasExpired && now === stall.since;
    const retry = isHopeless ? undefined : outstanding.retry;
    const responseTime = retry === undefined ? 0 : DEFAULT_TIMEOUT;
    if (stall.verdictAt === null) {
      const isLast = hasExpired || this.cost >= this.maxCost || now + responseTime >= limit;
      if (isLast) stall.verdictAt = Math.min(limit, now + responseTime);
      if (isLast || now >= stall.retryAt) {
        retry?.();
        stall.retryAt = now + Math.max(MIN_RETRY_INTERVAL, (now - stall.since) / 2);
      }
    }
    if (stall.verdictAt !== null && now >= stall.verdictAt) {
      this.conclude(
        outstanding,
        hasExpired,
        work,
        expiries.find(({ kind }) => kind !== 'interval'),
      );
      return;
    }
    // Checks become rarer, from one a second to one in ten seconds.
    const interval = Math.min(10, 1 + Math.floor((now - stall.since) / MINUTE)) * SECOND;
    this.schedule(Math.min(now + interval, stall.verdictAt ?? limit - responseTime));
  }

  /**
   * Whether the wait's events last until an expiry, at their rate so far. Waiting is then better than a jump, after
   * which the violations of other properties are undecided.
   */
  private canReach({ due }: Expiry, { since, costBefore }: Stall): boolean {
    const { now } = this.view;
    const rate = (this.cost - costBefore) / Math.max(now - since, SECOND);
    return due < this.limit && this.cost + rate * (due - now) < this.maxCost;
  }

  /** Takes the next step in the search for a hidden deadline. Returns false if it has not begun, or is over. */
  private searchesDeadline(outstanding: Outstanding, stall: Stall, pending: Pending): boolean {
    const { view, jumps } = this;
    const { now } = view;
    const { id, quiet } = this.property;
    const mayJump = jumps.areAllowed && outstanding.forbidsJump !== true && quiet?.isStated !== true;
    jumps.join(id, mayJump);
    // A jump can make a program fail, so what may be correct only tolerates the jumps of other properties.
    if (outstanding.excuse !== undefined) return false;
    if (!mayJump || stall.verdictAt !== null || this.cost >= this.maxCost + MAX_EVENTS) return false;
    const step = stall.search.nextStep(now, outstanding, pending);
    if (step.kind === 'none') return false;
    // The planned end comes after the final checks of all other properties.
    const checked = now < (view.plannedEnd ?? 0) ? null : jumps.consenting;
    if (step.kind === 'jump' && checked !== null) {
      const violation = outstanding.violation(this.waited);
      this.overdue ??= violation.seen;
      // This violation is reported only if the jump makes a program fail.
      const ifFatal = withJumpClue(violation, jumps.total + step.by, 'after which a program failed');
      this.report.moveClocks?.({ by: step.by, checked, stall: { property: id, violation: ifFatal } });
      stall.search.recordJump(now, step.by);
      // The jump itself takes up to a second.
      stall.retryAt = now + 2 * SECOND;
    } else if (now >= stall.retryAt) {
      outstanding.retry?.();
      stall.retryAt = now + MIN_RETRY_INTERVAL;
    }
    return true;
  }

  private stallOf({ subject, isOverdue, violation }: Outstanding): Stall {
    const { now } = this.view;
    for (const program of runningPrograms(this.view)) {
      if (!this.programs.has(program)) this.starts += 1;
      this.programs.add(program);
      program.recordsAllOrigins = true;
    }
    if (isOverdue) this.overdue ??= violation(this.waited).seen;
    if (this.stall === null) this.maxCost = this.cost + MAX_EVENTS;
    else if (this.stall.subject === subject || this.cost >= this.maxCost) return this.stall;
    const expiries = new AwaitedExpiries();
    this.stall = {
      subject,
      since: now,
      costBefore: this.cost,
      expiries,
      pendingAt: -Infinity,
      reachableAt: now,
      retryAt: now,
      search: new DeadlineSearch(this.jumps),
      verdictAt: null,
    };
    return this.stall;
  }

  private conclude(
    outstanding: Outstanding,
    hasExpired: boolean,
    work: string | null,
    expiry?: Expiry,
  ): void {
    const { view, report, waited } = this;
    const { id, quiet } = this.property;
    const found = outstanding.violation(waited);
    if (outstanding.excuse !== undefined) return report.excuse?.(id, outstanding.excuse, found.seen);
    const violation = this.hasJumped ? withJumpClue(found, this.jumps.total, 'without effect') : found;
    // A longer wait is suggested only if something is left to wait for, or if the events have run out.
    const isSettled = hasExpired || (outstanding.isOverdue && work === null && this.cost < this.maxCost);
    if (isSettled && expiry === undefined && view.latestEnd !== undefined) {
      this.violate(outstanding, violation);
      return;
    }
    const bound =
      this.cost >= this.maxCost ? `at its limit of ${count(MAX_EVENTS)} events` : `after ${waited}`;
    const cause = expiry === undefined ? work : formatExpiry(expiry, view.now);
    const ending = `ended ${bound}${cause === null ? '' : `, before ${cause}`}`;
    if (!outstanding.isOverdue) {
      report.excuse?.(id, WAIT_GIVEN_UP, `${violation.seen}; the wait ${ending}`);
      return;
    }
    const minutes =
      Math.ceil(((expiry?.due ?? 2 * view.now) + this.jumps.total - view.recoveryFrom) / MINUTE) + 1;
    const setting =
      quiet === undefined
        ? `the system recovery: '${minutes}min'`
        : `the property recoversWithin: '${minutes}min'`;
    this.violate(outstanding, withHint(violation, `The wait ${ending}. To wait longer, give ${setting}.`));
  }
}

function withJumpClue(violation: ViolationDetail, total: Micros, outcome: string): ViolationDetail {
  const jump = { label: 'clocks', lines: [`moved ahead by ${durationOfMicros(total)}, ${outcome}`] };
  return { ...violation, clues: [...(violation.clues ?? []), jump] };
}

function withHint(violation: ViolationDetail, hint: string | undefined): ViolationDetail {
  if (hint === undefined) return violation;
  return { ...violation, remedy: violation.remedy === undefined ? hint : `${violation.remedy} ${hint}` };
}
