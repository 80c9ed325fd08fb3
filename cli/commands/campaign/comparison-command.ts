import {
  comparedResult,
  comparisonDocument,
  comparisonSummary,
  comparisonVerdictLine,
} from '../../../reports/index.ts';
import { openSystemOf } from '../../../runner/backend/expect-mutants.ts';
import { runComparison } from '../../../runner/comparison/run-comparison.ts';
import { inputsOfRun } from '../../../runner/files/inputs.ts';
import { EXIT } from '../../exit-code.ts';
import type { ComparisonCommand } from '../../options/command-request.ts';
import type { Action } from '../../subcommand.ts';

/** The action for `--vary`, which compares settings. */
export const COMPARISON: Action<ComparisonCommand> = {
  inputs: inputsOfRun,
  async execute(request, show, host, loadBackend) {
    const system = await openSystemOf(request, host, await loadBackend());
    const comparison = await runComparison(request, system.host, system.backend);
    if (show.json) show.document(comparisonDocument(comparison, show.requiresComplete));
    else if (show.quiet) show.lines([comparisonVerdictLine(comparison, show.paint)]);
    else show.lines(comparisonSummary(comparison, show.paint));
    const result = comparedResult(comparison.verdict, show.requiresComplete);
    return EXIT[result === 'missed' ? 'violated' : result];
  },
};
