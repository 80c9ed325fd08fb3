import { DEFAULT_DISK_MODEL } from '../../sim/index.ts';
import type { DiskModel, ProcessTypes, PropertyFamily, RunResult } from '../../sim/index.ts';
import { isRunning } from '../runtime/current.ts';
import { parseDurationMicros } from '../runtime/duration.ts';
import type { Duration } from '../runtime/duration.ts';
import { withNeutralLocale } from '../node/globals/neutral-locale.ts';
import { RunDriver } from '../runtime/settle.ts';
import { buildFailureError } from './failure.ts';
import type { ScriptFailure } from './failure.ts';
import { RecordedEvents } from './recorded-events.ts';
import { RunningScript } from './running-script.ts';
import { ScriptRun } from './script-run.ts';
import type { ScriptWorld } from './script-world.ts';

/** Options of {@link simulate}. */
export interface SimulateOptions {
  /** Invariants from `always`, checked after every event. Default: none. */
  readonly properties?: readonly PropertyFamily<ProcessTypes>[];
  /** The maximum virtual duration of the script. Default: `'10min'`. */
  readonly timeout?: Duration;
  /** What a power loss can take from files. Default: `linux`. */
  readonly diskModel?: DiskModel;
}

/** The most recently queued run. Runs with programs cannot overlap, so each waits for the previous one. */
let last: Promise<unknown> = Promise.resolve();

/**
 * Runs a scripted test on the virtual clock: the script starts programs, injects faults and asserts. The same seed
 * gives the same run. Rejects if an assertion fails in the script or in a program.
 *
 * ```ts
 * await simulate(42, async (world) => {
 *   await world.start('server', program('./server.ts'));
 *   await world.crash('server');
 *   await world.restart('server');
 *   expect((await world.fetch('http://server:8080/')).status).toBe(200);
 * });
 * ```
 */
export function simulate(
  seed: number | string,
  script: (world: ScriptWorld) => Promise<unknown>,
  options: SimulateOptions = {},
): Promise<RunResult> {
  const calledAt = new Error('called here');
  Error.captureStackTrace(calledAt, simulate);
  if (isRunning()) return Promise.reject(new Error('a script cannot simulate another one'));
  const result = last.then(() => withNeutralLocale(() => runScript(seed, script, options, calledAt)));
  last = result.catch(() => {});
  return result;
}

async function runScript(
  seed: number | string,
  script: (world: ScriptWorld) => Promise<unknown>,
  { properties = [], timeout = '10min', diskModel = DEFAULT_DISK_MODEL }: SimulateOptions,
  calledAt: Error,
): Promise<RunResult> {
  const limit = parseDurationMicros(timeout);
  if (limit === null) throw new TypeError(`timeout: '${timeout}' is not a duration such as '10min'`);
  const trace = new RecordedEvents();
  const outcome: { failure: ScriptFailure | null } = { failure: 'unfinished' };
  const execute = async (): Promise<void> => {
    const world = new RunningScript(run);
    try {
      await script(world);
      world.checkStep('the end of the script');
      outcome.failure = null;
    } catch (error) {
      outcome.failure = { error };
    }
    run.isOver = true;
  };
  const run = new ScriptRun(() => void execute(), { seed, limit, properties, diskModel, trace });
  const driver = new RunDriver(run);
  try {
    await run.load();
    do await driver.advance(Infinity);
    while (await run.load());
  } finally {
    driver.end();
  }
  const result = run.result();
  const { failure } = outcome;
  if (failure === null && result.violation === null) return result;
  throw buildFailureError(failure ?? 'unfinished', {
    seed,
    result,
    trace,
    labels: run.system.words ?? {},
    calledAt,
  });
}
