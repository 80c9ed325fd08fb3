import type { RunningProgram } from '../../runtime/running-program.ts';
import { Launcher } from '../shared/server/launcher.ts';
import type { ConnectionTap } from '../shared/server/network-bridge.ts';
import { ServerNodes, addressOfNode } from '../shared/server/server-nodes.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';
import type { AppendFsync } from './append-only-file.ts';
import { commandAction } from './command-action.ts';
import type { CommandTable } from './commands.ts';
import { Conversation } from './conversation.ts';
import { findRedisServer } from './installation.ts';
import { StateObserver } from './state-observer.ts';
import type { ObservedServer } from './state-observer.ts';

/** The port of a Redis server. */
export const PORT = 6379;

/** A node that connects to a Redis node as a replica or a Sentinel. */
export interface FollowsRedis {
  readonly follows: string;
}

/** Whether another node replicates or monitors this one. */
export function isFollowed({ name, kernel }: RunningProgram): boolean {
  return kernel.nodes.some(
    (_, at) => (kernel.out.peer?.(at).process as Partial<FollowsRedis>).follows === name,
  );
}

/**
 * The settings that servers and Sentinels share. They disable the allocator's background thread, which the
 * simulator could not schedule.
 */
export const COMMON_SETTINGS = [
  'bind 0.0.0.0',
  'protected-mode no',
  'maxclients 900',
  'jemalloc-bg-thread no',
];

/** Creates a launcher for Redis servers that read the file `redis.conf`. */
export function redisLauncher(...args: readonly string[]): Launcher {
  // `INFO` shows when the allocator has returned memory, which depends on addresses.
  const env = { MALLOC_CONF: 'dirty_decay_ms:-1,muzzy_decay_ms:-1' };
  return new Launcher({ name: 'redis', executable: findRedisServer(), args: ['./redis.conf', ...args], env });
}

interface Replication {
  readonly replicaOf: string | undefined;
  readonly appendOnly: AppendFsync | false;
  readonly state: Readonly<Record<string, string>>;
  readonly commands: CommandTable;
}

const EVERY_SECOND = {
  cause: "it has appendOnly: 'everysec'",
  remedy: "Use 'always' here, and test 'everysec' in a system without replicas.",
};

/** Creates the nodes for primaries and replicas, which communicate over the simulated network. */
export function replicatedNodes({ replicaOf, appendOnly, state, commands }: Replication): ServerNodes {
  let launcher: Launcher | undefined;
  return new ServerNodes({
    create(program) {
      const settings = [
        ...COMMON_SETTINGS,
        'save ""',
        // A forked child runs to its end at once, so it cannot write into a pipe.
        'repl-diskless-sync no',
        `appendonly ${appendOnly === false ? 'no' : 'yes'}`,
        ...(replicaOf === undefined
          ? []
          : [`replicaof ${addressOfNode(program, 'replicaOf', replicaOf)} ${PORT}`]),
      ];
      launcher ??= redisLauncher();
      return launcher.createServer(
        { host: program.name, nodes: program.kernel.nodes },
        { 'redis.conf': settings.join('\n') },
      );
    },
    async start(server, program, enqueue) {
      await server.start(nextRoundInput(program));
      if (appendOnly === false)
        program.process.once('SIGTERM', () => enqueue(() => saveAndExit(server, program)));
      const tap = (): ConnectionTap => commandTap(program, commands);
      const unsynced = appendOnly === 'everysec' ? EVERY_SECOND : undefined;
      if (Object.keys(state).length === 0) return { tap, unsynced, state: {} };
      const observer = new StateObserver(asObservedServer(server), state, commands);
      return {
        tap,
        unsynced,
        afterRound: () => observer.refresh(),
        get state() {
          return observer.observedState;
        },
      };
    },
  });
}

/** Writes the snapshot with which a server ends by default. The node exits before any later reply has left it. */
async function saveAndExit(
  { rounds }: ServerProcess,
  { kernel, termination, process }: RunningProgram,
): Promise<void> {
  await rounds.send(await rounds.connect(PORT), Buffer.from('SAVE\r\n'));
  kernel.after(1, () => termination.exit(process, 0));
}

/** Writes the commands of a client to the trace. After `PSYNC`, the connection carries a snapshot and the replication stream. */
function commandTap({ files }: RunningProgram, commands: CommandTable): ConnectionTap {
  const conversation = new Conversation();
  let isReplica = false;
  return {
    fromClient(data) {
      isReplica ||= conversation.fromClient(data).some(([name = '']) => /^p?sync$/i.test(name));
    },
    fromServer(data) {
      for (const done of isReplica ? [] : conversation.fromServer(data))
        files.disk.trace(() => commandAction(done, commands));
    },
  };
}

function asObservedServer({ rounds }: ServerProcess): ObservedServer {
  const pending: (() => Promise<void>)[] = [];
  return {
    async connect() {
      const connection = await rounds.connect(PORT);
      return {
        get isClosed() {
          return connection.isClosed;
        },
        send: (data) => void pending.push(() => rounds.send(connection, Buffer.from(data))),
        take: () => connection.take(),
      };
    },
    async run() {
      for (const send of pending.splice(0)) await send();
    },
  };
}
