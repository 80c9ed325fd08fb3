import { existsSync, readFileSync } from 'node:fs';
import { ProgramError } from '../../../platform/programs/program-error.ts';
import { DISPOSABLE_MACHINE_VARIABLE } from './view.ts';

/** The options with which a container may open a view. */
export const DOCKER_OPTIONS =
  '--security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined';

/** The settings of the kernel that forbid a view, each with its forbidding value and one that permits it. */
const SETTINGS = [
  ['user.max_user_namespaces', '0', '15000'],
  ['kernel.unprivileged_userns_clone', '0', '1'],
  ['kernel.apparmor_restrict_unprivileged_userns', '1', '0'],
] as const;

/** Returns the text of a file, or null if there is none. */
type Reader = (path: string) => string | null;

const readIfPresent: Reader = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : null);

/** Returns the sentence with the command that lets this machine open a view. */
export function remedyFor(platform: string, read: Reader = readIfPresent): string {
  const container = `docker run --rm -it ${DOCKER_OPTIONS} -v "$PWD:$PWD" -w "$PWD" node:26 bash`;
  if (platform !== 'linux') return `Use a Linux container: ${container}`;
  const changes = SETTINGS.filter(
    ([name, value]) => read(`/proc/sys/${name.replace('.', '/')}`)?.trim() === value,
  ).map(([name, , value]) => `${name}=${value}`);
  const command = `sudo sysctl -w ${changes.join(' ')}`;
  if (['/.dockerenv', '/run/.containerenv'].some((path) => read(path) !== null))
    return `Start the container with these options: ${changes.length > 0 ? `${command} && ` : ''}docker run ${DOCKER_OPTIONS} …`;
  return changes.length > 0
    ? `Permit it with: ${command}`
    : `It needs Linux 5.12 with user namespaces and overlays, as in: ${container}`;
}

/** The error for a machine that permits no throwaway view. No command has run. */
export class NoViewError extends ProgramError {
  constructor(cause: string) {
    super(
      [
        `no command was run, because no throwaway view can be opened to protect your files: ${cause}.`,
        remedyFor(process.platform),
        `If every file that this machine can reach may be lost, see ${DISPOSABLE_MACHINE_VARIABLE} in docs/your-code/check-data.md.`,
      ].join('\n'),
      null,
    );
  }
}

/** The errors that only a view causes, each with its explanation. */
const VIEW_ERRORS = [
  [
    /\bEOVERFLOW\b|value too large for (?:defined )?data type/i,
    'a write in the throwaway view fails with EOVERFLOW at or below a path with another owner or group: run sudo chown -R "$(id -u):$(id -g)" on that path',
  ],
  [
    /\bEXDEV\b|cross-device link/i,
    'a program in the throwaway view fails with EXDEV if it renames a folder of the disk, or links or renames across top-level folders: use mv, or copy instead',
  ],
] as const;

/** Explains the errors in a command's output that it would not have had outside a view. */
export const explainViewErrors = (output: string): readonly string[] =>
  VIEW_ERRORS.flatMap(([pattern, explanation]) => (pattern.test(output) ? explanation : []));
