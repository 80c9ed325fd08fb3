import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { MINUTE, SECOND, defineExcuse } from '../../../../sim/index.ts';
import type { Micros, ProcessTypes, Reporter, ViolationDetail, WorldView } from '../../../../sim/index.ts';
import { isAcknowledged, wordsOf } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { isServed } from '../responses.ts';
import { ClockJumps } from './clock-jumps.ts';

/** A value that could first be read after a jump of the clocks is missing, and writing it again has not shown that it was lost. */
export const MAY_HAVE_EXPIRED = defineExcuse({
  effect: 'undecided',
  cause: 'after the clocks were moved ahead, by which data may have expired',
  remedy: "To decide it, give the property a deadline, such as recoversWithin: '2min'.",
});

/** The number of jumps, so that a store that needs several sweeps to drop a value gets them. */
const JUMPS = 3;

/** The time that the system gets after each jump, and between two tries of a request. */
const PAUSE = 10 * SECOND;

/** The time after which the probe is given up. */
const MAX_LENGTH = 3 * MINUTE;

/** A value that is missing, either because it has expired or because it was lost. */
export interface MissingValue {
  readonly value: string;
  readonly write: Operation;
  readonly read: Operation;
  /** Describes its loss. */
  readonly violation: ViolationDetail;
}

interface Experiment extends MissingValue {
  /** The time since the original write, including all jumps. */
  readonly age: Micros;
  readonly deadline: Micros;
  isWritten: boolean;
  jumps: number;
}

/**
 * Tells expiry from loss. It writes a missing value again, moves the clocks until that is as old as the original was, and
 * reads it. If it is still there, age does not explain the loss. A run makes one such experiment.
 */
export class ExpiryProbe {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly property: string;
  private experiment: Experiment | null = null;
  /** The time of the next step, or Infinity outside of the experiment. */
  private stepAt = Infinity;

  constructor(view: WorldView<ProcessTypes>, report: Reporter, property: string) {
    this.view = view;
    this.report = report;
    this.property = property;
  }

  /** Starts the experiment, unless an earlier one already speaks for all missing values. */
  begin(missing: MissingValue): void {
    if (this.experiment !== null) return;
    const { now } = this.view;
    const age = now - missing.write.requestedAt + ClockJumps.of(this.view).total;
    this.experiment = { ...missing, age, deadline: now + MAX_LENGTH, isWritten: false, jumps: 0 };
    this.schedule();
  }

  /** If an operation is the probe's own, returns the function that takes its response. */
  track(operation: Operation): (() => void) | null {
    const { experiment } = this;
    if (experiment === null || this.stepAt === Infinity) return null;
    if (operation.request === experiment.write.request)
      return () => void (experiment.isWritten ||= isAcknowledged(operation));
    if (operation.request !== experiment.read.request || experiment.jumps < JUMPS) return null;
    return () => {
      if (this.stepAt < Infinity && isServed(operation.response) === true)
        this.conclude(experiment, wordsOf(operation).has(experiment.value));
    };
  }

  overtime(end: Micros): Micros {
    return this.stepAt === Infinity ? end : Math.max(end, this.stepAt);
  }

  onWake(): void {
    const { experiment, view, report, property } = this;
    if (experiment === null || view.now < this.stepAt) return;
    if (view.now >= experiment.deadline) return this.conclude(experiment, false);
    const { write, read, age, violation } = experiment;
    const jumps = ClockJumps.of(view);
    const { consenting } = jumps;
    if (!experiment.isWritten) report.probe?.(write.node, write.request);
    else if (experiment.jumps === JUMPS) report.probe?.(read.node, read.request);
    else if (consenting !== null) {
      const by = Math.ceil(age / JUMPS / SECOND) * SECOND;
      report.moveClocks?.({ by, checked: [...consenting, property], stall: { property, violation } });
      jumps.total += by;
      experiment.jumps += 1;
    }
    this.schedule();
  }

  private schedule(): void {
    this.stepAt = this.view.now + PAUSE;
    this.report.wakeAt(this.stepAt);
  }

  private conclude({ violation, age }: Experiment, hasSurvived: boolean): void {
    this.stepAt = Infinity;
    if (!hasSurvived) return this.report.excuse?.(this.property, MAY_HAVE_EXPIRED, violation.seen);
    const length = durationOfMicros(Math.round(age / MINUTE) * MINUTE);
    const clue = {
      label: 'clocks',
      lines: [`it has not expired: when it was written again, it lasted for ${length}`],
    };
    this.report.violate(this.property, { ...violation, clues: [...(violation.clues ?? []), clue] });
  }
}
