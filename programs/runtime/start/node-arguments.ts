import type { Preload } from '../modules/start-program.ts';
import { CommandError } from './shell-line.ts';

/** The arguments of `node`, besides the entry file. */
export interface NodeStart {
  readonly args: readonly string[];
  readonly preloads: readonly Preload[];
  /** Highest precedence first. */
  readonly envFiles: readonly { readonly path: string; readonly isOptional: boolean }[];
}

/** An option; `value` is empty for a flag. */
interface Option {
  readonly name: string;
  readonly value: string;
}

/** Splits off the options before the first other word, or before `--`. `withValue`: those that take the next word. */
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
/** These would change what is loaded. All other options, such as `--watch` or `--inspect`, make no difference in a simulation. */
const UNSUPPORTED = ['-e', '--eval', '-p', '--print', '-C', '--conditions', '--test', '--run'];

/** Those of `node`, `tsx` and `ts-node`. */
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

/** Hooks for TypeScript, its paths and source maps: the loader does their work. */
const BUILT_INTO_LOADER =
  /^(?:tsx|ts-node|tsconfig-paths|esbuild-register|@esbuild-kit\/[\w-]+|@swc-node\/register|@swc\/register|source-map-support)(?:\/|$)/;

/** @throws {CommandError} if there is no entry file, or an option is not supported */
export function parseNodeArguments(argv: readonly string[]): NodeStart & { readonly entry: string } {
  const { options, rest } = parseOptions(argv, NODE_OPTIONS_WITH_VALUE);
  const preloads = options.filter(
    ({ name, value }) => PRELOADS.includes(name) && !BUILT_INTO_LOADER.test(value),
  );
  const refused =
    options.find(({ name }) => UNSUPPORTED.includes(name)) ??
    preloads.find(({ name }) => name.endsWith('loader'));
  if (refused !== undefined)
    throw new CommandError(
      `the option ${`${refused.name} ${refused.value}`.trim()} of node is not supported`,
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
