import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { relativePath } from '../../../reports/paths.ts';
import { ProgramError } from '../../programs/api/project.ts';
import type { ProgramCall } from '../../programs/api/project.ts';
import { explainViewErrors, inheritedEnv, runInSandbox } from '../../programs/api/sandbox.ts';
import type { Sandbox, SandboxLaunch, SandboxResult } from '../../programs/api/sandbox.ts';
import { formatCount } from '../../../reports/index.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { envFilesOf, partsOf, realStartOf, variablesOf } from './real-service.ts';
import { commandLine, lastLines, lineByLine } from './command-output.ts';
import { FRESH_TASKS } from './fresh-tasks.ts';
import { expectCurrentBuild } from './stale-build.ts';
import { variablesSetByTests } from './test-variables.ts';
import type { Variables } from '../project/env-file.ts';
import { hidingPlaceholders } from '../project/placeholders.ts';
import { ignoreFolderOf, readTestRecording, recordingPathOf, writeTestRecording } from './recording-file.ts';
import type { RecordedRequest, TestRecording } from './test-recording.ts';
import { UNATTENDED, inTestSandbox } from './test-sandbox.ts';
import { knownSecrets, maskText } from '../../../platform/secrets/secrets.ts';

const TIMEOUT_MS = 30 * 60_000;
const START_TIMEOUT_MS = 5 * 60_000;
const MAX_LOG_CHARS = 10_000_000;
/** Tests that have made requests, and are then idle for this long, have ended without closing a connection. */
const MAX_IDLE_MS = 30_000;
/** The same, if their output ends like the summary of a test runner. */
const MAX_IDLE_AFTER_SUMMARY_MS = 3000;
const SUMMARY =
  /did not exit|^Ran all test suites|^\s*\d+ passing\b|^\s*Duration\s+[\d.]+m?s|\bduration_ms [\d.]+\s*$/m;
const SUMMARY_CHARS = 600;
/** Matches the errors of PostgreSQL and MariaDB for a table that is missing. */
const NO_TABLE = /relation \\?"[^"\n]+" does not exist|Table '[^'\n]+' doesn't exist/;

type RunOptions = Pick<SandboxLaunch, 'env' | 'timeoutMs' | 'onOutput'> & { readonly signal: AbortSignal };

/**
 * Runs a test command with temporary servers for the system's databases, and records the requests that it
 * makes. If the tests expect a running service, starts the system's first program. Writes the recording
 * beside the system. The tests get the system's variables, except for those named in `withheld`. `isSetup` says
 * that the system is only a guess.
 *
 * The tests may run more than once. If they record nothing and a connection was refused, they run again in
 * the same sandbox, with the service. If placeholders among the variables are `hiding` values of the tests'
 * own env files, the function calls itself with those names withheld, on new servers.
 *
 * @throws {CommandError} if no request was recorded, or if the tests of a set-up have failed for lack of tables
 */
export async function recordTests(
  command: readonly string[],
  loaded: LoadedSystem,
  host: Pick<Host, 'directory' | 'onInterrupt' | 'progress'>,
  {
    withheld = [],
    isSetup = false,
  }: { readonly withheld?: readonly string[]; readonly isSetup?: boolean } = {},
): Promise<TestRecording> {
  const { directory } = host;
  const path = recordingPathOf(resolve(directory, loaded.path));
  const logPath = join(dirname(path), 'output.log');
  const { service, databases } = partsOf(loaded);
  const variables = service === undefined ? {} : variablesOf(service);
  // Test runners set NODE_ENV only if it is unset.
  const forTests = Object.fromEntries(
    Object.entries(variables).filter(([name]) => name !== 'NODE_ENV' && !withheld.includes(name)),
  );
  const line = commandLine(command);
  const interrupt = new AbortController();
  const stopListening = host.onInterrupt(() => interrupt.abort());
  let log = '';
  const show = lineByLine((each) => host.progress.status(each));
  /** The output during a request waits for its end, because it may have the request's credentials. */
  let held = '';

  host.progress.notes([`Recording ${line}`]);
  try {
    const result = await inTestSandbox<TestRecording | { readonly hiding: readonly string[] }>(
      databases,
      { directory, variables },
      async ({ sandbox, env, collector, envFiles, filesRead, empty }) => {
        const onOutput = (text: string): void => {
          if (log.length < MAX_LOG_CHARS) log += text;
          if (held.length < MAX_LOG_CHARS) held += text;
          if (collector.isBusy) return;
          show(held);
          held = '';
        };
        const options = (own: object): RunOptions => ({
          env: { ...inheritedEnv(), ...UNATTENDED, ...FRESH_TASKS, ...own, ...env },
          timeoutMs: TIMEOUT_MS,
          onOutput,
          signal: interrupt.signal,
        });
        const hasSummary = (): boolean => SUMMARY.test(stripVTControlCharacters(log.slice(-SUMMARY_CHARS)));
        const maxIdleMs = (): number => {
          // A later command of the script may still make the first request.
          if (!collector.hasRequests) return hasSummary() ? MAX_IDLE_MS : Infinity;
          return hasSummary() ? MAX_IDLE_AFTER_SUMMARY_MS : MAX_IDLE_MS;
        };
        collector.onReport = () => sandbox.touch();
        const runTests = (): Promise<SandboxResult> =>
          runInSandbox({ kind: 'command', command: line, cwd: directory, env: {} }, sandbox, {
            ...options(forTests),
            maxIdleMs,
          });

        // Null means that the tests have not run: they need the service, or its start was interrupted.
        let outcome = service !== undefined && neededService(path, command) ? null : await runTests();
        const foundNoServer = (await collector.requests()).length === 0 && sandbox.ports().refused.length > 0;
        const startedService =
          service !== undefined && !interrupt.signal.aborted && (outcome === null || foundNoServer);
        if (startedService) {
          host.progress.notes([`The tests expect a running service: starting ${service.entry}`]);
          log = '';
          outcome = await withService(service, sandbox, options(variables), runTests);
        }
        const requests = await collector.requests();
        show(held);
        const notes = notesOn(requests, sandbox.ports().refused);
        if (outcome !== null && outcome.failure !== null)
          notes.push(...explainViewErrors(log).map((text) => `Note that ${text}.`));
        const [lossNote] = collector.losses.map(
          (first, _, { length }) => `the recording lacks ${formatCount(length, 'request')}, such as ${first}`,
        );
        ignoreFolderOf(logPath);
        for (const file of envFiles()) knownSecrets().addFile(file);
        writeFileWhole(logPath, maskText(stripVTControlCharacters(log)), 'private');
        const isInterrupted = interrupt.signal.aborted;
        // An interrupted recording does not replace a complete one.
        if (outcome === null || (isInterrupted && (requests.length === 0 || existsSync(path))))
          throw new CommandError('interrupted', 'Interrupted while recording.');
        // The developer's own .env may hold real secrets, so it counts only if the tests fail without it.
        const hasFailed = outcome.failure !== null;
        const files = envFiles().filter((file) => hasFailed || basename(file) !== '.env');
        const hiding =
          service === undefined || startedService
            ? []
            : hidingPlaceholders(forTests, envFilesOf(service), files);
        if (hiding.length > 0 && !isInterrupted) return { hiding };
        const bare = empty.find((node) =>
          requests.every(({ after }) => Object.keys(after?.[node]?.tables ?? {}).length === 0),
        );
        const [noTable] = (hasFailed && NO_TABLE.exec(stripVTControlCharacters(log))) || [];
        if (bare !== undefined && noTable !== undefined && !isInterrupted) {
          const cause = `temporary database began empty, and the tests failed with: ${noTable}`;
          if (isSetup)
            throw new CommandError('usage', `the ${cause}`, {
              notes: [
                'Put the SQL that creates the tables into schema.sql, or add a script "migrate" to package.json. Then run the command again.',
                `The whole output is in ${relativePath(directory, logPath)}.`,
              ],
            });
          notes.push(`The ${cause}. Give the node ${bare} the option schema or migrate.`);
        }
        if (requests.length === 0)
          throw new CommandError(
            'usage',
            `no HTTP request was recorded from '${line}' (${outcome.wasIdle ? 'ended once it was idle' : (outcome.failure ?? 'exit code 0')})`,
            {
              notes: [
                ...notes.concat(lossNote ?? []),
                ...lastLines(outcome.output),
                `The whole output is in ${relativePath(directory, logPath)}.`,
              ],
            },
          );
        const builder = startedService ? `${service.entry}' or '${line}` : line;
        expectCurrentBuild({ command: builder, modules: sandbox.view.rebuiltModules() }, loaded, directory);
        if (outcome.failure !== null)
          notes.unshift(
            `The tests failed (${outcome.failure}), so requests may be missing: see ${relativePath(directory, logPath)}.`,
          );
        if (outcome.wasIdle) notes.push('The tests did not exit, and were ended once they were idle.');
        const ofTests = variablesSetByTests(
          collector.variables,
          options(forTests).env as Variables,
          variables,
        );
        const untestedRoutes = collector.untested.names;
        const recording = {
          command,
          exitCode: outcome.exitCode,
          startedService,
          variables: ofTests,
          filesRead: filesRead(),
          ...(lossNote !== undefined && { cutShort: lossNote }),
          ...(untestedRoutes.length > 0 && { untestedRoutes }),
          notes,
          requests,
        };
        writeTestRecording(path, recording);
        if (isInterrupted)
          throw new CommandError('interrupted', 'Interrupted while recording.', {
            notes: [
              `The ${formatCount(requests.length, 'request')} so far can be checked with: lockstep check`,
            ],
          });
        host.progress.notes([
          `Recorded ${formatCount(requests.length, 'request')} in ${relativePath(directory, path)}`,
          ...notes,
        ]);
        return recording;
      },
    );
    if (!('hiding' in result)) return result;
    host.progress.notes([
      `The tests load their own ${result.hiding.join(', ')}, so they run again without the example's values.`,
    ]);
    return await recordTests(command, loaded, host, {
      withheld: [...withheld, ...result.hiding],
      isSetup,
    });
  } catch (error) {
    throw error instanceof ProgramError ? new CommandError('system', error.message, { cause: error }) : error;
  } finally {
    stopListening();
  }
}

/** Whether the last recording shows that this command expects a running service. */
function neededService(path: string, command: readonly string[]): boolean {
  try {
    const last = readTestRecording(path);
    return last.startedService && last.command.join('\0') === command.join('\0');
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}

/**
 * Starts the service, runs the tests once it listens, and then ends it. Returns null if it was interrupted
 * before the tests.
 */
async function withService(
  service: ProgramCall,
  sandbox: Sandbox,
  options: RunOptions,
  runTests: () => Promise<SandboxResult>,
): Promise<SandboxResult | null> {
  const stop = new AbortController();
  const known = sandbox.ports().listening.length;
  const running = runInSandbox(await realStartOf(service), sandbox, { ...options, signal: stop.signal });
  try {
    for (let waited = 0; sandbox.ports().listening.length === known; waited += 200) {
      if (options.signal.aborted) return null;
      if (waited > START_TIMEOUT_MS) stop.abort();
      const ended = await Promise.race([running, sleep(200)]);
      if (ended === undefined) continue;
      const cause = stop.signal.aborted
        ? 'within 5 minutes'
        : `before it ended (${ended.failure ?? 'exit code 0'})`;
      throw new CommandError('system', `'${service.entry}' did not listen on a port ${cause}`, {
        notes: lastLines(ended.output),
      });
    }
    return await runTests();
  } finally {
    stop.abort();
    await running;
  }
}

function notesOn(requests: readonly RecordedRequest[], refused: readonly number[]): string[] {
  const some = (matches: (request: RecordedRequest) => boolean, text: string): readonly string[] => {
    const { length } = requests.filter(matches);
    return length === 0 ? [] : [`${formatCount(length, 'request')} ${text}`];
  };
  return [
    ...(refused.length === 0
      ? []
      : [
          `Connections to port ${refused.join(', ')} were refused: tests reach only their own servers and the system's databases.`,
        ]),
    ...some(
      ({ overlaps }) => overlaps,
      'overlapped with others. If test files run in parallel, use one worker.',
    ),
    ...some(
      ({ inTransaction }) => inTransaction,
      'began while several transactions were open, whose rows are not recorded.',
    ),
    ...some(
      ({ before, after }) => before === null || after === null,
      'found a table locked, and no state is recorded for them.',
    ),
  ];
}
