/** An error thrown by a process, with its location in the process's own source files. */
export class LocatedError extends Error {
  /** The call chain, innermost first: `decide (lock.ts:12:5), called by step (lock.ts:40:9)`. */
  readonly places: string;

  /** A hint about what to change in the system's definition, if one is known. */
  readonly remedy: string | undefined;

  /** The source text of the file in which the error was created, if known. */
  readonly source: string | undefined;

  constructor(places: string, thrown: Error, hint?: string, source?: string) {
    super(thrown.message, { cause: thrown });
    this.name = 'LocatedError';
    this.places = places;
    this.remedy = hint;
    this.source = source;
  }
}
