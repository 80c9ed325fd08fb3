import { withActualCommand, explanationDocument, explanationReport } from '../../../reports/index.ts';
import type { Explanation } from '../../../reports/index.ts';
import { openSystemOf } from '../../../runner/backend/expect-mutants.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import { inputsOfRun, isScenarioPath } from '../../../runner/files/inputs.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { explainSeed, explainTrace } from '../../../runner/seed/explain-run.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { RunCommand } from '../../options/command-request.ts';
import { explainTimeOf } from '../../options/raw-options.ts';
import { runOrCampaign } from '../../options/run-or-campaign.ts';
import { pathValue } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { executeRun } from '../run/run-command.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';

/** The options of the `explain` command. */
interface ExplainRequest extends Request {
  /** The path of the run's trace, or null if {@link run} describes the run. */
  readonly trace: string | null;
  readonly run: RunCommand;
  readonly mutant: string | null;
  /** The wall-clock time limit in milliseconds. */
  readonly forMs: number;
  /** Whether to write an HTML report with the explanation. */
  readonly page: boolean;
}

async function explain(
  request: ExplainRequest,
  show: Printer,
  host: CommandHost,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const { trace, run, mutant, forMs, page } = request;
  if (trace !== null) {
    const explained = await explainTrace({ file: trace, mutant, forMs, page }, host, backend);
    if (explained.page !== undefined) show.aside(explained.page);
    return showExplanation(explained.explanation, show);
  }
  const system = await openSystemOf(run, host, backend);
  if (page) return executeRun({ ...run, page, explainMs: forMs }, show, system.host, system.backend);
  return showExplanation(await explainSeed(run, forMs, host, system.backend), show);
}

function showExplanation(explanation: Explanation, show: Printer): ExitCode {
  if (show.json) show.document(explanationDocument(explanation));
  else show.lines(explanationReport(explanation, show.paint).slice(0, show.quiet ? 1 : undefined));
  return explanation.ending === 'interrupted' ? EXIT.interrupted : EXIT.passed;
}

/** The subcommand `explain`, which finds the faults that made clients wait in a run. */
export const EXPLAIN: Subcommand<ExplainRequest> = {
  name: 'explain',
  about: 'find the faults that made clients wait in a run',
  positionals: [['[run]', 'its trace.jsonl, its scenario, or a module that defines a system']],
  accepts: [
    'seed',
    'scenario',
    'system',
    'nodes',
    'duration',
    'config',
    'set',
    'objective',
    'mutant',
    'upgradeFrom',
    'for',
    'out',
    'report',
    ...OUTPUT_OPTIONS,
  ],
  describes: {
    for: 'time limit (default: 30s)',
    report: 'write the HTML report of the run, with the explanation',
  },
  help: withActualCommand(`Examples:
  npm run sim -- explain --seed 42
  npm run sim -- explain ./mine.yaml --seed 1 --for 1m
  npm run sim -- explain reports/out/chaos-17/trace.jsonl

The run is repeated with fewer faults and other delays to find the faults that cause each wait:
with only these faults the wait recurs, and without them it does not.
`),
  read({ positionals: [target], raw }) {
    const isTrace = target !== undefined && /[./]/.test(target) && !isScenario(target);
    if (target !== undefined && (raw.scenario ?? raw.system) !== undefined)
      throw new CommandError(
        'usage',
        `explain takes one run: ${target}, or what --scenario or --system names`,
      );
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
    const { for: _for, report, ...options } = raw;
    const run = runOrCampaign(target === undefined || isTrace ? options : { ...options, scenario: target });
    if (run.command !== 'run') throw new Error('the options describe a campaign');
    return {
      trace: isTrace ? pathValue('explain', target) : null,
      run,
      mutant: run.mutant,
      forMs: explainTimeOf(raw),
      page: report === true,
    };
  },
  inputs: ({ trace, run }) => (trace === null ? inputsOfRun(run) : [trace]),
  maxInputBytes: MAX_LINES_BYTES,
  execute: async (request, show, host, loadBackend) => explain(request, show, host, await loadBackend()),
};

function isScenario(target: string): boolean {
  return isScenarioPath(target.replace(/^.*\//, ''));
}
