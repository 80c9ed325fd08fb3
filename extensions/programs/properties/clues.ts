import { count, minuteAndSecond } from '../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../sim/index.ts';
import { BLOCKED_CLUE, REPEATS_CLUE } from '../../../sim/primitives/process/clue.ts';
import type { Clue, Micros, NodeIndex, ProcessTypes, Watch, WorldView } from '../../../sim/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { sessionsOf } from '../databases/shared/client-sessions.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { EndNote } from '../runtime/termination.ts';
import { LogTail, linesOf } from './log-tail.ts';
import { lostSubscriptions } from './lost-connections.ts';
import { PROGRAMS_RESTART } from './programs-restart.ts';
import { runningPrograms } from './running-nodes.ts';
import { SilenceDetector } from './silence-detector.ts';
import { WAITS_FOR, goroutinesIn, placesOfWaiting } from './waits.ts';
import { NeverListenedMonitor } from './never-listened.ts';
import { ANSWERS_IN_THE_END } from './responses.ts';
import { CONFIRMED_IS_KEPT } from './ready-made/confirmed-is-kept.ts';
import { DONE_AT_LEAST_ONCE } from './ready-made/jobs.ts';

/**
 * An error counts as repeating if it has occurred at least this many times, most recently within
 * `RECENT_WINDOW` of the violation.
 */
const MIN_REPEATS = 3;
const RECENT_WINDOW = 30 * SECOND;

/** The maximum number of distinct errors that are counted. The least recent one is evicted first. */
const MAX_ERRORS = 100;

/** The number of leading characters by which logged errors are compared. */
const COMPARED_PREFIX_LENGTH = 200;

/** The timestamp at the start of a log line. It says nothing about a line that repeats. */
const LEADING_TIME = /^\d{4}[-/]\d\d[-/]\d\d[T ]\S+ +/;

/** The levels of a log line that report no error. Go programs write them to standard error too. */
const LOW_LEVEL = /\b(?:INFO|DEBUG|TRACE)\b|\blevel"?[=:]"?(?:info|debug)/;

/** The liveness properties that fail although the running programs respond. Their goroutines would only hide the cause. */
const NOT_STUCK: readonly string[] = [PROGRAMS_RESTART, CONFIRMED_IS_KEPT];

interface RepeatedError {
  readonly node: NodeIndex;
  readonly text: string;
  readonly times: number;
  readonly lastAt: Micros;
  readonly lastEvent: number;
}

/**
 * Adds diagnostic clues to a violation: lost subscriptions, the resources that programs wait for, a database that they
 * no longer use, a repeating or last error, and the last log lines of a program that exited or never listened.
 */
export const programClues: Watch<ProcessTypes> = (view) => {
  const tail = new LogTail();
  const neverListened = new NeverListenedMonitor();
  const silences = new SilenceDetector(view);
  /**
   * Errors and warnings, by node and text without numbers and ids. Each repetition is inserted again, because
   * the eviction and `lastError` need the most recent entry last.
   */
  const logged = new Map<string, RepeatedError>();
  /** The last exit of any program with a code other than 0. A restart does not clear it. */
  let lastExit: { readonly node: NodeIndex; readonly at: Micros } | null = null;
  return {
    parts: [tail, neverListened, silences],
    onNote(node, observed) {
      const note = observed as LogNote | EndNote | null;
      if (note?.kind === 'end' && note.signal === null && note.exitCode !== 0)
        lastExit = { node, at: view.now };
      if (note?.kind !== 'log' || (note.level !== 'error' && note.level !== 'warn')) return;
      const key = `${node} ${kindOfText(note.text)}`;
      const times = (logged.get(key)?.times ?? 0) + 1;
      logged.delete(key);
      logged.set(key, { node, text: note.text, times, lastAt: view.now, lastEvent: view.events });
      if (logged.size > MAX_ERRORS) logged.delete(logged.keys().next().value ?? '');
    },
    clues({ id, kind }, culprit, violation) {
      const stuck = id === ANSWERS_IN_THE_END || id === DONE_AT_LEAST_ONCE ? culprit : null;
      // A program that has restarted and is stuck now is not stuck because of that exit.
      const stuckProgram = runningPrograms(view).find(({ kernel }) => kernel.self === stuck);
      const exit =
        lastExit !== null &&
        ((lastExit.node === culprit && stuckProgram === undefined) || view.now - lastExit.at < RECENT_WINDOW)
          ? lastExit.node
          : null;
      const lastLines = exit === null ? [] : tail.beforeExit(exit);
      const errors = lastLines.length > 0 ? [] : [...logged.values()];
      const repeated = repeatedLogs(view, errors, culprit);
      // A violation about a wait that has ended has its own record of it.
      const isWaiting = kind === 'eventually' && !violation?.clues?.some(({ label }) => label === WAITS_FOR);
      const clues: Clue[] = [
        { label: 'lost', lines: kind === 'eventually' ? lostSubscriptions(view) : [] },
        { label: WAITS_FOR, lines: isWaiting ? placesOfWaiting(view, stuck) : [] },
        {
          label: BLOCKED_CLUE,
          lines: goroutinesIn(
            view,
            kind === 'eventually' && !NOT_STUCK.includes(id),
            id === 'no-crash' ? culprit : null,
            culprit,
          ),
        },
        { label: 'silent', lines: kind === 'eventually' ? silences.lines() : [] },
        { label: REPEATS_CLUE, lines: [...rejections(view), ...repeated] },
        {
          label: 'error log',
          lines: stuckProgram === undefined || repeated.length > 0 ? [] : lastError(stuckProgram, errors),
        },
        {
          label: 'last log',
          lines: [
            ...lastLines.map((line) => `${view.name(exit ?? 0)}: ${line}`),
            ...neverListened
              .programs()
              .flatMap(({ node, log }) => log.map((line) => `${view.name(node)}: ${line}`)),
          ],
        },
      ];
      return clues.filter(({ lines }) => lines.length > 0);
    },
  };
};

/** Returns the beginning of a logged text, without numbers and ids. */
function kindOfText(text: string): string {
  return text.slice(0, COMPARED_PREFIX_LENGTH).replace(/[\da-f-]*\d[\da-f-]*/g, '');
}

function isRepeating({ times, lastAt }: Pick<RepeatedError, 'times' | 'lastAt'>, now: Micros): boolean {
  return times >= MIN_REPEATS && now - lastAt < RECENT_WINDOW;
}

function mostFrequent<E extends Pick<RepeatedError, 'times' | 'lastAt'>>(
  errors: readonly E[],
  now: Micros,
): readonly E[] {
  return errors
    .filter((error) => isRepeating(error, now))
    .sort((a, b) => b.times - a.times)
    .slice(0, 1);
}

/**
 * Describes the most frequent error, and each kind of error that Go programs repeat. Those are often peers, whose errors
 * explain each other. The culprit's come first, and then those that the fewest peers share.
 */
function repeatedLogs(
  view: WorldView<ProcessTypes>,
  logged: readonly RepeatedError[],
  culprit: NodeIndex | null,
): readonly string[] {
  const inGo = runningPrograms(view).flatMap(({ kernel, goroutines }) =>
    goroutines === null ? [] : [kernel.self],
  );
  const ofPeers = logged.filter(
    (error) => inGo.includes(error.node) && !LOW_LEVEL.test(error.text) && isRepeating(error, view.now),
  );
  const kinds = groupBy(ofPeers, ({ text }) => kindOfText(text)).sort((a, b) => a.length - b.length);
  return [logged.filter(({ node }) => !inGo.includes(node)), ...kinds]
    .flatMap((group) => mostFrequent(group, view.now))
    .sort((a, b) => Number(b.node === culprit) - Number(a.node === culprit))
    .map(
      ({ node, text, times }) =>
        `${count(times)} × ${view.name(node)} logs a line like: ${linesOf(text.replace(LEADING_TIME, ''))[0] ?? ''}`,
    );
}

/** Describes the last error that a program has logged since its start. Libraries often log one as they give up. */
function lastError({ name, kernel }: RunningProgram, logged: readonly RepeatedError[]): readonly string[] {
  const last = logged.findLast(
    ({ node, lastEvent }) => node === kernel.self && lastEvent >= kernel.startedIn,
  );
  if (last === undefined) return [];
  return linesOf(last.text)
    .slice(0, 1)
    .map((line) => `${name} at ${minuteAndSecond(last.lastAt)}: ${line}`);
}

/** Returns each database's most frequent recent error. Client libraries often swallow these errors. */
function rejections(view: WorldView<ProcessTypes>): readonly string[] {
  return runningPrograms(view).flatMap((program) =>
    mostFrequent([...(sessionsOf(program)?.errors.values() ?? [])], view.localClock(program.kernel.self)).map(
      ({ message, statement, times }) =>
        `${count(times)} × ${program.name}: ${shorten(message)}${statement === '' ? '' : `, in ${shortenStatements([statement])}`}`,
    ),
  );
}
