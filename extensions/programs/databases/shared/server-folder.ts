import { accessSync, constants, mkdtempSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/** The maximum length of a parent folder. The path of a Unix socket below it must fit into 107 bytes. */
const MAX_PATH_BYTES = 40;

/** Matches the paths that need no quoting in `LD_PRELOAD`, in a list of socket folders or in a configuration file. */
const PLAIN_PATH = /^[\w./+-]+$/;

/** A user other than the one who runs Lockstep. */
export interface ServerUser {
  readonly uid: number;
  readonly gid: number;
}

/** Returns the parent folders to try, the preferred one first. */
function defaultParents(): readonly string[] {
  const runtime = process.env['XDG_RUNTIME_DIR'];
  return [tmpdir(), '/tmp', '/var/tmp', '/dev/shm', ...(runtime === undefined ? [] : [runtime]), homedir()];
}

/**
 * Creates a private temporary folder for real processes, with their Unix sockets and preloaded libraries. It is in
 * `TMPDIR` if that is suitable, and otherwise in the first of the usual places that is.
 *
 * @param user the user who must be able to reach the folder, or null for the one who runs Lockstep
 * @throws {ProgramError} with the reason for each place, if none is suitable
 */
export function createServerFolder(
  prefix: string,
  user: ServerUser | null = null,
  parents: readonly string[] = defaultParents(),
): string {
  if (process.platform === 'win32')
    throw new ProgramError(
      'real servers and `check` need Unix sockets and a POSIX shell, which Windows lacks. Use WSL 2 or a Linux container',
      null,
    );
  const reasons: string[] = [];
  for (const parent of new Set(parents)) {
    try {
      return createIn(realpathSync(parent), prefix, user);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      reasons.push(`${parent} ${code === undefined ? message : `cannot be used (${code})`}`);
    }
  }
  throw new ProgramError(
    `there is no temporary folder for real servers: ${reasons.join('; ')}. Set TMPDIR to a writable folder that allows executables, and whose path is short and has no spaces`,
    null,
  );
}

function createIn(parent: string, prefix: string, user: ServerUser | null): string {
  if (Buffer.byteLength(parent) > MAX_PATH_BYTES) throw new Error('is too long for a Unix socket');
  if (!PLAIN_PATH.test(parent)) throw new Error('has special characters');
  if (user !== null && !isReachable(parent, user)) throw new Error("is closed to the server's user");
  const folder = mkdtempSync(join(parent, prefix));
  try {
    expectExecutables(folder);
    return folder;
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}

/** Whether a user may enter a folder and all folders above it. */
function isReachable(folder: string, user: ServerUser): boolean {
  const { mode, uid, gid } = statSync(folder);
  const searchBit = uid === user.uid ? 0o100 : gid === user.gid ? 0o010 : 0o001;
  return (mode & searchBit) !== 0 && (folder === '/' || isReachable(dirname(folder), user));
}

/** Checks that a folder is not mounted with `noexec`, which also forbids loading libraries from it. */
function expectExecutables(folder: string): void {
  const probe = join(folder, 'probe');
  writeFileSync(probe, '\n', { mode: 0o700 });
  try {
    accessSync(probe, constants.X_OK);
  } catch {
    throw new Error('is mounted with noexec');
  }
  rmSync(probe);
}
