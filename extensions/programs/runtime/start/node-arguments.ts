import type { Preload } from '../modules/start-program.ts';
import { isTypeScriptLoader } from '../modules/typescript-hooks.ts';
import { CommandError } from './shell-line.ts';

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
const UNSUPPORTED = ['-e', '--eval', '-p', '--print', '-C', '--conditions', '--test', '--run'];

/** The options of `node`, `tsx` and `ts-node` that take a value. */
export const NODE_OPTIONS_WITH_VALUE: readonly string[] = [
  ...PRELOADS,
  ...ENV_FILES,
  ...[
    '--watch-path',
    '--title',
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

/** Matches a preloaded module that is likely to register a TypeScript loader. */
const REGISTERS_HOOKS = /register|loader|hooks/;

/** Whether `node` runs TypeScript with these arguments by its own type stripping, rather than through a loader. */
export function usesTypeStripping(argv: readonly string[]): boolean {
  const { options, rest } = parseOptions(argv, NODE_OPTIONS_WITH_VALUE);
  const hasLoader = options.some(
    ({ name, value }) =>
      PRELOADS.includes(name) && (isTypeScriptLoader(value) || REGISTERS_HOOKS.test(value)),
  );
  return (
    Boolean(Reflect.get(process.features, 'typescript')) && !hasLoader && /\.[cm]?ts$/.test(rest[0] ?? '')
  );
}

/** Matches the options of `node` for debugging and tuning, and those that switch on what the simulation always has. */
const WITHOUT_CONSEQUENCE =
  /^--(?:watch|inspect|trace-|max[-_](?:old|semi)[-_]space[-_]size|(?:cpu|heap)-prof|heapsnapshot|report-|disable-warning|no-(?:warnings|deprecation)|enable-source-maps|experimental-(?:(?:strip|transform)-types|(?:json-)?modules|(?:require|detect)-module|specifier-resolution|sqlite|fetch))/;

/** The options among the arguments of `node` that the simulation ignores, although they change how a program behaves. */
export function ignoredFlagsIn(argv: readonly string[]): readonly string[] {
  return parseOptions(argv, NODE_OPTIONS_WITH_VALUE)
    .options.map(({ name }) => name)
    .filter(
      (name) => !PRELOADS.includes(name) && !ENV_FILES.includes(name) && !WITHOUT_CONSEQUENCE.test(name),
    );
}
