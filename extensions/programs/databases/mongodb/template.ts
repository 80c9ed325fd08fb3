import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { Launcher, findExecutable } from '../shared/server/launcher.ts';
import { AdminClient } from './admin-client.ts';
import { PORT } from './protocol.ts';

/**
 * Server arguments that keep the files small, since each run copies them, and disable background work that
 * reads the real machine.
 */
const ARGUMENTS = [
  ...['--dbpath', '.', '--bind_ip_all', '--nounixsocket', '--quiet', '--oplogSize', '16'],
  ...[
    '--wiredTigerCacheSizeGB',
    '0.25',
    '--wiredTigerEngineConfigString',
    'log=(file_max=1MB,prealloc=false)',
  ],
  ...['--networkMessageCompressors', 'disabled', '--setParameter', 'diagnosticDataCollectionEnabled=false'],
];

/**
 * The clock and random seed with which the template is built: an hour before the runs, and a seed that no run
 * uses, so that collections created in a run get different UUIDs.
 */
const TEMPLATE_INPUT = { now: (START_OF_RUN - 3_600_000) * 1000, random: 2 ** 50 };

/** The configuration of a replica set. */
export interface ReplicaSet {
  readonly name: string;
  /** The host names of the members. */
  readonly members: readonly string[];
  readonly database: string | undefined;
  /** Passwords by user name. */
  readonly users: Readonly<Record<string, string>>;
}

/**
 * Returns the path of the server's executable.
 *
 * @throws {ProgramError} if it is not installed
 */
export function findMongod(): string {
  const howToInstall =
    "Install MongoDB 8 from its makers, or from conda-forge: micromamba create -p /opt/mongodb -c conda-forge 'mongodb=8.0', and add /opt/mongodb/bin to PATH.";
  return findExecutable('mongod', 'mongodb()', howToInstall);
}

/**
 * Creates the launcher for MongoDB servers.
 *
 * @throws {ProgramError} if no server is installed, or its runs would not be reproducible on this machine
 */
export function mongoLauncher(replicaSet: string): Launcher {
  return new Launcher({
    name: 'mongodb',
    executable: findMongod(),
    args: [...ARGUMENTS, '--replSet', replicaSet],
    env: { LOCKSTEP_SPINS: '1', LOCKSTEP_COUNTER: '1' },
    needsFixedAddresses: true,
  });
}

/** Initiates a replica set on its first member alone. Returns the folder with the data, from which every member starts. */
export async function buildTemplate(
  launcher: Launcher,
  { name, members, database, users }: ReplicaSet,
): Promise<string> {
  const [host = ''] = members;
  const server = await launcher.createServer({ host, nodes: [host] }, {}, undefined, 'template');
  const admin = new AdminClient(server);
  const configuration = (hosts: readonly string[]) => ({
    _id: name,
    members: hosts.map((each, _id) => ({ _id, host: `${each}:${PORT}` })),
  });
  try {
    await server.start(TEMPLATE_INPUT);
    await admin.waitUntil(() => true);
    await admin.runCommand({ replSetInitiate: configuration([host]) });
    await admin.waitUntil((hello) => hello['isWritablePrimary'] === true);
    for (const $db of new Set(['admin', database ?? 'admin']))
      for (const [user, pwd] of Object.entries(users))
        await admin.runCommand({ createUser: user, pwd, roles: [], $db });
    // Without a checkpoint of majority-committed data, each start would replay the oplog.
    await admin.runCommand({ appendOplogNote: 1, data: {}, writeConcern: { w: 'majority' } });
    await admin.runCommand({ fsync: 1 });
    if (members.length > 1)
      await admin.runCommand({ replSetReconfig: { ...configuration(members), version: 2 }, force: true });
    await server.shutDown(() => admin.request({ shutdown: 1, force: true, timeoutSecs: 0 }));
    return server.folder;
  } catch (error) {
    const explained = server.explainError(error);
    server.end();
    throw explained;
  }
}
