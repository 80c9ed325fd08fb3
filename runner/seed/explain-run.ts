import { adjustedNotes } from '../../reports/index.ts';
import type { Explanation } from '../../reports/index.ts';
import { openTrace } from '../backend/expect-mutants.ts';
import type { RunOptions, RunRequest, TraceAnalysis } from '../backend/run-request.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { showOnPage } from '../explain/after-run.ts';
import { explainWithProgress } from '../explain/explain-waits.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { interruptible } from '../host/interrupt.ts';
import { expectReproducedRun, writeTracePage } from '../replay/trace-page.ts';
import { chooseSeed } from './choose-seed.ts';

/** Finds the faults that made clients wait in the run of a seed, within `forMs` milliseconds. */
export function explainSeed(
  request: RunOptions & Pick<RunRequest, 'seed'>,
  forMs: number,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<Explanation> {
  const scenario = backend.open(request.scenario, request);
  host.progress.notes([...(scenario.notes ?? []), ...adjustedNotes(scenario.adjusted)]);
  const seed = chooseSeed(request, scenario, host);
  return interruptible(host, (interrupt) =>
    explainWithProgress(scenario.prepare(seed, true), forMs, host, interrupt),
  );
}

/**
 * Finds the faults that made clients wait in the run of a trace. `page` in the result is the path of the HTML report, if one was requested.
 *
 * @throws {CommandError} of kind `trace` if the run cannot be varied
 */
export function explainTrace(
  request: TraceAnalysis,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<{ readonly explanation: Explanation; readonly page?: string }> {
  const { file } = request;
  return interruptible(host, async (interrupt) => {
    const { yieldNow } = interrupt;
    const opened = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    if (opened.prepared.experiments === null)
      throw new CommandError('trace', 'this run can only be replayed unchanged, so it cannot be explained', {
        position: { file },
      });
    const explanation = await explainWithProgress(opened.prepared, request.forMs, host, interrupt);
    if (!request.page) return { explanation };
    const run = await expectReproducedRun(file, opened, yieldNow);
    const { path } = await writeTracePage(request, opened, run, host);
    showOnPage(path, explanation, host);
    return { explanation, page: path };
  });
}
