import real from 'node:child_process';
import { promisify } from 'node:util';
import { refuseOptions } from '../api/refused-options.ts';
import { program } from '../../runtime/current.ts';
import { pathOf } from '../fs/arguments.ts';
import { withUnsupportedStubs, unsupported } from '../unsupported/unsupported.ts';
import { expectSpawnArguments, normalizeStdio, optionsIn } from './child-options.ts';
import type { ChildOptions } from './child-options.ts';
import { ChildProcess } from './child-process.ts';
import type { ChildStart } from './child-process.ts';
import { collectOutput } from './collected-output.ts';
import type { Done } from './collected-output.ts';
import { NODE_ONLY_HINT, synchronousCalls } from './missing-commands.ts';

const NODE_PATH = '/usr/bin/node';

/** Implements `child_process.fork`: starts a module as a child process with an IPC channel. */
export function fork(file: unknown, ...given: unknown[]): ChildProcess {
  expectSpawnArguments(real.fork, [file, ...given]);
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  const options = (given.findLast((value) => typeof value === 'object' && !Array.isArray(value)) ??
    {}) as ChildOptions;
  refuseOptions('child_process.fork', options);
  const { files } = program();
  const stdio = normalizeStdio(options.stdio, options.silent === true ? 'pipe' : 'inherit');
  const path = pathOf(file, 'modulePath');
  const spawned = [NODE_PATH, path, ...args] as const;
  const source = { path: files.absolutePath(path) };
  const { execArgv = [] } = options;
  return new ChildProcess({ spawned, source, args, execArgv, options, stdio: [...stdio, 'ipc'] });
}

/**
 * Parses the arguments of a `node` command into the script or inline code, its arguments and Node's flags.
 * Returns null if they name nothing to run.
 */
function parseNodeArguments(
  args: readonly string[],
): Pick<ChildStart, 'source' | 'args' | 'execArgv'> | null {
  const at = args.findIndex((each) => !each.startsWith('-') || /^(?:-e|--eval|-p|--print)$/.test(each));
  const first = args[at];
  if (first === undefined) return null;
  const end = first.startsWith('-') ? at + 2 : at;
  const execArgv = args.slice(0, end);
  if (end === at)
    return { source: { path: program().files.absolutePath(first) }, args: args.slice(at + 1), execArgv };
  const code = args[at + 1] ?? '';
  const text = first.includes('p') ? `console.log(eval(${JSON.stringify(code)}));` : code;
  return { source: { path: '/[eval]', text }, args: args.slice(end), execArgv };
}

const NODE = /(?:^|\/)node$/;

/** Splits a line for the shell into words. Ends the run unless it is a `node` command that needs no expansion. */
function nodeCommandIn(line: string, api: string, callee: typeof spawn): readonly string[] {
  const tokens = [...line.matchAll(/"([^"$`\\]*)"|'([^']*)'|([^\s"'$`\\|&;<>*?()]+)|(\S)/g)];
  const [name = '', ...args] = tokens.map(([, double, single, bare]) => double ?? single ?? bare ?? '');
  const isPlain = tokens.every(([, , , , other]) => other === undefined);
  if (!isPlain || !NODE.test(name) || parseNodeArguments(args) === null)
    return unsupported(`child_process.${api}`, NODE_ONLY_HINT, callee);
  return [name, ...args];
}

/** Implements `child_process.spawn`. Only the `node` command is supported. */
function spawn(command: unknown, ...given: unknown[]): ChildProcess {
  expectSpawnArguments(real.spawn, [command, ...given]);
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  const options = (given.find((value) => typeof value === 'object' && !Array.isArray(value)) ??
    {}) as ChildOptions;
  if (Boolean(options.shell)) {
    const [name, ...words] = nodeCommandIn([command, ...args].join(' '), 'spawn', spawn);
    return spawn(name, words, { ...options, shell: false });
  }
  const found = NODE.test(String(command)) ? parseNodeArguments(args) : null;
  if (found === null) return unsupported('child_process.spawn', NODE_ONLY_HINT, spawn);
  const spawned = [String(command), ...args] as const;
  return new ChildProcess({ ...found, spawned, options, stdio: normalizeStdio(options.stdio, 'pipe') });
}

const callbackIn = (given: readonly unknown[]): Done | undefined =>
  given.find((value) => typeof value === 'function') as Done | undefined;

/** Implements `child_process.execFile`. Only the `node` command is supported. */
function execFile(command: unknown, ...given: unknown[]): ChildProcess {
  const args = Array.isArray(given[0]) ? given[0].map(String) : [];
  if (!NODE.test(String(command)) || parseNodeArguments(args) === null)
    return unsupported('child_process.execFile', NODE_ONLY_HINT, execFile);
  const options = optionsIn(given);
  const child = spawn(command, ...given.filter((value) => typeof value !== 'function'));
  return collectOutput(child, [command, ...args].join(' '), options, callbackIn(given));
}

/**
 * Implements `child_process.exec`. Only `node` commands whose arguments need no shell expansion are
 * supported.
 */
function exec(command: unknown, ...given: unknown[]): ChildProcess {
  const [name, ...args] = nodeCommandIn(String(command), 'exec', exec);
  const options = optionsIn(given);
  return collectOutput(
    spawn(name, args, { ...options, shell: false }),
    String(command),
    options,
    callbackIn(given),
  );
}

for (const each of [exec, execFile])
  Object.defineProperty(each, promisify.custom, {
    value: (...given: unknown[]) =>
      new Promise((resolve, reject) => {
        const done: Done = (error, stdout, stderr) =>
          error === null ? resolve({ stdout, stderr }) : reject(Object.assign(error, { stdout, stderr }));
        (each as (...values: unknown[]) => void)(...given, done);
      }),
  });

/** The exports of the simulated `node:child_process`. */
export const childProcess = withUnsupportedStubs('child_process', real, NODE_ONLY_HINT, {
  ...synchronousCalls,
  ChildProcess,
  exec,
  execFile,
  fork,
  spawn,
});
