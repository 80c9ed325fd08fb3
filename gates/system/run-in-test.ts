import { runSummary, runVerdict } from '../../reports/index.ts';
import type { GateCommand, Paint, Seed } from '../../reports/index.ts';
import { DEFAULT_OUT } from '../../runner/backend/run-request.ts';
import type { NearbyOption, RunRequest } from '../../runner/backend/run-request.ts';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import { replayTrace } from '../../runner/replay/replay-trace.ts';
import { failureMessage, runSeed } from '../../runner/seed/run-seed.ts';
import type { SeedResult } from '../../runner/seed/run-seed.ts';
import { announceFailure } from '../announce-failure.ts';
import { directoryOf } from '../run/counterexample-files.ts';
import { NO_CHANGES } from './system-subject.ts';
import type { GateTest } from './system-subject.ts';
import { TestMessage, testHost } from './test-host.ts';
import type { GateReplay } from '../loop/subject.ts';

/** The options of a run that a gate does not change. */
export const DEFAULT_OPTIONS = { ...NO_CHANGES, mutant: null, shrinkMs: null } as const;

/** Runs and shrinks a failing seed, writes its files into the test's folder, and returns the test's message. */
export async function runInTest(
  scenario: string,
  seed: Seed,
  { location, failure, onPage }: GateTest,
  backend: Pick<SimulationBackend, 'open'>,
  gate?: GateCommand,
): Promise<string> {
  const message = new TestMessage();
  const request: RunRequest = {
    ...DEFAULT_OPTIONS,
    ...failure,
    scenario,
    seed,
    out: directoryOf(location),
    trace: false,
    detail: 'unexpected-waits',
  };
  const result = await runSeed(request, testHost(message, gate), backend, {
    shrinking({
      report: {
        result: { violation },
        rerun,
      },
    }) {
      if (violation !== null) announceFailure(location, seed, violation, rerun);
    },
  });
  const page = result.report.shrunk?.page ?? result.report.files.page;
  if (page !== undefined) onPage?.(page);
  message.add(reportLines(result, message.paint));
  return message.text();
}

/** Replays a trace, and returns its verdict and report. */
export async function replayInTest(
  file: string,
  option: NearbyOption,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
  gate?: GateCommand,
): Promise<GateReplay> {
  const message = new TestMessage();
  const replayed = await replayTrace(
    { file, mutant: null, out: DEFAULT_OUT, ...option },
    testHost(message, gate),
    backend,
  );
  message.add([replayed.comparison, '', ...reportLines(replayed, message.paint)]);
  return { verdict: runVerdict(replayed.report), hash: replayed.report.result.hash, text: message.text() };
}

function reportLines({ report, context }: SeedResult, paint: Paint): readonly string[] {
  return context === null ? runSummary(report, paint) : failureMessage(report, context, paint);
}
