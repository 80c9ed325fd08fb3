import { count, durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, Reporter, ViolationDetail, WorldView } from '../../../sim/index.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { DEFAULT_TIMEOUT } from '../ready-made/timing.ts';
import type { QuietPeriod } from '../ready-made/timing.ts';
import { runningPrograms } from '../running-nodes.ts';
import { excusesLiveness } from '../silent-connections.ts';
import { AwaitedExpiries, expiriesIn, formatExpiry, unfinishedWork } from './expiries.ts';
import type { Expiry } from './expiries.ts';
import { recordSlowRecovery } from './recovery-findings.ts';

/** The number of events after which a wait ends. The run's `maxRecovery` bounds its virtual time. */
const MAX_EVENTS = 50_000;

/** The number of events that the start of a program counts as, because it loads all modules again. */
const EVENTS_PER_START = 100;

/**
 * A deadline can hide in data, such as a timestamp in a row or a lock file. So a wait lasts this long even if nothing
 * is known to expire, unless the system is busy enough to have had this many events.
 */
const HIDDEN_DEADLINE = { time: 15 * MINUTE, events: 3000 };

/** The time that a system gets to react after the last thing that it may have waited for. */
const REACTION_TIME = 30 * SECOND;

/** The shortest interval between two retries. */
const MIN_RETRY_INTERVAL = 10 * SECOND;

/** What keeps a liveness property from holding at the moment. */
export interface Outstanding {
  /** The request, job or session. If it changes, the system has made progress, and may be waiting for new things. */
  readonly subject: unknown;
  /** Whether it is a violation unless the system is seen to recover. Otherwise, the bound leaves it undecided. */
  readonly isOverdue: boolean;
  /** Whether only a known expiry can repair it, as for data that a working system has not returned. Default: false. */
  readonly needsExpiry?: boolean;
  /** Describes it. `waited` is the time without faults, such as `3 min`. */
  readonly violation: (waited: string) => ViolationDetail;
  /** Sends the requests that would show a recovery, if it does not show by itself. */
  readonly retry?: () => void;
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
  retryAt: Micros;
  /** The time of the verdict, once it is known. It leaves the last retry time for its response. */
  verdictAt: Micros | null;
}

/**
 * The rule for the end of a run. While something is outstanding, time passes until the system recovers, or until
 * everything that it can be waiting for has expired. What is still outstanding then is a violation.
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
  private readonly programs = new WeakSet<RunningProgram>();
  /** The number of entries in `programs`: the starts of programs that checks have seen during waits. */
  private starts = 0;

  constructor(view: WorldView<ProcessTypes>, report: Reporter, property: AwaitedProperty) {
    this.view = view;
    this.report = report;
    this.property = property;
  }

  get isWaiting(): boolean {
    return this.stall !== null;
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
    return latestEnd ?? plannedEnd ?? now;
  }

  /** The work of the run so far, in events. */
  private get cost(): number {
    return this.view.events + EVENTS_PER_START * this.starts;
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
    this.checkAt = Infinity;
    if (outstanding === null) {
      if (this.overdue !== null) recordSlowRecovery(view, id, this.waited, this.overdue);
    } else if (excusesLiveness(view)) {
      // The violation is discarded, and takes the property's tick with it.
      report.violate(id, outstanding.violation(this.waited));
      if (!outstanding.isOverdue) report.nothingToCheck?.(id);
    } else if (outstanding.isOverdue && hasDeadline) {
      const hint = outstanding.needsExpiry === true ? undefined : quiet?.hint;
      report.violate(id, withHint(outstanding.violation(quiet?.label ?? this.waited), hint));
    } else this.waitFor(outstanding);
    if (this.checkAt === Infinity) [this.stall, this.overdue] = [null, null];
  }

  private waitFor(outstanding: Outstanding): void {
    const { view, limit } = this;
    const { now } = view;
    const stall = this.stallOf(outstanding);
    const expiries = stall.expiries.update(expiriesIn(view), now, limit);
    const work = unfinishedWork(view);
    const isPending = work !== null || expiries.some(({ due }) => due < limit);
    if (isPending) stall.pendingAt = now;
    const mayHaveHiddenDeadline =
      outstanding.needsExpiry !== true &&
      now - stall.since < HIDDEN_DEADLINE.time &&
      this.cost - stall.costBefore < HIDDEN_DEADLINE.events;
    const hasExpired = now - stall.pendingAt >= REACTION_TIME && !mayHaveHiddenDeadline;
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
      retryAt: now,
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
    const violation = outstanding.violation(waited);
    // A longer wait is suggested only if something is left to wait for, or if the events have run out.
    const isSettled = hasExpired || (outstanding.isOverdue && work === null && this.cost < this.maxCost);
    if (isSettled && expiry === undefined && view.latestEnd !== undefined) {
      report.violate(id, violation);
      return;
    }
    const bound =
      this.cost >= this.maxCost ? `at its limit of ${count(MAX_EVENTS)} events` : `after ${waited}`;
    const cause = expiry === undefined ? work : formatExpiry(expiry, view.now);
    const ending = `ended ${bound}${cause === null ? '' : `, before ${cause}`}`;
    if (!outstanding.isOverdue) {
      report.undecided?.(id, `${violation.seen}; the wait ${ending}`);
      return;
    }
    const minutes = Math.ceil(((expiry?.due ?? 2 * view.now) - view.recoveryFrom) / MINUTE) + 1;
    const setting =
      quiet === undefined
        ? `the system recovery: ${minutes} * MINUTE`
        : `the property quiet: '${minutes}min'`;
    report.violate(id, withHint(violation, `The wait ${ending}. To wait longer, give ${setting}.`));
  }
}

function withHint(violation: ViolationDetail, hint: string | undefined): ViolationDetail {
  if (hint === undefined) return violation;
  return { ...violation, remedy: violation.remedy === undefined ? hint : `${violation.remedy} ${hint}` };
}
