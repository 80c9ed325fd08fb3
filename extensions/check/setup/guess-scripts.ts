import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { relativePath } from '../../../reports/paths.ts';
import { ProgramError, resolveStart } from '../../programs/api/project.ts';
import { searchedText } from '../project/text-file.ts';
import type { Guess } from './guess.ts';

/** The scripts of a `package.json`, by name. */
export type Scripts = ReadonlyMap<string, string>;

const START_SCRIPTS = ['start', 'dev', 'start:dev', 'develop', 'serve', 'start:prod'];
/** Matches scripts that hand the service to a process manager, which would outlive the command. */
const STARTS_DAEMON = /\b(?:pm2(?:-\w+)?|forever|docker|systemctl)\b/;
const MIGRATE_SCRIPT =
  /^(?:(?:db|database|prisma|knex|typeorm|sequelize|drizzle)[:_-])?migrat(?:e|ions?)(?:[:_-](?:run|up|latest|deploy|apply|db))?$/;
const PREPARES_DATA = /migrat|seed/;
const PREPARES_TABLES =
  /migrat|seed|\b(?:db|database|schema)[:_ -]?(?:setup|init|push|prepare|sync)|\b(?:setup|init|prepare)[:_ -]?(?:db|database|schema)/i;
const OTHER_WORK = /\b(?:jest|vitest|mocha|eslint|lint|curl|wget|ssh|publish|check|down)\b/;
/**
 * Matches commands that cannot or must not be run as a migration. Prisma downloads its engine and dbmate is
 * statically linked, so their SQL files are used instead.
 */
const UNUSABLE = /\b(?:prisma|dbmate|docker|generate|revert|rollback|undo)\b/;
const LACKS_DIRECTION = /\bnode-pg-migrate(?!.*\sup\b)/;
const SEED_SCRIPT =
  /^(?:(?:db|database)[:_-])?seed(?::(?:run|up|all))?(?::(?!.*(?:document|mongo|undo|create))[\w:]+)?$/;
const SQL_FOLDERS = [
  'prisma/migrations',
  'db/migrations',
  'supabase',
  'drizzle',
  'migrations',
  'database/migrations',
];
const SCHEMA_FOLDERS = ['', 'db/', 'database/', 'sql/'];
/** The names of files that create the tables, the likeliest first. A name counts if only one file of its folder has it. */
const SCHEMA_FILES = [/^schema\.sql$/, /^init\.sql$/, /[-_.]schema\.sql$/];

const commandOf = (script: string): string => (script === 'start' ? 'npm start' : `npm run ${script}`);

/** Whether a path from the project's folder is the output of a build. */
export const isBuilt = (file: string): boolean => /^(?:dist|build|out)\//.test(file);

/** Whether such a path is a source of the project, and neither a build nor a tool such as a watcher. */
export const isSource = (file: string): boolean => !isBuilt(file) && !file.includes('node_modules/');

/**
 * Finds the usual scripts that may start the service, and the first that leads to a Node program. Sources are
 * preferred to a build, which may be outdated.
 */
export function guessStart(
  directory: string,
  scripts: Scripts,
): Pick<Guess, 'start' | 'startProblems' | 'startScripts'> {
  const usual = START_SCRIPTS.filter(
    (name) => scripts.has(name) && !STARTS_DAEMON.test(scripts.get(name) ?? ''),
  ).map(commandOf);
  const problems: string[] = [];
  const commands = [
    ...usual,
    ...commandsInShellScripts(directory, scripts).filter((command) => !PREPARES_DATA.test(command)),
    'node .',
    'node server.js',
    'node server.ts',
  ];
  const starts = commands.flatMap((command) => {
    try {
      return [{ command, file: relativePath(directory, resolveStart(command, directory).file) }];
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      if (command.startsWith('npm')) problems.push(error.message);
      return [];
    }
  });
  const fromScripts = starts.filter(({ command }) => command.startsWith('npm'));
  const [first] = starts;
  const best = (isBuilt(first?.file ?? '') ? fromScripts.find(({ file }) => isSource(file)) : null) ?? first;
  const start = best?.command ?? null;
  return {
    start,
    startProblems: problems,
    startScripts: [...new Set([...(start !== null && usual.includes(start) ? [start] : []), ...usual])],
  };
}

/** The commands of a CI job that create or fill the tables. A script counts by its name or by what it runs. */
function preparationsIn(commands: readonly string[], scripts: Scripts): readonly string[] {
  return commands.filter((command) => {
    const [, name = ''] = /^(?:\w+=\S* )*(?:npm|pnpm|yarn)(?: run)? ([\w:.-]+)/.exec(command) ?? [];
    const text = `${command} ${scripts.get(name) ?? ''}`;
    const runsNode =
      scripts.has(name) || /^(?:\w+=\S* )*(?:node|npx|tsx|ts-node|(?:pnpm|yarn) exec) /.test(command);
    return (
      runsNode &&
      PREPARES_TABLES.test(text) &&
      !UNUSABLE.test(text) &&
      !OTHER_WORK.test(text) &&
      !command.includes('${{')
    );
  });
}

/** What creates the tables. `initialSql` is what the Compose file gives to the database, and `inCi` is what CI runs before the tests. */
export function guessTables(
  directory: string,
  scripts: Scripts,
  initialSql: readonly string[],
  inCi: readonly string[],
): Pick<Guess, 'schema' | 'migrate' | 'missing'> {
  const prepared = preparationsIn(inCi, scripts);
  // A seed alone does not create the tables.
  if (prepared.some((command) => !command.includes('seed') || command.includes('migrat')))
    return { schema: [], migrate: prepared.map(withNpm).join(' && '), missing: [] };
  const names = [...scripts.keys()];
  const isUsable = (name: string): boolean => !UNUSABLE.test(scripts.get(name) ?? '');
  const script = names.find((name) => MIGRATE_SCRIPT.test(name) && isUsable(name));
  const migration =
    script === undefined
      ? commandsInShellScripts(directory, scripts).find(
          (line) => line.includes('migrat') && !UNUSABLE.test(line),
        )
      : commandOf(script) + (LACKS_DIRECTION.test(scripts.get(script) ?? '') ? ' up' : '');
  const hasSql = (folder: string): boolean =>
    filesIn(join(directory, folder), true).some((name) => name.endsWith('.sql'));
  const found = SQL_FOLDERS.find(hasSql) ?? schemaFileIn(directory);
  const schema = migration !== undefined ? [] : found === undefined ? initialSql : [found];
  const commands = migration === undefined ? [] : [migration];
  if (commands.length + schema.length === 0)
    return {
      schema,
      migrate: null,
      missing: [
        'No migrations were found. Unless the service creates its tables, give db the option migrate or schema.',
      ],
    };
  // Tests that need no seed may fail with one, so it only counts if the project's automation runs it.
  const seeds = names.filter((name) => SEED_SCRIPT.test(name) && isUsable(name));
  const automation = automationOf(directory);
  const seed = seeds.find((name) => automation.includes(name));
  if (seed !== undefined) commands.push(commandOf(seed));
  const unused = seed === undefined ? seeds.slice(0, 1) : [];
  return {
    schema,
    migrate: commands.length === 0 ? null : commands.join(' && '),
    missing: unused.map((name) => `If the tests need the rows of '${commandOf(name)}', add it to migrate.`),
  };
}

function schemaFileIn(directory: string): string | undefined {
  return SCHEMA_FILES.flatMap((pattern) =>
    SCHEMA_FOLDERS.flatMap((folder) => {
      const names = filesIn(join(directory, folder)).filter((name) => pattern.test(name));
      return names.length === 1 ? `${folder}${names[0]}` : [];
    }),
  )[0];
}

/** The user need not have the package manager that CI has. */
function withNpm(command: string): string {
  return command
    .replace(/\b(?:pnpm|yarn) exec /, 'npx ')
    .replace(
      /\b(?:pnpm|yarn)(?: run)? ([\w:.-]+)( \S.*)?$/,
      (_all, name: string, rest = '') => `npm run ${name}${rest === '' ? '' : ` --${String(rest)}`}`,
    );
}

/** The Node commands in the shell scripts that start the service, whichever branch they are in. */
function commandsInShellScripts(directory: string, scripts: Scripts): readonly string[] {
  return START_SCRIPTS.flatMap((name) => scripts.get(name)?.match(/[\w./-]+\.sh\b/g) ?? [])
    .flatMap((file) => searchedText(join(directory, file)).split(/[\n|;&]/))
    .flatMap((line) => /^(?:exec )?((?:node|npx|tsx|ts-node|nodemon) [^$]*)$/.exec(line.trim())?.[1] ?? []);
}

/** Returns the names of the package scripts that the project's workflows and shell scripts run. */
function automationOf(directory: string): readonly string[] {
  const workflows = join(directory, '.github/workflows');
  const files = [
    ...filesIn(workflows).map((name) => join(workflows, name)),
    ...filesIn(directory)
      .filter((name) => name.endsWith('.sh'))
      .map((name) => join(directory, name)),
  ];
  return files.flatMap((file) =>
    [...searchedText(file).matchAll(/\b(?:run|yarn|pnpm) +(?:run +)?([\w:-]+)/g)].map(
      ([, name = '']) => name,
    ),
  );
}

function filesIn(folder: string, recursive = false): readonly string[] {
  try {
    return readdirSync(folder, { recursive, encoding: 'utf8' });
  } catch {
    return [];
  }
}
