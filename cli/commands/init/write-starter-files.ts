import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { withActualCommand } from '../../../reports/index.ts';
import { packageManagerFor } from '../../../reports/package-manager.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { isInstalled } from '../../../runner/host/installed-packages.ts';
import { PEERS, advisedVersion } from '../../../runner/host/peer-packages.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import { oneOf } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';
import { POSTGRES_FILES } from './postgres-files.ts';
import { STARTER_FILES, workflowFile } from './starter-files.ts';
import type { StarterFile } from './starter-files.ts';
import type { ProjectSetup } from '../../extension.ts';

/** The examples that `init` can write. */
export type InitExample = 'tickets' | 'postgres';

/** The examples of `init`, in the order in which they are shown. */
const INIT_EXAMPLES: readonly InitExample[] = ['tickets', 'postgres'];

/** The options of the `init` command. */
export interface InitRequest extends Request {
  /** The example to write, or the name of an extension's setup. */
  readonly example: string;
  /** The test command for a setup; empty if none is given. */
  readonly tests: readonly string[];
}

interface Example {
  readonly files: readonly StarterFile[];
  readonly system: string;
  /** The number of seeds that suffices to find the example's bug. */
  readonly seeds: number;
  readonly remark: readonly string[];
  /** A package that the example needs, if any. */
  readonly needs?: string;
}

const EXAMPLES: Readonly<Record<InitExample, Example>> = {
  tickets: {
    files: STARTER_FILES,
    system: './lockstep/tickets.ts',
    seeds: 100,
    remark: [
      'The report says which run fails and why. The office responds before it has saved the ticket: save',
      'first, and both commands pass.',
    ],
  },
  postgres: {
    files: POSTGRES_FILES,
    system: './lockstep/system.ts',
    seeds: 5,
    needs: 'pg',
    remark: [
      'Two customers read the stock before either order is written. With select … for update in shop.ts, both',
      'commands pass. Then name your own service and its migrations in system.ts, such as ../src/server.ts and',
      '../migrations, with its requests and invariants.',
    ],
  },
};

/** Writes a small example system, its test and a GitHub workflow. It never replaces a file. */
export function init(
  { example }: { readonly example: InitExample },
  show: Printer,
  { directory }: CommandHost,
): ExitCode {
  const { system, seeds, remark, needs } = EXAMPLES[example];
  const manager = packageManagerFor(directory);
  const files = [...EXAMPLES[example].files, workflowFile(manager, hasTestScript(directory))];
  const taken = files.filter(({ path, text }) => !isFree(resolve(directory, path), text));
  if (taken.length > 0) {
    const paths = taken.map(({ path }) => path).join(', ');
    throw new CommandError('output', `init does not overwrite files, and found ${paths}`, {
      notes: ['Move it, or run init in another folder.'],
    });
  }
  for (const { path, text } of files) writeFileWhole(resolve(directory, path), text, 'masked');
  if (show.json) {
    show.document({ schema: 1, files: files.map(({ path }) => path) });
    return EXIT.passed;
  }
  const width = Math.max(...files.map(({ path }) => path.length));
  show.lines(files.map(({ path, purpose }) => `${path.padEnd(width)}  ${purpose}`));
  if (show.quiet) return EXIT.passed;
  const next = [
    ...(needs === undefined || isInstalled(needs, directory) ? [] : [['first', `${manager.add} ${needs}`]]),
    ...missingForTest(directory, manager.addDev),
    ['find the bug', withActualCommand(`npm run sim -- --system ${system} --seeds 1..${seeds}`)],
    ['in a test', `${manager.exec} vitest run lockstep`],
  ];
  show.lines([
    '',
    ...next.map(([what = '', command = '']) => `  ${what.padEnd(12)}  ${command}`),
    '',
    ...remark,
  ]);
  return EXIT.passed;
}

/** Whether `package.json` has a script `test`, other than the failing one that `npm init` writes. */
function hasTestScript(directory: string): boolean {
  const path = resolve(directory, 'package.json');
  return existsSync(path) && /"test"\s*:\s*"(?!echo \\"Error)/.test(readFileSync(path, 'utf8'));
}

/**
 * Whether writing a file loses nothing, because it is missing or has the same content. Two examples share
 * their workflow.
 */
function isFree(path: string, text: string): boolean {
  return !existsSync(path) || readFileSync(path, 'utf8') === text;
}

/** Returns the command that installs the packages which the written test needs and the project lacks. */
function missingForTest(
  directory: string,
  addForDevelopment: string,
): readonly (readonly [what: string, command: string])[] {
  const missing = [PEERS.gates, PEERS.arbitraries]
    .filter(({ name }) => !isInstalled(name, directory))
    .map(advisedVersion);
  return missing.length === 0 ? [] : [['for the test', `${addForDevelopment} ${missing.join(' ')}`]];
}

/** Returns the subcommand `init`, which writes an example with a bug, or runs a setup of an extension. */
export function initCommand(setups: readonly ProjectSetup[]): Subcommand<InitRequest> {
  const choices = [
    'tickets (the default)',
    'postgres: a service with PostgreSQL',
    ...setups.map(({ name, about }) => `${name}: ${about}`),
  ];
  const names = [...INIT_EXAMPLES, ...setups.map(({ name }) => name)];
  return {
    name: 'init',
    about: 'create an example with a bug, or a system for your own service',
    positionals: [
      ['[example]', choices.join('; ')],
      ['[tests...]', 'after service --: the test command from whose run the system is written'],
    ],
    accepts: OUTPUT_OPTIONS,
    read({ positionals: [given, ...tests] }) {
      const example = oneOf('init', names, given) ?? 'tickets';
      if (tests.length > 0 && !setups.some(({ name }) => name === example))
        throw new CommandError('usage', `init ${example} takes no test command`);
      return { example, tests };
    },
    execute: async ({ example, tests }, show, host, loadBackend) =>
      setups.find(({ name }) => name === example)?.execute(tests, show, host, await loadBackend()) ??
      init({ example: example as InitExample }, show, host),
  };
}
