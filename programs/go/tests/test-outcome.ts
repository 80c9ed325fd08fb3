import type { TestFailureKind, TestOutcome } from '../../../reports/go-test/test-results.ts';
import { count, durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros, Violation } from '../../../sim/index.ts';
import { formatFrame, ownFrames } from '../process/frames.ts';
import { describeGoroutines } from '../process/goroutines.ts';
import type { Goroutine, GoroutineList } from '../process/goroutines.ts';
import type { GoPanic } from '../process/output.ts';

/** What is known of a test's process after its run. */
export interface EndedTest {
  /** The test; null if the process has only listed the tests. */
  readonly name: string | null;
  readonly output: readonly string[];
  /** For each call of `t.Fail`, the number of lines that had been printed. */
  readonly failedAt: readonly number[];
  /** Why the simulation could not go on; null if it could. */
  readonly stoppedBy: string | null;
  /** Null if the process still ran when its time was over. */
  readonly exitCode: number | null;
  readonly panic: GoPanic | null;
  readonly violation: Violation | null;
  /** The goroutines at the panic, at the end of the time, or after the check for leaks. */
  readonly list: GoroutineList;
  /** The id of the last goroutine that had been created when the test began. */
  readonly lastBefore: number;
  readonly virtualMicros: Micros;
  readonly packages: ReadonlySet<string>;
}

/** The limits of what a failure shows: lines before it, its messages, the lines of each, and frames or goroutines. */
const SHOWN = { context: 8, messages: 5, messageLines: 30, places: 12 };

/** The first line of a message of `t.Log` or `t.Error`. */
const MESSAGE = /^\s+\S+\.go:\d+: /;

/** The lines with which package testing frames the output of tests. */
const FRAMING = /^(?:=== [A-Z]+ |\s*--- (?:PASS|SKIP|FAIL): |(?:PASS|FAIL)$)/;

/** The waits that only another goroutine or a timer can end. */
const INTERNAL_WAIT = /^(?:chan |select|sync\.)/;

/** Decides how a run of a test has ended. */
export function outcomeOf(ended: EndedTest): TestOutcome {
  const { name, output, stoppedBy, exitCode, panic, violation } = ended;
  const says = (verdict: string): boolean =>
    output.some((line) => line.includes(`--- ${verdict}: ${name} (`));
  if (stoppedBy !== null)
    return ended.failedAt.length > 0 ? failedCheck(ended) : { kind: 'stopped', cause: stoppedBy };
  const isTimeout = exitCode === null || panic?.message.startsWith('test timed out') === true;
  if (violation !== null && panic === null) {
    const kind = violation.property === 'assertions-hold' ? 'assertion' : 'runaway';
    const clues = (violation.clues ?? []).flatMap(({ label, lines }) =>
      lines.map((line) => `${label} ${line}`),
    );
    return failed(kind, violation.message, [
      ...clues,
      ...(violation.remedy === undefined ? [] : [violation.remedy]),
    ]);
  }
  if (isTimeout) return timeoutOf(ended);
  if (panic !== null) {
    const own = ownFrames(panic.frames, ended.packages);
    const frames = limited((own.length > 0 ? own : panic.frames).map(formatFrame));
    const [first = '', ...rest] =
      `${panic.name}: ${panic.message.replace(' [recovered, repanicked]', '')}`.split('\n');
    return failed('panic', first, [
      ...limited(rest),
      ...indented(frames),
      ...titled('output:', excerptOf(ended)),
    ]);
  }
  if (says('FAIL')) return failedCheck(ended);
  const hasEnded = says('PASS') || says('SKIP');
  const hasBegun = output.some((line) => line.startsWith('=== RUN'));
  if (exitCode !== 0 || (hasBegun && !hasEnded)) {
    const when = hasEnded ? 'after' : hasBegun ? 'during' : 'before';
    return failed('exit', `The process has exited with code ${exitCode} ${when} the test.`, excerptOf(ended));
  }
  if (name === null) return { kind: 'passed' };
  // Go also warns after a test that has passed, if the patterns select none of its subtests.
  const isExcluded = output.some((line) => line.endsWith('testing: warning: no tests to run'));
  if (!hasEnded)
    return isExcluded ? { kind: 'excluded' } : { kind: 'stopped', cause: 'TestMain does not run it' };
  return leaksOf(ended) ?? { kind: isExcluded ? 'excluded' : says('PASS') ? 'passed' : 'skipped' };
}

function failedCheck(ended: EndedTest): TestOutcome {
  const { output, failedAt } = ended;
  const message = output[messageBefore(output, failedAt[0] ?? output.length)];
  return failed('check', message?.trim() ?? 'The test has failed.', excerptOf(ended));
}

function failed(failure: TestFailureKind, summary: string, details: readonly string[]): TestOutcome {
  return { kind: 'failed', failure, summary, details };
}

/** A timeout is a deadlock if nothing has happened for most of the time, and no goroutine sleeps. */
function timeoutOf(ended: EndedTest): TestOutcome {
  const { list, virtualMicros, lastBefore } = ended;
  const own = list.goroutines.filter((each) => each.own !== null);
  const quiet = Math.min(virtualMicros, ...own.map(({ waited }) => waited));
  const isDeadlock = own.length > 0 && !list.hasTimers && quiet > Math.min(SECOND, virtualMicros / 2);
  const summary = isDeadlock
    ? `Deadlock: all goroutines are blocked after ${durationOfMicros(virtualMicros - quiet)}.`
    : `The test has not ended within ${durationOfMicros(virtualMicros)} of virtual time.`;
  // The test's own goroutines come first.
  const groups = [own.filter(({ id }) => id > lastBefore), own.filter(({ id }) => id <= lastBefore)];
  const places = limited(groups.flatMap((group) => describeGoroutines(group, list.goroutines)));
  return failed(isDeadlock ? 'deadlock' : 'timeout', summary, [
    ...indented(places),
    ...titled('output:', excerptOf(ended)),
  ]);
}

/** A goroutine of the test has leaked if the collector proves that, or if nothing at all can happen any more. */
function leaksOf({ list: { goroutines, hasTimers }, lastBefore }: EndedTest): TestOutcome | null {
  const isWaiting = ({ reason }: Goroutine): boolean => reason !== 'runnable' && reason !== 'preempted';
  const isStill = !hasTimers && goroutines.every(isWaiting);
  const leaked = goroutines.filter(
    ({ id, own, isLeaked, reason }) =>
      id > lastBefore && own !== null && (isLeaked || (isStill && INTERNAL_WAIT.test(reason))),
  );
  if (leaked.length === 0) return null;
  const subject = leaked.length === 1 ? '1 goroutine stays' : `${count(leaked.length)} goroutines stay`;
  return failed(
    'leak',
    `Leak: ${subject} blocked forever after the test.`,
    indented(limited(describeGoroutines(leaked, goroutines))),
  );
}

/** The messages with which a test has failed, after a few lines of context; or else the end of its output. */
function excerptOf({ output, failedAt }: EndedTest): readonly string[] {
  const ends = [...new Set(failedAt)].slice(0, SHOWN.messages);
  const shown = new Set<number>();
  const add = (from: number, to: number): void => {
    for (let at = Math.max(0, from); at < to; at += 1) shown.add(at);
  };
  if (ends.length === 0) add(output.length - SHOWN.messageLines, output.length);
  for (const [position, end] of ends.entries()) {
    const start = messageBefore(output, end);
    if (start < 0) add(end - SHOWN.context, end);
    else add(position === 0 ? start - SHOWN.context : start, Math.min(end, start + SHOWN.messageLines));
  }
  const subtests = output.filter((line) => /^\s+--- FAIL: /.test(line)).slice(0, SHOWN.messages);
  const lines = output.filter((line, at) => shown.has(at) && !FRAMING.test(line));
  return [...lines, ...subtests].map((line) => line.replace(/^ {4}/, ''));
}

/** The index of the first line of the last message before a line, or -1. */
function messageBefore(output: readonly string[], end: number): number {
  return output.slice(0, end).findLastIndex((line) => MESSAGE.test(line));
}

function limited(lines: readonly string[]): readonly string[] {
  const more = lines.length - SHOWN.places;
  return more > 0 ? [...lines.slice(0, SHOWN.places), `and ${count(more)} more lines`] : lines;
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}

function titled(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...indented(lines)];
}
