import type { RunSize, ShrunkReport } from '../../reports/index.ts';
import type { FaultPlan, Violation } from '../../sim/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario, PreparedRun, ShrinkSearch } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { YieldNow } from '../host/slices.ts';
import { OutOfTime, orOnTimeout, withTimeLimit } from '../host/time-limit.ts';
import type { SmallestRun } from './shrink-result.ts';

/** A failed run that is to be shrunk. */
export interface FailedRun {
  readonly prepared: PreparedRun;
  readonly violation: Violation;
}

/**
 * The fractions of the time limit at which shrinking, the search for robust timings, and the comparison with
 * passing runs end. The rest is for analysing the violation.
 */
const SHRINK_END = 0.75;
const ROBUSTNESS_END = 0.85;
const COMPARISON_END = 0.9;

/** The scenario of a failure that is shrunk, and the directory for the result. */
interface ShrunkFrom {
  readonly scenario: OpenScenario;
  /** The absolute path of the directory that will hold the shrunk scenario. */
  readonly directory: string;
}

/**
 * Shrinks a failed run within the options' time limit. Ctrl-C ends the search and keeps the smallest run so
 * far. Returns null if the run cannot be written as a scenario file.
 */
export async function smallestRun(
  { prepared, violation }: FailedRun,
  { scenario, directory }: ShrunkFrom,
  options: Pick<RunOptions, 'shrinkMs'>,
  host: Host,
  interrupt: Pick<Interrupt, 'pressed'>,
): Promise<{ readonly smallest: SmallestRun; readonly prepared: PreparedRun } | null> {
  const shrinking = scenario.shrink(prepared.seed, violation, directory);
  const start = host.clock();
  const elapsed = (): number => host.clock() - start;
  const ending = await shrinkUntilDone(shrinking, options, host, interrupt, elapsed);
  const yieldNow: YieldNow = async () => {
    await host.yieldNow();
    if (interrupt.pressed() || elapsed() >= ROBUSTNESS_END * options.shrinkMs) throw new OutOfTime();
  };
  await orOnTimeout(() => shrinking.makeRobust(yieldNow), undefined);
  const { best } = shrinking;
  if (best === null) return null;
  const comparing = withTimeLimit(
    () => host.clock(),
    COMPARISON_END * options.shrinkMs - elapsed(),
    () => host.yieldNow(),
  );
  const nearestPass = interrupt.pressed()
    ? null
    : await orOnTimeout(() => shrinking.nearestPass(comparing), null);
  const realMs = elapsed();
  const smallest: SmallestRun = {
    seed: best.prepared.seed,
    violation: best.violation,
    text: best.file,
    before: sizeOf(prepared, violation),
    after: sizeOf(best.prepared, best.violation),
    attempts: shrinking.attempts,
    realMs,
    ending,
    ...(nearestPass === null ? {} : { nearestPass }),
    ...(best.robustness === undefined ? {} : { robustness: best.robustness }),
  };
  return { smallest, prepared: best.prepared };
}

async function shrinkUntilDone(
  shrinking: ShrinkSearch,
  options: Pick<RunOptions, 'shrinkMs'>,
  host: Host,
  { pressed }: Pick<Interrupt, 'pressed'>,
  elapsed: () => number,
): Promise<ShrunkReport['ending']> {
  const progress = host.progress.shrinking(options.shrinkMs);
  const over = (): boolean => pressed() || elapsed() >= SHRINK_END * options.shrinkMs;
  const yieldNow: YieldNow = async () => {
    const prepared = shrinking.best?.prepared;
    const best =
      prepared === undefined ? null : { faults: prepared.plan.faults.length, nodes: prepared.nodes };
    progress.update({ best, attempts: shrinking.attempts, elapsedMs: elapsed() });
    await host.yieldNow();
    if (over()) throw new OutOfTime();
  };
  try {
    while (await shrinking.step(yieldNow)) await yieldNow({ now: 0, events: 0 });
    return 'nothing-left';
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
    return pressed() ? 'interrupted' : 'out-of-time';
  } finally {
    progress.end();
  }
}

function sizeOf({ plan, nodes, clients }: PreparedRun, { atMicros }: Violation): RunSize {
  return {
    faults: plan.faults.length,
    requests: requestsUntil(plan, atMicros),
    nodes,
    clients,
    virtualMs: atMicros / 1000,
  };
}

function requestsUntil({ requests }: FaultPlan, end: number): number {
  return requests.filter(({ at }) => at <= end).length;
}
