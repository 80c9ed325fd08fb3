import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Variables } from './env-file.ts';
import { fieldsOf, listOf, readYamlFile } from './yaml-file.ts';
import { ancestorsOf } from '../../../reports/paths.ts';

/** The job of a GitHub workflow that runs a project's tests. */
export interface TestJob {
  /** The name of the workflow's file. */
  readonly file: string;
  /** The variables of the step that runs the tests, without those that GitHub fills in, such as secrets. */
  readonly variables: Variables;
  /** The commands that run in the project's folder before the tests. */
  readonly commands: readonly string[];
}

const RUNS_TESTS =
  /\b(?:(?:npm|pnpm|yarn)(?: run)? (?:test|e2e)(?!\S*(?:migrat|seed|setup|prepare|db))|jest|vitest|mocha|node --test|ace test)\b/;

/** `npm run test` and `yarn test` are the same command. */
const normalized = (command: string): string =>
  ` ${command.replace(/\b(?:npm|pnpm|yarn)(?: run)? /g, 'run ')} `;

/** Finds the job that runs `testCommand` in this folder, or else one that runs any tests and has a database. */
export function findTestJob(directory: string, testCommand: string): TestJob | null {
  const root = ancestorsOf(directory).find((each) =>
    ['.github', '.git'].some((name) => existsSync(join(each, name))),
  );
  const folder = join(root ?? directory, '.github/workflows');
  const files = existsSync(folder) ? readdirSync(folder).filter((name) => /\.ya?ml$/.test(name)) : [];
  const jobs = files.sort().flatMap((file) => {
    const workflow = readYamlFile(join(folder, file)) ?? {};
    return Object.values(fieldsOf(workflow['jobs'])).map((job) => {
      const scopes = [workflow, fieldsOf(job)];
      const isHere = (step: Readonly<Record<string, unknown>>): boolean => {
        const settings = [...scopes.map((scope) => fieldsOf(fieldsOf(scope['defaults'])['run'])), step];
        const path = settings
          .map((each) => each['working-directory'])
          .findLast((each) => typeof each === 'string');
        return resolve(root ?? directory, path ?? '') === resolve(directory);
      };
      const lines = listOf(fieldsOf(job)['steps'])
        .map(fieldsOf)
        .filter(isHere)
        .flatMap((step) =>
          commandsOf(step['run']).map((command) => ({ command, scopes: [...scopes, step] })),
        );
      return { file, lines, hasServers: fieldsOf(job)['services'] !== undefined };
    });
  });
  const find = (matches: (command: string) => boolean): TestJob | undefined =>
    [...jobs]
      .sort((a, b) => Number(b.hasServers) - Number(a.hasServers))
      .flatMap(({ file, lines }) => {
        const at = lines.findLastIndex(({ command }) => matches(command));
        const commands = lines.slice(0, at).map(({ command }) => command);
        return at < 0 ? [] : [{ file, commands, variables: variablesOf(lines[at]?.scopes ?? []) }];
      })[0];
  const named =
    testCommand === '' ? undefined : find((command) => normalized(command).includes(normalized(testCommand)));
  return named ?? find((command) => RUNS_TESTS.test(command)) ?? null;
}

function commandsOf(script: unknown): readonly string[] {
  if (typeof script !== 'string') return [];
  return script
    .replace(/\\\n\s*/g, '')
    .split(/\n|&&/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
}

function variablesOf(scopes: readonly Readonly<Record<string, unknown>>[]): Variables {
  const entries = scopes
    .flatMap((scope) => Object.entries(fieldsOf(scope['env'])))
    .filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
    // A service container is published on a port that GitHub chooses.
    .map(
      ([name, value]) =>
        [
          name,
          String(value).replace(/\$\{\{\s*job\.services\.[\w-]+\.ports\W+(\d+)\W*?\}\}/g, '$1'),
        ] as const,
    );
  return Object.fromEntries(entries.filter(([, value]) => !value.includes('${{')));
}
