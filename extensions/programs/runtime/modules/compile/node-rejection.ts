import { stripTypeScriptTypes } from 'node:module';

/** The error with which Node itself would refuse to load a TypeScript file. */
export interface NodeRejection {
  readonly code?: string;
  readonly message: string;
  /** Absent if Node names no line. */
  readonly line?: number;
}

/** Runs Node's own type stripping on a file, and returns its error, or null if it accepts the file. */
export function nodeRejectionOf(text: string): NodeRejection | null {
  // Node warns that the function is experimental, which would appear in Lockstep's output.
  const emitWarning: unknown = Reflect.get(process, 'emitWarning');
  Reflect.set(process, 'emitWarning', () => undefined);
  try {
    stripTypeScriptTypes(text);
    return null;
  } catch (error) {
    const { code, message, stack = '' } = error as NodeJS.ErrnoException;
    if (!(error instanceof SyntaxError) || code === undefined) throw error;
    const [, line] = /^.*:(\d+)\n/.exec(stack) ?? [];
    return { code, message, ...(line !== undefined && { line: Number(line) }) };
  } finally {
    Reflect.set(process, 'emitWarning', emitWarning);
  }
}
