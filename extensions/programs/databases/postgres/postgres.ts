import { createHash } from 'node:crypto';
import type { Code } from '../../runtime/modules/code.ts';
import { program as current } from '../../runtime/current.ts';
import type { Disk } from '../../os/disk/disk.ts';
import type {
  EarlierRelease,
  FolderOf,
  ProgramProcess,
} from '../../../../platform/programs/loadable-process.ts';
import { Server as Listener } from '../../node/net/net.ts';
import { ConfigurationError, ProgramError } from '../../../../platform/programs/program-error.ts';
import { onLocalhost } from '../../os/tcp/local-ports.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown, folderInStack } from '../../runtime/program.ts';
import { pathOf } from '../../runtime/program-options.ts';
import { keepEventLoopAlive, runRealWork } from '../../runtime/real-work.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { DatabaseData } from './database-data.ts';
import { DatabaseMachine } from './machine.ts';
import { toRunAbortError } from '../shared/real-tasks.ts';
import { checkInvariantQueries } from '../shared/invariant-queries.ts';
import { POSTGRES } from '../shared/sql-tokens.ts';
import { invariant } from '../shared/invariants.ts';
import { expectMigrate, resolveMigration } from '../shared/migration/migration.ts';
import type { MigrateCommand } from '../shared/migration/migration.ts';
import { schemaFiles } from '../shared/schema/schema-files.ts';
import { SchemaError } from './load-schema.ts';
import type { ClusterMember } from './replication/cluster.ts';
import { Membership } from './replication/membership.ts';
import { standbySettings } from './replication/options.ts';
import type { PostgresReplicaOptions } from './replication/options.ts';
import { Template } from './template.ts';
import type { TemplateOptions } from './template.ts';
import { WatchedState } from './watched-state.ts';
import type { HasTestServer } from '../shared/contents/test-server.ts';

import { MENTIONS_KEEP_ALIVE } from './keep-alive-settings.ts';

/** Options of {@link postgres}. */
export interface PostgresOptions extends PostgresReplicaOptions {
  /** The name of the database that has the schema. Default: the first name other than `postgres` that a client uses. */
  readonly database?: string;
  /**
   * SQL that creates the tables and initial rows: a file, a folder of migrations that run in their tool's order,
   * or a list of these. Default: an empty database.
   */
  readonly schema?: string | readonly string[];
  /**
   * A migration that runs once after `schema`, in a throwaway view: the project's own command, such as
   * `'npm run migrate'`, or a script, such as `'./migrate.ts'`. It can only connect to Lockstep's temporary database.
   */
  readonly migrate?: string | MigrateCommand;
  /**
   * A query whose committed rows properties read with `world.state(name)`. The state is undefined until a client has
   * connected, and while the query's tables do not exist. Default: the state is `{}`.
   */
  readonly state?: string;
  /**
   * Invariants over committed data: for each description, a query that selects the violating rows, such as `{ 'no stock
   * is below zero': 'select * from items where stock < 0' }`. Each becomes a property.
   */
  readonly invariants?: Readonly<Record<string, string>>;
  /**
   * A port of `localhost` on which all programs can also reach the database, for hard-coded addresses:
   * `5432`. Default: none.
   */
  readonly localhost?: number;
}

const PORT = 5432;
/**
 * The range of the time after a crash until the server accepts clients again, in microseconds of virtual
 * time.
 */
const RECOVERY_MICROS = [100_000, 900_000] as const;

/** The state of one PostgreSQL node until its disk is wiped. Each start replaces `disk` and `machine`. */
interface RunningDatabase {
  readonly data: DatabaseData;
  readonly watched: WatchedState;
  /** The node's place in a replication cluster, or null if it has no primary and no standbys. */
  readonly membership: Membership | null;
  /** The simulated disk that represents the database's data. */
  disk: Disk;
  machine: DatabaseMachine;
}

/**
 * A node that runs a real PostgreSQL server; needs Linux. Its node name is its host name: `postgres://shop@db/shop`.
 * Each run starts with a fresh copy of the initialized database. Paths are relative to the calling module.
 *
 * ```ts
 * nodes: {
 *   db: postgres({ schema: './schema.sql' }),
 *   shop: program('./shop.ts', { env: { DATABASE_URL: 'postgres://shop@db/shop' } }),
 * },
 * ```
 */
export function postgres(options: PostgresOptions = {}): ProgramProcess {
  expectKnown('postgres', options, [
    'database',
    'schema',
    'migrate',
    'state',
    'invariants',
    'localhost',
    'replicaOf',
    'lag',
    'synchronous',
    'failover',
    'replicas',
  ]);
  const { database, schema, migrate, state = null, invariants = {} } = options;
  expectMigrate('postgres', migrate);
  checkInvariantQueries('postgres', invariants, POSTGRES);
  const standby = standbySettings(options);
  if (database !== undefined && (typeof database !== 'string' || database === ''))
    throw new TypeError("postgres: database must be a name, such as 'shop'");
  const calledHere = new Error('called here');
  /** The databases of the current run, by node name. */
  const running = new Map<string, RunningDatabase>();

  /**
   * Returns whether the node ran a server earlier in this run whose data still exists, because its disk was
   * not wiped. A disk that still counts as new has not been wiped if it is the same object as before, as it
   * is after a kill.
   */
  const hasData = ({ name, files }: RunningProgram): boolean => {
    const before = running.get(name);
    return before !== undefined && (!files.disk.isNew || before.disk === files.disk);
  };

  /**
   * Runs at each start of the node, and only then applies the preceding crash to the real server. New data
   * get no server here: `DatabaseData` starts one on first use. `program.release` ends it after the run.
   */
  const powerOn = async (
    template: Template | undefined,
    program: RunningProgram,
  ): Promise<DatabaseMachine> => {
    const before = running.get(program.name);
    const { disk } = program.files;
    if (before !== undefined && hasData(program)) {
      await before.machine.crash();
      before.disk = disk;
      before.machine = new DatabaseMachine(before.data, program, before.watched);
      return before.machine;
    }
    before?.data.server?.end();
    const membership = Membership.of(program, standby, options.replicas === true);
    const source = membership ?? template;
    if (source === undefined) throw new Error('a standby is not part of a cluster');
    const data = new DatabaseData(source);
    data.mayStoreKeepAlive = mayStoreKeepAlive;
    const watched = new WatchedState({ state, invariants });
    const machine = new DatabaseMachine(data, program, watched);
    running.set(program.name, { data, watched, membership, disk, machine });
    return machine;
  };

  /** `load` sets this and the next two variables, before the node starts. A standby has no template. */
  let loaded: Template | undefined;
  let inSchema: readonly string[] = [];
  let mayStoreKeepAlive = false;
  const load = async (folderOf: FolderOf = folderInStack, earlier?: EarlierRelease): Promise<Code> => {
    const folder = folderOf(calledHere);
    const paths = [schema ?? []].flat().map((path) => pathOf(path, folder));
    const files = {
      schema: schemaFiles(await Promise.all(paths.map(async (path) => (await earlier?.files(path)) ?? path))),
      migrate: await resolveMigration(migrate, folder, earlier),
    };
    inSchema = files.schema.map(({ file }) => file);
    mayStoreKeepAlive =
      files.migrate !== null || files.schema.some(({ text }) => MENTIONS_KEEP_ALIVE.test(text));
    const digest = digestOf(files);
    const templateOptions = { ...files, database, watched: { state, invariants } };
    const template =
      standby === null ? await keepEventLoopAlive(() => loadTemplate(templateOptions, digest)) : undefined;
    loaded = template;
    return {
      digest: digest + (template?.migrated ?? ''),
      hasAssertions: false,
      start() {
        const program = current();
        program.release = () => {
          running.get(program.name)?.data.server?.end();
          running.delete(program.name);
        };
        // This must precede `powerOn`, which enters the node in `running`.
        const recovers = hasData(program);
        runRealWork(() => powerOn(template, program)).then(
          (machine) => {
            const { kernel } = program;
            const listen = (): void => {
              new Listener(machine.accept.bind(machine)).listen(PORT);
              const own = running.get(program.name);
              own?.membership?.join(program, machine, own.data);
              program.hasLoaded = true;
            };
            if (recovers) kernel.after(kernel.random.int(...RECOVERY_MICROS), listen);
            else listen();
          },
          (error: Error) =>
            program.termination.failRun(error instanceof ConfigurationError ? toRunAbortError(error) : error),
        );
        return {};
      },
    };
  };
  const stateOf = ({ name }: RunningProgram): unknown =>
    state === null ? {} : running.get(name)?.watched.rows;
  const node: ProgramProcess & HasTestServer & ClusterMember = {
    ...createProgramProcess(
      load,
      { file: '/postgres', args: [], env: {}, files: {} },
      stateOf,
      () => undefined,
    ),
    isDatabase: true,
    properties: () => [],
    standby,
    origin: () => loaded && { template: loaded, watched: { state, invariants } },
    ...onLocalhost('postgres', options.localhost, PORT),
    testServer: () => loaded?.testServer(),
    schemaFiles: () => inSchema,
    invariants: Object.keys(invariants).map(invariant),
  };
  return node;
}

async function loadTemplate(templateOptions: TemplateOptions, digest: string): Promise<Template> {
  try {
    return await Template.of(templateOptions, digest);
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    const { message, file, line } = error;
    throw new ProgramError(message, { file, ...(line !== undefined && { line }) });
  }
}

/**
 * Returns a digest of the schema files and the migration script, or an empty string if there is neither
 * schema nor migration.
 */
function digestOf({ schema, migrate }: Omit<TemplateOptions, 'watched'>): string {
  if (schema.length === 0 && migrate === null) return '';
  const hash = createHash('sha256');
  for (const { text } of schema) hash.update(text);
  if (migrate?.kind === 'script') hash.update(migrate.code);
  return hash.digest('hex').slice(0, 16);
}
