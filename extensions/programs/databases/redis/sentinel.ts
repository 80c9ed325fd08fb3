import { log } from '../../runtime/log.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import type { Code } from '../../runtime/modules/code.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { ServerNodes, addressOfNode } from '../shared/server/server-nodes.ts';
import { nextRoundInput } from '../shared/server/server-process.ts';
import { COMMON_SETTINGS, PORT, redisLauncher } from './replication.ts';
import type { FollowsRedis } from './replication.ts';
import type { Duration } from '../../../../sim/index.ts';
import { microsOfText } from '../../../../sim/index.ts';

/** Options of {@link redisSentinel}. */
export interface RedisSentinelOptions {
  /** The name of the node that is the initial primary. */
  readonly monitor: string;
  /** The name by which clients look up the primary. Default: `'mymaster'`. */
  readonly name?: string;
  /** How many Sentinels must agree that the primary is down. Default: a majority of those that monitor it. */
  readonly quorum?: number;
  /** Sentinel's `down-after-milliseconds`. Default: `'2s'`, so that short faults cause failovers; Redis has 30 s. */
  readonly downAfter?: Duration;
  /** Sentinel's `failover-timeout`. Default: `'5s'`; Redis has 3 min. */
  readonly failoverTimeout?: Duration;
}

/** Matches the Sentinel log lines that are copied to the trace. */
const EVENTS = /[+-](?:sdown|odown|switch-master|failover-abort\S*) .*/g;

function withNames(text: string, { kernel }: RunningProgram): string {
  return text.replace(
    /\b10\.0\.0\.(\d+)\b/g,
    (address, host: string) => kernel.nodes[Number(host) - 1] ?? address,
  );
}

function milliseconds(option: string, duration: string): number {
  const micros = microsOfText(`redisSentinel: ${option}`, duration, 1000);
  return Math.round(micros / 1000);
}

/**
 * A node that runs a real Redis Sentinel on port 26379; needs Linux.
 *
 * ```ts
 * const sentinel = redisSentinel({ monitor: 'cache' });
 * nodes: { cache: redis(), spare: redis({ replicaOf: 'cache' }), s1: sentinel, s2: sentinel, s3: sentinel },
 * ```
 */
export function redisSentinel(options: RedisSentinelOptions): ProgramProcess {
  const given: Partial<RedisSentinelOptions> = { ...options };
  expectKnown('redisSentinel', given, ['monitor', 'name', 'quorum', 'downAfter', 'failoverTimeout']);
  const { monitor, name = 'mymaster', quorum, downAfter = '2s', failoverTimeout = '5s' } = given;
  if (typeof monitor !== 'string')
    throw new TypeError("redisSentinel: name the primary's node: redisSentinel({ monitor: 'cache' })");
  if (!/^[\w.-]+$/.test(name))
    throw new TypeError("redisSentinel: name must be one word, such as 'mymaster'");
  if (quorum !== undefined && (!Number.isInteger(quorum) || quorum < 1))
    throw new TypeError('redisSentinel: quorum must be a positive integer');
  const timeouts = [
    `sentinel down-after-milliseconds ${name} ${milliseconds('downAfter', downAfter)}`,
    `sentinel failover-timeout ${name} ${milliseconds('failoverTimeout', failoverTimeout)}`,
  ];

  const load = (): Promise<Code> => {
    const launcher = redisLauncher('--sentinel');
    const nodes = new ServerNodes({
      create(program) {
        const { kernel } = program;
        const sentinels = kernel.nodes.filter((_, at) => {
          const peer = kernel.out.peer?.(at).process as Partial<typeof node>;
          return peer.isSentinel === true && peer.follows === monitor;
        });
        const primary = `${addressOfNode(program, 'monitor', monitor)} ${PORT}`;
        const monitored = `sentinel monitor ${name} ${primary} ${quorum ?? Math.floor(sentinels.length / 2) + 1}`;
        // Otherwise Sentinel would only discover a replica with its second `INFO`, ten seconds into the run.
        const replicas = kernel.nodes
          .filter((_, at) => {
            const peer = kernel.out.peer?.(at).process as Partial<typeof node>;
            return peer.isSentinel !== true && peer.follows === monitor;
          })
          .map(
            (each) => `sentinel known-replica ${name} ${addressOfNode(program, 'a replica', each)} ${PORT}`,
          );
        const files = { 'redis.conf': [...COMMON_SETTINGS, monitored, ...replicas, ...timeouts].join('\n') };
        return launcher.createServer({ host: program.name, nodes: kernel.nodes }, files);
      },
      async start(server, program) {
        await server.start(nextRoundInput(program));
        return {
          afterRound() {
            for (const [event] of server.newOutput().matchAll(EVENTS)) log('warn', withNames(event, program));
            return Promise.resolve();
          },
        };
      },
    });
    return Promise.resolve({ digest: '', hasAssertions: false, start: () => nodes.start() });
  };
  const invocation = { file: '/redis-sentinel', args: [], env: {}, files: {} };
  const node: ProgramProcess & FollowsRedis & { readonly isSentinel: true } = {
    ...createProgramProcess(
      load,
      invocation,
      () => ({}),
      () => undefined,
    ),
    follows: monitor,
    isSentinel: true,
    isDatabase: true,
  };
  return node;
}
