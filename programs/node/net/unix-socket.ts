import { constants } from 'node:fs';
import { program } from '../../runtime/current.ts';

const { O_CREAT, O_EXCL, O_WRONLY, S_IFSOCK } = constants;
const [PERMISSIONS, READABLE, WRITABLE] = [0o777, 0o444, 0o222];

/** The path of a Unix domain socket, where a port could be given; null if it is none. */
export function pathIn(where: unknown): string | null {
  if (typeof where === 'string') return where.trim() !== '' && Number.isNaN(Number(where)) ? where : null;
  const { path } = (typeof where === 'object' && where !== null ? where : {}) as { readonly path?: unknown };
  return typeof path === 'string' && path !== '' ? path : null;
}

/** Such a path as a port of the machine. */
export function portAt(path: string): string {
  return path.startsWith('\0') ? path : program().files.resolved(path);
}

function failure(code: string, errno: number, path: string): Error {
  return Object.assign(new Error(`connect ${code} ${path}`), {
    errno,
    code,
    syscall: 'connect',
    address: path,
  });
}

function refusal(code: string, errno: number, text: string, path: string): Error {
  const details = { code, errno, syscall: 'listen', address: path, port: -1 };
  return Object.assign(new Error(`listen ${code}: ${text} ${path}`), details);
}

/** Why there is nothing to connect to at a path; null if there is. */
export function unreachedPath(path: string): Error | null {
  const { files, kernel } = program();
  if (kernel.ports.isTaken(portAt(path))) return null;
  try {
    files.find('connect', path);
  } catch {
    return failure('ENOENT', -2, path);
  }
  return failure('ECONNREFUSED', -111, path);
}

/** Makes the file that stands for a socket. Returns why that cannot be done; null if it is there. */
export function claimPath(
  path: string,
  access: Partial<Record<'readableAll' | 'writableAll', boolean>>,
): Error | null {
  if (path.startsWith('\0')) return null;
  const { files } = program();
  const { readableAll = false, writableAll = false } = access;
  const { withheld } = files;
  try {
    // Node opens it to others afterwards, whatever the mask withholds.
    files.withheld &= ~((readableAll ? READABLE : 0) | (writableAll ? WRITABLE : 0));
    files.close(files.openFile(path, O_CREAT | O_EXCL | O_WRONLY, PERMISSIONS | S_IFSOCK));
    return null;
  } catch (error) {
    // One that is left over from another start is in the way, as on a real machine.
    return (error as NodeJS.ErrnoException).code === 'EEXIST'
      ? refusal('EADDRINUSE', -98, 'address already in use', path)
      : refusal('EACCES', -13, 'permission denied', path);
  } finally {
    files.withheld = withheld;
  }
}

/** Removes it. */
export function releasePath(path: string): void {
  try {
    program().files.unlink(path);
  } catch {
    // The program has done that itself.
  }
}
