import { ACCEPTED_FAILURE } from '../checks/property/accepted-failure.ts';
import type { Excuse, Exemption, OpenExemption } from '../checks/property/excuse.ts';
import type { Counter, PropertyInfo } from '../checks/property/property.ts';
import type { Micros } from '../primitives/clock/micros.ts';
import type { DerivedBound, PropertyResult } from './spec/run-spec.ts';

/** An exemption, with its true times. */
interface Period extends Pick<Exemption, 'cause' | 'nodes' | 'seen' | 'obligation'> {
  readonly from: Micros;
  until?: Micros;
  deadline?: Micros;
}

/** What the monitors of one run have reported about a property. */
export class PropertyTally implements Counter {
  readonly info: PropertyInfo;
  exercised = 0;
  /** Whether a violation was discarded, so that the run says nothing about the property. */
  hasDiscardedViolation = false;
  /** Whether one of its violations was an accepted failure. It is then not required to have held. */
  private hasAcceptedFailure = false;
  /** See `Reporter.nothingToCheck`. */
  hadNothingToCheck = false;
  /** See `Reporter.couldNotFail`. */
  couldNotFail: string | null = null;
  /** See `Reporter.exempt`. */
  exemption: string | null = null;
  /** See `Reporter.deriveBound`. */
  derivedBound: DerivedBound | null = null;
  /** The first check that could not be decided. */
  private open: Pick<PropertyResult, 'undecided' | 'remedy'> | null = null;
  private readonly excused = new Map<Excuse, number>();
  private readonly periods: Period[] = [];

  private readonly recordGap: (reason: string) => 'first' | 'later' | 'not-accepted';

  /** `recordGap` says whether the user accepts that a check is undecided for this reason. */
  constructor(info: PropertyInfo, recordGap: PropertyTally['recordGap'] = () => 'not-accepted') {
    this.info = info;
    this.recordGap = recordGap;
  }

  add(): void {
    this.exercised += 1;
  }

  /** See `Reporter.excuse`. */
  excuse(excuse: Excuse, seen?: string): void {
    if (excuse.effect === 'undecided') {
      const undecided = seen === undefined ? excuse.cause : `${excuse.cause}: ${seen}`;
      if (this.acceptsGap(undecided)) return;
      this.open ??= { undecided, remedy: excuse.remedy };
    }
    this.excused.set(excuse, (this.excused.get(excuse) ?? 0) + 1);
  }

  /** See `Reporter.beginExemption`. */
  beginExemption(
    excuse: Excuse,
    start: Pick<Period, 'nodes' | 'seen' | 'obligation'>,
    clock: { readonly now: Micros },
  ): OpenExemption {
    this.excuse(excuse);
    const period: Period = { cause: excuse.cause, ...start, from: clock.now };
    this.periods.push(period);
    return {
      dueAt: (deadline) => void (period.deadline = deadline),
      end: () => void (period.until ??= clock.now),
    };
  }

  /** Counts a kind of failure that is accepted. */
  acceptFailure(): void {
    this.excuse(ACCEPTED_FAILURE);
    this.hasAcceptedFailure = true;
    this.hasDiscardedViolation = true;
  }

  /** See `Reporter.undecided`. */
  leaveUndecided(reason: string): void {
    if (!this.acceptsGap(reason)) this.open ??= { undecided: reason };
  }

  private acceptsGap(reason: string): boolean {
    const outcome = this.recordGap(reason);
    if (outcome === 'first') this.acceptFailure();
    return outcome !== 'not-accepted';
  }

  result(isViolated: boolean, now: Micros): PropertyResult {
    const { id, requirements, kind } = this.info;
    const { open, exemption, derivedBound } = this;
    // A property without any check stays required.
    const couldNotFail = this.exercised > 0 ? this.couldNotFail : null;
    const isEvidence = open === null && couldNotFail === null && !this.hasDiscardedViolation;
    const exercised = isViolated || isEvidence ? this.exercised : 0;
    const status = isViolated ? 'violated' : exercised > 0 ? 'held' : 'not-exercised';
    const isIdle = status === 'not-exercised';
    const exemptions = this.periods.map(({ from, until = now, deadline, ...facts }) => ({
      ...facts,
      atMs: from / 1000,
      durationMs: (until - from) / 1000,
      ...(deadline !== undefined && { deadlineMs: deadline / 1000 }),
    }));
    const longest = new Map<string, number>();
    for (const { cause, durationMs } of exemptions)
      longest.set(cause, Math.max(longest.get(cause) ?? 0, durationMs));
    const excused = Array.from(this.excused, ([{ effect, cause }, checks]) => {
      const longestMs = longest.get(cause);
      return { effect, cause, checks, ...(longestMs !== undefined && { longestMs }) };
    });
    return {
      id,
      requirements,
      kind,
      status,
      exercised,
      ...(isIdle &&
        (this.hadNothingToCheck || this.hasAcceptedFailure || open !== null) && { isWaived: true }),
      ...(isIdle && couldNotFail !== null && { isWaived: true, couldNotFail }),
      ...(isIdle && open),
      ...(isIdle && exemption !== null && { exemption }),
      ...(excused.length > 0 && { excused }),
      ...(exemptions.length > 0 && { exemptions }),
      ...(derivedBound !== null && { derivedBound }),
    };
  }
}
