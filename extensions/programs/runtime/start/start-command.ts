import { readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { packageRootOf } from '../modules/project-layout.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { NODE_OPTIONS_WITH_VALUE, nodeModeOf, parseNodeArguments, parseOptions } from './node-arguments.ts';
import type { NodeArguments } from './node-arguments.ts';
import { binOf, isFile, manifestIn, readJson } from './package-manifest.ts';
import { CommandError, parseCommands } from './shell-line.ts';
import type { NodeMode } from '../modules/node-mode.ts';

/** The Node process that a command ends up starting. */
export interface ResolvedCommand extends NodeArguments {
  /** The absolute path of the entry file. */
  readonly file: string;
  readonly cwd: string;
  /** Absent if the command has a loader of its own, or is a file of the project. */
  readonly mode?: NodeMode;
  /** The commands before `&&` and the `pre` scripts, which are not run. Absent if there are none. */
  readonly skipped?: readonly string[];
  /** The variables that the command sets. */
  readonly env: Readonly<Record<string, string>>;
}

interface CommandContext {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The variables from the node's option `env`, which take precedence over the command's. */
  readonly outerEnv: Readonly<Record<string, string>>;
  /** The env files collected so far, highest precedence first. */
  readonly envFiles: NodeArguments['envFiles'];
  /** The package scripts that have been followed so far, for detecting recursion. */
  readonly scripts: readonly string[];
  /** The commands before `&&`, which are not run. */
  readonly skipped: readonly string[];
}

/**
 * Follows a command such as `npm start` through scripts and wrappers to the Node process that it starts.
 * Nothing is executed.
 *
 * @throws {ProgramError} naming the command and its problem
 */
export function resolveStart(
  command: string,
  cwd: string,
  outerEnv: Readonly<Record<string, string>> = {},
): ResolvedCommand {
  try {
    return resolveLine(command, [], { cwd, env: {}, outerEnv, envFiles: [], scripts: [], skipped: [] });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new ProgramError(`cannot start '${command}': ${error.message}`, null);
  }
}

/**
 * Resolves a shell line. Its last command is taken to be the service; of the earlier ones, only `cd` and
 * `export` have an effect.
 */
function resolveLine(line: string, extraArgs: readonly string[], outer: CommandContext): ResolvedCommand {
  let context = outer;
  const expand = (): readonly (readonly string[])[] =>
    parseCommands(line, { ...context.env, ...context.outerEnv });
  let commands = expand();
  for (let at = 0; at < commands.length - 1; at += 1) {
    const argv = commands[at] ?? [];
    const [name, ...args] = argv;
    if (name === 'cd') context = { ...context, cwd: resolve(context.cwd, args[0] ?? '') };
    else if (name === 'export') {
      context = withAssignments(args, context).context;
      // The later commands see the new values.
      commands = expand();
    } else context = { ...context, skipped: [...context.skipped, argv.join(' ')] };
  }
  return resolveCommand([...(commands.at(-1) ?? []), ...extraArgs], context);
}

function withAssignments(
  argv: readonly string[],
  context: CommandContext,
): { context: CommandContext; rest: readonly string[] } {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(argv[0] ?? '') ?? [];
  if (name === undefined) return { context, rest: argv };
  return withAssignments(argv.slice(1), { ...context, env: { ...context.env, [name]: value } });
}

function resolveCommand(argv: readonly string[], outer: CommandContext): ResolvedCommand {
  const { context, rest } = withAssignments(argv, outer);
  const [command, ...args] = rest;
  if (command === undefined) throw new CommandError('it has no command');
  const name = command.replace(/^(?:\.\/)?node_modules\/\.bin\//, '');
  switch (name) {
    case 'npm':
    case 'pnpm':
    case 'yarn':
      return resolvePackageManager(name, args, context);
    case 'npx':
    case 'exec':
    case 'env':
    case 'cross-env':
      return resolveCommand(parseOptions(args, []).rest, context);
    case 'dotenvx':
      return resolveEnvWrapper(args.slice(1), ['-f', '--env-file'], context);
    case 'env-cmd':
      return resolveEnvWrapper(args, ['-f', '--file'], context);
    case 'dotenv':
      return resolveEnvWrapper(args, ['-e'], context);
    case 'node':
      return resolveNodeRun(args, context) ?? resolveNode(args, context, 'node');
    case 'ts-node':
    case 'ts-node-esm':
    case 'ts-node-dev':
      return resolveNode(args, context);
    case 'tsx':
      return resolveNode(args[0] === 'watch' ? args.slice(1) : args, context);
    case 'nodemon':
      return resolveNodemon(args, context);
    case 'nest':
      return resolveNest(args, context);
    default:
      // Node runs the command of a package. A file of the project may need the compiler that it is deployed with.
      return resolveNode(
        [executableOf(name, context), ...args],
        context,
        name.includes('/') ? 'other' : 'node',
      );
  }
}

function resolvePackageManager(
  manager: string,
  argv: readonly string[],
  context: CommandContext,
): ResolvedCommand {
  const [verb = '', ...others] = argv;
  if (verb === 'exec') return resolveCommand(parseOptions(others, []).rest, context);
  const [script = '', ...args] = verb === 'run' || verb === 'run-script' ? others : argv;
  const selector = [script, ...args.slice(0, manager === 'npm' ? undefined : 0)]
    .filter((_arg, at, all) => !all.slice(0, at).includes('--'))
    .find((arg) => /^(?:-[wCF]|--workspace|--prefix|--filter|--dir|--cwd|workspace)(?:=|$)/.test(arg));
  if (selector !== undefined)
    throw new CommandError(`'${selector}' is not supported: name the package's folder with the option cwd`);
  const cwd = packageRootOf(context.cwd);
  const { name = '', version = '', scripts = {} } = manifestIn(cwd);
  if (!Object.hasOwn(scripts, script) && manager !== 'npm' && binOf(script, cwd) !== null)
    return resolveCommand([script, ...args], context);
  const env = {
    ...context.env,
    npm_lifecycle_event: script,
    npm_package_name: name,
    npm_package_version: version,
  };
  const before = Object.hasOwn(scripts, `pre${script}`) ? [`${manager} run pre${script}`] : [];
  // npm keeps the options before `--` for itself.
  const separator = args.indexOf('--');
  const passed = args.filter(
    (arg, at) =>
      at !== separator && (manager !== 'npm' || !arg.startsWith('-') || (separator >= 0 && at > separator)),
  );
  return resolveScript(script, passed, { ...context, cwd, env, skipped: [...context.skipped, ...before] });
}

/** Resolves `node --run`, which runs no `pre` script, and passes on only what follows `--`. Null for any other `node`. */
function resolveNodeRun(argv: readonly string[], context: CommandContext): ResolvedCommand | null {
  const script = parseOptions(argv, NODE_OPTIONS_WITH_VALUE).options.find(
    ({ name }) => name === '--run',
  )?.value;
  if (script === undefined) return null;
  const env = { ...context.env, NODE_RUN_SCRIPT_NAME: script };
  const passed = argv.includes('--') ? argv.slice(argv.indexOf('--') + 1) : [];
  return resolveScript(script, passed, { ...context, cwd: packageRootOf(context.cwd), env });
}

/** Resolves a script of the package in the context's folder. */
function resolveScript(script: string, args: readonly string[], context: CommandContext): ResolvedCommand {
  const { cwd } = context;
  const { scripts = {} } = manifestIn(cwd);
  const line = Object.hasOwn(scripts, script) ? scripts[script] : undefined;
  if (line === undefined) {
    const known = Object.keys(scripts).join(', ') || 'none';
    throw new CommandError(`${join(cwd, 'package.json')} has no script '${script}'. Its scripts: ${known}`);
  }
  const id = `${cwd} ${script}`;
  if (context.scripts.includes(id)) throw new CommandError(`the script '${script}' runs itself`);
  return resolveLine(line, args, { ...context, scripts: [...context.scripts, id] });
}

function resolveEnvWrapper(
  argv: readonly string[],
  fileOptions: readonly string[],
  context: CommandContext,
): ResolvedCommand {
  const { options, rest } = parseOptions(argv, fileOptions);
  const named = options.filter(({ name }) => fileOptions.includes(name)).map(({ value }) => value);
  const envFiles = (named.length === 0 ? ['.env'] : named).map((path) => ({ path, isOptional: true }));
  return resolveCommand(rest, { ...context, envFiles: [...context.envFiles, ...envFiles] });
}

const NODEMON_OPTIONS_WITH_VALUE = [
  '-w',
  '--watch',
  '-e',
  '--ext',
  '-i',
  '--ignore',
  '-d',
  '--delay',
  '--signal',
  '--config',
  '-x',
  '--exec',
];

function resolveNodemon(argv: readonly string[], context: CommandContext): ResolvedCommand {
  const { options, rest } = parseOptions(argv, [...NODEMON_OPTIONS_WITH_VALUE, ...NODE_OPTIONS_WITH_VALUE]);
  const valueOf = (...names: string[]): string | undefined =>
    options.find(({ name }) => names.includes(name))?.value;
  const file = resolve(context.cwd, valueOf('--config') ?? 'nodemon.json');
  const config: { readonly exec?: string } = isFile(file)
    ? readJson(file)
    : (manifestIn(context.cwd).nodemonConfig ?? {});
  const forNode = options.filter(
    ({ name }) => NODE_OPTIONS_WITH_VALUE.includes(name) && !NODEMON_OPTIONS_WITH_VALUE.includes(name),
  );
  const exec = valueOf('-x', '--exec') ?? config.exec;
  const args = [...forNode.flatMap(({ name, value }) => [name, value]), ...rest];
  if (exec !== undefined) return resolveLine(exec, args, context);
  // nodemon starts ts-node for TypeScript.
  const runner = /\.[cm]?tsx?$/.test(rest[0] ?? manifestIn(context.cwd).main ?? '') ? 'other' : 'node';
  return resolveNode(rest.length === 0 ? [...args, '.'] : args, context, runner);
}

interface NestProject {
  readonly sourceRoot?: string;
  readonly entryFile?: string;
  readonly projects?: Readonly<Record<string, NestProject>>;
}

/**
 * Resolves `nest start` to the project's entry source file. Nest would compile the sources first, but the
 * loader runs them directly.
 */
function resolveNest(argv: readonly string[], context: CommandContext): ResolvedCommand {
  if (argv[0] !== 'start') throw new CommandError(`'nest ${argv[0] ?? ''}' starts no service`);
  const withValue = [
    '-c',
    '--config',
    '-p',
    '--path',
    '-b',
    '--builder',
    '-e',
    '--exec',
    '--entryFile',
    '--sourceRoot',
    '--env-file',
    '--webpackPath',
  ];
  const separator = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const before = parseOptions(argv.slice(1, separator), withValue);
  const [app, ...others] = before.rest;
  const options = [...before.options, ...parseOptions(others, withValue).options];
  const valueOf = (...names: string[]): string | undefined =>
    options.find(({ name }) => names.includes(name))?.value;
  const config = readJson(resolve(context.cwd, valueOf('-c', '--config') ?? 'nest-cli.json')) as NestProject;
  const project = { ...config, ...config.projects?.[app ?? ''] };
  const file = join(
    valueOf('--sourceRoot') ?? project.sourceRoot ?? 'src',
    valueOf('--entryFile') ?? project.entryFile ?? 'main',
  );
  const envFiles = options
    .filter(({ name }) => name === '--env-file')
    .map(({ value }) => `--env-file=${value}`);
  return resolveNode([...envFiles, file, ...argv.slice(separator + 1)], context);
}

/** The JavaScript file of a command that a dependency provides, or of a path. */
function executableOf(name: string, { cwd }: CommandContext): string {
  const file = name.includes('/') ? resolve(cwd, name) : binOf(name, cwd);
  if (
    file !== null &&
    isFile(file) &&
    (/\.[cm]?[jt]s$/.test(file) || /^#!.*\bnode\b/.test(readFileSync(file, 'latin1')))
  )
    return file;
  throw new CommandError(
    `'${name}' is neither a Node program nor a command of an installed dependency. Name the file that it starts: program('./server.js')`,
  );
}

/** The variable `NODE_OPTIONS` of a `node` command, which may also come from one of its env files. */
function nodeOptionsOf(argv: readonly string[], { cwd, env, outerEnv, envFiles }: CommandContext): string {
  const fromFiles = [...envFiles, ...parseNodeArguments(argv).envFiles]
    .map(({ path }) => resolve(cwd, path))
    .filter((file) => isFile(file))
    .map((file) => parseEnv(readFileSync(file, 'utf8')));
  return (
    [outerEnv, env, ...fromFiles].map((each) => each['NODE_OPTIONS']).find((each) => each !== undefined) ?? ''
  );
}

const EXTENSIONS = ['', '.js', '.ts', '.mjs', '.cjs', '.mts', '.tsx'];

function resolveNode(
  argv: readonly string[],
  context: CommandContext,
  runner: 'node' | 'other' = 'other',
): ResolvedCommand {
  const { cwd, env, skipped } = context;
  const [inherited = []] = parseCommands(nodeOptionsOf(argv, context), {});
  const { entry, ...start } = parseNodeArguments([...inherited, ...argv]);
  const path = resolve(cwd, entry);
  const linked = basename(dirname(path)) === '.bin' ? binOf(basename(path), cwd) : null;
  const main = resolve(path, manifestIn(path).main ?? 'index');
  const file = [linked ?? path, main, join(path, 'index')]
    .flatMap((each) => EXTENSIONS.map((extension) => each + extension))
    .find((each) => isFile(each));
  if (file === undefined) {
    const steps = skipped.length === 0 ? 'build the project' : `run '${skipped.join(' && ')}'`;
    throw new CommandError(`${path} does not exist. Lockstep runs no build step: ${steps} first`);
  }
  const envFiles = [...context.envFiles, ...start.envFiles];
  return {
    ...start,
    file: realpathSync(file),
    cwd,
    env,
    envFiles,
    ...(skipped.length > 0 && { skipped }),
    ...(runner === 'node' && { mode: nodeModeOf([...inherited, ...argv]) }),
  };
}
