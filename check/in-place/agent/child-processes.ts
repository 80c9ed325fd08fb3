import childProcess from 'node:child_process';
import { basename, delimiter, dirname } from 'node:path';
import type { Address } from '../messages/messages.ts';
import { OTHER_RUNTIMES, POSTGRES_PROGRAMS, URL_PROGRAMS } from '../messages/native-programs.ts';
import type { Agent } from './agent.ts';
import { contexts } from './context.ts';
import { WORKER_VARIABLE, refuse } from './hub-link.ts';
import type { NativeClients } from './native-clients.ts';
import { patch } from './patch.ts';
import threads from 'node:worker_threads';

type Environment = Record<string, string | undefined>;

/** A program that is about to be started. */
interface Launch {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Environment;
}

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
 * Makes each child process and thread load the agent, redirects native database clients, and blocks the start of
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
        const { args, env } = this.prepare({
          file: options.file,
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
      const { env } = options ?? {};
      return Reflect.construct(
        Worker,
        [file, typeof env === 'object' ? { ...options, env: this.withAgent(env) } : options],
        subclass,
      ) as object;
    };
    Reflect.set(threads, 'Worker', new Proxy(threads.Worker, { construct }));
    for (const name of ['spawnSync', 'execFileSync', 'execSync'])
      patch(childProcess, name, (_self, [file, ...rest], run) => {
        const given = (rest.find(Array.isArray) ?? []) as string[];
        const options =
          rest.find((arg) => typeof arg === 'object' && arg !== null && !Array.isArray(arg)) ?? {};
        const { env: own = process.env, shell = name === 'execSync' } =
          options as childProcess.SpawnSyncOptions;
        const { args, env } = this.prepare({
          file: shell === false ? String(file) : 'sh',
          args: given,
          env: own,
        });
        return run(file, ...(name === 'execSync' ? [] : [args]), { ...options, env });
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

  private prepare(launch: Launch): Launch {
    const { settings, isolation, hub } = this.agent;
    const program = basename(launch.file).replace(/\.exe$/, '');
    // Another program, such as sendmail or curl, could reach any server. A test runner may go on starting its workers.
    if (contexts.getStore()?.isCopy === true || (isolation.isActive && launch.file !== process.execPath)) {
      void hub.call('blocked', `the start of ${program}`);
      throw new Error(`Lockstep blocks the start of ${program} during experiments`);
    }
    const env = this.withAgent(launch.env);
    const folders = (env['PATH'] ?? DEFAULT_PATH)
      ?.split(delimiter)
      .filter((folder) => folder !== settings.shimFolder);
    if (folders !== undefined) env['PATH'] = [settings.shimFolder, ...folders].join(delimiter);
    const prepared = { ...launch, env };
    // A program that is named without a folder is found as its shim, which comes back here with the whole path.
    const isShimmed =
      dirname(launch.file) === settings.shimFolder || (launch.file === program && folders !== undefined);
    if (isShimmed || launch.args.some((arg) => HELP_OPTION.test(arg))) return prepared;
    if (OTHER_RUNTIMES.includes(program))
      throw refuse(
        settings,
        `the test command runs ${program}, whose connections cannot be redirected to a copy; run the tests with Node`,
      );
    if (POSTGRES_PROGRAMS.includes(program)) return this.redirectPostgres(prepared);
    if (!URL_PROGRAMS.includes(program) && !PRISMA_ENGINE.test(program)) return prepared;
    const redirected = this.redirectUrls(prepared);
    const readsEnvironment = PRISMA_ENGINE.test(program) || ['dbmate', 'goose'].includes(program);
    const addressed = ({ args, env: variables }: Launch): string =>
      JSON.stringify([args, readsEnvironment && variables]);
    if (addressed(redirected) !== addressed(prepared)) return redirected;
    throw refuse(
      settings,
      `the test command runs ${program} without a database URL, so it cannot be redirected to a copy; run that step first, and leave it out of the test command`,
    );
  }

  private redirectUrls({ file, args, env }: Launch): Launch {
    const redirect = (text = ''): string => this.native.redirectUrls(text);
    const variables = Object.entries(env).map(([name, value]) => [name, redirect(value)] as const);
    return { file, args: args.map((arg) => redirect(arg)), env: Object.fromEntries(variables) };
  }

  /**
   * Points a PostgreSQL client program to the hub. The options `-h` and `-p` become environment variables, so an
   * address in a URL still takes precedence.
   */
  private redirectPostgres({ file, args: given, env }: Launch): Launch {
    const server = { host: env['PGHOSTADDR'] ?? env['PGHOST'] ?? '', port: env['PGPORT'] ?? '5432' };
    const args: string[] = [];
    for (let at = 0; at < given.length; at += 1) {
      const arg = given[at] ?? '';
      const [, short, long, value] = /^(?:-([hp])|--(host|port)(?:=|$))(.*)$/.exec(arg) ?? [];
      if (value === undefined) args.push(arg);
      else
        server[(short ?? long)?.startsWith('h') === true ? 'host' : 'port'] =
          value || (given[(at += 1)] ?? '');
    }
    const hidesAddress = (arg: string): boolean =>
      /^(?:-d|--dbname=)?(?:\w+=\S*\s+)*(?:host|hostaddr|port|service)=|^-[a-z]+[hp]$/i.test(arg);
    if (env['PGSERVICE'] !== undefined || args.some(hidesAddress))
      throw refuse(
        this.agent.settings,
        `${basename(file)} is given its server in a form that cannot be redirected to a copy; use -h and -p, or a URL`,
      );
    const { host, port } = server;
    const address: Address = host.startsWith('/')
      ? { path: `${host}/.s.PGSQL.${port}` }
      : { host: host || 'localhost', port: Number(port) };
    const redirected = {
      PGHOST: '127.0.0.1',
      PGHOSTADDR: '127.0.0.1',
      PGPORT: String(this.native.portFor({ kind: 'postgres', address })),
    };
    return { file, args: args.map((arg) => this.native.redirectUrls(arg)), env: { ...env, ...redirected } };
  }
}
