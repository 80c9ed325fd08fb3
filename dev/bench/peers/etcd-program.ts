import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { SECOND } from '../../../sim/index.ts';
import type { Speed } from '../benchmark-report.ts';
import { KEYS, PROFILE, RAFT_OPTIONS, WARM_UP } from '../cluster-load.ts';
import type { ClusterLoad } from '../cluster-load.ts';

// Both paths are relative to the benchmark's bundle in `build/`.
const SOURCES = fileURLToPath(new URL('../dev/bench/peers/etcd', import.meta.url));
const PROGRAM = fileURLToPath(new URL('etcd-load', import.meta.url));

/** The figures that can be compared between two implementations of Raft. */
export type PeerSpeed = Pick<Speed, 'messagesPerSecond' | 'virtualPerReal'>;

/** Builds the Go program that measures etcd-io/raft. Returns why that is impossible, or null on success. */
export function buildEtcdProgram(): string | null {
  const { error, status, stderr } = spawnSync('go', ['build', '-o', PROGRAM, '.'], {
    cwd: SOURCES,
    encoding: 'utf8',
  });
  if (error !== undefined)
    return `--peers needs Go 1.27 on the PATH, to build etcd-io/raft (${error.message}). Install it from https://go.dev/dl/.`;
  return status === 0 ? null : `--peers cannot build etcd-io/raft:\n${stderr.trim()}`;
}

/** Returns the speed of etcd-io/raft under a load, measured for about `millis` milliseconds of CPU time. */
export function timeEtcd(
  { nodes, proposeEvery, duration }: Omit<ClusterLoad, 'checked'>,
  millis: number,
): PeerSpeed {
  const { heartbeatInterval, electionTimeout, snapshotThreshold, trailingLogs, maxInflight } = RAFT_OPTIONS;
  const load = {
    nodes,
    proposeEvery,
    duration,
    keys: KEYS,
    warmUp: WARM_UP,
    latency: PROFILE.network.latency,
    heartbeatInterval,
    electionTimeout,
    snapshotThreshold,
    trailingLogs,
    maxInflight,
    cpuMicros: millis * 1000,
  };
  const output = execFileSync(PROGRAM, [JSON.stringify(load)], { encoding: 'utf8' });
  const { messages, virtualMicros, cpuMicros } = JSON.parse(output) as Readonly<
    Record<'messages' | 'virtualMicros' | 'cpuMicros', number>
  >;
  return { messagesPerSecond: (messages * SECOND) / cpuMicros, virtualPerReal: virtualMicros / cpuMicros };
}
