import { tick } from '../../platform/watchdog/heartbeat.ts';
import { runawayError } from '../../platform/watchdog/stoppable-steps.ts';
import { stoppable } from '../../platform/watchdog/stoppable.ts';
import { createWorld } from '../../sim/index.ts';
import type {
  ProcessTypes,
  RunResult,
  RunSpec,
  RunningStep,
  SystemRun,
  Watch,
  World,
} from '../../sim/index.ts';
import type { Outcome, PreparedRun } from '../backend/simulation-backend.ts';
import { visibilityOf } from '../debug/visible-run.ts';
import type { Visibility } from '../debug/visible-run.ts';
import type { RunPosition, YieldNow } from '../host/slices.ts';
import { endlessCode, locateLoop } from './endless-steps.ts';
import type { UnsettledRun, RunDriver } from '../../platform/programs/run-driver.ts';
import { driverOf } from '../../platform/programs/run-driver.ts';
import { recordSeed } from '../../platform/watchdog/aborts.ts';

/** A run that is executed event by event. */
interface SteppableRun extends UnsettledRun {
  /** Absent if its steps cannot be stopped. */
  readonly runningStep?: RunningStep;
  readonly view: RunPosition;
  readonly waitingFor?: string | null;
}

/**
 * The number of events between two yields. They take hundredths of a second, even if each is compared or
 * written to a trace.
 */
const SLICE_EVENTS = 1_024;

/**
 * Steps a run to its end, yielding regularly so that Ctrl-C is noticed. `shareOf` converts a position to the
 * completed fraction of the run.
 */
export async function inSlices(
  world: SteppableRun,
  yieldNow: YieldNow,
  shareOf?: (position: RunPosition) => number,
): Promise<void> {
  let driver: RunDriver | undefined;
  const { hasPrograms = false } = world;
  const visibility = visibilityOf(world);
  const advance = async (): Promise<boolean> => {
    const restore = visibility.takeConsole();
    try {
      return await (driver ??= driverOf(world)).advance(SLICE_EVENTS);
    } finally {
      restore();
    }
  };
  try {
    for (;;) {
      if (!hasPrograms && !world.unsettled && !watchedSteps(world, SLICE_EVENTS, visibility)) return;
      if ((hasPrograms || world.unsettled) && !(await advance())) return;
      const { now, events } = world.view;
      const position = { now, events };
      const share = shareOf && Math.min(1, shareOf(position));
      const waitingFor = share === 1 ? (world.waitingFor ?? null) : null;
      await yieldNow({
        ...position,
        ...(share !== undefined && { share }),
        ...(waitingFor !== null && { waitingFor }),
      });
    }
  } finally {
    driver?.end();
  }
}

/**
 * Handles up to `events` events, until one leaves the run unsettled. A step that never returns violates `no-crash`.
 * Returns false if the run is over.
 *
 * @throws {CommandError} of kind `system` if other code never returns, such as a property
 */
function watchedSteps(run: SteppableRun, events: number, visibility: Visibility): boolean {
  const steps = (): boolean => {
    for (let left = events; left > 0 && !run.unsettled; left -= 1) {
      tick();
      if (!run.step()) return false;
    }
    return true;
  };
  const { runningStep } = run;
  const restore = visibility.takeConsole();
  let ended;
  try {
    ended = stoppable(steps, () => runningStep?.isRunning() === true, visibility.skipsBreakpoints);
  } finally {
    restore();
  }
  if ('result' in ended) return ended.result;
  if (runningStep === undefined || !ended.wasInStep) throw endlessCode('a property or a callback', ended);
  runningStep.abort(runawayError(ended, locateLoop(ended)));
  return true;
}

/** Steps a run of pure processes to its end. */
export function watchToEnd(run: SteppableRun): void {
  const visibility = visibilityOf(run);
  // `step` rejects a run with programs.
  while (watchedSteps(run, Infinity, visibility)) if (run.unsettled) run.step();
}

/** Like `run` of the simulator, but a step that never returns is a violation. */
export function watchedRun<T extends ProcessTypes>(spec: RunSpec<T>): RunResult {
  const world = createWorld(spec);
  watchToEnd(world);
  return world.result();
}

/** Runs code of a system, and attributes its errors to the system or to Lockstep. */
export type Guard = <R>(action: () => Promise<R>) => Promise<R>;

/** The guard of a system whose code is Lockstep's own: its errors stay as they are. */
export const unguarded: Guard = (action) => action();

/** A world whose run is over, and its outcome. */
export interface FinishedRun<T extends ProcessTypes> {
  readonly world: World<T>;
  readonly outcome: Outcome;
}

/** Returns the `run` function of a prepared run. */
export function untracedRun<T extends ProcessTypes>(run: SystemRun<T>, guarded: Guard): PreparedRun['run'] {
  return (yieldNow, watched = false) =>
    guarded(async () => (await runWorld(run, run.spec(), watched, yieldNow)).outcome);
}

/** Creates the world of a run and steps it to its end. `whole`: whether the observers also collect what operators would see. */
export async function runWorld<T extends ProcessTypes>(
  run: SystemRun<T>,
  spec: RunSpec<T>,
  whole: boolean,
  yieldNow: YieldNow,
  ...watches: readonly Watch<T>[]
): Promise<FinishedRun<T>> {
  const observer = run.observe?.(whole);
  const world = createWorld({ ...spec, watch: [...(observer?.watches ?? []), ...watches] });
  const { chaos, recovery } = spec.span;
  if (world.hasPrograms) recordSeed(run.seed);
  await inSlices(world, yieldNow, ({ now }) => now / (chaos + recovery));
  if (world.hasPrograms) recordSeed(null);
  const result = world.result();
  const outcome = { result, observations: world.observations(), ...observer?.findings(result) };
  return { world, outcome };
}
