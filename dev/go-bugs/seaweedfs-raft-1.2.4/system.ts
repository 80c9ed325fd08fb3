import { defineSystem, goProgram, linearizableStore } from 'lockstep';
import type { AcceptedFailure, DefinedSystem, HttpResponse, ProgramNode } from 'lockstep';

const VOTERS = ['raft1', 'raft2', 'raft3'];
const SPARE = 'raft4';
/** Each member gets its requests on its own machine. */
const STORE = 'http://localhost:8080';

/** What the member has printed last. */
interface Member {
  readonly role?: string;
  readonly term?: number;
  readonly applied?: { readonly index: number; readonly checksum: number };
  readonly log?: readonly { readonly index: number; readonly term: number }[] | null;
  readonly voters?: readonly string[] | null;
}

const member = (name: string): ProgramNode =>
  goProgram('.', {
    args: [name, ...VOTERS],
    // Garbage collection costs real time, and these heaps are small.
    env: { GOGC: '800' },
    state: (reported: Member) => reported,
  });
const add = (name: string): object => ({ method: 'PUT', url: `${STORE}/members/${name}` });

/** A key-value store on the unchanged seaweedfs/raft 1.2.4. */
export function raftStore(accept: readonly AcceptedFailure[] = []): DefinedSystem {
  return defineSystem({
    nodes: Object.fromEntries([...VOTERS, SPARE].map((name) => [name, member(name)])),
    consensus: {
      role: ({ role }: Member) => role,
      term: ({ term }: Member) => term,
      applied: ({ applied }: Member) => applied,
      log: ({ log }: Member) => log,
      configuration: ({ voters }: Member) => ({ voters }),
      electionTimeout: '2s',
      write: (serial) => ({ method: 'PUT', url: `${STORE}/keys/serial?value=${serial}` }),
      operations: {
        addVoter: add,
        rejoin: add,
        remove: (name) => ({ method: 'DELETE', url: `${STORE}/members/${name}` }),
      },
    },
    network: { latency: '5ms..20ms' },
    isServed: (response) => (response as HttpResponse).status === 200,
    properties: [
      linearizableStore({
        write: { url: `${STORE}/keys/{key}?value={value}`, method: 'PUT' },
        read: { url: `${STORE}/keys/{key}` },
      }),
    ],
    accept,
  });
}

/** The store with no failure accepted. */
export default raftStore();
