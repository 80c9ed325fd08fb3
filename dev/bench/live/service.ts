import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { availablePorts } from '../../../extensions/live/index.ts';
import { LongProcess } from '../../../extensions/live/testing/long-process.ts';
import { StoreCluster } from '../../../extensions/live/testing/store-cluster.ts';
import { until } from '../../../extensions/live/testing/until.ts';
import { grpcWriters } from './grpc-writer.ts';
import { httpWriters } from './http-writer.ts';
import type { Writer } from './write-load.ts';

/** A key-value store of three processes on this machine. */
export interface Service {
  /** Connects the given number of clients to the current leader. */
  connect(clients: number): Promise<readonly Writer[]>;
  /** Ends the processes, and removes their files. */
  stop(): Promise<void>;
}

/** The candidate ports for etcd: three peer ports and three client ports, in a rarely used range. */
const ETCD_PORTS = [25_001, 25_002, 25_003, 25_101, 25_102, 25_103];

/** Starts the key-value store of `docs/real-machines/raft.md`. */
export async function startStore(): Promise<Service> {
  const cluster = await StoreCluster.start();
  return {
    async connect(clients) {
      cluster.assertRunning();
      return httpWriters(cluster.port(await cluster.leader()), clients);
    },
    stop: () => cluster.stop(),
  };
}

/** Starts an etcd cluster with TLS between its members. Clients write to it over gRPC. */
export async function startEtcd(): Promise<Service> {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-etcd-'));
  const ports = await availablePorts(ETCD_PORTS);
  const members = ports.slice(3).map((port, at) => ({
    name: `n${String(at)}`,
    port,
    peer: `https://127.0.0.1:${String(ports[at])}`,
    client: `http://127.0.0.1:${String(port)}`,
  }));
  const cluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
  const running = members.map(
    ({ name, peer, client }) =>
      new LongProcess(
        'etcd',
        ...['--name', name, '--data-dir', join(folder, name), '--peer-auto-tls'],
        ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
        ...['--listen-client-urls', client, '--advertise-client-urls', client],
        ...['--initial-cluster', cluster],
      ),
  );
  const leaderPort = async (): Promise<number | null> => {
    if (!running.every(({ output }) => output.includes('ready to serve client requests'))) return null;
    for (const { client, port } of members) if (await isLeader(client)) return port;
    return null;
  };
  const missing = (): string => ['etcd has no leader', ...running.map(({ output }) => output)].join('\n');
  return {
    connect: async (clients) => grpcWriters(await until(leaderPort, missing), clients),
    async stop() {
      await Promise.all(running.map((member) => member.end('SIGKILL')));
      await rm(folder, { recursive: true });
    },
  };
}

/** The response of an etcd member's status endpoint. */
interface EtcdStatus {
  readonly header?: { readonly member_id: string };
  readonly leader?: string;
}

async function isLeader(client: string): Promise<boolean> {
  const response = await fetch(`${client}/v3/maintenance/status`, { method: 'POST', body: '{}' });
  const { header, leader } = (await response.json()) as EtcdStatus;
  return leader !== undefined && leader === header?.member_id;
}
