/** The label of the clue that has a crash's whole stack. A summary leaves it to the full report. */
export const STACK_CLUE = 'stack';

/** An error thrown by a process, with its location in the process's own source files. */
export class LocatedError extends Error {
  /** The call chain, innermost first: `decide (lock.ts:12:5), called by step (lock.ts:40:9)`. Empty if it has only an `emitter`. */
  readonly places: string;

  /** A hint about what to change in the system's definition, if one is known. */
  readonly remedy: string | undefined;

  /** The source text of the file in which the error was created, if known. */
  readonly source: string | undefined;

  /** The whole stack, innermost first, if `places` names only a part of it. Otherwise it is empty. */
  readonly frames: readonly string[];

  /**
   * For an event `error` without a listener: what has emitted it, and the frame that has made that. For a
   * package's socket, which may be pooled, it is the frame that has used it last.
   */
  emitter: { readonly kind: string; readonly frame: string; readonly isLastUse?: true } | undefined =
    undefined;

  constructor(places: string, thrown: Error, hint?: string, source?: string, frames: readonly string[] = []) {
    super(thrown.message, { cause: thrown });
    this.name = 'LocatedError';
    this.places = places;
    this.remedy = hint;
    this.source = source;
    this.frames = frames;
  }
}
