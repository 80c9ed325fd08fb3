import type { SourceLocations } from '../modules/source-locations.ts';

/** A program's own values of `Error.prepareStackTrace` and `Error.stackTraceLimit`. */
export interface StackSettings {
  readonly format: typeof Error.prepareStackTrace;
  readonly limit: number;
}

/** The part of a running program that stack trace formatting needs. */
interface StackOwner {
  readonly sourceLocations: SourceLocations | null;
  /** The program's own stack trace settings, or null if it has not changed them. */
  stackSettings: StackSettings | null;
}

/** A stack frame with V8's `toString`. */
type Frame = NodeJS.CallSite & { toString(): string };

/** The settings of all non-program code in this process. */
let defaultFormat: StackSettings['format'];
let defaultLimit = 0;

/** The program whose stack settings are installed. */
let owner: StackOwner | null = null;

/**
 * Formats a stack for a program: only its own frames, at their source lines on its machine. The simulator's and
 * Node's frames and the real paths differ between machines, and a program may send its stacks, as express does.
 */
function ownStack(error: Error, frames: readonly NodeJS.CallSite[]): string {
  const own = frames.flatMap((frame) => {
    const [path, line, column] = [frame.getFileName(), frame.getLineNumber(), frame.getColumnNumber()];
    const location = owner?.sourceLocations?.machineLocation(path ?? '', line ?? 0, column ?? 0) ?? null;
    if (location === null) return [];
    return [`\n    at ${(frame as Frame).toString().replace(`${path}:${line}:${column}`, () => location)}`];
  });
  // The object need not be an error: that of `console.trace` has only a name and a message.
  return `${Error.prototype.toString.call(error)}${own.join('')}`;
}

/** Installs the stack trace settings of a program, or with null those of all other code. */
export function installStackTraces(program: StackOwner | null): void {
  if (program === owner) return;
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  if (owner === null) [defaultFormat, defaultLimit] = [format, limit];
  else owner.stackSettings = format === ownStack && limit === defaultLimit ? null : { format, limit };
  owner = program;
  // Without a format, V8 would show the program the frames of this machine.
  Error.prepareStackTrace = program === null ? defaultFormat : (program.stackSettings?.format ?? ownStack);
  Error.stackTraceLimit = program?.stackSettings?.limit ?? defaultLimit;
}
