import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { ADDRESS_IN_PARAMETER, redirectAddresses, withDirectConnections } from './launch/database-urls.ts';
import { encodeFrame } from './messages/frames.ts';
import type { Greeting, PortTarget } from './messages/messages.ts';
import type { Agent } from './agent.ts';
import { refuse } from './hub-link.ts';
import { patch } from './patch.ts';

/**
 * A script that sends its standard input to the hub and prints the response. It runs in a child process, because its
 * callers must block.
 */
const HUB_REQUEST_SCRIPT = `const hub = require('node:net').connect(process.argv[1], '127.0.0.1');
hub.write(require('node:fs').readFileSync(0));
hub.pipe(process.stdout);`;

const UNSUPPORTED_ADDONS: readonly (readonly [RegExp, string])[] = [
  [/sqlite|libsql/i, 'SQLite'],
  [/[\\/]libpq[\\/]/, 'pg-native'],
  [/[\\/](?:oracledb|duckdb|msnodesqlv8|couchbase)[\\/]/, 'a native database driver'],
];
const PACKAGE_MANAGER = /\b(?:p?np[mx]|yarn|corepack)(?:-cli)?(?:\.[cm]?js)?$/;
const PRISMA_DATASOURCE = /datasource\s+\w+\s*\{[^}]*?provider\s*=\s*"(\w+)"/;
const PRISMA_PROVIDERS = ['postgresql', 'postgres', 'mysql', 'mongodb'];

/** The original `spawnSync`, saved before the agent patches it. */
const unpatchedSpawnSync = spawnSync;

/**
 * Redirects clients that open their sockets outside JavaScript to the copies, by replacing the addresses in their URLs.
 */
export class NativeClients {
  private readonly agent: Agent;
  /** The ports of the hub, by target. */
  private readonly ports = new Map<string, number>();

  constructor(agent: Agent) {
    this.agent = agent;
  }

  install(): void {
    this.refuseBuiltInSqlite();
    patch(process, 'dlopen', (_self, args, load) => {
      const [module, file] = args as [{ exports: Record<string, unknown> }, string];
      const unsupported = UNSUPPORTED_ADDONS.find(([pattern]) =>
        pattern.test(file.replace(/.*node_modules/, '')),
      )?.[1];
      if (unsupported !== undefined)
        throw refuse(
          this.agent.settings,
          `the tests load ${unsupported}, which cannot be redirected to a copy`,
        );
      load(...args);
      if (basename(file).includes('query_engine')) module.exports = this.redirectPrisma(module.exports);
    });
  }

  /** Returns a loopback port that leads to the copies of a server's databases. */
  portFor(target: PortTarget): number {
    const { settings, identity } = this.agent;
    const key = JSON.stringify(target);
    const greeting: Greeting = { purpose: 'port', token: settings.token, ...identity, target };
    const requestPort = (): unknown =>
      unpatchedSpawnSync(process.execPath, ['-e', HUB_REQUEST_SCRIPT, String(settings.hubPort)], {
        input: encodeFrame(greeting),
        env: {},
      }).stdout;
    const port = this.ports.get(key) ?? Number(String(requestPort()));
    if (!(port > 0)) throw refuse(settings, 'a native database client cannot be redirected to a copy');
    this.ports.set(key, port);
    return port;
  }

  /** Replaces the address in each database URL of a text. */
  redirectUrls(text: string): string {
    if (ADDRESS_IN_PARAMETER.test(text))
      throw refuse(
        this.agent.settings,
        'a native database client has the address of its server in a parameter of its URL, so it cannot be redirected to a copy',
      );
    return withDirectConnections(redirectAddresses(text, (target) => this.portFor(target)));
  }

  /**
   * Makes any use of `node:sqlite` stop the run, except in a package manager, which may keep its own data there. The
   * module's warning about being experimental is suppressed.
   */
  private refuseBuiltInSqlite(): void {
    const emitWarning = Reflect.get(process, 'emitWarning');
    process.emitWarning = () => undefined;
    const sqlite = process.getBuiltinModule?.('node:sqlite') as
      | { readonly DatabaseSync: { readonly prototype: object } }
      | undefined;
    process.emitWarning = emitWarning;
    if (sqlite === undefined || PACKAGE_MANAGER.test(process.argv[1] ?? '')) return;
    for (const name of ['exec', 'prepare'])
      patch(sqlite.DatabaseSync.prototype, name, () => {
        throw refuse(this.agent.settings, 'the tests use SQLite, which cannot be redirected to a copy');
      });
  }

  /**
   * Wraps Prisma's query engine, and redirects the URLs in its schema, its variables and its overrides. An engine with
   * a driver adapter opens no socket, so it is left unchanged.
   */
  private redirectPrisma(exports: Record<string, unknown>): Record<string, unknown> {
    const { QueryEngine } = exports;
    if (typeof QueryEngine !== 'function') return exports;
    const construct = (
      Engine: typeof QueryEngine,
      [options, logger, adapter, ...rest]: unknown[],
    ): object => {
      const given = JSON.stringify(options);
      const [, provider = ''] =
        PRISMA_DATASOURCE.exec(String(Reflect.get(options as object, 'datamodel'))) ?? [];
      const hasAdapter = adapter !== undefined && adapter !== null;
      const redirected = hasAdapter ? given : this.redirectUrls(given);
      if (!hasAdapter && (!PRISMA_PROVIDERS.includes(provider) || redirected === given))
        throw refuse(
          this.agent.settings,
          `Prisma's engine uses a database (${provider}) that cannot be redirected to a copy`,
        );
      return Reflect.construct(Engine, [JSON.parse(redirected), logger, adapter, ...rest]) as object;
    };
    return { ...exports, QueryEngine: new Proxy(QueryEngine, { construct }) };
  }
}
