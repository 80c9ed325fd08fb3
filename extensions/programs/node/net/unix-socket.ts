import { fsConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import { invalidValue } from '../internal/argument-errors.ts';

const { O_CREAT, O_EXCL, O_WRONLY, S_IFSOCK } = fsConstants;
const [PERMISSIONS, READABLE, WRITABLE] = [0o777, 0o444, 0o222];

/** The Unix domain socket path in an address argument; null if there is none. */
export function pathIn(where: unknown): string | null {
  if (typeof where === 'string') return where.trim() !== '' && Number.isNaN(Number(where)) ? where : null;
  const { path } = (typeof where === 'object' && where !== null ? where : {}) as { readonly path?: unknown };
  return typeof path === 'string' && path !== '' ? path : null;
}

/** The key of a socket path in the machine's port table. */
export function portAt(path: string): string {
  return path.startsWith('\0') ? path : program().files.absolutePath(path);
}

function connectError(code: string, errno: number, path: string): Error {
  return Object.assign(new Error(`connect ${code} ${path}`), {
    errno,
    code,
    syscall: 'connect',
    address: path,
  });
}

function listenError(code: string, errno: number, text: string, path: string): Error {
  const details = { code, errno, syscall: 'listen', address: path, port: -1 };
  return Object.assign(new Error(`listen ${code}: ${text} ${path}`), details);
}

/** The error for connecting to a path; null if a server listens there. */
export function pathConnectError(path: string): Error | null {
  const { files, kernel } = program();
  if (kernel.ports.isTaken(portAt(path))) return null;
  try {
    files.find('connect', path);
  } catch {
    return connectError('ENOENT', -2, path);
  }
  return connectError('ECONNREFUSED', -111, path);
}

/** Creates the socket file. Returns the error, or null on success. */
export function createSocketFile(
  path: string,
  access: Partial<Record<'readableAll' | 'writableAll', boolean>>,
): Error | null {
  const { readableAll = false, writableAll = false } = access;
  if (path.startsWith('\0')) {
    if (!readableAll && !writableAll) return null;
    throw invalidValue(
      'options',
      access,
      'can not set readableAll or writableAllt to true when path is abstract unix socket',
    );
  }
  const { files } = program();
  // Node applies these permissions afterwards, regardless of the umask. They replace the others.
  const added = (readableAll ? READABLE : 0) | (writableAll ? WRITABLE : 0);
  const kept = added === 0 ? PERMISSIONS & ~files.umask : 0;
  const mode = kept | added | S_IFSOCK;
  try {
    files.close(files.openFile(path, O_CREAT | O_EXCL | O_WRONLY, mode));
    return null;
  } catch (error) {
    // A stale socket file from an earlier start blocks the path, as on a real machine.
    return (error as NodeJS.ErrnoException).code === 'EEXIST'
      ? listenError('EADDRINUSE', -98, 'address already in use', path)
      : listenError('EACCES', -13, 'permission denied', path);
  }
}

/** Removes the socket file. */
export function removeSocketFile(path: string): void {
  try {
    program().files.unlink(path);
  } catch {
    // The program has already removed it.
  }
}
