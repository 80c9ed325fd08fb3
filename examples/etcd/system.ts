import { MILLISECOND, SECOND, defineSystem, goProgram, keyValueStore, linearizable, program } from 'lockstep';
import type { Consensus, DefinedSystem, GoProgramOptions, ProgramNode, RandomSource } from 'lockstep';
import { configurationOf } from './configuration.ts';

const CLIENTS = ['client1', 'client2'];
const RECOVERY = 15 * SECOND;
const CALLS = 200;

interface Options {
  /** Creates the node of a member, for another version of etcd. */
  readonly server?: (options: GoProgramOptions) => ProgramNode;
  readonly size?: number;
  /** More keys of etcd's configuration file. */
  readonly settings?: object;
  readonly hasFaults?: boolean;
}

/** What `server/report.go` has printed. The index of the applied entry is the revision of the data. */
interface Member {
  readonly role?: string;
  readonly term?: number;
  readonly applied?: { readonly index: number; readonly checksum: number };
}

const CONSENSUS: Consensus = {
  role: ({ role }: Member) => role,
  term: ({ term }: Member) => term,
  applied: ({ applied }: Member) => applied,
  electionTimeout: '1s',
  // No client reads this key. It is in the range of their watches, which expect an event for each revision.
  write: (serial) => ({
    url: 'http://localhost:2379/v3/kv/put',
    json: { key: btoa('key0'), value: btoa(String(serial)) },
  }),
};

/** What a run uses besides reads, writes and watches. Runs leave features out, so that one bug cannot hide all others. */
interface Features {
  readonly asksForProgress: boolean;
  readonly compacts: boolean;
}

function someCall(random: RandomSource, index: number, { asksForProgress, compacts }: Features): object {
  const [key, percent] = [`key${random.int(1, 4)}`, random.int(1, 100)];
  if (percent <= 40) return { call: 'put', with: [key, `v${index}`] };
  if (percent <= 65) return { call: 'get', with: [key] };
  if (percent <= 82) return { call: 'remove', with: [key] };
  if (percent <= 92)
    return { call: 'watch', with: [random.int(-10, 5), { seconds: random.int(1, 30), asksForProgress }] };
  return { call: compacts && percent <= 97 ? 'compact' : 'defragment' };
}

/** A cluster of the unchanged etcd, with Node clients. It needs Go; see docs/your-code/go.md. */
export function etcd({
  server = (options) => goProgram('./server', options),
  size = 3,
  settings = {},
  hasFaults = true,
}: Options = {}): DefinedSystem {
  const members = Array.from({ length: size }, (_, index) => `etcd${index + 1}`);
  const member = (name: string): ProgramNode => {
    const files = { '/etcd.yaml': configurationOf(name, members, settings) };
    // Garbage collection costs real time, and these heaps are small.
    const env = { GOGC: '400' };
    return server({ args: ['/etcd.yaml'], files, env, restart: '1s', state: (reported: Member) => reported });
  };
  // The group `service` keeps the clients from counting as members.
  const client = { process: program('./client.ts', { args: members }), group: 'service' } as const;

  return defineSystem({
    nodes: {
      ...Object.fromEntries(members.map((name) => [name, member(name)])),
      ...Object.fromEntries(CLIENTS.map((name) => [name, client])),
    },
    // A single member has no elections to aim at, and nobody to compare its data with.
    ...(size > 1 && { consensus: CONSENSUS }),
    recovery: RECOVERY,
    ...(!hasFaults && { faults: [] }),
    generate(random, { chaos }) {
      const features = { asksForProgress: random.chance(0.3), compacts: random.chance(0.5) };
      const requests = Array.from({ length: CALLS }, (_, index) => ({
        at: random.int(2000, (chaos + RECOVERY - 4 * SECOND) / MILLISECOND) * MILLISECOND,
        node: random.pick(CLIENTS),
        body: someCall(random, index, features),
      }));
      return { requests: requests.sort((a, b) => a.at - b.at) };
    },
    properties: [linearizable(keyValueStore)],
  });
}

/** Three members under the default faults. */
export default etcd();
