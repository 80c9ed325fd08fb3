import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseEnvFile } from '../../../../../platform/secrets/env-files.ts';
import type { EarlierRelease } from '../../../../../platform/programs/loadable-process.ts';
import { openScriptView } from '../../../view/script-view.ts';
import { packageRootOf } from '../../../runtime/modules/project-layout.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { pathOf } from '../../../runtime/program-options.ts';
import { expectKnown } from '../../../runtime/program.ts';
import { isCommand } from '../../../runtime/start/program-code.ts';
import { bundleScript } from './script.ts';
import { knownSecrets } from '../../../../../platform/secrets/secrets.ts';
import { utf8Of } from '../../../../../platform/source/decode-text.ts';

/** A shell command that creates the tables, with its environment. */
export interface MigrateCommand {
  /**
   * The command as typed in a terminal: `'npm run migration:run && npm run seed'`. `node_modules/.bin` is in
   * its `PATH`.
   */
  readonly command: string;
  /**
   * The command's working directory. Default: the nearest folder with a `package.json`, searching upwards
   * from the module that defines the database.
   */
  readonly cwd?: string;
  /** Environment variables, in addition to those of Lockstep's process. */
  readonly env?: Readonly<Record<string, string>>;
  /** Files with environment variables, relative to `cwd`. `env` takes precedence. */
  readonly envFile?: string | readonly string[];
}

/** The option `migrate`, with its paths resolved. */
export type Migration =
  | { readonly kind: 'script'; readonly file: string; readonly code: string }
  | {
      readonly kind: 'command';
      readonly command: string;
      readonly cwd: string;
      readonly env: Readonly<Record<string, string | undefined>>;
    };

/**
 * Validates the `migrate` option.
 *
 * @throws {TypeError} if it is neither a non-empty string nor an object with a command
 */
export function expectMigrate(caller: string, migrate: unknown): void {
  if (migrate === undefined) return;
  const isObject = typeof migrate === 'object' && migrate !== null;
  const text: unknown = isObject ? Reflect.get(migrate, 'command') : migrate;
  if (typeof text !== 'string' || text.trim() === '')
    throw new TypeError(
      `${caller}: migrate must be a command such as 'npm run migrate', a file such as './migrate.ts', or { command, cwd, env, envFile }`,
    );
  if (isObject) expectKnown(`${caller}: migrate`, migrate, ['command', 'cwd', 'env', 'envFile']);
}

/**
 * Resolves the `migrate` option relative to `folder`. A string is a file if that file exists or the string is
 * one word, and otherwise a command.
 *
 * @throws {ProgramError} if a file is missing or does not compile
 */
export async function resolveMigration(
  migrate: string | MigrateCommand | undefined,
  folder: string | undefined,
  earlier?: EarlierRelease,
): Promise<Migration | null> {
  if (migrate === undefined) return null;
  if (typeof migrate === 'string' && !isCommand(migrate, folder)) {
    const current = pathOf(migrate, folder);
    const file = expectFile((await earlier?.program(current, openScriptView)) ?? current);
    return { kind: 'script', file, code: await bundleScript(file) };
  }
  const options = typeof migrate === 'string' ? { command: migrate } : migrate;
  const current =
    options.cwd === undefined ? packageRootOf(resolve(folder ?? '')) : pathOf(options.cwd, folder);
  const manifest = await earlier?.program(join(current, 'package.json'), openScriptView);
  const cwd = typeof manifest === 'string' ? dirname(manifest) : current;
  if (statSync(cwd, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new ProgramError('there is no such folder', { file: cwd });
  // Read these from the working tree, because an earlier release has no untracked files.
  const files = [options.envFile ?? []].flat().map((file) => expectFile(resolve(current, file)));
  for (const file of files) knownSecrets().addFile(file);
  const fromFiles = files.map((file) => parseEnvFile(utf8Of(readFileSync(file), file)));
  const env = Object.assign({}, ...fromFiles, options.env) as Record<string, string>;
  return { kind: 'command', command: options.command, cwd, env };
}

function expectFile(file: string): string {
  if (!existsSync(file)) throw new ProgramError('there is no such file', { file });
  return file;
}
