import { MILLISECOND, SECOND, defineSystem, goProgram, httpClient, inTheEnd } from 'lockstep';
import type { DefinedSystem, GoProgramOptions, ProgramNode } from 'lockstep';

const MEMBERS = ['nats1', 'nats2', 'nats3'];
const MESSAGES = 100;

/** What the publisher has found when it last read the stream. `lost` is absent or null until it has read all of it. */
interface Publisher {
  readonly lost?: readonly string[] | null;
  readonly failure?: string;
}

const comesBack = inTheEnd<Publisher>('the stream comes back', (world) => {
  const { lost, failure } = world.state('publisher') ?? {};
  return Array.isArray(lost) || { seen: `it cannot be read: ${failure ?? 'it was never created'}` };
});

const keepsMessages = inTheEnd<Publisher>('the stream has every acknowledged message', (world) => {
  const { lost = null } = world.state('publisher') ?? {};
  return lost === null ? null : lost.length === 0 || { seen: `${lost.length} are lost: ${lost.join(', ')}` };
});

interface Options {
  readonly syncInterval: string;
  /** The only kind of fault. By default, there are all usual kinds. */
  readonly only?: 'powerOutage' | 'kill';
  /** Creates the node of a server, for another version of NATS. */
  readonly server?: (options: GoProgramOptions) => ProgramNode;
}

/** Three unchanged NATS servers with one stream of three replicas, and a publisher in Go. It needs Go; see docs/your-code/go.md. */
export function jetStream({
  syncInterval,
  only,
  server = (options) => goProgram('./server', options),
}: Options): DefinedSystem {
  const routes = MEMBERS.map((name) => `"nats://${name}:6222"`).join();
  const member = (name: string): ProgramNode =>
    server({
      args: ['/nats.conf'],
      files: {
        '/nats.conf': `server_name: ${name}
          jetstream { store_dir: "/data", sync_interval: "${syncInterval}" }
          cluster { name: orders, port: 6222, routes: [${routes}] }`,
      },
      // Garbage collection costs real time, and these heaps are small.
      env: { GOGC: '400' },
      restart: '1s',
    });
  const publisher = goProgram('./publisher', { args: [MEMBERS.join()], state: (found: Publisher) => found });

  return defineSystem({
    nodes: {
      ...Object.fromEntries(MEMBERS.map((name) => [name, member(name)])),
      // The publisher checks the messages that were acknowledged since its own last start.
      publisher: { process: publisher, group: 'service' },
      ann: httpClient(),
    },
    // NATS asserts that its writes succeed.
    faults: only === undefined ? { except: ['diskFull'] } : [only],
    generate: (random, { chaos }) => ({
      requests: Array.from({ length: MESSAGES }, () => ({
        at: random.int((5 * SECOND) / MILLISECOND, chaos / MILLISECOND) * MILLISECOND,
        node: 'ann',
        body: { url: 'http://publisher:8080/', method: 'POST' },
      })).sort((a, b) => a.at - b.at),
    }),
    properties: [comesBack, keepsMessages],
  });
}

/** With the default of NATS, a server acknowledges a message up to two minutes before it syncs it. */
export default jetStream({ syncInterval: '2m' });
