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
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import {
  formatError,
  isProgrammingError,
  isTolerated,
  parseLoggedError,
} from '../runtime/tolerated-errors.ts';

/** The options `restart` and `tolerate` declare that a program may exit on an error. */
export const DECLARED_EXIT = defineExcuse({ effect: 'exempt', cause: 'as a declared exit' });

/** A program may fail to start until another is ready, or a fault is over. `programs-restart` checks that it starts in the end. */
export const FAILED_START = defineExcuse({ effect: 'exempt', cause: 'as a start that had to be repeated' });

/** A program that cannot write, or does not know what a failed sync has left on its disk, does best to stop. */
export const DISK_FAILED = defineExcuse({ effect: 'exempt', cause: 'as an exit on a failing disk' });

/** The max age of a logged error that counts as the cause of an exit. A program may shut down gracefully in between. */
const MAX_LOG_AGE = 30 * SECOND;

/** Judges the exits with an error that have not failed the run by themselves, as an uncaught error does. */
export class ExitJudge implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  /** The last error that each program has logged since it started. */
  private readonly logged = new Map<NodeIndex, { readonly text: string; readonly at: Micros }>();
  /** The nodes whose disks have failed a sync since their programs started. */
  private readonly failedSyncs = new Set<NodeIndex>();

  constructor(view: WorldView<ProcessTypes>, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onStart(node: NodeIndex): void {
    this.logged.delete(node);
    this.failedSyncs.delete(node);
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as LogNote | StartNote | SyncNote | null;
    if (note?.kind === 'start') this.onStart(node);
    else if (note?.kind === 'fsync-failed') this.failedSyncs.add(node);
    else if (note?.kind === 'log' && note.level === 'error')
      this.logged.set(node, { text: readableLine(note.text), at: this.view.now });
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
    const logged = this.logged.get(node);
    const code = `exit code ${exit.exitCode}`;
    const error = logged && view.now - logged.at <= MAX_LOG_AGE ? parseLoggedError(logged.text) : null;
    const seen = `${view.name(node)} ended with ${code}${error === null ? '' : `, after ${formatError(error)}`}`;
    if (isBlanket || [code, logged?.text ?? []].flat().some((text) => isTolerated(text, tolerate ?? [])))
      return excuse(DECLARED_EXIT, seen);
    if (error === null || !isProgrammingError(error.message)) {
      if (program.files.disk.isFull || this.failedSyncs.has(node)) return excuse(DISK_FAILED, seen);
      if (!hasStartedUp && restart !== false) return excuse(FAILED_START, seen);
    }
    report.violate(NO_CRASH.id, {
      node,
      message: `A program exits with an error: ${error?.message ?? code}`,
      expected: 'a program that keeps running, or ends with exit code 0',
      seen,
      remedy: `If the program may exit like this, declare it: tolerate: ['${error === null ? code : 'a part of the message'}'].`,
    });
  }
}
