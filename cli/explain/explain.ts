import { asCalled, explanationDocument, explanationReport } from '../../reports/index.ts';
import type { Explanation } from '../../reports/index.ts';
import { CommandError } from '../command-error.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import type { Host } from '../host.ts';
import { MAX_LINES_BYTES } from '../input/input-file.ts';
import { inputsOfRun, isScenarioPath } from '../input/inputs.ts';
import { interruptible } from '../interrupt.ts';
import type { Interrupt } from '../interrupt.ts';
import { expectBundledWith, openTrace } from '../mutants/expect-mutants.ts';
import type { RunRequest } from '../options/command-request.ts';
import { explainTimeOf } from '../options/raw-options.ts';
import { runOrCampaign } from '../options/run-or-campaign.ts';
import { pathValue } from '../options/values.ts';
import type { Show } from '../output/show.ts';
import { readTrace } from '../replay/trace-file.ts';
import { sameRun, writeTracePage } from '../replay/trace-page.ts';
import { chosenSeed } from '../run/chosen-seed.ts';
import { runOnce } from '../run/run-once.ts';
import { runProgressOf } from '../run/run-progress.ts';
import { backendFor } from '../simulation-backend.ts';
import type { PreparedRun, SimulationBackend } from '../simulation-backend.ts';
import type { Request, Subcommand } from '../subcommand.ts';
import { SHOWING } from '../subcommand.ts';
import { showOnPage } from './after-run.ts';
import { explainWaits } from './explain-waits.ts';

/** Why clients waited in a run. */
interface ExplainRequest extends Request {
  /** The trace of the run; null: {@link run} describes it. */
  readonly trace: string | null;
  readonly run: RunRequest;
  readonly mutant: string | null;
  /** Bound on real time. */
  readonly forMs: number;
  /** Whether a page is written that shows it along the run. */
  readonly page: boolean;
}

async function explain(
  request: ExplainRequest,
  show: Show,
  host: Host,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const { trace, run, mutant, forMs, page } = request;
  if (trace !== null) return explainTrace({ ...request, file: trace }, show, host, backend);
  const opened = await backendFor(run.scenario, backend, mutant, run.upgradeFrom);
  if (opened === backend) expectBundledWith(mutant, host, backend);
  const machine = opened === backend ? host : { ...host, mutant };
  if (page) return runOnce({ ...run, page, explainMs: forMs }, show, machine, opened);
  const scenario = opened.open(run.scenario, run);
  show.notes(scenario.notes);
  const seed = chosenSeed(run, scenario, show, host);
  return interruptible(host, async (interrupt) => {
    const explanation = await withProgress(scenario.prepare(seed, true), request, host, interrupt);
    return shown(explanation, show);
  });
}

async function explainTrace(
  request: ExplainRequest & { readonly file: string },
  show: Show,
  host: Host,
  backend: SimulationBackend,
): Promise<ExitCode> {
  return interruptible(host, async (interrupt) => {
    const { yieldNow } = interrupt;
    const opened = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    const { prepared } = opened;
    if (prepared.experiments === undefined)
      throw new CommandError('trace', 'this run can only be replayed unchanged, so it cannot be explained', {
        position: { file: request.file },
      });
    const explanation = await withProgress(prepared, request, host, interrupt);
    if (request.page) {
      const run = await sameRun(request.file, readTrace(request.file, host.directory), opened, yieldNow);
      const { path } = await writeTracePage(request, opened, run, host);
      showOnPage(path, explanation, host);
      show.aside(path);
    }
    return shown(explanation, show);
  });
}

async function withProgress(
  prepared: PreparedRun,
  request: ExplainRequest,
  host: Host,
  interrupt: Interrupt,
): Promise<Explanation> {
  const progress = runProgressOf('explaining', () => host.yieldNow(), request, host);
  const course = { forMs: request.forMs, host, interrupt, yieldNow: progress.yieldNow };
  return explainWaits(prepared, course).finally(progress.end);
}

function shown(explanation: Explanation, show: Show): ExitCode {
  if (show.json) show.document(explanationDocument(explanation));
  else show.lines(explanationReport(explanation, show.paint).slice(0, show.quiet ? 1 : undefined));
  return explanation.ending === 'interrupted' ? EXIT.interrupted : EXIT.passed;
}

/** The command `explain`. */
export const EXPLAIN: Subcommand<ExplainRequest> = {
  name: 'explain',
  about: 'find the faults that made clients wait in a run',
  words: [['[run]', 'its trace.jsonl, its scenario, or a module that defines a system']],
  accepts: [
    ...SHOWING,
    'seed',
    'scenario',
    'system',
    'nodes',
    'duration',
    'config',
    'mutant',
    'upgradeFrom',
    'for',
    'explainFor',
    'out',
    'report',
  ],
  help: asCalled(`Also accepted: --seed, --scenario, --system, --nodes, --duration, --config, --mutant and --upgrade-from,
as for a run; --for or --explain-for (time limit; default: 30s), --report (write the HTML report
of the run, with the explanation), --out, --json, --quiet.

Examples:
  npm run sim -- explain --seed 42
  npm run sim -- explain ./mine.yaml --seed 1 --for 1m
  npm run sim -- explain reports/out/chaos-17/trace.jsonl

The run is repeated with fewer faults and other delays to find the faults that cause each wait:
with only these faults the wait recurs, and without them it does not.
`),
  read({ words: [word], raw }) {
    const isTrace = word !== undefined && /[./]/.test(word) && !isScenario(word);
    if (word !== undefined && (raw.scenario ?? raw.system) !== undefined)
      throw new CommandError('usage', `explain takes one run: ${word}, or what --scenario or --system names`);
    if (isTrace && raw.seed !== undefined)
      throw new CommandError('usage', '--seed cannot be used with a trace: the trace contains its seed');
    if (isTrace && raw.upgradeFrom !== undefined)
      throw new CommandError(
        'usage',
        '--upgrade-from cannot be used with a trace: the trace contains its commit',
      );
    if (isTrace && raw.out !== undefined)
      throw new CommandError(
        'usage',
        '--out cannot be used with a trace: the HTML report is written next to it',
      );
    const { for: given, explainFor, report, ...options } = raw;
    const run = runOrCampaign(word === undefined || isTrace ? options : { ...options, scenario: word });
    if (run.command !== 'run') throw new Error('the options describe a campaign');
    return {
      trace: isTrace ? pathValue('explain', word) : null,
      run,
      mutant: run.mutant,
      forMs: given === undefined ? explainTimeOf(explainFor) : explainTimeOf(given, '--for'),
      page: report === true,
    };
  },
  inputs: ({ trace, run }) => (trace === null ? inputsOfRun(run) : [trace]),
  mostBytes: MAX_LINES_BYTES,
  execute: explain,
};

function isScenario(word: string): boolean {
  return isScenarioPath(word.replace(/^.*\//, ''));
}
