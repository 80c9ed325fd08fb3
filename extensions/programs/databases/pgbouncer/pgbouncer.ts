import type { WholeWrites } from '../../os/tcp/connection-host.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { declareProtocol } from '../../calls/observed-transport.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import { serverUser } from '../postgres/installation.ts';
import { Launcher, findExecutable } from '../shared/server/launcher.ts';
import { ServerNodes, addressOfNode } from '../shared/server/server-nodes.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';

/** Options of {@link pgbouncer}. */
export interface PgbouncerOptions {
  /** The name of the PostgreSQL node. */
  readonly to: string;
  /** PgBouncer's `pool_mode`: when a server connection returns to the pool. Default: `'session'`, as in PgBouncer. */
  readonly mode?: 'session' | 'transaction' | 'statement';
  /** Further settings of the section `[pgbouncer]`, such as `{ default_pool_size: 2 }`. */
  readonly settings?: Readonly<Record<string, string | number>>;
}

const PORT = 6432;
const MODES = ['session', 'transaction', 'statement'];

/**
 * Settings that users cannot override. They let any user log in and reach the database under the same name.
 */
const FIXED_SETTINGS = {
  listen_addr: '0.0.0.0',
  listen_port: PORT,
  unix_socket_dir: '',
  auth_type: 'trust',
  auth_user: 'postgres',
  auth_file: 'users.txt',
  auth_query: "select $1::text, ''::text",
  logfile: '',
  pidfile: '',
};

/**
 * A node that runs a real PgBouncer in front of a PostgreSQL node; needs Linux. It listens on ports 6432 and 5432.
 *
 * ```ts
 * nodes: {
 *   db: postgres({ schema: './schema.sql' }),
 *   pool: pgbouncer({ to: 'db', mode: 'transaction' }),
 *   shop: program('./shop.ts', { env: { DATABASE_URL: 'postgres://shop@pool/shop' } }),
 * },
 * ```
 */
export function pgbouncer(options: PgbouncerOptions): ProgramProcess {
  const given: Partial<PgbouncerOptions> = { ...options };
  expectKnown('pgbouncer', given, ['to', 'mode', 'settings']);
  const { to, mode = 'session', settings = {} } = given;
  if (typeof to !== 'string')
    throw new TypeError("pgbouncer: name the database's node: pgbouncer({ to: 'db' })");
  if (!MODES.includes(mode)) throw new TypeError(`pgbouncer: mode must be one of ${MODES.join(', ')}`);
  for (const [name, value] of Object.entries(settings)) {
    if (name in FIXED_SETTINGS) throw new TypeError(`pgbouncer: Lockstep sets ${name} itself`);
    if (!/^\w+=[^\r\n]*$/.test(`${name}=${value}`))
      throw new TypeError(`pgbouncer: the setting ${name} must be one line`);
  }
  const lines = Object.entries({ pool_mode: mode, ...settings, ...FIXED_SETTINGS }).map((pair) =>
    pair.join(' = '),
  );

  const load = (): Promise<Code> => {
    const launcher = new Launcher({
      name: 'pgbouncer',
      executable: findExecutable(
        'pgbouncer',
        'pgbouncer()',
        'On Debian and Ubuntu: apt-get install -y pgbouncer.',
      ),
      args: ['pgbouncer.ini'],
      user: serverUser(),
    });
    const nodes = new ServerNodes({
      create(program) {
        const target = `* = host=${addressOfNode(program, 'to', to)}`;
        return launcher.createServer(
          { host: program.name, nodes: program.kernel.nodes },
          {
            'pgbouncer.ini': ['[databases]', target, '[pgbouncer]', ...lines, ''].join('\n'),
            'users.txt': '"postgres" ""\n',
          },
        );
      },
      async start(server, program) {
        declareProtocol(program, 'postgres');
        await server.start(nextRoundInput(program));
        return { aliases: new Map([[5432, PORT]]) };
      },
    });
    return Promise.resolve({ digest: '', hasAssertions: false, start: () => nodes.start() });
  };
  const invocation = { file: '/pgbouncer', args: [], env: {}, files: {} };
  return {
    ...createProgramProcess(
      load,
      invocation,
      () => ({}),
      () => undefined,
    ),
    isDatabase: true,
    // PgBouncer closes a connection whose startup message arrives in two parts, which no real network causes.
    ...({ needsWholeWrites: true } satisfies WholeWrites),
  };
}
