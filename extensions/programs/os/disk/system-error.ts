/** The system errors that programs see, with Linux's numbers and Node's descriptions. */
const ERRORS = {
  EPERM: [-1, 'operation not permitted'],
  ENOENT: [-2, 'no such file or directory'],
  EIO: [-5, 'i/o error'],
  EBADF: [-9, 'bad file descriptor'],
  EACCES: [-13, 'permission denied'],
  EEXIST: [-17, 'file already exists'],
  EXDEV: [-18, 'cross-device link not permitted'],
  EBUSY: [-16, 'resource busy or locked'],
  ENOTDIR: [-20, 'not a directory'],
  EISDIR: [-21, 'illegal operation on a directory'],
  EINVAL: [-22, 'invalid argument'],
  ENOSPC: [-28, 'no space left on device'],
  ENAMETOOLONG: [-36, 'name too long'],
  ENOTEMPTY: [-39, 'directory not empty'],
  ELOOP: [-40, 'too many symbolic links encountered'],
  ESTALE: [-116, 'stale file handle'],
} as const;

/** The code of a simulated system error, such as `ENOENT`. */
export type ErrorCode = keyof typeof ERRORS;

/** Creates the error that Node throws for a failed system call. */
export function systemError(code: ErrorCode, syscall: string, path?: string, dest?: string): Error {
  const [errno, description] = ERRORS[code];
  const paths = path === undefined ? '' : ` '${path}'${dest === undefined ? '' : ` -> '${dest}'`}`;
  return Object.assign(new Error(`${code}: ${description}, ${syscall}${paths}`), {
    errno,
    code,
    syscall,
    ...(path === undefined ? {} : { path }),
    ...(dest === undefined ? {} : { dest }),
  });
}
