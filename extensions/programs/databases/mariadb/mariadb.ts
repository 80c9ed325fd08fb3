import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { Server as Listener } from '../../node/net/net.ts';
import type { Disk } from '../../os/disk/disk.ts';
import { onLocalhost } from '../../os/tcp/local-ports.ts';
import { program as current } from '../../runtime/current.ts';
import type {
  EarlierRelease,
  FolderOf,
  ProgramProcess,
} from '../../../../platform/programs/loadable-process.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { packageRootOf } from '../../runtime/modules/project-layout.ts';
import { pathOf } from '../../runtime/program-options.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown, folderInStack } from '../../runtime/program.ts';
import { keepEventLoopAlive, runRealWork } from '../../runtime/real-work.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { HasTestServer } from '../shared/contents/test-server.ts';
import { checkInvariantQueries } from '../shared/invariant-queries.ts';
import { doubtKeptWrites } from '../shared/kept-writes.ts';
import { MARIADB } from '../shared/sql-tokens.ts';
import { invariant } from '../shared/invariants.ts';
import { expectMigrate, resolveMigration } from '../shared/migration/migration.ts';
import type { MigrateCommand } from '../shared/migration/migration.ts';
import { schemaFiles } from '../shared/schema/schema-files.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';
import { MariaMachine } from './machine.ts';
import type { Database } from './machine.ts';
import { warnOfMysql } from './names-mysql.ts';
import { PORT } from './protocol.ts';
import { startServer } from './server.ts';
import { Template, quoteIdentifier } from './template.ts';
import { MariadbTestServer } from './test-server.ts';
import { WatchedRows } from './watched-rows.ts';

/** Options of {@link mariadb}. */
export interface MariadbOptions {
  /** Name of the database that clients use. */
  readonly database: string;
  /**
   * SQL that creates the tables and initial rows: a file, a folder of migrations,
   * or a list of these. Default: an empty database.
   */
  readonly schema?: string | readonly string[];
  /**
   * A migration that runs once after `schema`, in a throwaway view: the project's own command, such as
   * `'npm run migrate'`, or a script, such as `'./migrate.ts'`. It can only connect to Lockstep's temporary database.
   */
  readonly migrate?: string | MigrateCommand;
  /** A query whose committed rows properties read with `world.state(name)`. Default: the state is `{}`. */
  readonly state?: string;
  /**
   * Invariants over committed data: for each description, a query that selects the violating rows. Each becomes a
   * property.
   */
  readonly invariants?: Readonly<Record<string, string>>;
  /**
   * A port of `localhost` on which all programs can also reach the database, for hard-coded addresses:
   * `3306`. Default: none.
   */
  readonly localhost?: number;
}

/**
 * The range of the time after a crash until the server accepts clients again, in microseconds of virtual
 * time.
 */
const RECOVERY_MICROS = [100_000, 900_000] as const;

/**
 * Settings for Lockstep's own session: it never waits for a lock, reads only committed data, and does not
 * time out.
 */
const ADMIN_SETTINGS = [
  'set lock_wait_timeout = 0, innodb_lock_wait_timeout = 0, wait_timeout = 31536000, rand_seed1 = 1, rand_seed2 = 2',
  'set session transaction isolation level read committed, read only',
];

/**
 * A node that runs a real MariaDB server; needs Linux. Its node name is its host name: `mysql://shop@db/shop`. Each run
 * starts with a fresh copy of the initialized database. Paths are relative to the calling module.
 *
 * ```ts
 * nodes: {
 *   db: mariadb({ database: 'shop', schema: './schema.sql' }),
 *   shop: program('./shop.ts', { env: { DATABASE_URL: 'mysql://shop@db/shop' } }),
 * },
 * ```
 */
export function mariadb(options: MariadbOptions): ProgramProcess {
  const given: Partial<MariadbOptions> = { ...options };
  expectKnown('mariadb', given, ['database', 'schema', 'migrate', 'state', 'invariants', 'localhost']);
  const { database: name, schema = [], migrate, state = null, invariants = {} } = given;
  checkInvariantQueries('mariadb', invariants, MARIADB);
  if (typeof name !== 'string' || name === '')
    throw new TypeError("mariadb: name the database that clients use: mariadb({ database: 'shop' })");
  expectMigrate('mariadb', migrate);
  const calledHere = new Error('called here');
  /** The databases of the current run by node name, each with the simulated disk that represents its data. */
  const running = new Map<string, { readonly database: Database; readonly disk: Disk }>();

  /**
   * Returns the database that the node had before its restart, or null if there was none or its disk was
   * wiped. A disk that still counts as new has not been wiped if it is the same object as before, as it is
   * after a kill.
   */
  const dataOf = ({ name: node, files }: RunningProgram): Database | null => {
    const before = running.get(node);
    return before !== undefined && (!files.disk.isNew || before.disk === files.disk) ? before.database : null;
  };

  /**
   * Runs at each start of the node. A crash leaves the real server alone: it is killed only here, and then
   * restarts on its own data, or is replaced after a wipe. `program.release` ends it after the run.
   */
  const powerOn = async (template: Template, program: RunningProgram): Promise<MariaMachine> => {
    let database = dataOf(program);
    if (database === null) {
      running.get(program.name)?.database.server.end();
      const watched = new WatchedRows({ state, invariants });
      database = {
        name,
        server: await template.server(),
        watched,
        transactions: 0,
        unsynced: template.unsynced,
      };
    }
    running.set(program.name, { database, disk: program.files.disk });
    const adminSession = await startServer(database.server, nextRoundInput(program), template.folder);
    for (const statement of [`use ${quoteIdentifier(name)}`, ...ADMIN_SETTINGS])
      await adminSession.execute(statement);
    return new MariaMachine(database, program, adminSession);
  };

  /** `load` sets this and `inSchema`, before the node starts. */
  let loaded: Template | undefined;
  let inSchema: readonly string[] = [];
  const load = async (folderOf: FolderOf = folderInStack, earlier?: EarlierRelease): Promise<Code> => {
    const paths = [schema].flat().map((path) => pathOf(path, folderOf(calledHere)));
    const files = schemaFiles(
      await Promise.all(paths.map(async (path) => (await earlier?.files(path)) ?? path)),
    );
    inSchema = files.map(({ file }) => file);
    warnOfMysql(packageRootOf(resolve(folderOf(calledHere) ?? '')), files);
    const migration = await resolveMigration(migrate, folderOf(calledHere), earlier);
    const script = migration?.kind === 'script' ? migration.code : '';
    const texts = JSON.stringify(files.map(({ text }) => text)) + script;
    const digest = createHash('sha256').update(texts).digest('hex').slice(0, 16);
    const template = await keepEventLoopAlive(() =>
      Template.of({ database: name, schema: files, migration }, digest),
    );
    loaded = template;
    return {
      digest: digest + template.migrated,
      hasAssertions: false,
      start() {
        const program = current();
        program.release = () => {
          running.get(program.name)?.database.server.end();
          running.delete(program.name);
        };
        // This must precede `powerOn`, which enters the node in `running`.
        const recovers = dataOf(program) !== null;
        const unsynced = dataOf(program)?.unsynced ?? null;
        // A killed program keeps its disk.
        if (unsynced !== null && running.get(program.name)?.disk !== program.files.disk)
          doubtKeptWrites(unsynced);
        runRealWork(() => powerOn(template, program)).then(
          (machine) => {
            const { kernel } = program;
            const listen = (): void => {
              new Listener(machine.accept.bind(machine)).listen(PORT);
              program.hasLoaded = true;
            };
            if (recovers) kernel.after(kernel.random.int(...RECOVERY_MICROS), listen);
            else listen();
          },
          (error: Error) => program.termination.failRun(error),
        );
        return {};
      },
    };
  };
  const stateOf = (program: RunningProgram): unknown =>
    state === null ? {} : running.get(program.name)?.database.watched.rows;
  const node: ProgramProcess & HasTestServer = {
    ...createProgramProcess(
      load,
      { file: '/mariadb', args: [], env: {}, files: {} },
      stateOf,
      () => undefined,
    ),
    isDatabase: true,
    properties: () => [],
    ...onLocalhost('mariadb', given.localhost, PORT),
    testServer: () => loaded && MariadbTestServer.start(loaded.folder, name),
    schemaFiles: () => inSchema,
    invariants: Object.keys(invariants).map(invariant),
  };
  return node;
}
