import { missed } from '../../../sim/checks/property/claim.ts';
import { SECOND, defineExcuse } from '../../../sim/index.ts';
import type {
  Excuse,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  Reporter,
  WorldView,
} from '../../../sim/index.ts';
import { NO_CRASH } from '../../../sim/checks/property/built-in.ts';
import type { SyncNote } from '../os/disk/files.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { isSegment } from '../os/tcp/segment.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import {
  formatError,
  isEngineError,
  isProgrammingError,
  isTolerated,
  parseLoggedError,
} from '../runtime/tolerated-errors.ts';
import type { ToleratedErrors } from '../runtime/tolerated-errors.ts';
import type { Contacts } from './contacts.ts';
import { DisturbedShutdowns } from './disturbed-shutdowns.ts';

/** The options `restart` and `tolerate` declare that a program may exit on an error. */
export const DECLARED_EXIT = defineExcuse({ effect: 'exempt', cause: 'as a declared exit' });

/** A program may fail to start until another is ready, or a fault is over. `programs-restart` checks that it starts in the end. */
export const FAILED_START = defineExcuse({ effect: 'exempt', cause: 'as a start that had to be repeated' });

/** A program that cannot write, or does not know what a failed sync has left on its disk, does best to stop. */
export const DISK_FAILED = defineExcuse({ effect: 'exempt', cause: 'as an exit on a failing disk' });

/** A program that is told to stop cannot close a connection that a fault has disturbed, and reports that with its exit code. */
export const SHUTDOWN = defineExcuse({
  effect: 'exempt',
  cause: 'as a shutdown that another fault disturbed',
});

/** The time after a signal within which an exit counts as its consequence. */
const MAX_SHUTDOWN = 60 * SECOND;

/** The max age of a logged error that counts as the cause of an exit. A program may shut down gracefully in between. */
const MAX_LOG_AGE = 30 * SECOND;

/** The word `disk` counts only in the first line, because a stack trace may have it in a path. */
const DISK_ERROR = /ENOSPC|\bEIO\b|no space left|^.*disk|i\/o error|input\/output error|\bf(?:data)?sync\b/i;

interface LoggedError {
  readonly text: string;
  readonly at: Micros;
}

/** Judges the exits with an error that have not failed the run by themselves, as an uncaught error does. */
export class ExitJudge implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly shutdowns: DisturbedShutdowns;
  private readonly report: Reporter;
  /** The errors that each program has logged since it started, oldest first, up to `MAX_LOG_AGE` before the last. */
  private readonly logged = new Map<NodeIndex, LoggedError[]>();
  /** When each node's disk has last failed a sync, since its program started. */
  private readonly failedSyncs = new Map<NodeIndex, Micros>();
  /** When each node has last received data from a client. */
  private readonly requestedAt = new Map<NodeIndex, Micros>();
  /** The nodes whose programs have failed to reach a server. */
  private readonly unreached = new Set<NodeIndex>();
  /** For each node, a failed start that neither a fault nor an unreachable server explains. */
  private readonly unexplained = new Map<NodeIndex, string>();
  private hasFault = false;

  constructor(view: WorldView<ProcessTypes>, report: Reporter, contacts: Contacts) {
    this.view = view;
    this.shutdowns = new DisturbedShutdowns(view, contacts);
    this.parts = [this.shutdowns];
    this.report = report;
  }

  onStart(node: NodeIndex): void {
    this.logged.delete(node);
    this.failedSyncs.delete(node);
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as LogNote | StartNote | SyncNote | UnreachedNote | null;
    this.hasFault ||= isServiceFault(observed);
    if (note?.kind === 'start') this.onStart(node);
    else if (note?.kind === 'fsync-failed') this.failedSyncs.set(node, this.view.now);
    else if (note?.kind === 'unreached') this.unreached.add(node);
    else if (note?.kind === 'log' && note.level === 'error') this.recordError(node, readableLine(note.text));
  }

  onDeliver(_from: NodeIndex, to: NodeIndex, payload: unknown): void {
    if (isSegment(payload) && payload.kind === 'data' && payload.to === 'server')
      this.requestedAt.set(to, this.view.now);
  }

  onFault(): void {
    this.hasFault = true;
  }

  /** Judges an exit. `hasStartedUp` says whether the program had completed its start. */
  judge(node: NodeIndex, program: RunningProgram, exit: EndNote, hasStartedUp: boolean): void {
    const { view, report } = this;
    const { restart, tolerate } = program.invocation;
    const excuse = (reason: Excuse, seen: string): void => report.excuse?.(NO_CRASH.id, reason, seen);
    const isBlanket = typeof restart === 'string' && tolerate === undefined;
    if (exit.error !== null)
      return excuse(isBlanket || tolerate !== undefined ? DECLARED_EXIT : FAILED_START, exit.error.message);
    // A migration is repeated until it succeeds, and `migration-succeeds` checks that it does.
    if (exit.exitCode === 0 || view.version?.(node) === 'migrating') return;
    const { signalledAt } = program.termination;
    const shutdown = signalledAt === null ? Infinity : view.localClock(node) - signalledAt;
    const recent = (this.logged.get(node) ?? []).filter(
      (each) =>
        view.now - each.at <= Math.min(MAX_LOG_AGE, shutdown) && !this.isRoutine(node, each, tolerate),
    );
    const logged = recent.at(-1)?.text ?? null;
    const bugAt = recent.findLastIndex(
      ({ text }) => isProgrammingError(parseLoggedError(text).message) && !isTolerated(text, tolerate ?? []),
    );
    const [bug, sinceBug] = [recent[bugAt], recent.slice(bugAt + 1)];
    const cause = bug !== undefined && (signalledAt !== null || leadsTo(bug, sinceBug)) ? bug.text : logged;
    const code = `exit code ${exit.exitCode}`;
    const error = cause === null ? null : parseLoggedError(cause);
    const seen = `${view.name(node)} ended with ${code}${error === null ? '' : `, after ${formatError(error)}`}`;
    if ([code, logged ?? []].flat().some((text) => isTolerated(text, tolerate ?? [])))
      return excuse(DECLARED_EXIT, seen);
    if (error === null || !isProgrammingError(error.message)) {
      if (isBlanket) return excuse(DECLARED_EXIT, seen);
      if (
        shutdown <= MAX_SHUTDOWN &&
        this.shutdowns.isDisturbed(node, program, view.now - shutdown, logged !== null)
      )
        return excuse(SHUTDOWN, seen);
      if (this.hasDiskFailed(node, program, sinceBug)) return excuse(DISK_FAILED, seen);
      if (!hasStartedUp && restart !== false) {
        if (!this.hasFault && !this.unreached.has(node)) this.unexplained.set(node, seen);
        return excuse(FAILED_START, seen);
      }
    }
    report.violate(NO_CRASH.id, {
      node,
      message: `A program exits with an error: ${error?.message ?? code}`,
      expected: 'a program that keeps running, or ends with exit code 0',
      seen,
      remedy: `If the program may exit like this, declare it: tolerate: ['${error === null ? code : 'a part of the message'}'].`,
    });
  }

  /** Doubts a program that has started in the end, if nothing explains why an earlier start failed. */
  doubtStart(node: NodeIndex): void {
    const seen = this.unexplained.get(node);
    if (seen === undefined) return;
    const reason = 'because one failed although there was no fault, and no server was unreachable';
    const remedy = `${seen}. If the program may wait for another one like this, declare that with tolerate.`;
    this.report.claim?.(missed(`the starts of ${this.view.name(node)}`, reason, remedy));
  }

  /**
   * Whether a tolerated line is mere noise, which explains no exit: the program has gone on taking requests, and has either
   * logged it repeatedly, or met no trouble that it could report.
   */
  private isRoutine(node: NodeIndex, line: LoggedError, tolerate: ToleratedErrors = []): boolean {
    const hasGoneOn = (this.requestedAt.get(node) ?? -Infinity) > line.at + SECOND;
    if (!hasGoneOn || !isTolerated(line.text, tolerate)) return false;
    const isRepeated = this.logged.get(node)?.some((other) => other !== line && other.text === line.text);
    return isRepeated === true || (!this.hasFault && !this.unreached.has(node));
  }

  private recordError(node: NodeIndex, text: string): void {
    const { now } = this.view;
    const errors = this.logged.getOrInsert(node, []);
    while (now - (errors[0]?.at ?? now) > MAX_LOG_AGE) errors.shift();
    errors.push({ text, at: now });
  }

  /** Whether an exit follows a failed write or sync at once, or after an error that names the disk. */
  private hasDiskFailed(node: NodeIndex, { files }: RunningProgram, logged: readonly LoggedError[]): boolean {
    const now = this.view.localClock(node);
    const age = Math.min(
      this.view.now - (this.failedSyncs.get(node) ?? -Infinity),
      ...[files.disk, ...files.mounts.values()].map(({ ranOutAt }) => now - (ranOutAt ?? -Infinity)),
    );
    return age <= (namesDisk(logged) ? MAX_LOG_AGE : SECOND);
  }
}

function namesDisk(errors: readonly LoggedError[]): boolean {
  return errors.some(({ text }) => DISK_ERROR.test(text));
}

/**
 * Whether a programming error has caused the later lines, such as "exiting". If the program has run on for a while, it
 * may have handled a library's `TypeError` for bad input, or met a failing disk since.
 */
function leadsTo({ text, at }: LoggedError, later: readonly LoggedError[]): boolean {
  const isRecent = (later.at(-1)?.at ?? at) - at <= SECOND;
  return isRecent || (isEngineError(parseLoggedError(text).message) && !namesDisk(later));
}
