import { spawnSync } from 'node:child_process';
import type { Preload } from '../modules/start-program.ts';
import { isTypeScriptLoader } from '../modules/typescript-hooks.ts';
import { CommandError } from './shell-line.ts';
import type { NodeMode } from '../modules/node-mode.ts';

/** The arguments of `node`, besides the entry file. */
export interface NodeArguments {
  readonly args: readonly string[];
  readonly preloads: readonly Preload[];
  /** The env files to load, highest precedence first. */
  readonly envFiles: readonly { readonly path: string; readonly isOptional: boolean }[];
}

/** A command-line option. `value` is empty for a flag. */
interface Option {
  readonly name: string;
  readonly value: string;
}

/**
 * Parses the leading options of a command, up to the first other argument or `--`. `withValue` lists the
 * options that take the next argument as their value.
 */
export function parseOptions(
  argv: readonly string[],
  withValue: readonly string[],
): { readonly options: readonly Option[]; readonly rest: readonly string[] } {
  const options: Option[] = [];
  const rest = [...argv];
  while (rest[0]?.startsWith('-') === true) {
    const [name = '', ...value] = (rest.shift() ?? '').split('=');
    if (name === '--') break;
    options.push({
      name,
      value: value.length === 0 && withValue.includes(name) ? (rest.shift() ?? '') : value.join('='),
    });
  }
  return { options, rest };
}

const PRELOADS = ['-r', '--require', '--import', '--loader', '--experimental-loader'];
const ENV_FILES = ['--env-file', '--env-file-if-exists'];
/** The options of `node` that are rejected because they would change what is loaded. */
const UNSUPPORTED = ['-e', '--eval', '-p', '--print', '-C', '--conditions', '--test'];

/** The options of `node`, `tsx` and `ts-node` that take a value. */
export const NODE_OPTIONS_WITH_VALUE: readonly string[] = [
  ...PRELOADS,
  ...ENV_FILES,
  ...[
    '--run',
    '--watch-path',
    '--title',
    '--max-http-header-size',
    '--inspect-port',
    '--disable-warning',
    '--unhandled-rejections',
    '--dns-result-order',
  ],
  ...[
    '--tsconfig',
    '--include',
    '--exclude',
    '--ignore',
    '--ignore-watch',
    '-P',
    '--project',
    '-O',
    '--compiler-options',
  ],
];

/** Matches preloaded hooks for path aliases and source maps. Like TypeScript loaders, they are skipped, because the loader does their work. */
const BUILT_INTO_LOADER = /^(?:tsconfig-paths|source-map-support)(?:\/|$)/;

/**
 * Parses the arguments of a `node` command. @throws {CommandError} if there is no entry file, or an option is
 * not supported
 */
export function parseNodeArguments(argv: readonly string[]): NodeArguments & { readonly entry: string } {
  const { options, rest } = parseOptions(argv, NODE_OPTIONS_WITH_VALUE);
  const preloads = options.filter(
    ({ name, value }) =>
      PRELOADS.includes(name) && !BUILT_INTO_LOADER.test(value) && !isTypeScriptLoader(value),
  );
  const unsupportedOption =
    options.find(({ name }) => UNSUPPORTED.includes(name)) ??
    preloads.find(({ name }) => name.endsWith('loader'));
  if (unsupportedOption !== undefined)
    throw new CommandError(
      `the option ${`${unsupportedOption.name} ${unsupportedOption.value}`.trim()} of node is not supported`,
    );
  const [entry, ...args] = rest;
  if (entry === undefined) throw new CommandError('it names no file');
  return {
    entry,
    args,
    preloads: preloads.map(({ name, value }) => ({
      kind: name === '--import' ? 'import' : 'require',
      specifier: value,
    })),
    // In Node, a later file overrides an earlier one.
    envFiles: options
      .filter(({ name }) => ENV_FILES.includes(name))
      .map(({ name, value }) => ({ path: value, isOptional: name !== '--env-file' }))
      .reverse(),
  };
}

/** Matches a preloaded module that is likely to register a loader. */
const REGISTERS_HOOKS = /register|loader|hooks/;

/** The options of `node` for debugging and tuning, and those that switch on what the simulation always has. */
const WITHOUT_CONSEQUENCE = new RegExp(
  `^--(?:${[
    'watch|inspect|trace-|(?:cpu|heap)-prof|prof$|perf-|heapsnapshot|report-|diagnostic-dir|title$|enable-source-maps',
    'disable-warning|no-warnings|redirect-warnings|(?:no|pending)-deprecation|stack-trace-limit',
    '(?:max|min|initial)-(?:old-space|semi-space|heap)-size|optimize-for-size|gc-|stack-size|v8-pool-size',
    'no-node-snapshot|zero-fill-buffers|harmony$|icu-data-dir|use-(?:openssl|system|bundled)-ca|disable-sigusr1',
    // Each name has one address.
    'dns-result-order|(?:no-|enable-)?network-family-autoselection',
    'experimental-(?:strip-types|(?:json-|vm-)?modules|(?:require|detect)-module|sqlite|fetch|worker)',
    'experimental-(?:import-meta-resolve|top-level-await|global-webcrypto)|(?:experimental|es-module)-specifier-resolution',
  ].join('|')})`,
);

const SIMULATED = [
  ...PRELOADS,
  ...ENV_FILES,
  '--expose-gc',
  '--max-http-header-size',
  '--unhandled-rejections',
];

/** Returns the first option of a child process or a thread that would change how it behaves, if any. */
export function optionWithConsequence(execArgv: readonly string[]): string | undefined {
  const code = execArgv.findIndex((each) => /^(?:-e|--eval|-p|--print)$/.test(each));
  const { options } = parseOptions(code < 0 ? execArgv : execArgv.slice(0, code), NODE_OPTIONS_WITH_VALUE);
  return options.find(
    ({ name, value }) =>
      !WITHOUT_CONSEQUENCE.test(name.replaceAll('_', '-')) &&
      !(PRELOADS.includes(name) && isTypeScriptLoader(value)),
  )?.name;
}

/** Whether the running Node has an option. It lists only those for `NODE_OPTIONS`, so it is asked about the others. */
function isKnown({ name, value }: Option): boolean {
  if (SIMULATED.includes(name) || process.allowedNodeEnvironmentFlags.has(name)) return true;
  const option = value === '' ? name : `${name}=${value}`;
  return !String(spawnSync(process.execPath, [option, '--version']).stderr).includes('bad option');
}

/**
 * Returns how `node` runs a program with these arguments.
 *
 * @throws {CommandError} if Node lacks an option, or if one changes how a program behaves and is not simulated
 */
export function nodeModeOf(argv: readonly string[]): NodeMode {
  const { options: given, rest } = parseOptions(argv, NODE_OPTIONS_WITH_VALUE);
  const options = given.map(({ name, value }) => ({ name: name.replaceAll('_', '-'), value }));
  const unknown = options.find((option) => !isKnown(option));
  if (unknown !== undefined) throw new CommandError(`Node ${process.version} has no option ${unknown.name}`);
  const refused = options.find(({ name }) => !SIMULATED.includes(name) && !WITHOUT_CONSEQUENCE.test(name));
  if (refused !== undefined)
    throw new CommandError(
      `the option ${refused.name} of node is not simulated: give program() a command without it`,
    );
  const valueOf = (wanted: string): string | undefined =>
    options.findLast(({ name }) => name === wanted)?.value;
  const hasLoader = options.some(
    ({ name, value }) =>
      PRELOADS.includes(name) && (isTypeScriptLoader(value) || REGISTERS_HOOKS.test(value)),
  );
  const isTyped = /\.[cm]?ts$/.test(rest[0] ?? '');
  const stripsTypes = isTyped && !hasLoader;
  const envFiles = options.filter(({ name }) => ENV_FILES.includes(name)).map(({ value }) => value);
  const [headerBytes, rejections] = [valueOf('--max-http-header-size'), valueOf('--unhandled-rejections')];
  return {
    isStrict: !hasLoader,
    stripsTypes,
    ...(envFiles.length > 0 && { envFiles }),
    ...(valueOf('--expose-gc') !== undefined && { exposesGc: true }),
    ...(headerBytes !== undefined && { maxHeaderBytes: Number(headerBytes) }),
    ...(rejections !== undefined && { rejections }),
  };
}
