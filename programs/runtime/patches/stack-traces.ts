import type { SourceLocations } from '../modules/source-locations.ts';

/** The settings of `Error` that each program has for itself. */
export interface StackSettings {
  readonly format: typeof Error.prepareStackTrace;
  readonly limit: number;
}

/** A program, as far as stack traces are concerned. */
interface StackOwner {
  readonly places: SourceLocations | null;
  /** Null: it has changed nothing. */
  stackSettings: StackSettings | null;
}

/** A function in a stack, which describes itself as stacks do. */
type Frame = NodeJS.CallSite & { toString(): string };

/** Those of everything else in this process. */
let usualFormat: StackSettings['format'];
let usualLimit = 0;

/** Whose stacks are formatted. */
let owner: StackOwner | null = null;

/**
 * The stack of an error as its program sees it: with its own functions alone, at their lines in the files of its machine. Those of the
 * simulator, of Node and the folders of this machine are others elsewhere, and a program may send what it sees, as express does.
 */
function ownStack(error: Error, frames: readonly NodeJS.CallSite[]): string {
  const own = frames.flatMap((frame) => {
    const [path, line, column] = [frame.getFileName(), frame.getLineNumber(), frame.getColumnNumber()];
    const place = owner?.places?.onMachine(path ?? '', line ?? 0, column ?? 0) ?? null;
    if (place === null) return [];
    return [`\n    at ${(frame as Frame).toString().replace(`${path}:${line}:${column}`, () => place)}`];
  });
  // What has a stack need not be an error: console.trace has only a name and a message.
  return `${Error.prototype.toString.call(error)}${own.join('')}`;
}

/** From now on, stacks are formatted for a program, or for everything else. */
export function installStackTraces(program: StackOwner | null): void {
  if (program === owner) return;
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  if (owner === null) [usualFormat, usualLimit] = [format, limit];
  else owner.stackSettings = format === ownStack && limit === usualLimit ? null : { format, limit };
  owner = program;
  // Without a format, V8 would show the program the frames of this machine.
  Error.prepareStackTrace = program === null ? usualFormat : (program.stackSettings?.format ?? ownStack);
  Error.stackTraceLimit = program?.stackSettings?.limit ?? usualLimit;
}
