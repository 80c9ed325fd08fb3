import { formatAccepted } from '../text/accepted-texts.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import { withoutRepeatedRemarks } from '../campaign/nothing-tested.ts';
import type { RunReport } from '../run/run-report.ts';
import { runChecklist, runInjected } from '../checklist/run-checklist.ts';
import { responseLines } from './response-lines.ts';
import { workLines } from './work-lines.ts';
import { findingLines, mostUsefulFirst } from './attention-summary.ts';
import { checklistLines } from './checklist-lines.ts';
import { runClientLines } from './client-lines.ts';
import { wrapAtCommas, wrapHanging } from './columns.ts';
import { replayOf, optionalLine } from './failure-summary.ts';
import type { Paint } from './paint.ts';
import { count, duration } from '../../sim/format/text/number-format.ts';
import { passedLine } from './run-tables.ts';
import {
  SUMMARY_WIDTH,
  injectedLines,
  listLines,
  sentenceLines,
  summaryFacts,
  timeLines,
} from './summary-facts.ts';
import { blockingRows, splitOpenEnds } from './open-ends.ts';
import { totalsOf } from '../campaign/run-totals.ts';
import { formatExpectedService, formatExpectedServiceBriefly } from '../text/expected-service.ts';
import { formatActivity, formatDurations, withRequestsCombined } from '../text/totals.ts';
import { acceptedInRun, runVerdict, untestedReasons } from '../verdict/run-verdict.ts';
import { withoutClaimed } from '../verdict/verdict-texts.ts';

/** The target length of a summary in lines. Findings get the lines that the other parts leave. */
const MAX_LINES = 20;

/** The lines that findings get even below a long checklist: enough for the first one with its hint. */
const MIN_FINDING_LINES = 4;

/** The max length of the summary of a run whose faults the seed has generated, which is a new user's first screen. */
const MAX_ROUTINE_LINES = 15;

/** The details that such a summary gives up, in this order, until it fits. `--verbose` and `--json` have them all. */
const DETAILS = ['time', 'explain', 'durations', 'service', 'request kinds', 'activity', 'next'] as const;

type Detail = (typeof DETAILS)[number];

/** Formats the summary of a passing run: its verdict, checklist and warnings, and the suggested next command. */
export function runSummary(report: RunReport, paint: Paint): string[] {
  for (let omitted = 0; ; omitted += 1) {
    const lines = summaryWith(report, paint, (detail) => DETAILS.indexOf(detail) >= omitted);
    if (report.isRoutine !== true || lines.length <= MAX_ROUTINE_LINES || omitted === DETAILS.length)
      return lines;
  }
}

function summaryWith(report: RunReport, paint: Paint, has: (detail: Detail) => boolean): string[] {
  const { result, realMs, isRoutine, next, explain, files, rerun, mutant } = report;
  // The effects of generated faults are expected: `--verbose` lists them.
  const account = isRoutine === true ? undefined : report.account?.();
  const evidence = evidenceOf(report);
  const clients = runClientLines(
    report,
    has('service') ? formatExpectedService : formatExpectedServiceBriefly,
  );
  const verdict = runVerdict(report);
  const accepted = acceptedInRun(report);
  const vacuous = untestedReasons(report);
  const injected = runInjected(report);
  const { activity } = totalsOf(report);
  const happened = formatActivity(has('request kinds') ? activity : withRequestsCombined(activity));
  const { openEnds, others } = splitOpenEnds(report.findings ?? [], verdict);
  const head = [
    ...wrapAtCommas(passedLine(report, paint)),
    ...summaryFacts(
      [
        ...blockingRows(verdict),
        ['accepted', sentenceLines(formatAccepted(accepted))],
        ['warning', findingLines(openEnds)],
      ],
      paint.dim,
    ),
    ...checklistLines(runChecklist(report), paint),
  ];
  const before = summaryFacts(
    [
      ['time', has('time') ? timeLines(injected) : []],
      ['injected', injectedLines(injected)],
      ['happened', has('activity') ? listLines(happened) : []],
      ['durations', has('durations') ? formatDurations(activity, result.measures).flatMap(listLines) : []],
      ['clients', clients.flatMap(onOneLineOrMore)],
      ...Object.entries(account?.facts ?? {}).map(
        ([title, lines]) => [title, lines.flatMap(onOneLineOrMore)] as const,
      ),
      ['responses', responseLines(result.measures)],
      ['work', workLines(result.measures)],
    ],
    paint.dim,
  );
  const after = summaryFacts(
    [
      ['run', [`${count(result.events)} events in ${duration(realMs)}, hash ${result.hash}`]],
      ['html', optionalLine(files.page)],
      ['replay', rerun === null ? [] : optionalLine(replayOf(files.trace, mutant))],
      ['next', has('next') ? optionalLine(next) : []],
      ['explain', has('explain') ? optionalLine(explain) : []],
    ],
    paint.dim,
  );
  // If nothing was tested, a finding is often the cause, such as a refused addon.
  const room =
    vacuous.length > 0
      ? Infinity
      : Math.max(MIN_FINDING_LINES, MAX_LINES - head.length - before.length - after.length);
  const findings =
    account === undefined
      ? mostUsefulFirst(withoutRepeatedRemarks(others, evidence))
      : withoutClaimed(account.summary, verdict);
  const found = summaryFacts(
    [['warnings', isRoutine === true ? [] : findingLines(findings, room)]],
    paint.dim,
  );
  return [...head, ...before, ...found, ...after];
}

function onOneLineOrMore(parts: readonly string[]): string[] {
  const line = parts.join('; ');
  return (line.length <= SUMMARY_WIDTH ? [line] : parts).flatMap((text) => wrapHanging(text, SUMMARY_WIDTH));
}
