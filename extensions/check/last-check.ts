import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { COMMAND, plainPaint } from '../../reports/index.ts';
import type { VerdictOutcome } from '../../reports/index.ts';
import { joinPath } from '../../reports/paths.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { addToAcceptFile } from './accept-file.ts';
import { withFindingsAccepted } from './check-report.ts';
import type { CheckReport } from './check-report.ts';
import { checkVerdict } from './check-verdict.ts';
import { checkDocument } from './report/check-document.ts';
import { checkSummary, checkVerdictLine, warningLines } from './report/check-summary.ts';

/** The result of a check in each form of output. The report itself is not stored, because it has the requests' headers. */
interface ShownCheck {
  readonly outcome: VerdictOutcome;
  readonly requiresComplete: boolean;
  readonly quiet: readonly string[];
  readonly summary: readonly string[];
  readonly verbose: readonly string[];
  readonly document: object;
}

/** What `--last` reads. */
interface LastCheck {
  readonly shown: ShownCheck;
  /** What `--accept` adds to which file, and the result after that. Absent if there is nothing to accept. */
  readonly ifAccepted?: {
    readonly file: string;
    readonly entries: readonly string[];
    readonly shown: ShownCheck;
  };
}

/** Returns the path of the file that has the result of the last check. */
export function lastCheckFile(out: string): string {
  return joinPath(out, 'check', 'last.json');
}

/** Stores the result of a check. */
export function storeCheck(report: CheckReport, out: string, directory: string): void {
  const accepted = withFindingsAccepted(report);
  const { acceptFile: file, addedEntries: entries = [] } = accepted;
  const ifAccepted = entries.length > 0 && { ifAccepted: { file, entries, shown: shownOf(accepted) } };
  store({ shown: shownOf(report), ...ifAccepted }, out, directory);
}

/**
 * Returns the result of the last check. With `accepts`, it first adds the causes of its findings to the accept file.
 *
 * @throws {CommandError} of kind `usage` if no check has ended
 */
export function lastCheck(out: string, accepts: boolean, directory: string): ShownCheck {
  const path = resolve(directory, lastCheckFile(out));
  if (!existsSync(path))
    throw new CommandError('usage', `--last: there is no result in ${lastCheckFile(out)}`, {
      notes: [`Run a check first, as in: ${COMMAND} check -- npm test`],
    });
  const { shown, ifAccepted } = JSON.parse(readFileSync(path, 'utf8')) as LastCheck;
  if (!accepts || ifAccepted === undefined) return shown;
  addToAcceptFile(ifAccepted.file, directory, ifAccepted.entries);
  store({ shown: ifAccepted.shown }, out, directory);
  return ifAccepted.shown;
}

function store(last: LastCheck, out: string, directory: string): void {
  writeFileWhole(resolve(directory, lastCheckFile(out)), `${JSON.stringify(last)}\n`);
}

function shownOf(report: CheckReport): ShownCheck {
  return {
    outcome: checkVerdict(report).outcome,
    requiresComplete: report.requiresComplete,
    quiet: [...warningLines(report, plainPaint), checkVerdictLine(report, plainPaint)],
    summary: checkSummary(report, plainPaint, false),
    verbose: checkSummary(report, plainPaint, true),
    document: checkDocument(report),
  };
}
