import { MILLISECOND, SECOND, defineSystem, goProgram, keyValueStore, linearizable, program } from 'lockstep';
import type { DefinedSystem, ProgramNode } from 'lockstep';
import { raftSafety } from './properties.ts';
import type { Member } from './properties.ts';

const MEMBERS = ['raft1', 'raft2', 'raft3'];
const CLIENTS = ['client1', 'client2', 'client3'];
const RECOVERY = 15 * SECOND;

/**
 * A key-value store on the unchanged hashicorp/raft and raft-boltdb. It needs Go; see docs/go.md. With `fastPath`,
 * which is the library's default, heartbeats bypass its main loop.
 */
export function raftStore({ fastPath }: { readonly fastPath: boolean }): DefinedSystem {
  const member = (name: string): ProgramNode =>
    goProgram('./store', {
      args: [`-fast-path=${fastPath}`, name, ...MEMBERS],
      // Garbage collection costs real time, and these heaps are small.
      env: { GOGC: '800' },
      state: (reported: Member) => reported,
    });
  // The group `service` keeps the clients out of the cluster, and they still reach it over TCP.
  const client = { process: program('./client.ts', { args: MEMBERS }), group: 'service' } as const;

  return defineSystem({
    nodes: {
      ...Object.fromEntries(MEMBERS.map((name) => [name, member(name)])),
      ...Object.fromEntries(CLIENTS.map((name) => [name, client])),
    },
    recovery: RECOVERY,
    generate: (random, { chaos }) => ({
      network: { latency: [50 * MILLISECOND, 200 * MILLISECOND], loss: 0, duplicate: 0, order: 'fifo' },
      requests: Array.from({ length: 40 }, (_, index) => {
        const key = `key${random.int(1, 3)}`;
        return {
          at: random.int(0, (chaos + RECOVERY - 3 * SECOND) / MILLISECOND) * MILLISECOND,
          node: `client${random.int(1, CLIENTS.length)}`,
          body:
            random.int(0, 1) === 0 ? { call: 'put', with: [key, `v${index}`] } : { call: 'get', with: [key] },
        };
      }).sort((a, b) => a.at - b.at),
    }),
    properties: [raftSafety, linearizable(keyValueStore)],
    words: {
      label: ({ durableTerm }: Member) => (durableTerm === undefined ? undefined : `term ${durableTerm}`),
    },
  });
}

/** The store as the library configures it by default. */
export default raftStore({ fastPath: true });
