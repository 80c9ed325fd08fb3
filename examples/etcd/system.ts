import { MILLISECOND, SECOND, defineSystem, goProgram, keyValueStore, linearizable, program } from 'lockstep';
import type { ProgramNode, RandomSource } from 'lockstep';

const MEMBERS = ['etcd1', 'etcd2', 'etcd3'];
const CLIENTS = ['client1', 'client2'];
const CLUSTER = MEMBERS.map((name) => `${name}=http://${name}:2380`).join();
const RECOVERY = 15 * SECOND;
const CALLS = 150;

function member(name: string): ProgramNode {
  // Garbage collection costs real time, and these heaps are small.
  return goProgram('./server', { args: [name, CLUSTER], env: { GOGC: '400' }, restart: '1s' });
}

// The group `service` keeps the clients out of the cluster, and they still reach it over TCP.
const client = { process: program('./client.ts', { args: MEMBERS }), group: 'service' } as const;

function someCall(random: RandomSource, index: number): object {
  const [key, percent] = [`key${random.int(1, 4)}`, random.int(1, 100)];
  if (percent <= 45) return { call: 'put', with: [key, `v${index}`] };
  if (percent <= 80) return { call: 'get', with: [key] };
  if (percent <= 92) return { call: 'remove', with: [key] };
  return { call: percent <= 97 ? 'compact' : 'defragment' };
}

/** Three members of the unchanged etcd, with Node clients. It needs Go; see docs/go.md. */
export default defineSystem({
  nodes: {
    ...Object.fromEntries(MEMBERS.map((name) => [name, member(name)])),
    ...Object.fromEntries(CLIENTS.map((name) => [name, client])),
  },
  recovery: RECOVERY,
  generate: (random, { chaos }) => ({
    requests: Array.from({ length: CALLS }, (_, index) => ({
      at: random.int(2000, (chaos + RECOVERY - 4 * SECOND) / MILLISECOND) * MILLISECOND,
      node: random.pick(CLIENTS),
      body: someCall(random, index),
    })).sort((a, b) => a.at - b.at),
  }),
  properties: [linearizable(keyValueStore)],
});
