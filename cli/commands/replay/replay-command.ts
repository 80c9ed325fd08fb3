import { withActualCommand, emptySuite, runSuite, runSuiteName, runVerdict } from '../../../reports/index.ts';
import type { ReplayRequest } from '../../../runner/backend/run-request.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import type { Host } from '../../../runner/host/host.ts';
import { latestTraceOf } from '../../../runner/replay/latest-trace.ts';
import { replayTrace } from '../../../runner/replay/replay-trace.ts';
import { exitCodeOfVerdict } from '../../exit-code.ts';
import type { JunitOptions } from '../../options/command-request.ts';
import { junitOf, nearbyOf, outOf } from '../../options/raw-options.ts';
import { integerValue, pathValue } from '../../options/values.ts';
import { showRun } from '../run/show-run.ts';
import { momentValue } from './shown-window.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';

/** The subcommand `replay`, which repeats the run of a trace and compares it event by event. */
export const REPLAY: Subcommand<Request & ReplayRequest & JunitOptions> = {
  name: 'replay',
  about: 'replay a trace and compare event by event',
  positionals: [['<file>', 'the trace.jsonl of a run, or a scenario file for its latest trace']],
  options: [
    ['--break [EVENT]', "wait for a debugger at this event's number or time (default: the violation)"],
  ],
  takes: 'the trace to replay: replay reports/out/…/trace.jsonl. The trace comes before --break',
  accepts: ['junit', 'mutant', 'nearby', 'out', 'requireComplete', ...OUTPUT_OPTIONS],
  describes: { mutant: 'the mutant that the trace was written with' },
  help: withActualCommand(`Example:
  npm run sim -- replay reports/out/chaos-17/trace.jsonl

Repeats the run in the trace's header and compares each event with the trace. If all match, the exit
code is that of the run: 0, or 1 for a reproduced violation. At the first difference it is 3, and
the line, the recorded event and the actual event are printed. If the code has changed since the
trace was written, its plan is run again and the current verdict is reported. If a failure is gone,
nearby runs must pass too, and the run that it was shrunk from.
`),
  read: ({ positionals: [file = ''], own, raw }) => ({
    file: pathValue('replay', file),
    ...breakAtOf(own['break']),
    mutant: raw.mutant ?? null,
    junit: junitOf(raw),
    out: outOf(raw),
    ...nearbyOf(raw),
  }),
  inputs: ({ file }) => [file],
  maxInputBytes: MAX_LINES_BYTES,
  async execute(request, show, host, loadBackend) {
    const backend = await loadBackend();
    const file = await traceFor(request, host, backend);
    if (file !== request.file) show.notes([`The latest trace of ${request.file} is ${file}.`]);
    const replayed = await replayTrace({ ...request, file }, host, backend, (scenario, seed) => {
      show.suiteSoFar(() => emptySuite(runSuiteName(scenario, seed)));
    });
    const { report, context, comparison } = replayed;
    show.notes([comparison, '']);
    show.suite(() => runSuite(report, context, show.requiresComplete));
    showRun(replayed, show);
    return exitCodeOfVerdict(runVerdict(report), show.requiresComplete);
  },
};

/** Returns the trace that the request names, directly or by its scenario file. */
async function traceFor(
  { file, mutant, out }: ReplayRequest,
  host: Host,
  backend: SimulationBackend,
): Promise<string> {
  if (!/\.ya?ml$/i.test(file)) return file;
  const changes = { nodes: null, durationMicros: null, config: null, properties: null };
  const { name } = (await backend.backendFor(file, mutant)).open(file, changes);
  return latestTraceOf(name, file, out, host.directory);
}

function breakAtOf(given: string | true | undefined): Pick<ReplayRequest, 'breakAt'> {
  if (given === undefined) return {};
  if (given === true) return { breakAt: 'violation' };
  return {
    breakAt: given.includes(':')
      ? { at: momentValue('--break', given) }
      : integerValue('--break', given, 1, 1e12),
  };
}
