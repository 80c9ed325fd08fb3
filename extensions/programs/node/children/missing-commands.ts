import { posix } from 'node:path';
import { program } from '../../runtime/current.ts';
import { callingPackage, unsupported, unsupportedError } from '../unsupported/unsupported.ts';

/** A trace note: a program has tried to run a command that the simulated machine does not have. */
export interface CommandNote {
  readonly kind: 'command-missing';
  /** The command's name, followed by the package that ran it, if any. */
  readonly command: string;
  /** Set if callers usually expect that it may be missing. */
  readonly isProbe?: true;
  /** Set for a probe that a package makes, and not the project's own code. */
  readonly byPackage?: true;
}

/** The hint in the error for an attempt to run any command other than `node`. */
export const NODE_ONLY_HINT =
  "Only programs of Node run on a simulated machine. Start the other program as a node of its own: program('./other.ts').";

/**
 * Commands that only query the terminal, the machine or the checkout. Their callers expect that they may be missing.
 */
const PROBE = /^(?:tput|resize|stty|ldd|getconf|uname|sysctl|which|git (?:rev-parse|describe))(?: |$)/;

/** Matches a version query, with which programs check whether an optional tool is installed. */
const VERSION_QUERY = /^\S+ -{0,2}version$/;

type Call = (command: unknown, args?: unknown) => unknown;

/**
 * Creates a stub for a synchronous function of `child_process`. Packages call these functions to probe their
 * environment and have a fallback, so for them the command fails as not installed, as in a minimal container.
 * So does a version query. Any other call is reported as unsupported.
 */
function missingCommandStub(api: string, fail: (file: string, args: readonly string[]) => unknown): Call {
  const call: Call = (command, given) => {
    const args = Array.isArray(given) ? given.map(String) : [];
    const [file = '', ...rest] = String(command).trim().split(/\s+/);
    const name = posix.basename(file);
    const line = [name, ...rest, ...args].join(' ');
    const caller = callingPackage(call);
    if (!PROBE.test(line)) {
      if ((caller === null && !VERSION_QUERY.test(line)) || name === 'node')
        return unsupported(`child_process.${api}`, NODE_ONLY_HINT, call);
      const note: CommandNote = {
        kind: 'command-missing',
        command: caller === null ? name : `${name} (run by ${caller})`,
      };
      program().kernel.note(note);
    } else {
      const note: CommandNote = { kind: 'command-missing', command: name, isProbe: true };
      program().kernel.note(caller === null ? note : { ...note, byPackage: true });
    }
    try {
      return fail(String(command), args);
    } catch (error) {
      refuseIfUncaught(error, unsupportedError(`the command ${name}`, NODE_ONLY_HINT, call));
      throw error;
    }
  };
  return Object.defineProperty(call, 'name', { value: api });
}

/** A program that relies on a probe would work where the command is installed, so its crash is no failure of its own. */
function refuseIfUncaught(error: unknown, refusal: Error): void {
  const { termination } = program();
  termination.atEnd.add(() => {
    if (termination.fatal?.error === error) termination.failRun(refusal);
  });
}

const NO_OUTPUT = { status: null, signal: null, output: null, pid: 0, stdout: undefined, stderr: undefined };

function spawnError(path: string, spawnargs: readonly string[]): Error {
  const syscall = `spawnSync ${path}`;
  const details = { errno: -2, code: 'ENOENT', syscall, path, spawnargs };
  return Object.assign(new Error(`${syscall} ENOENT`), details);
}

/**
 * Stubs for `spawnSync`, `execFileSync` and `execSync`, which fail with `ENOENT`: a simulated machine has no
 * other commands and no shell.
 */
export const synchronousCalls = {
  spawnSync: missingCommandStub('spawnSync', (file, args) => ({
    error: spawnError(file, args),
    ...NO_OUTPUT,
  })),
  execFileSync: missingCommandStub('execFileSync', (file, args) => {
    throw Object.assign(spawnError(file, args), NO_OUTPUT);
  }),
  execSync: missingCommandStub('execSync', (line) => {
    throw Object.assign(spawnError('/bin/sh', ['-c', line]), NO_OUTPUT);
  }),
};
