import { HOUR, MINUTE } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, WorldView } from '../../../sim/index.ts';

/** The totals by which clocks are moved ahead, in turn, before the run's maximum. They bound a recovery's time. */
const STEPS = [15 * MINUTE, 2 * HOUR];

const ofRuns = new WeakMap<WorldView<ProcessTypes>, ClockJumps>();

/** The jumps of one run's clocks, which all its waiting properties share. */
export class ClockJumps {
  /** How far the clocks have been moved ahead so far. */
  total: Micros = 0;
  private readonly max: Micros;
  /** The ids of the properties that are waiting, each with whether it tolerates a jump. */
  private readonly waiting = new Map<string, boolean>();

  private constructor(max: Micros) {
    this.max = max;
  }

  static of(view: WorldView<ProcessTypes>): ClockJumps {
    const jumps = ofRuns.get(view) ?? new ClockJumps(view.maxClockJump ?? 0);
    ofRuns.set(view, jumps);
    return jumps;
  }

  /** Whether the run allows any jump. */
  get areAllowed(): boolean {
    return this.max > 0;
  }

  /** How far the clocks can still be moved. */
  get left(): Micros {
    return this.max - this.total;
  }

  /** The length of the next jump in the search for a hidden deadline, or 0 if the search is over. */
  get nextStep(): Micros {
    return Math.min(this.max, STEPS.find((step) => step > this.total) ?? this.max) - this.total;
  }

  /** The ids of the waiting properties, or null while one of them needs the clocks as they are. */
  get consenting(): readonly string[] | null {
    return [...this.waiting.values()].includes(false) ? null : [...this.waiting.keys()];
  }

  join(property: string, toleratesJump: boolean): void {
    this.waiting.set(property, toleratesJump);
  }

  leave(property: string): void {
    this.waiting.delete(property);
  }
}
