import type { RunSize, ShrunkReport } from '../../reports/index.ts';
import type { FaultPlan, Violation } from '../../sim/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario, PreparedRun, ShrinkSearch } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { YieldNow } from '../host/slices.ts';
import { OutOfTime, inTime, limited } from '../host/time-limit.ts';
import type { SmallestRun } from './shrink-result.ts';

/** A run that failed, to be made smaller. */
export interface FailedRun {
  readonly prepared: PreparedRun;
  readonly violation: Violation;
}

/**
 * The shares of the time after which the search ends, the search for robust timings, and the comparison with runs that pass. The
 * rest is for the explanation.
 */
const SEARCHED = 0.75;
const MADE_ROBUST = 0.85;
const COMPARED = 0.9;

/** Which failure is made smaller. */
interface ShrunkFrom {
  readonly scenario: OpenScenario;
  /** Where the file of the smallest run will be, as an absolute path. */
  readonly directory: string;
}

/**
 * Looks for the smallest run that fails as this one does, within the time that the options allow. Ctrl-C ends the search and keeps
 * the smallest so far. Null if the run cannot be written as a scenario file.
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
  const ending = await searched(shrinking, options, host, interrupt, elapsed);
  const yieldNow: YieldNow = async () => {
    await host.yieldNow();
    if (interrupt.pressed() || elapsed() >= MADE_ROBUST * options.shrinkMs) throw new OutOfTime();
  };
  await inTime(() => shrinking.makeRobust(yieldNow), undefined);
  const { best } = shrinking;
  if (best === null) return null;
  const comparing = limited(
    () => host.clock(),
    COMPARED * options.shrinkMs - elapsed(),
    () => host.yieldNow(),
  );
  const nearestPass = interrupt.pressed() ? null : await inTime(() => shrinking.nearestPass(comparing), null);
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

async function searched(
  shrinking: ShrinkSearch,
  options: Pick<RunOptions, 'shrinkMs'>,
  host: Host,
  { pressed }: Pick<Interrupt, 'pressed'>,
  elapsed: () => number,
): Promise<ShrunkReport['ending']> {
  const progress = host.progress.shrinking(options.shrinkMs);
  const over = (): boolean => pressed() || elapsed() >= SEARCHED * options.shrinkMs;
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
