import { DEFAULT_DISK_MODEL, microsOfText } from '../../../sim/index.ts';
import type { DiskModel, ProcessTypes, PropertyFamily, Duration } from '../../../sim/index.ts';
import { isRunning } from '../runtime/current.ts';
import { withNeutralLocale } from '../../../platform/locale/neutral-locale.ts';
import { ProgramDriver } from '../runtime/settle.ts';
import { buildFailureError } from './failure.ts';
import type { ScriptFailure } from './failure.ts';
import { RecordedEvents } from './recorded-events.ts';
import { RunningScript } from './running-script.ts';
import { ScriptRun } from './script-run.ts';
import type { ScriptWorld } from './script-world.ts';
import { expectKnown } from '../../../sim/primitives/values/expect-known.ts';
import { allObservers } from '../../../sim/runs/results/observers.ts';
import { judged } from '../runtime/judged-run.ts';
import type { JudgedResult } from '../runtime/judged-run.ts';
import { maskError, maskText } from '../../../platform/secrets/secrets.ts';

/** Options of {@link simulate}. */
export interface SimulateOptions {
  /** The properties to check. Those from `inTheEnd` are checked when the script ends. Default: none. */
  readonly properties?: readonly PropertyFamily<ProcessTypes>[];
  /** The maximum virtual duration of the script. Default: `'10min'`. */
  readonly timeout?: Duration;
  /** What a power loss can take from files. Default: `linux`. */
  readonly diskModel?: DiskModel;
  /** Whether it rejects if a property is not exercised or a check is undecided. Default: false, and it only logs that. */
  readonly requireComplete?: boolean;
}

const OPTIONS: readonly (keyof SimulateOptions)[] = ['properties', 'timeout', 'diskModel', 'requireComplete'];

/** The most recently queued run. Runs with programs cannot overlap, so each waits for the previous one. */
let last: Promise<unknown> = Promise.resolve();

/**
 * Runs a scripted test on the virtual clock: the script starts programs, injects faults and asserts. The same seed
 * gives the same run. Rejects if an assertion fails in the script or in a program, or if faulty code causes a status 500.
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
): Promise<JudgedResult> {
  const calledAt = new Error('called here');
  Error.captureStackTrace(calledAt, simulate);
  if (isRunning()) return Promise.reject(new Error('a script cannot simulate another one'));
  const result = last.then(() => withNeutralLocale(() => runScript(seed, script, options, calledAt)));
  last = result.catch(() => {});
  return result.catch((error: unknown) => {
    throw maskError(error);
  });
}

async function runScript(
  seed: number | string,
  script: (world: ScriptWorld) => Promise<unknown>,
  options: SimulateOptions,
  calledAt: Error,
): Promise<JudgedResult> {
  expectKnown('simulate', options, OPTIONS);
  const { properties = [], timeout = '10min', diskModel = DEFAULT_DISK_MODEL } = options;
  const limit = microsOfText('simulate: timeout', timeout, 1);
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
  const driver = new ProgramDriver(run);
  try {
    await run.load();
    do await driver.advance(Infinity);
    while (await run.load());
  } finally {
    driver.end();
  }
  const { failure } = outcome;
  const result = run.result(failure === null);
  if (failure === null && result.violation === null) {
    const own = { watches: [], findings: () => ({ claims: run.claims }) };
    const found = allObservers([own, ...(run.audit ? [run.audit] : [])]).findings(result);
    return reported(judged({ ...found, result }, run.required), options, calledAt);
  }
  throw buildFailureError(failure ?? 'unfinished', {
    seed,
    result,
    trace,
    labels: run.system.words ?? {},
    calledAt,
  });
}

/** Logs what speaks against a script's pass, or throws it if it is a failure, or if completeness is required. */
function reported(
  result: JudgedResult,
  { requireComplete = false }: SimulateOptions,
  calledAt: Error,
): JudgedResult {
  const { violation, complete } = result;
  const lines = [
    ...(violation?.remedy === undefined ? [] : [violation.remedy]),
    ...result.undecided.map((text) => `undecided: ${text}`),
    ...result.warnings.map((text) => `warning: ${text}`),
  ];
  const outcome =
    violation !== null ? `has failed: ${violation.message}` : complete ? 'has passed' : 'is incomplete';
  const text = [`simulate: the script ${outcome}`, ...lines].join('\n  ');
  if (violation !== null || (requireComplete && !complete)) {
    const error = new Error(text);
    error.stack = calledAt.stack?.replace(calledAt.message, () => text) ?? text;
    throw error;
  }
  if (lines.length > 0) console.warn(maskText(text));
  return result;
}
