import { resolve } from 'node:path';
import { relativePath } from '../../../reports/paths.ts';
import { plainPaint, printable } from '../../../reports/index.ts';
import type { Host } from '../../../runner/host/host.ts';
import { checkVerdict } from '../check-verdict.ts';
import type { CheckReport, MajorFinding } from '../check-report.ts';
import { checkSummary } from './check-summary.ts';
import { groupFindings } from './finding-groups.ts';
import { findingLines } from './finding-lines.ts';

type Properties = Readonly<Record<string, string>>;

/**
 * Returns the workflow commands that make GitHub Actions show each finding at its line, and warn of a check that has
 * left something out or has changed the user's data. There are none outside of GitHub Actions.
 */
export function checkAnnotations(
  report: CheckReport,
  { environment, directory }: Pick<Host, 'environment' | 'directory'>,
): readonly string[] {
  if (environment['GITHUB_ACTIONS'] !== 'true') return [];
  const { warnings = [] } = report;
  const ofData = warnings.map((text) => command('warning', { title: "The tests' data" }, [printable(text)]));
  if (report.findings.length === 0) {
    const [title = '', ...lines] = checkSummary({ ...report, warnings: [] }, plainPaint, false);
    const hasPassed = checkVerdict(report).outcome === 'passed';
    return hasPassed ? ofData : [...ofData, command('warning', { title }, lines)];
  }
  const root = environment['GITHUB_WORKSPACE'] ?? directory;
  const ofFindings = groupFindings(report.findings).map(([finding, ...others]) => {
    const [title = '', ...lines] = findingLines(finding, plainPaint, false, others);
    const [, path, line = ''] = /^(.*):(\d+)$/s.exec(lineOf(finding) ?? '') ?? [];
    const location = path === undefined ? {} : { file: relativePath(root, resolve(directory, path)), line };
    return command('error', { ...location, title }, lines);
  });
  return [...ofData, ...ofFindings];
}

/** The line in the function of the cause, or else that of the stale read or of the fault, or the first one that is known. */
function lineOf({ origin, calls }: MajorFinding): string | null {
  const located = calls.filter(({ isKey, source }) => isKey && source !== null);
  const call = located.find(({ remark }) => remark !== '') ?? located[0];
  return origin.location ?? call?.handler ?? call?.source ?? null;
}

function command(level: 'error' | 'warning', properties: Properties, lines: readonly string[]): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `${name}=${value.replace(/[%\r\n:,]/g, encodeURIComponent)}`,
  );
  return `::${level} ${pairs.join()}::${lines
    .join('\n')
    .trimEnd()
    .replace(/[%\r\n]/g, encodeURIComponent)}`;
}
