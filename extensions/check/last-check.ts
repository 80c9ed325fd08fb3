import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { unmaskText, withoutSecrets } from '../../platform/secrets/secrets.ts';
import { COMMAND, plainPaint } from '../../reports/index.ts';
import type { VerdictOutcome } from '../../reports/index.ts';
import { joinPath } from '../../reports/paths.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { acceptFileOf, addToAcceptFile, readAcceptFile } from './accept-file.ts';
import type { CheckRequest } from './check.ts';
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

/** The version of the file's format. A result of another version is not migrated, because a new check replaces it. */
const SCHEMA = 1;

/** What `--last` reads. */
interface LastCheck {
  readonly schema: typeof SCHEMA;
  /** When the check ended, in ISO 8601. */
  readonly endedAt: string;
  /** The path of the system's module, or '' for a check in place. */
  readonly system: string;
  readonly acceptFile: string;
  /** The digest of the accept file's settings, on which the result depends. */
  readonly settings: string;
  readonly shown: ShownCheck;
  /** What `--accept` adds to the accept file, and the result after that. Absent if there is nothing to accept. */
  readonly ifAccepted?: { readonly entries: readonly string[]; readonly shown: ShownCheck };
}

/** Returns the path of the file that has the result of the last check. */
export function lastCheckFile(out: string): string {
  return joinPath(out, 'check', 'last.json');
}

/** Stores the result of a check. */
export function storeCheck(report: CheckReport, out: string, directory: string): void {
  const { system, acceptFile } = report;
  const accepted = withFindingsAccepted(report);
  const { addedEntries: entries = [] } = accepted;
  const ifAccepted = entries.length > 0 && { ifAccepted: { entries, shown: shownOf(accepted) } };
  const endedAt = new Date().toISOString();
  store({ endedAt, system, acceptFile, shown: shownOf(report), ...ifAccepted }, out, directory);
}

/**
 * Returns the result of the last check, which says in each form that it is a stored one. With `accepts`, it first adds the
 * causes of its findings to the accept file.
 *
 * @throws {CommandError} of kind `usage` if no check has ended, or if the last one had another system or other settings
 */
export function lastCheck(
  request: Pick<CheckRequest, 'system' | 'out' | 'accepts'>,
  directory: string,
): ShownCheck {
  const { ifAccepted, ...last } = readLastCheck(request, directory);
  if (!request.accepts || ifAccepted === undefined) return labelled(last);
  addToAcceptFile(last.acceptFile, directory, ifAccepted.entries);
  const accepted = { ...last, shown: ifAccepted.shown };
  store(accepted, request.out, directory);
  return labelled(accepted);
}

function readLastCheck({ system, out }: Pick<CheckRequest, 'system' | 'out'>, directory: string): LastCheck {
  const refusal = (reason: string): CommandError =>
    new CommandError('usage', `--last: ${reason}`, {
      notes: [`Run a check first, as in: ${COMMAND} check -- npm test`],
    });
  const last = parsed(resolve(directory, lastCheckFile(out)));
  if (last?.schema !== SCHEMA) throw refusal(`there is no result in ${lastCheckFile(out)}`);
  // A check in place takes only the accept file from `--system`.
  const [stored, asked] =
    last.system === '' ? [last.acceptFile, system && acceptFileOf(system)] : [last.system, system];
  if (asked !== null && resolve(directory, asked) !== resolve(directory, stored))
    throw refusal(`the last check used ${stored}, not ${asked}`);
  if (last.settings !== settingsOf(last.acceptFile, directory))
    throw refusal(`${last.acceptFile} has changed since the last check`);
  return last;
}

function parsed(path: string): LastCheck | null {
  try {
    const last = JSON.parse(readFileSync(path, 'utf8')) as LastCheck;
    // A weak secret can be part of a path.
    return { ...last, system: unmaskText(last.system), acceptFile: unmaskText(last.acceptFile) };
  } catch {
    return null;
  }
}

function settingsOf(acceptFile: string, directory: string): string {
  const settings = withoutSecrets(JSON.stringify(readAcceptFile(acceptFile, directory)));
  return createHash('sha256').update(settings).digest('hex');
}

function labelled({ endedAt, system, shown }: LastCheck): ShownCheck {
  const subject = system === '' ? 'in place' : `of ${system}`;
  const label = `Stored result of the check ${subject} at ${endedAt}. Later changes are not checked.`;
  return {
    ...shown,
    quiet: [label, ...shown.quiet],
    summary: [label, ...shown.summary],
    verbose: [label, ...shown.verbose],
    document: { ...shown.document, storedAt: endedAt },
  };
}

function store(last: Omit<LastCheck, 'schema' | 'settings'>, out: string, directory: string): void {
  const whole: LastCheck = { ...last, schema: SCHEMA, settings: settingsOf(last.acceptFile, directory) };
  writeFileWhole(resolve(directory, lastCheckFile(out)), `${JSON.stringify(whole)}\n`);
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
