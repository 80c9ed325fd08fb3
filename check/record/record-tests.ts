import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import type { HasTestServer } from '../../programs/databases/shared/contents/test-server.ts';
import { inheritedEnv, runInSandbox } from '../../programs/databases/shared/migration/run-migration.ts';
import type {
  SandboxLaunch,
  SandboxResult,
  Sandbox,
} from '../../programs/databases/shared/migration/sandbox.ts';
import { ProgramError } from '../../programs/runtime/program-error.ts';
import type { ProgramCall } from '../../programs/runtime/program.ts';
import { formatCount, shellQuote } from '../../reports/index.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { realStartOf, variablesOf } from './real-service.ts';
import { ignoreFolderOf, readTestRecording, recordingPathOf, writeTestRecording } from './recording-file.ts';
import type { RecordedRequest, TestRecording } from './test-recording.ts';
import { inTestSandbox } from './test-sandbox.ts';

const TIMEOUT_MS = 30 * 60_000;
const START_TIMEOUT_MS = 5 * 60_000;
const MAX_LOG_CHARS = 10_000_000;
const STACK_FRAME = /^\s+at /;

/** Tests must not wait for input, and tools must not look for updates. */
const UNATTENDED = { CI: 'true', npm_config_update_notifier: 'false' };

type RunOptions = Pick<SandboxLaunch, 'env' | 'timeoutMs' | 'onOutput'> & { readonly signal: AbortSignal };

/**
 * Runs a test command with temporary servers for the system's databases, and records the requests that it makes. If the tests expect a
 * running service, starts the system's first program. Writes the recording beside the system.
 *
 * @throws {CommandError} if no request was recorded
 */
export async function recordTests(
  command: readonly string[],
  loaded: LoadedSystem,
  host: Pick<Host, 'directory' | 'onInterrupt' | 'progress'>,
): Promise<TestRecording> {
  const { directory } = host;
  const path = recordingPathOf(resolve(directory, loaded.path));
  const logPath = join(dirname(path), 'output.log');
  const { service, databases } = partsOf(loaded);
  const variables = service === undefined ? {} : variablesOf(service);
  // Test runners set NODE_ENV only if it is unset.
  const forTests = Object.fromEntries(Object.entries(variables).filter(([name]) => name !== 'NODE_ENV'));
  // One word is a line for the shell.
  const line = command.length === 1 ? command.join('') : command.map(shellQuote).join(' ');
  const interrupt = new AbortController();
  const stopListening = host.onInterrupt(() => interrupt.abort());
  let log = '';
  const onOutput = (text: string): void => void (log = log.length < MAX_LOG_CHARS ? log + text : log);

  host.progress.notes([`Recording ${line}`]);
  try {
    return await inTestSandbox(
      databases,
      { directory, variables },
      async ({ sandbox, env, collector, empty }) => {
        const options = (own: object): RunOptions => ({
          env: { ...inheritedEnv(), ...UNATTENDED, ...own, ...env },
          timeoutMs: TIMEOUT_MS,
          onOutput,
          signal: interrupt.signal,
        });
        const runTests = (): Promise<SandboxResult> =>
          runInSandbox(
            { kind: 'command', command: line, cwd: directory, env: {} },
            sandbox,
            options(forTests),
          );

        let outcome = service !== undefined && neededService(path, command) ? null : await runTests();
        const foundNoServer = (await collector.requests()).length === 0 && sandbox.ports().refused.length > 0;
        const startedService =
          service !== undefined && !interrupt.signal.aborted && (outcome === null || foundNoServer);
        if (startedService) {
          host.progress.notes([`The tests expect a running service: starting ${service.entry}`]);
          log = '';
          outcome = await withService(service, sandbox, options(variables), runTests);
        }
        if (outcome === null || interrupt.signal.aborted)
          throw new CommandError('interrupted', 'Interrupted while recording.');

        const requests = await collector.requests();
        const notes = notesOn(requests, sandbox.ports().refused);
        ignoreFolderOf(logPath);
        writeFileWhole(logPath, stripVTControlCharacters(log));
        if (requests.length === 0)
          throw new CommandError(
            'usage',
            `no HTTP request was recorded from '${line}' (${outcome.failure ?? 'exit code 0'})`,
            {
              notes: [
                ...notes,
                ...lastLines(outcome.output),
                `The whole output is in ${relative(directory, logPath)}.`,
              ],
            },
          );
        if (outcome.failure !== null)
          notes.unshift(
            `The tests failed (${outcome.failure}), so requests may be missing: see ${relative(directory, logPath)}.`,
          );
        for (const node of empty) notes.push(...offerSchema(node, requests, loaded.path, directory));
        const recording = { command, exitCode: outcome.exitCode, startedService, notes, requests };
        writeTestRecording(path, recording);
        host.progress.notes([
          `Recorded ${formatCount(requests.length, 'request')} in ${relative(directory, path)}`,
          ...notes,
        ]);
        return recording;
      },
    );
  } catch (error) {
    throw error instanceof ProgramError ? new CommandError('system', error.message, { cause: error }) : error;
  } finally {
    stopListening();
  }
}

function partsOf({ system }: LoadedSystem): {
  readonly service: ProgramCall | undefined;
  readonly databases: ReadonlyMap<string, HasTestServer>;
} {
  const nodes = system.build(system.generate(0), true).system.nodes.map(({ name, process }) => ({
    name,
    process: process as Partial<HasTestServer> & { readonly call?: ProgramCall },
  }));
  const databases = nodes.filter(({ process }) => process.testServer !== undefined);
  return {
    service: nodes.find(({ process }) => process.call !== undefined)?.process.call,
    databases: new Map(databases.map(({ name, process }) => [name, process as HasTestServer])),
  };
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

/** Runs the tests once the service listens, and then ends it. Null: interrupted before. */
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

function lastLines(output: string): readonly string[] {
  return (stripVTControlCharacters(output).match(/.*\S.*/g) ?? [])
    .filter((line) => !STACK_FRAME.test(line))
    .slice(-25)
    .map((line) => `  ${line}`);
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
      'began during an open transaction, whose rows are not recorded.',
    ),
    ...some(
      ({ before, after }) => before === null || after === null,
      'found a table locked, and no state is recorded for them.',
    ),
  ];
}

/** If the tables came from the tests or the service, writes their definition beside the system, unless there is one. */
function offerSchema(
  node: string,
  requests: readonly RecordedRequest[],
  system: string,
  directory: string,
): readonly string[] {
  const contents = requests.at(-1)?.after?.[node];
  const file = join(dirname(system), 'schema.sql');
  if (contents === undefined || Object.keys(contents.tables).length === 0 || contents.schema === '')
    return [];
  if (!existsSync(resolve(directory, file))) writeFileWhole(resolve(directory, file), contents.schema);
  return [
    `The node ${node} starts without tables. Unless the service creates them, give it schema: './schema.sql' (see ${file}).`,
  ];
}
