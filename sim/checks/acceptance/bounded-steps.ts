import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Goal, Obstacle } from '../property/acceptance-result.ts';
import type { AcceptanceControls, Routine } from '../../world/spec/acceptance.ts';

/** A step of a routine. */
export interface RoutineStep {
  readonly name: string;
  /** Returns false if the system's state or its settings exclude the step. */
  perform(): Routine<boolean>;
}

/** How a phase treats its goals. */
export interface GoalRules {
  /**
   * Whether the routine continues after a missed goal. That matters only if the miss does not end the run, because its
   * property is not checked. Default: the phase ends.
   */
  readonly continuesAfterMiss?: boolean;
  /** Returns the part of a wait that does not count against its bound. Default: none. */
  uncounted?(since: Micros, obstacle: Obstacle): Micros;
}

/** The part of an acceptance phase that knows no system: named steps, whose goals must be reached in time. */
export class BoundedSteps<T extends ProcessTypes> {
  private readonly controls: AcceptanceControls<T>;
  private readonly rules: GoalRules;
  private current = '';

  constructor(controls: AcceptanceControls<T>, rules: GoalRules = {}) {
    this.controls = controls;
    this.rules = rules;
  }

  /**
   * Performs the steps in their order. Those that are excluded get a second chance at the end, because another step,
   * such as a join, may have made them possible. Returns whether none was skipped.
   */
  *perform(steps: readonly RoutineStep[]): Routine<boolean> {
    const postponed = yield* this.attempt(steps);
    const skipped = postponed.length < steps.length ? yield* this.attempt(postponed) : postponed;
    for (const { name } of skipped) this.controls.report({ kind: 'skipped', step: name });
    return skipped.length === 0;
  }

  /** Waits until `obstacleOf` returns null, or the goal is missed. If that ends the phase, this never returns. */
  *reach(goal: Goal, obstacleOf: () => Obstacle | null): Routine {
    yield* this.reachWhile(() => true, goal, obstacleOf);
  }

  /** Like {@link BoundedSteps.reach}, but returns false, without a result, as soon as the goal no longer applies. */
  *reachWhile(applies: () => boolean, goal: Goal, obstacleOf: () => Obstacle | null): Routine<boolean> {
    const { controls, current: step } = this;
    const since = controls.view.now;
    while (applies()) {
      const obstacle = obstacleOf();
      if (obstacle === null) {
        controls.report({ kind: 'reached', step, goal, since });
        return true;
      }
      const overdue = controls.view.now - since - goal.within;
      const isMissed =
        obstacle.isFinal === true ||
        (overdue >= 0 && overdue >= (this.rules.uncounted?.(since, obstacle) ?? 0));
      if (isMissed) controls.report({ kind: 'missed', step, goal, since, obstacle });
      yield isMissed && this.rules.continuesAfterMiss !== true ? 'stop' : undefined;
      if (isMissed) return true;
    }
    return false;
  }

  /** Returns the steps that were excluded. */
  private *attempt(steps: readonly RoutineStep[]): Routine<readonly RoutineStep[]> {
    const excluded: RoutineStep[] = [];
    for (const step of steps) {
      this.current = step.name;
      if (yield* step.perform()) this.controls.report({ kind: 'completed', step: step.name });
      else excluded.push(step);
    }
    return excluded;
  }
}

/** Runs several routines at the same time, until all have ended. */
export function* concurrently(...routines: readonly Routine[]): Routine {
  const running = new Set(routines);
  while (running.size > 0) {
    for (const routine of running) {
      const { done, value } = routine.next();
      if (done === true) running.delete(routine);
      else if (value === 'stop') yield value;
    }
    if (running.size > 0) yield;
  }
}
