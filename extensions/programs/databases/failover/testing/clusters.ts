import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProgramProcess } from '../../../../../platform/programs/loadable-process.ts';
import { mongodb } from '../../mongodb/mongodb.ts';
import { findServerFolder, serverUser } from '../../postgres/installation.ts';
import { postgres } from '../../postgres/postgres.ts';
import { findRedisServer } from '../../redis/installation.ts';
import { redis } from '../../redis/redis.ts';
import { redisSentinel } from '../../redis/sentinel.ts';
import type { ServerUser } from '../../shared/server-folder.ts';
import { clientFolder } from '../../shared/testing/install-clients.ts';
import type { RealCluster, RealProcess } from './real-cluster.ts';

/** The folder of the Node programs, in which they find all three drivers. */
export const PROGRAMS = clientFolder('mongodb');

/** The time without a response after which Sentinel and the standby's manager replace the primary. */
const DOWN_AFTER_MS = 4000;

/** A replicated server, in the simulation and on real machines. Its primary is the node `a`. */
export interface ClusterKind {
  readonly nodes: Readonly<Record<string, ProgramProcess>>;
  /** The nodes that can become the primary. */
  readonly survivors: readonly string[];
  /** The user who runs the real servers, or null for the current one. */
  readonly user: ServerUser | null;
  /** Starts the real cluster, waits until it could fail over, and returns its primary. */
  start(cluster: RealCluster): Promise<RealProcess>;
}

function mongodbCluster(): ClusterKind {
  const members = ['a', 'b', 'c'];
  const member = mongodb({ members });
  return {
    nodes: { a: member, b: member, c: member },
    survivors: ['b', 'c'],
    user: null,
    async start(cluster) {
      const hosts = members.map((name) => cluster.network.addressOf(name));
      const options = [
        '--replSet',
        'rs0',
        '--bind_ip_all',
        '--nounixsocket',
        '--wiredTigerCacheSizeGB',
        '0.25',
      ];
      const [primary, ...others] = members.map((name) =>
        cluster.server(name, 'mongod', '--dbpath', cluster.folderOf(name), ...options),
      );
      for (const each of [primary, ...others]) await each.prints(/Waiting for connections/);
      await cluster.node('client', PROGRAMS, 'replica-set.mjs', ...hosts).succeeds();
      return primary;
    },
  };
}

function postgresCluster(): ClusterKind {
  return {
    nodes: { a: postgres(), b: postgres({ replicaOf: 'a', failover: `${DOWN_AFTER_MS}ms` }) },
    survivors: ['b'],
    user: serverUser(),
    async start(cluster) {
      const tool = (machine: string, name: string, ...args: readonly string[]): RealProcess =>
        cluster.server(machine, join(findServerFolder(), name), ...args);
      const serve = (machine: string, data: string): RealProcess =>
        tool(machine, 'postgres', '-D', data, '-h', '*', '-k', '', '-c', 'lc_messages=C');
      const [first, second] = ['a', 'b'].map((name) => cluster.folderOf(name));
      const [a, b] = ['a', 'b'].map((name) => cluster.network.addressOf(name));
      await tool('a', 'initdb', '-D', first, '-U', 'postgres', '-N').succeeds();
      appendFileSync(
        join(first, 'pg_hba.conf'),
        'host all all samenet trust\nhost replication all samenet trust\n',
      );
      const primary = serve('a', first);
      await primary.prints(/ready to accept connections/);
      await tool(
        'b',
        'pg_basebackup',
        '-D',
        second,
        '-h',
        a,
        '-U',
        'postgres',
        '-R',
        '-N',
        '-c',
        'fast',
      ).succeeds();
      await serve('b', second).prints(/started streaming WAL/);
      cluster.node('b', PROGRAMS, 'manager.mjs', a, b, String(DOWN_AFTER_MS));
      await sleep(3000);
      return primary;
    },
  };
}

function sentinelCluster(): ClusterKind {
  const sentinel = redisSentinel({ monitor: 'a', downAfter: `${DOWN_AFTER_MS}ms`, failoverTimeout: '5s' });
  return {
    nodes: { a: redis(), b: redis({ replicaOf: 'a' }), s1: sentinel, s2: sentinel, s3: sentinel },
    survivors: ['b'],
    user: null,
    async start(cluster) {
      const serve = (
        machine: string,
        settings: readonly string[],
        ...args: readonly string[]
      ): RealProcess => {
        const folder = cluster.folderOf(machine);
        const file = join(folder, 'redis.conf');
        writeFileSync(file, ['protected-mode no', `dir ${folder}`, ...settings].join('\n'));
        return cluster.server(machine, findRedisServer(), file, ...args);
      };
      const address = `${cluster.network.addressOf('a')} 6379`;
      const primary = serve('a', ['repl-diskless-sync no']);
      await serve('b', [`replicaof ${address}`]).prints(/Finished with success/);
      const watching = [
        `sentinel monitor mymaster ${address} 2`,
        `sentinel down-after-milliseconds mymaster ${DOWN_AFTER_MS}`,
        'sentinel failover-timeout mymaster 5000',
      ];
      const sentinels = ['s1', 's2', 's3'].map((name) => serve(name, watching, '--sentinel'));
      for (const each of sentinels) await each.prints(/^(?=[^]*\+slave )(?=[^]*\+sentinel [^]*\+sentinel )/);
      return primary;
    },
  };
}

/** The replicated servers, by the name that `writer.mjs` knows them by. */
export const CLUSTERS = { mongodb: mongodbCluster, postgres: postgresCluster, sentinel: sentinelCluster };
