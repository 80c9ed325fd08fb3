/** The `info` of an error from a function that Node builds from several system calls. */
export interface SystemErrorInfo {
  readonly code: string;
  readonly message: string;
  readonly path: string;
  /** The name of the `fs` function, which takes the place of a system call's name. */
  readonly syscall: 'cp' | 'rm';
  readonly errno: number;
}

/**
 * Builds the `SystemError` that Node throws from an `fs` function that consists of several system calls, such
 * as `cp` or `rm`. `summary` is the readable description of the error `code`.
 */
export function compoundError(code: string, summary: string, info: SystemErrorInfo): Error {
  const { message, path, syscall, errno } = info;
  const error = new Error(`${summary}: ${syscall} returned ${info.code} (${message}) ${path}`);
  Object.defineProperty(error, 'name', { value: 'SystemError', configurable: true, writable: true });
  return Object.assign(error, { code, info, errno, syscall, path });
}
