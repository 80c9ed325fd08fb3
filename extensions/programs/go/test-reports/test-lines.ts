import { count, duration, durationOfMicros, formatCount } from '../../../../sim/format/text/number-format.ts';
import { seedText } from '../../../../reports/seed.ts';
import type { Paint } from '../../../../reports/terminal/paint.ts';
import { testsOf } from './test-results.ts';
import type { PackageResult, TestFailure, TestResult, TestRun } from './test-results.ts';
import { NEEDS_PREDECESSORS, isUnbuilt, testVerdict } from './test-verdict.ts';
import { formatClaims, outcomeLabel } from '../../../../reports/verdict/verdict-texts.ts';

/** The most seeds that a failure lists, and the most tests that a cause lists. */
const MAX_LISTED = 5;

const ALWAYS_FAILS = '  With --native, a test that fails with every seed is also run by `go test`.';

const NATIVE_RESULTS = {
  passed: 'it passes with go test',
  failed: 'it also fails with go test',
  'not-run': 'go test could not run it',
} as const;

const STATUSES = { failed: 'failed', passed: 'passed', skipped: 'skipped', 'not-run': 'not run' } as const;

/**
 * Formats the result of a package: the details of each failure, the tests that were not run, and one line for the whole.
 * With `isVerbose`, each test has the output of one run.
 */
export function packageLines(result: PackageResult, paint: Paint, isVerbose = false): readonly string[] {
  const { importPath, realMs } = result;
  if (result.kind === 'no-test-files') return [`?     ${importPath}  no test files`];
  if (result.kind === 'not-built')
    return [...result.errors.split('\n'), `${paint.red('FAIL')}  ${importPath}  cannot be built`];
  const { tests } = result;
  const { outcome } = testVerdict([result]);
  const label = { passed: paint.green('ok  '), violated: paint.red('FAIL') }[outcome as string] ?? '?   ';
  return [
    ...failureIndex(importPath, tests, paint),
    ...tests.flatMap((test) => [
      ...(isVerbose && test.runs > 0 ? [...test.shown.output, `    ${formatRun(test.shown)}`] : []),
      ...(test.status === 'failed' ? [paint.red(failureTitle(test)), ...failureDetails(test), ''] : []),
    ]),
    ...groupedLines(tests, 'NOT RUN', (test) => test.cause, isVerbose).map((line) => paint.yellow(line)),
    ...tests.flatMap(excusedFailure),
    ...groupedLines(tests, 'NOTE', refusalIn, isVerbose),
    ...groupedLines(
      tests,
      'NOTE',
      ({ after }) => after && 'runs only with the other tests, because it fails alone',
      isVerbose,
    ),
    ...expensiveLines(tests, isVerbose),
    `${label}  ${importPath}  ${tests.length === 0 ? 'no tests to run' : formatCounts(tests)} (${duration(realMs)})`,
  ];
}

/** Lists the failures of a package before their details, if there are several. */
function failureIndex(importPath: string, tests: readonly TestResult[], paint: Paint): readonly string[] {
  const lines = tests
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, runs, failures }) =>
      runs === 0
        ? [`${name}: it fails with go test`]
        : failures.flatMap(({ shown: { outcome } }) =>
            outcome.kind === 'failed' ? `${name}: ${outcome.summary}` : [],
          ),
    );
  if (lines.length < 2) return [];
  return [paint.red(`${formatCount(lines.length, 'failure')} in ${importPath}:`), ...indented(lines, 2), ''];
}

/** Formats the verdict on all packages, after an empty line. */
export function verdictLines(packages: readonly PackageResult[], paint: Paint): readonly string[] {
  const tests = testsOf(packages);
  const unbuilt = packages.filter(({ kind }) => kind === 'not-built').length;
  const verdict = testVerdict(packages);
  const outcome = isUnbuilt(packages) ? 'violated' : verdict.outcome;
  const label = outcomeLabel(outcome, paint, outcome === 'violated' ? 'FAILED' : undefined);
  const undecided = outcome === 'incomplete' ? formatClaims(verdict.undecided) : [];
  const dependent = tests.filter(({ status, after }) => status === 'passed' && after !== undefined).length;
  const parts = [
    tests.length === 0 ? 'no test has run' : formatCounts(tests),
    ...(dependent === 0 ? [] : [`${count(dependent)} exempt ${NEEDS_PREDECESSORS.cause}`]),
    ...(unbuilt === 0 ? [] : [`${formatCount(unbuilt, 'package')} cannot be built`]),
  ];
  const isUnclear = tests.some((test) => failsAlways(test) && test.runs > 1 && test.native === undefined);
  return [
    '',
    `${paint.bold(label)}  ${parts.join('; ')}`,
    ...undecided.map((text, at) => `  ${at === 0 ? 'undecided' : ' '.repeat(9)}  ${text}`),
    ...(isUnclear ? [ALWAYS_FAILS] : []),
  ];
}

/** The first line of a failure: the test, and its failed seeds. */
export function failureTitle({ name, runs, failedSeeds }: TestResult): string {
  if (runs === 0) return `--- FAIL: ${name} (with go test)`;
  return `--- FAIL: ${name} (${formatSeeds(failedSeeds, runs)})`;
}

function formatSeeds(failed: TestFailure['seeds'], runs: number): string {
  const seeds = listed(failed.map(seedText));
  return runs === 1 ? `seed ${seeds}` : `${count(failed.length)} of ${count(runs)} seeds: ${seeds}`;
}

/** The indented details of a test's failures. Each ends with the command that replays it. */
export function failureDetails({
  runs,
  failures,
  native,
  nativeOutput = [],
  replay,
}: TestResult): readonly string[] {
  if (runs === 0) return indented([...nativeOutput, '', `replay  ${replay}`], 4);
  const nativeLines =
    native === undefined ? [] : [`native  ${NATIVE_RESULTS[native]}`, ...indented(nativeOutput, 10)];
  const lines = failures.flatMap((failure, at) => {
    const details = detailsOf(failure, at === 0 ? nativeLines : []);
    if (failures.length === 1) return details;
    const { outcome } = failure.shown;
    const place = outcome.kind === 'failed' && outcome.line !== undefined ? `, at ${outcome.line}` : '';
    const title = `failure ${at + 1} of ${failures.length}${place} (${formatSeeds(failure.seeds, runs)})`;
    return [...(at === 0 ? [] : ['']), title, ...indented(details, 2)];
  });
  return indented(lines, 4);
}

function detailsOf({ shown, replay }: TestFailure, nativeLines: readonly string[]): readonly string[] {
  const { outcome, refused, switches, stalls } = shown;
  if (outcome.kind !== 'failed') return [];
  return [
    ...(outcome.failure === 'check' && outcome.details.length > 0 ? [] : [outcome.summary]),
    ...outcome.details,
    ...(stalls.length === 0 ? [] : ['stalls:', ...indented(stalls, 2)]),
    ...(switches.length === 0 ? [] : ['last switches:', ...indented(switches, 2)]),
    '',
    ...(refused.length === 0 ? [] : [`note    it has used ${refused.join(', ')}, which is not simulated`]),
    ...nativeLines,
    `run     ${formatRun(shown)}`,
    `replay  ${replay}`,
  ];
}

function indented(lines: readonly string[], spaces: number): readonly string[] {
  return lines.map((line) => `${' '.repeat(spaces)}${line}`.trimEnd());
}

/** Names the tests that have had few seeds, the most expensive first. */
function expensiveLines(tests: readonly TestResult[], listsAll: boolean): readonly string[] {
  const names = tests
    .filter(({ isExpensive }) => isExpensive)
    .sort((a, b) => b.shown.cost - a.shown.cost)
    .map(({ name, runs, realMs }) => `${name} (${formatCount(runs, 'seed')} in ${duration(realMs)})`);
  if (names.length === 0) return [];
  return [
    `--- NOTE (too expensive for more seeds without --seeds): ${listsAll ? names.join(', ') : listed(names)}`,
  ];
}

/** The failure of a test that is not run. It is shown because what the test lacks need not be its cause. */
function excusedFailure({ name, status, shown: { outcome } }: TestResult): readonly string[] {
  return status === 'not-run' && outcome.kind === 'failed' ? [`    ${name}: ${outcome.summary}`] : [];
}

function failsAlways({ status, runs, failedSeeds }: TestResult): boolean {
  return status === 'failed' && failedSeeds.length === runs;
}

function formatRun({ seed, processors, companions, schedule, virtualMicros, hash }: TestRun): string {
  const company = companions === 0 ? '' : `, with ${formatCount(companions, 'other test')}`;
  const time = `${durationOfMicros(virtualMicros)} of virtual time`;
  return `seed ${seedText(seed)}: ${formatCount(processors, 'processor')}${company}; ${schedule}; ${time}; hash ${hash}`;
}

function refusalIn({ status, shown: { refused } }: TestResult): string | undefined {
  return status === 'passed' && refused.length > 0 ? `passes without ${refused.join(', ')}` : undefined;
}

/** One line for all tests that have the same remark. */
function groupedLines(
  tests: readonly TestResult[],
  label: string,
  remarkOf: (test: TestResult) => string | undefined,
  listsAll: boolean,
): readonly string[] {
  const groups = new Map<string, string[]>();
  for (const test of tests) {
    const remark = remarkOf(test);
    if (remark !== undefined) groups.getOrInsert(remark, []).push(test.name);
  }
  return Array.from(
    groups,
    ([remark, names]) => `--- ${label} (${remark}): ${listsAll ? names.join(', ') : listed(names)}`,
  );
}

function listed(items: readonly string[]): string {
  const more = items.length - MAX_LISTED;
  return `${items.slice(0, MAX_LISTED).join(', ')}${more > 0 ? ` and ${count(more)} more` : ''}`;
}

function formatCounts(tests: readonly TestResult[]): string {
  const parts = Object.entries(STATUSES).flatMap(([wanted, label]) => {
    const { length } = tests.filter(({ status }) => status === wanted);
    return length === 0 ? [] : `${count(length)} ${label}`;
  });
  const runs = tests.reduce((sum, test) => sum + test.runs, 0);
  return `${parts.join(', ')}, in ${formatCount(runs, 'run')}`;
}
