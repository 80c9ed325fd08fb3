import { defineSystem, goProgram, linearizableStore } from 'lockstep';
import type { DefinedSystem, HttpResponse, ProgramNode } from 'lockstep';

/** The first three are the initial voters, and the last is a spare. */
const NODES = ['raft1', 'raft2', 'raft3', 'raft4'];
/** Each member gets its requests on its own machine. */
const STORE = 'http://localhost:8080';

/** The fields that the store has printed since its start. */
interface Member {
  readonly role?: string;
  readonly term?: number;
  readonly applied?: { readonly index: number; readonly checksum: number };
  readonly vote?: { readonly term: number; readonly candidate: string };
  readonly log?: readonly { readonly index: number; readonly term: number }[];
  readonly configuration?: {
    readonly voters: readonly string[] | null;
    readonly learners: readonly string[] | null;
  };
}

interface Options {
  /** Whether heartbeats bypass the library's main loop, as they do by default. */
  readonly fastPath: boolean;
  /** The folder of the Go program, whose `go.mod` chooses the version of the library. */
  readonly folder?: string;
}

const post = (command: string): object => ({ method: 'POST', url: `${STORE}/${command}` });

/** A key-value store on the unchanged hashicorp/raft and raft-boltdb. It needs Go; see README.md. */
export function raftStore({ fastPath, folder = './store' }: Options): DefinedSystem {
  const member = (name: string): ProgramNode =>
    goProgram(folder, {
      args: [`-fast-path=${fastPath}`, name, ...NODES],
      // Garbage collection costs real time, and these heaps are small.
      env: { GOGC: '800' },
      state: (reported: Member) => reported,
    });

  return defineSystem({
    nodes: Object.fromEntries(NODES.map((name) => [name, member(name)])),
    consensus: {
      role: ({ role }: Member) => role,
      term: ({ term }: Member) => term,
      applied: ({ applied }: Member) => applied,
      vote: ({ vote, term }: Member) => (vote?.term === term ? vote?.candidate : null),
      log: ({ log }: Member) => log,
      configuration: ({ configuration }: Member) => configuration,
      electionTimeout: '5s',
      write: (serial) => ({ method: 'PUT', url: `${STORE}/serial?value=${serial}` }),
      operations: {
        addVoter: (name) => post(`add-voter?member=${name}`),
        addLearner: (name) => post(`add-nonvoter?member=${name}`),
        promote: (name) => post(`add-voter?member=${name}`),
        demote: (name) => post(`demote?member=${name}`),
        remove: (name) => post(`remove?member=${name}`),
        rejoin: (name) => post(`add-voter?member=${name}`),
        transfer: (name) => post(`transfer?member=${name}`),
        stepDown: () => post('step-down'),
        snapshot: () => post('snapshot'),
      },
    },
    network: { latency: '50ms..200ms', loss: 0, duplicate: 0, order: 'fifo' },
    isServed: (response) => (response as HttpResponse).status === 200,
    recovery: '5s',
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
