import { channel } from 'node:diagnostics_channel';
import { createHash, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { basename, delimiter, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { explainViewErrors } from '../../../view/no-view-error.ts';
import { openView } from '../../../view/open-view.ts';
import { REAL_FILES_WARNING } from '../../../view/view.ts';
import type { View } from '../../../view/view.ts';
import { openCompanions } from './companion-servers.ts';
import { openGateway } from './gateway.ts';
import type { Migration } from './migration.ts';
import type { RunningStatements } from './running-statements.ts';
import { Sandbox } from './sandbox.ts';
import type { SandboxLaunch, SandboxResult } from './sandbox.ts';
import { scriptLaunch } from './script.ts';
import { ancestorsOf } from '../../../../../reports/paths.ts';

/** A temporary database server that a migration connects to. */
export interface MigrationTarget {
  /** A temporary folder that is removed with the server. */
  readonly folder: string;
  readonly statements: RunningStatements;
  /** Returns the conventional environment variables for a server on the given port of 127.0.0.1. */
  variables(port: number): Readonly<Record<string, string>>;
  /** Connects a client to the server. Calls `onRequest` with each request before the server receives it. */
  accept(client: Socket, onRequest: (bytes: Buffer) => void): void;
  /** Called when all clients are gone. Returns whether the database has any table or other object. */
  finish(): Promise<boolean>;
}

/** Gets the output of each migration as it comes. */
export const MIGRATION_OUTPUT = channel('lockstep:migration-output');

const TIMEOUT_MS = 600_000;
/** A migration that has sent statements, and has then been idle for this long, has forgotten to close a connection. */
const MAX_IDLE_MS = 20_000;

const CONCURRENT =
  'ran statements on several connections at once, so its rows can differ in the next process, and a run may not replay. ' +
  "Give it a pool of one connection and run it as { command, env: { UV_THREADPOOL_SIZE: '1' } }, or dump its result once and use 'schema'";

/** Variables of Lockstep's own process that would send a command elsewhere, or make it wait for a password or TLS. */
const CONNECTION_VARIABLES = /^(?:PG(?:HOSTADDR|SERVICE|SSLMODE|REQUIRESSL|CHANNELBINDING)|MYSQL_UNIX_PORT)$/;

/**
 * Runs a migration in a throwaway view, where it can only connect to `target` and its companions. For a command, returns a
 * digest of its requests, which changes with its migration files wherever they are. For a script, whose code
 * already has a digest, returns ''.
 *
 * @throws {ProgramError} with its output, if it fails or leaves the database empty
 */
export async function runMigration(migration: Migration, target: MigrationTarget): Promise<string> {
  const folder = mkdtempSync(join(target.folder, 'm'));
  let view: View | undefined;
  try {
    view = await openView({
      folder,
      directory: migration.kind === 'command' ? migration.cwd : dirname(migration.file),
    });
    if (!view.isThrowaway) process.emitWarning(REAL_FILES_WARNING);
    return await runInView(migration, target, view, folder);
  } finally {
    await view?.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runInView(
  migration: Migration,
  target: MigrationTarget,
  view: View,
  folder: string,
): Promise<string> {
  const requests: string[] = [];
  const gateway = await openGateway(view, folder, (client) =>
    target.accept(client, (bytes) => {
      requests.push(createHash('sha256').update(bytes).digest('base64'));
      sandbox.tick();
      sandbox.touch();
    }),
  );
  const companions = await openCompanions(view, folder);
  const sandbox = new Sandbox(view, folder, gateway);
  sandbox.route(companions.routes);
  const env = { ...inheritedEnv(), ...target.variables(gateway.port) };
  const [name, position] =
    migration.kind === 'script'
      ? ['the migration', { file: migration.file }]
      : [`the migration '${migration.command}'`, null];
  try {
    const { failure, output } = await runInSandbox(migration, sandbox, {
      env,
      timeoutMs: TIMEOUT_MS,
      maxIdleMs: () => (requests.length > 0 && !target.statements.isRunning ? MAX_IDLE_MS : Infinity),
      onOutput: (text) => MIGRATION_OUTPUT.publish(text),
    }).finally(() => gateway.close());
    const hasObjects = await target.finish();
    const shown = output === '' ? '' : `\n${stripVTControlCharacters(output)}`;
    if (failure !== null)
      throw new ProgramError(`${name} fails: ${failure}${hintFor(output, sandbox)}${shown}`, position);
    if (!hasObjects) {
      const cause = requests.length === 0 ? 'it sent no statement to the database' : 'it created no table';
      const message = `${name} leaves the database empty: ${cause}${shown}`;
      // A script may be there only to change settings.
      if (migration.kind === 'command' || requests.length === 0) throw new ProgramError(message, position);
      process.emitWarning(message);
    }
    if (target.statements.wereConcurrent) process.emitWarning(`${name} ${CONCURRENT}`);
    if (migration.kind === 'script') return '';
    // Sorted, since the connections of a pool send in any order.
    return createHash('sha256').update(requests.sort().join()).digest('hex').slice(0, 16);
  } finally {
    companions.close();
    sandbox.close();
  }
}

/**
 * Returns the environment that sandboxed processes inherit: Lockstep's own, without the variables that affect
 * database connections.
 */
export function inheritedEnv(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !CONNECTION_VARIABLES.test(name)));
}

/** Runs a migration in the sandbox: a shell command in the way that npm runs scripts, or a bundled script. */
export async function runInSandbox(
  migration: Migration,
  sandbox: Sandbox,
  { env, ...options }: Pick<SandboxLaunch, 'env' | 'timeoutMs' | 'onOutput' | 'maxIdleMs' | 'signal'>,
): Promise<SandboxResult> {
  if (migration.kind === 'command') {
    const { command, cwd } = migration;
    const all = { ...env, TZ: 'UTC', ...migration.env } as NodeJS.ProcessEnv;
    const PATH = [
      ...ancestorsOf(cwd).map((each) => join(each, 'node_modules/.bin')),
      dirname(process.execPath),
      all['PATH'],
    ].join(delimiter);
    return sandbox.run({
      argv: ['/bin/sh', '-c', command],
      cwd,
      env: { ...all, PATH },
      ...options,
    });
  }
  const { file, code } = migration;
  // The bundle is written next to the script, so that it finds the script's packages.
  const bundle = join(dirname(file), `.${basename(file)}.${randomBytes(6).toString('hex')}.mjs`);
  const remove = await sandbox.view.writeFile(bundle, code);
  try {
    const launch = { ...scriptLaunch(bundle, sandbox.folder), cwd: process.cwd(), ...options };
    const outcome = await sandbox.run({ ...launch, env: { ...env, TZ: 'UTC' } });
    return { ...outcome, output: outcome.output.replaceAll(bundle, file) };
  } finally {
    remove();
  }
}

function hintFor(output: string, sandbox: Sandbox): string {
  if (/\b(?:SSL|TLS|secure connection)\b/i.test(output))
    return '. The temporary database has no TLS: switch that off with migrate: { command, env }';
  if (/\b(?:connect|socket): permission denied/i.test(output))
    return ". A statically linked tool reaches only the address in DATABASE_URL, never a Unix socket, and only on Linux 6.7 or newer with Landlock. Otherwise, name its SQL files with 'schema'";
  const [explanation] = explainViewErrors(output);
  if (explanation !== undefined) return `. Note that ${explanation}`;
  const port = sandbox.refusedPort;
  return port !== 0 && /ECONNREFUSED|refused/i.test(output)
    ? `. It can only reach the temporary database, and tried port ${port}`
    : '';
}
