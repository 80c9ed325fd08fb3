import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createIdentities, startMember } from '../../../exports/raft.ts';
import { availablePorts } from '../../../extensions/live/index.ts';
import { BalancedCluster, CONTROLLERS } from '../../../extensions/live/testing/balanced-cluster.ts';
import type { ClientConnection } from '../../../extensions/live/testing/client-connection.ts';
import { until } from '../../../extensions/live/testing/until.ts';
import { delaySyncs, delayingOptions } from './delay-syncs.ts';
import type { Write } from './open-load.ts';

/** The lines that `docs/real-machines/live.md` recommends for HAProxy's backend. */
const HAPROXY_LINES = [
  'option redispatch 1',
  'default-server inter 500ms fall 2 rise 1 on-marked-down shutdown-sessions',
];

const CLIENT_TIMEOUT_MS = 10_000;

/** The size of the clients' connection pool, by which disks are slow. A write fails if all connections are busy. */
const CONNECTIONS = { all: 500, leader: 60 };

/** A cluster of three nodes with default settings, whose disks can be slowed down. */
export interface SlowService {
  readonly name: string;
  /** A number of concurrent writes that saturates the cluster. */
  readonly saturation: number;
  readonly write: Write;
  delaySaves(milliseconds: number): void;
  stop(): Promise<unknown>;
}

/** Starts members of `lockstep/raft` in this process. Writes go to all of them in turn. */
export async function slowMembers(folder: string): Promise<SlowService> {
  const names = ['a', 'b', 'c'];
  const path = (name: string): string => join(folder, name);
  await delaySyncs(path('delay'));
  await createIdentities(folder, names);
  const ports = await availablePorts(names.map(() => 0));
  const members = await Promise.all(
    names.map((name) =>
      startMember({
        machine: { initial: null, apply: () => ({ state: null, result: true }), query: () => null },
        folder: path(name),
        identity: { cert: path(`${name}.pem`), key: path(`${name}.key`), ca: path('ca.pem') },
        members: Object.fromEntries(names.map((each, at) => [each, `127.0.0.1:${String(ports[at])}`])),
      }),
    ),
  );
  await until(
    () => Promise.resolve(members.find(({ name, leader }) => name === leader) ?? null),
    () => 'no member leads',
  );
  let turn = 0;
  return {
    name: 'lockstep/raft',
    saturation: 6_000,
    async write() {
      const member = members[turn++ % members.length];
      return (await member?.propose(1).catch(() => false)) === true;
    },
    delaySaves(milliseconds) {
      writeFileSync(path('delay'), String(milliseconds));
    },
    stop: () => Promise.all(members.map((member) => member.stop())),
  };
}

/** Starts controllers behind HAProxy. Either all disks are to be slowed down, or only that of the first leader. */
export async function slowControllers(folder: string, slow: 'all' | 'leader'): Promise<SlowService> {
  const cluster = await BalancedCluster.start({
    settings: [],
    lines: HAPROXY_LINES,
    nodeOptions: (id) => delayingOptions(join(folder, id)),
  });
  const slowed = slow === 'all' ? CONTROLLERS : [await cluster.leader()];
  const idle: ClientConnection[] = Array.from({ length: CONNECTIONS[slow] }, () =>
    cluster.connect('tcp', CLIENT_TIMEOUT_MS),
  );
  return {
    name: 'controllers behind HAProxy',
    saturation: 300,
    async write() {
      const connection = idle.shift();
      if (connection === undefined) return false;
      const { status } = await connection.send('PUT', '/store/1', '1');
      idle.push(connection);
      return status === 200;
    },
    delaySaves(milliseconds) {
      for (const id of slowed) writeFileSync(join(folder, id), String(milliseconds));
    },
    stop: () => cluster.stop(),
  };
}
