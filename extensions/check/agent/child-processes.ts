import childProcess from 'node:child_process';
import { basename, delimiter, dirname } from 'node:path';
import threads from 'node:worker_threads';
import { ADDRESS_IN_PARAMETER } from './launch/database-urls.ts';
import {
  OTHER_RUNTIMES,
  POSTGRES_PROGRAMS,
  SERVER_PROGRAMS,
  URL_PROGRAMS,
} from './launch/native-programs.ts';
import { redirectPostgresProgram } from './launch/postgres-programs.ts';
import { redirectLaunch } from './launch/redirect-launch.ts';
import type { Environment, Launch } from './launch/redirect-launch.ts';
import { DISPOSABLE_ADVICE } from './messages/messages.ts';
import type { Agent } from './agent.ts';
import { block } from './effects/block.ts';
import { WORKER_VARIABLE, refuse } from './hub-link.ts';
import { ISOLATED_VARIABLE } from './isolation.ts';
import type { NativeClients } from './native-clients.ts';
import { patch } from './patch.ts';

/** The options of the method that all asynchronous functions of `node:child_process` call. */
interface SpawnOptions {
  readonly file: string;
  readonly args: readonly string[];
  readonly envPairs?: readonly string[];
}

const PRISMA_ENGINE = /^(?:schema|migration|query)-engine/;
/** A shell searches these folders if `PATH` is not set. It must find the shims first even then. */
const DEFAULT_PATH =
  process.platform === 'win32' ? undefined : '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const HELP_OPTION = /^(?:--version|-V|--help|-\?)$/;

/**
 * Makes each child process and thread load the agent, redirects all other programs, and blocks the start of
 * programs during experiments.
 */
export class ChildProcesses {
  private readonly agent: Agent;
  private readonly native: NativeClients;

  constructor(agent: Agent, native: NativeClients) {
    this.agent = agent;
    this.native = native;
  }

  install(): void {
    patch<childProcess.ChildProcess>(
      childProcess.ChildProcess.prototype,
      'spawn',
      (child, [given], spawn) => {
        const options = given as SpawnOptions;
        const [name = '', ...rest] = options.args;
        const pairs = (options.envPairs ?? []).map((pair) => /^(.[^=]*)=(.*)$/s.exec(pair)?.slice(1) ?? []);
        const { args, env } = this.prepare(options.file, {
          args: rest,
          env: Object.fromEntries(pairs) as Environment,
        });
        const envPairs = Object.entries(env).map(([key, value]) => `${key}=${value}`);
        const result = spawn({ ...options, args: [name, ...args], envPairs });
        // Prisma also sends the schema, which may hold a URL, to the engine's input.
        if (PRISMA_ENGINE.test(basename(options.file)) && child.stdin !== null)
          patch(child.stdin, 'write', (_self, [chunk, ...more], write) =>
            write(this.native.redirectUrls(String(chunk)), ...more),
          );
        return result;
      },
    );
    const construct = (
      Worker: typeof threads.Worker,
      [file, options]: [string, threads.WorkerOptions?],
      subclass: typeof Worker,
    ): object => {
      const { isolation } = this.agent;
      const { env: given = isolation.divertsEffects ? process.env : undefined } = options ?? {};
      if (typeof given !== 'object') return Reflect.construct(Worker, [file, options], subclass) as object;
      const env = {
        ...this.withAgent(given),
        ...(isolation.divertsEffects && { [ISOLATED_VARIABLE]: isolation.layer }),
      };
      return Reflect.construct(Worker, [file, { ...options, env }], subclass) as object;
    };
    Reflect.set(threads, 'Worker', new Proxy(threads.Worker, { construct }));
    for (const name of ['spawnSync', 'execFileSync', 'execSync'])
      patch(childProcess, name, (_self, [file, ...rest], run) => {
        const given = (rest.find(Array.isArray) ?? []) as string[];
        const options =
          rest.find((arg) => typeof arg === 'object' && arg !== null && !Array.isArray(arg)) ?? {};
        const { env: own = process.env, shell = name === 'execSync' } =
          options as childProcess.SpawnSyncOptions;
        if (shell === false) {
          const { args, env } = this.prepare(String(file), { args: given.map(String), env: own });
          return run(file, args, { ...options, env });
        }
        const { args, env } = this.prepare('sh', { args: [[file, ...given].join(' ')], env: own });
        return run(args[0], { ...options, env });
      });
  }

  private withAgent(given: Environment): Environment {
    const { settings, identity } = this.agent;
    const env = { ...given };
    const preload = `--require ${JSON.stringify(settings.agentFile)}`;
    if (env['NODE_OPTIONS']?.includes(preload) !== true)
      env['NODE_OPTIONS'] = `${preload} ${env['NODE_OPTIONS'] ?? ''}`;
    if (identity.worker !== null) env[WORKER_VARIABLE] = identity.worker;
    // By default, nyc instruments the code without a source map, so findings would have no source lines.
    if (env['NYC_CONFIG'] !== undefined)
      env['NYC_CONFIG'] = env['NYC_CONFIG'].replace('"produceSourceMap":false', '"produceSourceMap":true');
    return env;
  }

  private prepare(file: string, launch: Launch): Launch {
    const { settings, isolation } = this.agent;
    const program = basename(file).replace(/\.exe$/, '');
    // Another program, such as sendmail or curl, could reach any server. A test runner may go on starting its workers.
    if (isolation.isCausedByExperiment || (isolation.isActive && file !== process.execPath))
      throw block(this.agent, `the start of ${program}`);
    const env = this.withAgent(launch.env);
    const folders = (env['PATH'] ?? DEFAULT_PATH)
      ?.split(delimiter)
      .filter((folder) => folder !== settings.shimFolder);
    if (folders !== undefined) env['PATH'] = [settings.shimFolder, ...folders].join(delimiter);
    const prepared = { args: launch.args, env };
    // A program that is named without a folder is found as its shim, which comes back here with the whole path.
    const isShimmed = dirname(file) === settings.shimFolder || (file === program && folders !== undefined);
    const client =
      isShimmed || launch.args.some((arg) => HELP_OPTION.test(arg))
        ? null
        : this.redirectClient(program, prepared);
    if (client !== null) return client;
    const isExempt = settings.isDisposable || file === process.execPath || SERVER_PROGRAMS.includes(program);
    return isExempt ? prepared : redirectLaunch(prepared, (target) => this.native.portFor(target));
  }

  /** Redirects a program that is known to use a database. Returns null for any other, and for one that may reach its server directly. */
  private redirectClient(program: string, launch: Launch): Launch | null {
    const { settings } = this.agent;
    const unlessDisposable = (reason: string): null => {
      if (settings.isDisposable) return null;
      throw refuse(settings, reason, DISPOSABLE_ADVICE);
    };
    const redirect = (text = ''): string => this.native.redirectUrls(String(text));
    if (OTHER_RUNTIMES.includes(program))
      return unlessDisposable(
        `the test command runs ${program}, whose connections cannot be redirected to a copy; run the tests with Node`,
      );
    if (POSTGRES_PROGRAMS.includes(program)) {
      const redirected = redirectPostgresProgram(launch, (target) => this.native.portFor(target));
      return redirected === null || launch.args.some((arg) => ADDRESS_IN_PARAMETER.test(arg))
        ? unlessDisposable(
            `${program} is given its server in a form that cannot be redirected to a copy; use -h and -p, or a URL with a host`,
          )
        : { ...redirected, args: redirected.args.map((arg) => redirect(arg)) };
    }
    if (!URL_PROGRAMS.includes(program) && !PRISMA_ENGINE.test(program)) return null;
    const readsEnvironment = PRISMA_ENGINE.test(program) || ['dbmate', 'goose'].includes(program);
    const texts = [...launch.args, ...(readsEnvironment ? Object.values(launch.env) : [])];
    if (texts.every((text = '') => redirect(text) === String(text)))
      return unlessDisposable(
        `the test command runs ${program} without a database URL, so it cannot be redirected to a copy; run that step first, and leave it out of the test command`,
      );
    const variables = Object.entries(launch.env).map(([name, value]) => [name, redirect(value)] as const);
    return { args: launch.args.map((arg) => redirect(arg)), env: Object.fromEntries(variables) };
  }
}
