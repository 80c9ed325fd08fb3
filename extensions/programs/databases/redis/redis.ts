import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { program as current } from '../../runtime/current.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { Server as Listener } from '../../node/net/net.ts';
import { onLocalhost } from '../../os/tcp/local-ports.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import { keepEventLoopAlive, runRealWork } from '../../runtime/real-work.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { ServerNodes } from '../shared/server/server-nodes.ts';
import { AppendOnlyFile } from './append-only-file.ts';
import { RedisMachine } from './machine.ts';
import type { MemoryLostNote } from './snapshot.ts';
import { StateObserver } from './state-observer.ts';
import { PORT, isFollowed, replicatedNodes } from './replication.ts';
import type { FollowsRedis } from './replication.ts';
import { RedisServerFactory } from './server.ts';
import { readSnapshot } from './snapshot.ts';
import { RedisTestServer } from './test-server.ts';
import type { HasTestServer } from '../shared/contents/test-server.ts';

/** Options of {@link redis}. */
export interface RedisOptions {
  /**
   * The `appendfsync` policy of the append-only file: `'always'` syncs before each reply, `'everysec'` once per second.
   * Default: `false`, no append-only file.
   */
  readonly appendOnly?: 'always' | 'everysec' | false;
  /**
   * Commands by name, in the syntax of `redis-cli`: `{ stock: 'GET stock:lamp' }`. Properties read their replies with
   * `world.state(name)`. Default: none.
   */
  readonly state?: Readonly<Record<string, string>>;
  /**
   * A port of `localhost` on which all programs can also reach the server, for hard-coded addresses: `6379`.
   * Default: none.
   */
  readonly localhost?: number;
  /** The name of the Redis node that this node replicates. Default: none, so this node is a primary. */
  readonly replicaOf?: string;
  /** Whether replicas may connect to this node. Only needed in a script, which starts its replicas later. */
  readonly replicas?: boolean;
}

/**
 * A node that runs a real Redis server; needs Linux. Its node name is its host name: `redis://cache`. Each run starts
 * with a new, empty server.
 *
 * ```ts
 * nodes: {
 *   cache: redis({ appendOnly: 'everysec' }),
 *   shop: program('./shop.ts', { env: { REDIS_URL: 'redis://cache' } }),
 * },
 * ```
 */
export function redis(options: RedisOptions = {}): ProgramProcess {
  expectKnown('redis', options, ['appendOnly', 'state', 'localhost', 'replicaOf', 'replicas']);
  const { appendOnly = false, state = {}, replicaOf, replicas = false } = options;
  if (replicaOf !== undefined && typeof replicaOf !== 'string')
    throw new TypeError("redis: replicaOf must be the name of a node, such as 'cache'");
  if (![false, 'always', 'everysec'].includes(appendOnly)) {
    throw new TypeError(
      `redis: appendOnly is 'always', 'everysec' or false, and not '${String(appendOnly)}'`,
    );
  }
  /** The Redis machines of the current run, by node name. */
  const running = new Map<string, RedisMachine>();

  /**
   * Runs at each start of a standalone node. It ends the previous server, and starts a new one from the files
   * on the simulated disk. `before` shows what was written to them, so that damage can be detected.
   */
  const powerOn = async (servers: RedisServerFactory, program: RunningProgram): Promise<RedisMachine> => {
    const before = running.get(program.name);
    before?.end();
    const log = appendOnly === false ? null : new AppendOnlyFile(program, appendOnly, before?.log ?? null);
    const { kernel } = program;
    const now = Math.round(START_OF_RUN * 1000 + kernel.now);
    // Redis does not start with a corrupt snapshot, so such a snapshot is treated as removed.
    const found = log === null ? readSnapshot(program) : null;
    const snapshot = found !== null && before?.snapshot?.equals(found) === true ? found : null;
    const server = await servers.start({
      now,
      random: kernel.random.int(0, 2 ** 48),
      appendOnly,
      files: { 'appendonly.aof': log?.content ?? null, 'dump.rdb': snapshot },
    });
    log?.follow(server.folder);
    const { commands } = servers;
    const observer = new StateObserver(server, state, commands);
    await observer.refresh();
    const machine = new RedisMachine({ server, program, commands, log, observer, snapshot });
    running.set(program.name, machine);
    return machine;
  };

  /**
   * `load` sets it. It runs the nodes that take part in replication, which bypass `powerOn` and `running`.
   */
  let replicated: ServerNodes | undefined;
  const load = async (): Promise<Code> => {
    const servers = await keepEventLoopAlive(() => RedisServerFactory.open(state));
    const nodes = replicatedNodes({ replicaOf, appendOnly, state, commands: servers.commands });
    replicated = nodes;
    return {
      digest: '',
      hasAssertions: false,
      start() {
        const program = current();
        if (replicas || replicaOf !== undefined || isFollowed(program)) return nodes.start();
        const before = running.get(program.name);
        if (appendOnly === false && before?.hasSaved === false && before.observer.unsavedChanges > 0)
          program.kernel.note({
            kind: 'memory-lost',
            changes: before.observer.unsavedChanges,
          } satisfies MemoryLostNote);
        program.release = () => {
          running.get(program.name)?.end();
          running.delete(program.name);
        };
        runRealWork(() => powerOn(servers, program)).then(
          (machine) => {
            new Listener(machine.accept.bind(machine)).listen(PORT);
            program.hasLoaded = true;
          },
          (error: Error) => program.termination.failRun(error),
        );
        return {};
      },
    };
  };
  const stateOf = (program: RunningProgram): unknown =>
    running.get(program.name)?.observer.observedState ?? replicated?.stateOf(program);
  const node: ProgramProcess & HasTestServer & Partial<FollowsRedis> = {
    ...createProgramProcess(load, { file: '/redis', args: [], env: {}, files: {} }, stateOf, () => undefined),
    ...onLocalhost('redis', options.localhost, PORT),
    ...(replicaOf !== undefined && { follows: replicaOf }),
    testServer: () => RedisTestServer.start(),
    isDatabase: true,
  };
  return node;
}
