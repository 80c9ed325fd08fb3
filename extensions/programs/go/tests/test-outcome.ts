import type { TestFailureKind, TestOutcome } from '../test-reports/test-results.ts';
import { count, durationOfMicros, formatCount } from '../../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { Micros, Violation } from '../../../../sim/index.ts';
import { formatFrame, ownFrames, shortPlace } from '../process/frames.ts';
import type { Frame } from '../process/frames.ts';
import { describeGoroutines, isBlocked, isInTesting, isSuspicious, placeOf } from '../process/goroutines.ts';
import type { Goroutine, GoroutineList } from '../process/goroutines.ts';
import type { GoPanic } from '../process/output.ts';
import type { TestState } from './test-tracker.ts';

/** How the process of a test binary has ended. */
export interface ProcessEnd {
  /** Why the simulation could not go on; null if it could. */
  readonly stoppedBy: string | null;
  /** Null if the process still ran when its time was over. */
  readonly exitCode: number | null;
  readonly panic: GoPanic | null;
  readonly violation: Violation | null;
  /** The goroutines at the panic, at the end of the time, or after the check for leaks. */
  readonly list: GoroutineList;
  /** The time since the timeout last began. */
  readonly virtualMicros: Micros;
  readonly packages: ReadonlySet<string>;
}

/** What is known of a test after the run of its process. */
export interface EndedTest extends ProcessEnd {
  /** `outside` stands for all that the process has done outside its tests. */
  readonly state: TestState | 'outside';
  /** Whether `M.Run` has run all selected tests. */
  readonly hasRunAll: boolean;
  readonly output: readonly string[];
  /** For each call of `t.Fail`, the number of lines that had been printed. */
  readonly failedAt: readonly number[];
  /** Whether the test has started a goroutine. */
  readonly owns: (goroutine: number) => boolean;
  /** Its goroutines that are blocked forever, and whether that is unknown of another. */
  readonly leaked: readonly Goroutine[];
  readonly mayLeak: boolean;
  /** The places at which goroutines also wait if the test does not hang, as {@link placeOf} describes them. */
  readonly usualWaits: ReadonlySet<string>;
  /** Whether timers have been late, because it was blocked while the goroutines of earlier tests worked. */
  readonly hadLateTimers: boolean;
}

/** The limits of what a failure shows: lines before it, its messages, the lines of each, and frames or goroutines. */
const SHOWN = { context: 8, messages: 5, messageLines: 30, places: 12 };

const LATE_TIMERS =
  'While the test was blocked, goroutines of earlier tests kept running, so timers were made late.';

/** The first line of a message of `t.Log` or `t.Error`. */
const MESSAGE = /^\s+(\S+\.go:\d+): /;

/** The lines with which package testing frames the output of tests. */
const FRAMING = /^(?:=== [A-Z]+ |\s*--- (?:PASS|SKIP|FAIL): |(?:PASS|FAIL)$)/;

/** Whether a process has not ended in its time. */
export function isTimeout({ stoppedBy, exitCode, panic, violation }: ProcessEnd): boolean {
  if (panic !== null) return panic.message.startsWith('test timed out');
  return exitCode === null && stoppedBy === null && violation === null;
}

/**
 * The goroutines of a test that have waited for more than half of its timeout. That is true of none that a ticker has woken,
 * whatever its period.
 */
export function stuckGoroutines({ list, owns, virtualMicros }: EndedTest): readonly Goroutine[] {
  return list.goroutines.filter(
    (each) =>
      owns(each.id) &&
      (isBlocked(each) || each.reason === 'IO wait') &&
      each.own !== null &&
      !isInTesting(each) &&
      each.waited > virtualMicros / 2,
  );
}

/** Decides how a run of a test has ended. */
export function outcomeOf(ended: EndedTest): TestOutcome {
  const { state, hasRunAll, stoppedBy, exitCode, panic, violation } = ended;
  if (stoppedBy !== null)
    return ended.failedAt.length > 0 ? failedCheck(ended) : { kind: 'stopped', cause: stoppedBy };
  if (violation !== null && panic === null) {
    const kind = violation.property === 'assertions-hold' ? 'assertion' : 'runaway';
    const clues = (violation.clues ?? []).flatMap(({ label, lines }) =>
      lines.map((line) => `${label} ${line}`),
    );
    const [, line] = /^running .* \((\S+\.go:\d+)\)$/.exec(clues[0] ?? '') ?? [];
    const remedy = violation.remedy === undefined ? [] : [violation.remedy];
    return failed(kind, violation.message, [...clues, ...remedy], line);
  }
  if (isTimeout(ended)) return timeoutOf(ended);
  if (panic !== null) {
    const own = ownFrames(panic.frames, ended.packages);
    const frames = limited((own.length > 0 ? own : panic.frames).map(formatFrame));
    const [first = '', ...rest] =
      `${panic.name}: ${panic.message.replace(' [recovered, repanicked]', '')}`.split('\n');
    return failed(
      'panic',
      first,
      [...limited(rest), ...indented(frames), ...titled('output:', excerptOf(ended))],
      lineOf(own[0] ?? panic.frames[0]),
    );
  }
  if (state === 'failed') return failedCheck(ended);
  const isUnfinished = state === 'running' || state === 'paused';
  if (exitCode !== 0 || isUnfinished) {
    const whenOutside = hasRunAll ? 'after the tests' : 'outside the tests';
    const when = isUnfinished ? 'during the test' : `${state === 'waiting' ? 'before' : 'after'} the test`;
    const summary = `The process has exited with code ${exitCode} ${state === 'outside' ? whenOutside : when}.`;
    return failed('exit', summary, excerptOf(ended));
  }
  if (state === 'outside') return { kind: 'passed' };
  if (state === 'waiting')
    return hasRunAll ? { kind: 'excluded' } : { kind: 'stopped', cause: 'TestMain does not run it' };
  return leaksOf(ended) ?? { kind: state };
}

function failedCheck(ended: EndedTest): TestOutcome {
  const { output, failedAt } = ended;
  const message = output[messageBefore(output, failedAt[0] ?? output.length)];
  return failed(
    'check',
    message?.trim() ?? 'The test has failed.',
    excerptOf(ended),
    MESSAGE.exec(message ?? '')?.[1],
  );
}

function failed(
  failure: TestFailureKind,
  summary: string,
  details: readonly string[],
  line?: string,
): TestOutcome {
  return { kind: 'failed', failure, summary, details, ...(line !== undefined && { line }) };
}

function lineOf(frame: Frame | null | undefined): string | undefined {
  return frame ? shortPlace(frame.place) : undefined;
}

/** The oldest of some goroutines. That is the test's own goroutine, if it is among them. */
function oldestOf(goroutines: readonly Goroutine[]): Goroutine | undefined {
  return goroutines.toSorted((a, b) => a.id - b.id)[0];
}

/** A timeout is a deadlock if nothing has happened for most of the time, and no goroutine sleeps. */
function timeoutOf(ended: EndedTest): TestOutcome {
  const { list, virtualMicros, owns, usualWaits } = ended;
  // A parallel test that has yet to continue only waits for the one that hangs.
  const own = list.goroutines.filter(
    (each) => each.own !== null && !each.frames.some(({ name }) => name === 'testing.(*T).Parallel'),
  );
  const quiet = Math.min(virtualMicros, ...own.map(({ waited }) => waited));
  const isDeadlock = own.length > 0 && !list.hasTimers && quiet > Math.min(SECOND, virtualMicros / 2);
  const summary = isDeadlock
    ? `Deadlock: all goroutines are blocked after ${durationOfMicros(virtualMicros - quiet)}.`
    : `The test has not ended within ${durationOfMicros(virtualMicros)} of virtual time.`;
  const ofTest = own.filter((each) => owns(each.id) && !isInTesting(each));
  const holders = new Set(own.flatMap((each) => each.holders.map(({ id }) => id)));
  const oldest = oldestOf(ofTest);
  const shown = own.filter(
    (each) => each === oldest || isSuspicious(each) || holders.has(each.id) || !usualWaits.has(placeOf(each)),
  );
  const omitted = own.length - shown.length;
  const notes = [
    ...(omitted === 0
      ? []
      : [`… ${formatCount(omitted, 'other goroutine')}, at places that are usual without a hang`]),
    ...(ended.hadLateTimers ? [LATE_TIMERS] : []),
  ];
  // The test's own goroutines come first.
  const groups = [shown.filter(({ id }) => owns(id)), shown.filter(({ id }) => !owns(id))];
  const places = limited(groups.flatMap((group) => describeGoroutines(group, list.goroutines)));
  return failed(
    isDeadlock ? 'deadlock' : 'timeout',
    summary,
    [...indented([...places, ...notes]), ...titled('output:', excerptOf(ended))],
    lineOf(oldest?.own),
  );
}

function leaksOf({ list: { goroutines }, leaked, mayLeak }: EndedTest): TestOutcome | null {
  if (leaked.length === 0)
    return mayLeak ? { kind: 'stopped', cause: 'leaves a blocked goroutine, which may be a leak' } : null;
  const subject = leaked.length === 1 ? '1 goroutine stays' : `${count(leaked.length)} goroutines stay`;
  return failed(
    'leak',
    `Leak: ${subject} blocked forever after the test.`,
    indented(limited(describeGoroutines(leaked, goroutines))),
    lineOf(oldestOf(leaked)?.own),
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
