import { SECOND, defineSystem, goProgram, linearizableStore } from 'lockstep';
import type { DefinedSystem, HttpResponse, ProgramNode } from 'lockstep';

const MEMBERS = ['raft1', 'raft2', 'raft3'];
/** Each member gets its requests on its own machine. */
const STORE = 'http://localhost:8080';

/** The fields that the store has printed since its start. */
interface Member {
  readonly role?: string;
  readonly term?: number;
  readonly applied?: { readonly index: number; readonly checksum: number };
  readonly vote?: { readonly term: number; readonly candidate: string };
}

/**
 * A key-value store on the unchanged hashicorp/raft and raft-boltdb. It needs Go; see docs/test-your-raft.md. With
 * `fastPath`, which is the library's default, heartbeats bypass its main loop.
 */
export function raftStore({ fastPath }: { readonly fastPath: boolean }): DefinedSystem {
  const member = (name: string): ProgramNode =>
    goProgram('./store', {
      args: [`-fast-path=${fastPath}`, name, ...MEMBERS],
      // Garbage collection costs real time, and these heaps are small.
      env: { GOGC: '800' },
      state: (reported: Member) => reported,
    });

  return defineSystem({
    nodes: Object.fromEntries(MEMBERS.map((name) => [name, member(name)])),
    consensus: {
      role: ({ role }: Member) => role,
      term: ({ term }: Member) => term,
      applied: ({ applied }: Member) => applied,
      vote: ({ vote, term }: Member) => (vote?.term === term ? vote?.candidate : null),
    },
    network: { latency: '50ms..200ms', loss: 0, duplicate: 0, order: 'fifo' },
    isServed: (response) => (response as HttpResponse).status === 200,
    recovery: 15 * SECOND,
    properties: [
      linearizableStore({
        write: { url: `${STORE}/{key}?value={value}`, method: 'PUT' },
        read: { url: `${STORE}/{key}` },
      }),
    ],
  });
}

/** The store as the library configures it by default. */
export default raftStore({ fastPath: true });
