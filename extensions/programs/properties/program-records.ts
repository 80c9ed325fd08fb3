import { PROGRAM_ENDED } from '../../../sim/index.ts';
import type {
  Finding,
  Micros,
  NodeIndex,
  ProcessTypes,
  ProgramRecord,
  RunObserver,
} from '../../../sim/index.ts';
import { sessionsOf } from '../databases/shared/client-sessions.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import {
  formatError,
  isProgrammingError,
  isTolerated,
  parseLoggedError,
} from '../runtime/tolerated-errors.ts';
import type { ErrorSummary } from '../runtime/tolerated-errors.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import { LogTail } from './log-tail.ts';
import { programOf } from '../runtime/program-states.ts';
import { UndisturbedTime } from './undisturbed-time.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** The exits of one program with one kind of error. `error` is the last of them. */
interface Exits {
  readonly node: string;
  readonly key: string;
  readonly times: number;
  readonly isUncaught: boolean;
  /** Whether the option `tolerate` could name them. */
  readonly canBeNamed: boolean;
  /** Whether only the option `restart` has kept one of them from failing the run, and no fault explains it. */
  readonly isUnexplained: boolean;
  readonly error: ErrorSummary;
  /** The time of the last one. */
  readonly at: Micros;
}

/** How a program has exited. */
interface Circumstances {
  readonly program: RunningProgram | undefined;
  readonly isUncaught: boolean;
  /** Whether the option `restart` has accepted the error without naming it. */
  readonly isBlanket: boolean;
  readonly hasFault: boolean;
}

const UNEXPLAINED_EXIT =
  'No fault explains this, but the option restart accepts every error. To fail such runs, replace it with restartAfter and tolerate.';

const NAME_THE_ERROR =
  "If the program may exit on this error, declare it: tolerate: ['a part of its message'].";

const ASSERTION = /\bassert|\binvariant\b/i;

/** The number of distinct errors in a run beyond which only failed assertions are listed. */
const MAX_DISTINCT_ERRORS = 50;
/** The number of leading characters by which messages are compared. */
const MAX_KEY_LENGTH = 200;

/**
 * Records how often each program starts and exits, and why. A program that keeps exiting may violate no
 * property, so the report must show it.
 */
export function programRecords(): RunObserver<ProcessTypes> {
  const records = new Map<NodeIndex, Mutable<ProgramRecord>>();
  /**
   * The last error that each program has logged since it started. Many programs exit right after logging one.
   */
  const logged = new Map<NodeIndex, string>();
  /** The exits by node and error. */
  const exits = new Map<string, Exits>();
  const tail = new LogTail();
  return {
    watches: [
      (view) => {
        const undisturbed = new UndisturbedTime(view);
        const recordStart = (node: NodeIndex): void => {
          const record = records.get(node) ?? { node: view.name(node), starts: 0, ends: 0, lastError: null };
          record.starts += 1;
          records.set(node, record);
          logged.delete(node);
        };
        return {
          parts: [tail, undisturbed],
          onStart: recordStart,
          onNote(node, observed) {
            const { hasFault } = undisturbed;
            const note = observed as LogNote | EndNote | StartNote | null;
            if (note?.kind === 'start') recordStart(node);
            if (note?.kind === 'log' && note.level === 'error') logged.set(node, note.text);
            const record = records.get(node);
            if (note?.kind !== 'end' || record === undefined || note.signal !== null) return;
            record.ends += 1;
            if (note.error === null && note.exitCode === 0) return;
            const error =
              note.error ?? parseLoggedError(readableLine(logged.get(node) ?? `exit code ${note.exitCode}`));
            record.lastError = error;
            const key = keyOf(error);
            const times = (exits.get(`${node} ${key}`)?.times ?? 0) + 1;
            const isUncaught = note.error !== null;
            const program = programOf(view.state(node));
            const { restart, tolerate } = program?.invocation ?? {};
            const isBlanket = isUncaught && typeof restart === 'string' && tolerate === undefined;
            const isUnexplained =
              exits.get(`${node} ${key}`)?.isUnexplained === true ||
              (isBlanket && (!hasFault || isProgrammingError(error.message)));
            if (isExempt(error.message, { program, isUncaught, isBlanket, hasFault })) return;
            // A migration is repeated until it succeeds, and `migration-succeeds` checks that it does.
            const isMigration = view.version?.(node) === 'migrating';
            if (hasFault && isMigration) return;
            const isReadyMade = isMigration || (program !== undefined && sessionsOf(program) !== undefined);
            if (times > 1 || exits.size < MAX_DISTINCT_ERRORS || ASSERTION.test(error.message))
              exits.set(`${node} ${key}`, {
                node: record.node,
                key,
                times,
                isUncaught,
                canBeNamed: isUncaught ? isBlanket : !isReadyMade,
                isUnexplained,
                error,
                at: view.now,
              });
          },
        };
      },
    ],
    findings({ violation, neverStarted }) {
      const programs = Array.from(records, ([node, record]) =>
        record.node === neverStarted ? { ...record, neverStarted: { log: tail.beforeExit(node) } } : record,
      );
      // The report of a crash already includes the error.
      const findings = violation?.property === 'no-crash' ? [] : findingsOf([...exits.values()]);
      return {
        programs,
        ...(findings.length > 0 && { findings }),
      };
    },
  };
}

/** Whether the system has named the error of an exit, or a fault explains it. */
function isExempt(message: string, { program, isUncaught, isBlanket, hasFault }: Circumstances): boolean {
  const { tolerate } = program?.invocation ?? {};
  // Any other uncaught error violates `no-crash`. The message may lack the code or the cause that has matched.
  if (tolerate !== undefined && (isUncaught || isTolerated(message, tolerate))) return true;
  if (isProgrammingError(message) || ASSERTION.test(message)) return false;
  // An exit of the user's program that no option accepts has ended a start, or has failed the run.
  const isJudged = program?.invocation.restart === undefined && sessionsOf(program) === undefined;
  return isUncaught ? hasFault && !isBlanket : (hasFault && isJudged) || program?.files.disk.isFull === true;
}

/** Failed assertions come first, and then the other uncaught errors, because a program has not chosen to exit on those. */
function findingsOf(all: readonly Exits[]): readonly Finding[] {
  const isAssertion = ({ error }: Exits): boolean => ASSERTION.test(error.message);
  const rank = (exits: Exits): number => (isAssertion(exits) ? 0 : exits.isUncaught ? 1 : 2);
  return all
    .toSorted((a, b) => rank(a) - rank(b))
    .map((exits) => {
      const { node, key, times, isUncaught, error } = exits;
      return {
        kind: PROGRAM_ENDED,
        key,
        atMicros: exits.at,
        text: `${node} ${formatExits(exits)}: ${formatError(error)}`,
        ...(exits.canBeNamed && { remedy: NAME_THE_ERROR }),
        ...(exits.isUnexplained && { remedy: UNEXPLAINED_EXIT }),
        ...(isUncaught && { times }),
        ...(isAssertion(exits) && { isAssertion: true }),
      };
    });
}

function formatExits({ times, isUncaught }: Exits): string {
  if (!isUncaught) return times === 1 ? 'exited with' : `exited ${times} times, last with`;
  return times === 1 ? 'exited with an uncaught error' : `exited ${times} times with an uncaught error, last`;
}

/** Errors are the same if they differ only in their numbers, ids and quoted values. */
function keyOf({ message, place }: ErrorSummary): string {
  const pattern = message.slice(0, MAX_KEY_LENGTH).replace(/"[^"]*"|(?<!\w)'[^']*'|[\w-]*\d[\w-]*/g, '…');
  return place === null ? pattern : `${pattern} (${place})`;
}
