import { declareProtocol } from '../../calls/observed-transport.ts';
import { onLocalhost } from '../../os/tcp/local-ports.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { ConfigurationError } from '../../../../platform/programs/program-error.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { invariant } from '../shared/invariants.ts';
import { ServerNodes, addressOfNode } from '../shared/server/server-nodes.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';
import { AdminClient } from './admin-client.ts';
import { dataAccess } from './data-access.ts';
import { MongoMemberProtocol } from './member-protocol.ts';
import { PORT } from './protocol.ts';
import type { MongodbQuery } from './query.ts';
import type { HasTestServer } from '../shared/contents/test-server.ts';
import { MongodbTestServer } from './test-server.ts';
import { buildTemplate, mongoLauncher } from './template.ts';

/** Options of {@link mongodb}. */
export interface MongodbOptions {
  /** The database that `state` and `invariants` query. */
  readonly database?: string;
  /** The names of all nodes of the replica set. Default: this node alone. */
  readonly members?: readonly string[];
  /** The name of the replica set. Default: `'rs0'`. */
  readonly replicaSet?: string;
  /** Passwords by user name, for clients that log in. They are users of `admin` and of `database`, with all privileges. */
  readonly users?: Readonly<Record<string, string>>;
  /**
   * A port of `localhost` on which all programs can also reach the database, for hard-coded addresses:
   * `27017`. Default: none.
   */
  readonly localhost?: number;
  /** A query whose documents properties read with `world.state(name)`, as JSON. Default: the state is `{}`. */
  readonly state?: MongodbQuery;
  /** Invariants: for each description, a query that selects the violating documents. Each becomes a property. */
  readonly invariants?: Readonly<Record<string, MongodbQuery>>;
}

/** How far a starting server's clock is set back, in microseconds, because its start-up takes virtual time. */
const START_MICROS = 3_000_000;
/**
 * How many times, and at what interval in microseconds, the first member of the replica set tries to start an
 * election when a run begins. Without these attempts, the first election would take ten seconds.
 */
const STEP_UP = { attempts: 10, micros: 300_000 };

/**
 * A node that runs a real MongoDB server; needs Linux. It is a replica set, so transactions and change streams work. Its
 * node name is its host name: `mongodb://docs/shop`. Each run starts with no data.
 *
 * ```ts
 * nodes: {
 *   docs: mongodb({
 *     database: 'shop',
 *     invariants: { 'no stock is below zero': { collection: 'items', filter: { stock: { $lt: 0 } } } },
 *   }),
 *   shop: program('./shop.ts', { env: { MONGODB_URL: 'mongodb://docs/shop' } }),
 * },
 * ```
 */
export function mongodb(options: MongodbOptions = {}): ProgramProcess {
  expectKnown('mongodb', options, [
    'database',
    'members',
    'replicaSet',
    'users',
    'localhost',
    'state',
    'invariants',
  ]);
  const { database, members, replicaSet = 'rs0', users = {}, state, invariants = {} } = options;
  for (const query of [...(state === undefined ? [] : [state]), ...Object.values(invariants)]) {
    if (typeof (query as Partial<MongodbQuery> | null)?.collection !== 'string')
      throw new TypeError(
        "mongodb: a query is an object such as { collection: 'items', filter: { stock: { $lt: 0 } } }",
      );
    expectKnown('mongodb: a query', query, ['collection', 'filter', 'pipeline']);
    if (typeof database !== 'string')
      throw new TypeError("mongodb: name the database to query: mongodb({ database: 'shop' })");
  }
  if (members !== undefined && (!Array.isArray(members) || members.length === 0 || members.length > 7))
    throw new TypeError("mongodb: members must be one to seven node names, such as ['m1', 'm2', 'm3']");
  if (!/^\w[\w-]*$/.test(replicaSet))
    throw new TypeError("mongodb: replicaSet must be one word, such as 'rs0'");

  const membersFor = (program: RunningProgram): readonly string[] => {
    const all: readonly string[] = members ?? [program.name];
    if (!all.includes(program.name))
      throw new ConfigurationError(`mongodb: members does not name the node ${program.name}`);
    for (const other of all) if (other !== program.name) addressOfNode(program, 'a member', other);
    return all;
  };

  /** `load` sets it. It calls `create` for a node with an empty disk, and then `start` at every start. */
  let nodes: ServerNodes | undefined;
  const load = (): Promise<Code> => {
    const launcher = mongoLauncher(replicaSet);
    /** The folders of the initial data, by member list. Each is built on first use, and serves later runs. */
    const templates = new Map<string, Promise<string>>();
    const loaded = new ServerNodes({
      async create(program) {
        const set = { name: replicaSet, members: membersFor(program), database, users };
        const template = templates.get(set.members.join()) ?? buildTemplate(launcher, set);
        templates.set(set.members.join(), template);
        return launcher.createServer({ host: program.name, nodes: program.kernel.nodes }, {}, await template);
      },
      async start(server, program, enqueue, isFirst) {
        const { now, random } = nextRoundInput(program);
        const [first, ...others] = membersFor(program);
        const admin = new AdminClient(server);
        await server.start({ now: now - START_MICROS, random });
        await admin.waitUntil((hello) => others.length > 0 || hello['isWritablePrimary'] === true);
        if (others.length > 0 && program.name === first && isFirst) {
          for (let attempt = 1; attempt <= STEP_UP.attempts; attempt += 1)
            program.kernel.after(attempt * STEP_UP.micros, () => enqueue(() => stepUp(admin)));
        }
        const protocol = new MongoMemberProtocol(program, admin, {
          members: membersFor(program),
          database,
          state,
          invariants,
        });
        const refresh = (): void =>
          enqueue(() => {
            protocol.isStale = true;
            return Promise.resolve();
          });
        if (others.length === 0) program.admin = { ...dataAccess(server, enqueue), refresh };
        else declareProtocol(program, 'mongodb');
        return protocol;
      },
    });
    nodes = loaded;
    return Promise.resolve({ digest: '', hasAssertions: false, start: () => loaded.start() });
  };
  const invocation = { file: '/mongodb', args: [], env: {}, files: {} };
  const forTests: HasTestServer = {
    testServer: () => MongodbTestServer.start({ replicaSet, database, users }),
  };
  return {
    ...(members === undefined && forTests),
    ...createProgramProcess(
      load,
      invocation,
      (program) => nodes?.stateOf(program),
      () => undefined,
    ),
    ...onLocalhost('mongodb', options.localhost, PORT),
    isDatabase: true,
    properties: () => [],
    invariants: Object.keys(invariants).map(invariant),
  };
}

/** Starts an election unless there is a primary. */
async function stepUp(admin: AdminClient): Promise<void> {
  const hello = await admin.request({ hello: 1 });
  if (hello?.['secondary'] === true && hello['primary'] === undefined) await admin.post({ replSetStepUp: 1 });
}
