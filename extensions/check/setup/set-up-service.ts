import { existsSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ProgramError } from '../../programs/api/project.ts';
import { NoViewError } from '../../programs/api/sandbox.ts';
import { formatCount } from '../../../reports/index.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import { loadSystem } from '../../../runner/system/load-system.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { readEnvFile } from '../project/env-file.ts';
import { readProjectFile } from '../project/text-file.ts';
import { showingMigrations } from '../record/command-output.ts';
import { partsOf } from '../record/real-service.ts';
import { StaleBuildError, expectCurrentBuild } from '../record/stale-build.ts';
import { startOnce } from './first-start.ts';
import { learnFromTests } from './from-tests/learn-from-tests.ts';
import { tryDraft } from './from-tests/try-draft.ts';
import type { TriedDraft } from './from-tests/try-draft.ts';
import { withOrigin, workloadOf } from './from-tests/workload.ts';
import { guessService } from './guess-service.ts';
import type { Guess } from './guess.ts';
import { startsToTry } from './observe/choose-start.ts';
import { startForReal } from './observe/start-for-real.ts';
import type { BuiltStart } from './observe/start-for-real.ts';
import { LOCAL_ENV_FILE, credentialsIn, envFileText, withoutSecrets } from './secrets.ts';
import { systemText } from './system-text.ts';

/** The path of the system that describes a project's service. */
export const SYSTEM_FILE = 'lockstep/system.ts';

const CORRECT_IT = `Correct ${SYSTEM_FILE}, and run the command again.`;
const MAX_REAL_STARTS = 2;
/** Matches the error of MariaDB that names the database which a service has asked for. */
const UNKNOWN_DATABASE = /Unknown database '([\w$-]+)'/;

const SERVER_NAMES = {
  postgres: 'PostgreSQL',
  mariadb: 'MariaDB',
  mongodb: 'MongoDB',
  redis: 'Redis',
  mail: 'SMTP mock',
} as const;

type SetupHost = Pick<Host, 'directory' | 'progress'>;

/** Returns a function that improves a guess, given the loaded system of a first one. */
type Learn = (first: LoadedSystem) => Promise<(guess: Guess) => Guess>;

/** A loaded system whose service is known to start. */
export interface ServiceSetup {
  readonly systemFile: string;
  readonly loaded: LoadedSystem;
  readonly port: number;
  /** The description from which the file was written, or null if the file existed already. */
  readonly guess: Guess | null;
}

/**
 * Writes a system for the project in the current folder, unless there is one, and starts its service once.
 * `testCommand` selects the CI job that the variables and migrations are taken from.
 *
 * @throws {CommandError} if the service does not start. The file stays, to be corrected.
 */
export async function setUpService(host: SetupHost, testCommand = '', learn?: Learn): Promise<ServiceSetup> {
  try {
    if (!existsSync(resolve(host.directory, SYSTEM_FILE)))
      return await showingMigrations(host.progress, () => writeSystem(host, testCommand, learn));
    host.progress.notes([`${SYSTEM_FILE} exists, and is left as it is.`]);
    return announced(await showingMigrations(host.progress, () => startSimulated(host, null)), host);
  } catch (error) {
    return suggestInPlace(error);
  }
}

/** Like {@link setUpService}, but takes the tables, the variables and the requests from a run of the tests. */
export function setUpFromTests(
  command: readonly string[],
  host: SetupHost & Pick<Host, 'onInterrupt'>,
): Promise<ServiceSetup> {
  return setUpService(host, command.join(' '), (first) => learnFromTests(command, first, host));
}

/** Throws an error of the set-up again, with the advice to try the form of `check` that needs none. */
export function suggestInPlace(error: unknown): never {
  if (!(error instanceof CommandError) || error.kind === 'interrupted' || error.cause instanceof NoViewError)
    throw error;
  throw error.withNote('Or run the experiments inside your tests: lockstep check --in-place -- TEST COMMAND');
}

/**
 * Guesses a system, observes a real start, and then writes and simulates each candidate until one starts. If
 * none does, the first is written again, so that the file matches the error that is thrown.
 */
async function writeSystem(host: SetupHost, testCommand: string, learn?: Learn): Promise<ServiceSetup> {
  const guess = guessService(host.directory, testCommand);
  const { observed, failures } = await observeStart(guess, host);
  const guesses = startsToTry(guess, observed, host.directory);
  if (guesses.length === 0)
    throw new CommandError('usage', 'no script of package.json leads to a Node program that can be started', {
      notes: [
        ...guess.startProblems,
        ...failures,
        'Run this in the folder of the service, after installing its packages.',
        `If it starts in another way, add a script such as "serve": "node server.js", or write ${SYSTEM_FILE}: see docs/your-code/programs.md.`,
      ],
    });
  const candidates =
    learn === undefined ? guesses : guesses.map(await learnFrom(guesses, observed, learn, host));
  const errors: CommandError[] = [];
  for (const candidate of candidates) {
    let setup: ServiceSetup;
    try {
      setup = await startCandidate(candidate, host, failures);
      if (observed !== null) expectCurrentBuild(observed.build, setup.loaded, host.directory);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      errors.push(error);
      continue;
    }
    setup = await withTriedWorkload(setup, host);
    host.progress.notes(described(setup.guess ?? candidate, observed !== null));
    return announced(setup, host);
  }
  const stale = errors.find((error) => error instanceof StaleBuildError) ?? unbuiltEntry(observed, host);
  if (stale !== undefined) {
    // With this file, the next check would not run the start script, and would take the old build.
    rmSync(resolve(host.directory, SYSTEM_FILE));
    throw stale;
  }
  const [first = guess] = candidates;
  write(first, host);
  const others = errors
    .map(({ message }, at) => `With '${candidates[at]?.start}' instead: ${message}`)
    .slice(1);
  host.progress.notes([...described(first, observed !== null), ...failures, ...others]);
  throw errors[0] as CommandError;
}

/** Writes a system and starts its service. If that asks MariaDB for another database, the system gets that name. */
async function startCandidate(
  guess: Guess,
  host: SetupHost,
  shown: readonly string[],
): Promise<ServiceSetup> {
  write(guess, host);
  try {
    return await startSimulated(host, guess, shown);
  } catch (error) {
    const text = error instanceof CommandError ? [error.message, ...error.notes].join('\n') : '';
    const [, database] = UNKNOWN_DATABASE.exec(text) ?? [];
    if (database === undefined) throw error;
    write({ ...guess, database }, host);
    return startSimulated(host, { ...guess, database }, shown);
  }
}

/**
 * Tries the drafts of a workload until the service accepts the client of one, and writes the system with the most
 * requests that work.
 *
 * @throws {CommandError} if no request works, or none that writes. The file stays, to be corrected.
 */
async function withTriedWorkload(setup: ServiceSetup, host: SetupHost): Promise<ServiceSetup> {
  const { guess, port } = setup;
  if (guess?.drafts === undefined) return setup;
  let { loaded } = setup;
  const use = async (changes: Pick<Guess, 'workload' | 'leftOut'>): Promise<void> => {
    write({ ...guess, ...changes, port }, host);
    loaded = await loadSystem(`./${SYSTEM_FILE}`, host.directory);
  };
  host.progress.status('Trying each request in the simulation, without faults');
  const tried: TriedDraft[] = [];
  for (const draft of guess.drafts) {
    if (tried.at(-1)?.isUnauthorized === false) break;
    if (tried.length > 0) await use({ workload: workloadOf(draft) });
    tried.push(await tryDraft(loaded.system, draft, `http://service:${port}`));
  }
  const { workload, leftOut, hasLostAllWrites } = tried.reduce((best, each) =>
    each.workload.requests.length > best.workload.requests.length ? each : best,
  );
  const sentences = [...new Set(leftOut.map(({ route, cause }) => `${route} is untested. ${cause}`))];
  // An empty workload would give the user nothing to correct.
  await use({ workload: workload.requests.length > 0 ? workload : workloadOf(guess.drafts[0]), leftOut });
  if (workload.requests.length === 0 || hasLostAllWrites)
    throw new CommandError(
      'system',
      `no ${hasLostAllWrites ? 'write' : 'request'} of the tests works in the simulation`,
      {
        notes: [...sentences.map((each) => `  ${each}`), CORRECT_IT],
      },
    );
  return {
    ...setup,
    loaded,
    guess: { ...guess, workload, leftOut, missing: [...guess.missing, ...sentences] },
  };
}

/**
 * Calls `learn` with the first guess that loads. Its service need not start yet, because it may lack its tables. The file
 * is removed again, so that a failure does not leave a system which the next attempt would keep.
 */
async function learnFrom(
  guesses: readonly Guess[],
  observed: BuiltStart | null,
  learn: Learn,
  host: SetupHost,
): ReturnType<Learn> {
  const errors: unknown[] = [];
  try {
    for (const guess of guesses) {
      write(guess, host);
      const loaded = await loadSystem(`./${SYSTEM_FILE}`, host.directory).catch(
        (error: unknown) => void errors.push(error),
      );
      if (loaded === undefined) continue;
      if (observed !== null) expectCurrentBuild(observed.build, loaded, host.directory);
      return await learn(loaded);
    }
    throw unbuiltEntry(observed, host) ?? errors[0];
  } finally {
    rmSync(resolve(host.directory, SYSTEM_FILE), { force: true });
  }
}

/** The error for an entry that only the view has. It is the likely cause of any other error. */
function unbuiltEntry(observed: BuiltStart | null, { directory }: SetupHost): StaleBuildError | undefined {
  const entry = observed?.build.modules.find((module) =>
    [module, module.replace(/\.\w+$/, '')].includes(observed.entry),
  );
  return observed !== null && entry !== undefined
    ? new StaleBuildError(observed.build.command, entry, directory)
    : undefined;
}

/** Starts the project's own scripts for real, until one of them listens. `failures` describes those that did not. */
async function observeStart(
  guess: Guess,
  host: SetupHost,
): Promise<{ readonly observed: BuiltStart | null; readonly failures: readonly string[] }> {
  const { directory, progress } = host;
  const failures: string[] = [];
  if (guess.startScripts.length === 0) return { observed: null, failures };
  const file = join(dirname(SYSTEM_FILE), `.servers-${process.pid}.ts`);
  write({ ...guess, start: null }, host, file);
  try {
    const { databases } = partsOf(await loadSystem(`./${file}`, directory));
    const files = guess.envFiles.map((name) => readEnvFile(join(directory, name)));
    const variables = Object.assign({}, ...files, guess.env) as Guess['env'];
    for (const command of guess.startScripts.slice(0, MAX_REAL_STARTS)) {
      progress.status(`Starting '${command}' once, against temporary servers`);
      const started = await startForReal(command, databases, { directory, variables, port: guess.port });
      if ('command' in started) return { observed: started, failures: [] };
      // Two scripts mostly fail with the same error.
      const output = started.output.filter((line) => !failures.includes(line));
      failures.push(`On the real machine, ${started.problem}.`, ...output);
    }
  } catch (error) {
    // Other platforms run no command of the project, and keep to the guess.
    if (error instanceof NoViewError && process.platform === 'linux')
      throw new CommandError('system', error.message, { cause: error });
    // The complete system fails in the same way, and its error names the file to correct.
    if (!(error instanceof CommandError || error instanceof ProgramError)) throw error;
  } finally {
    rmSync(resolve(directory, file));
  }
  return { observed: null, failures };
}

/** Overwrites a system file. Variables with secrets are appended to a local env file, which Git is told to ignore. */
export function write(guess: Guess, { directory }: SetupHost, file = SYSTEM_FILE): void {
  const { env, localEnv: variables } = withoutSecrets(guess.env, guess.secrets);
  const workload = guess.workload && withOrigin(guess.workload, `http://service:${guess.port}`);
  const credentials = credentialsIn(workload);
  const localEnv = { ...variables, ...credentials };
  const folder = dirname(SYSTEM_FILE);
  const hasLocal = Object.keys(localEnv).length > 0;
  if (hasLocal) {
    const ignoreFile = resolve(directory, folder, '.gitignore');
    const ignored = readProjectFile(ignoreFile) ?? '';
    if (!ignored.split('\n').includes(LOCAL_ENV_FILE))
      writeFileWhole(ignoreFile, `${LOCAL_ENV_FILE}\n${ignored}`);
    const path = resolve(directory, folder, LOCAL_ENV_FILE);
    writeFileWhole(path, envFileText(localEnv, readProjectFile(path) ?? ''), 'private');
  }
  const envFiles = [...guess.envFiles, ...(hasLocal ? [join(folder, LOCAL_ENV_FILE)] : [])];
  writeFileWhole(
    resolve(directory, file),
    systemText({ ...guess, env, envFiles, ...(workload && { workload }) }, credentials),
  );
}

/** Loads the system and starts its service. If `guess` has written it with another port, that is corrected. An error omits the `shown` lines. */
async function startSimulated(
  host: SetupHost,
  guess: Guess | null,
  shown: readonly string[] = [],
): Promise<ServiceSetup> {
  const load = (): Promise<LoadedSystem> =>
    loadSystem(`./${SYSTEM_FILE}`, host.directory).catch((error: unknown) => {
      throw error instanceof CommandError ? error.withNote(CORRECT_IT) : error;
    });
  const loaded = await load();
  const start = await startOnce(loaded.system);
  if (start.port === null)
    throw new CommandError('system', `the service does not start: ${start.problem}`, {
      notes: [...start.log.map((line) => `  ${line}`).filter((line) => !shown.includes(line)), CORRECT_IT],
    });
  const { port } = start;
  if (guess === null || guess.port === port) return { systemFile: SYSTEM_FILE, loaded, port, guess };
  write({ ...guess, port }, host);
  return { systemFile: SYSTEM_FILE, loaded: await load(), port, guess };
}

function announced(setup: ServiceSetup, { progress }: SetupHost): ServiceSetup {
  progress.notes([`The service starts in the simulation, and listens on port ${setup.port}.`]);
  return setup;
}

function described(guess: Guess, wasObserved: boolean): readonly string[] {
  const { start, envFiles, env, servers, schema, migrate, missing, workflow, workload } = guess;
  const login = workload?.client.login;
  const rows = [
    ['start', `${start ?? ''}${wasObserved ? '' : ' (a guess: it was not seen to start for real)'}`],
    ['servers', servers.map((role) => SERVER_NAMES[role]).join(', ')],
    ['tables', [...schema, migrate ?? []].flat().join(', ')],
    ['CI job', workflow ?? ''],
    ['env files', envFiles.join(', ')],
    ['overrides', Object.keys(env).join(', ')],
    ['login', login === undefined ? '' : `${login.method} ${login.url}`],
    ['requests', workload === undefined ? '' : formatCount(workload.requests.length, 'route')],
    ...missing.map((sentence) => ['missing', sentence]),
  ];
  return [
    `Wrote ${SYSTEM_FILE} with these settings:`,
    ...rows.filter(([, value]) => value !== '').map(([name = '', value]) => `  ${name.padEnd(9)}  ${value}`),
  ];
}
