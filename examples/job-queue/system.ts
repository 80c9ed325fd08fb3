import { always, defineSystem, program } from 'lockstep';
import type { DefinedSystem, NodeDefinition } from 'lockstep';

/*
 * A queue of jobs over WebSockets, with a bug: it acknowledges a job that is written, and not yet on the disk. A crash then
 * loses it.
 *
 *   npm run sim -- --system examples/job-queue/system.ts --seeds 1..50
 */

/** What the invariant sees: of the server its jobs, of a client those that were acknowledged. */
interface Seen {
  readonly jobs?: readonly string[];
  readonly acknowledged?: readonly string[];
}

/** It stands outside of what is tested, so that more of the faults strike the server. */
const client = (name: string): NodeDefinition => ({
  group: 'service',
  process: program('./client.ts', {
    args: [name],
    state: ({ acknowledged = [] }: Seen): Seen => ({ acknowledged }),
  }),
});

/** The queue with two clients. `syncsFirst`: whether a job is on the disk before it is acknowledged. */
export function jobQueue({ syncsFirst }: { syncsFirst: boolean }): DefinedSystem {
  return defineSystem({
    nodes: {
      server: program('./server.ts', {
        env: { SYNCS_FIRST: syncsFirst ? 'yes' : 'no' },
        files: { 'jobs.log': '' },
        state: ({ jobs }: Seen): Seen => (jobs === undefined ? {} : { jobs }),
      }),
      ann: client('ann'),
      bob: client('bob'),
    },
    requests: { ann: [{ call: 'submit' }], bob: [{ call: 'submit' }] },
    properties: [
      always<Seen>('every acknowledged job is in the queue', (world) => {
        const jobs = world.state('server')?.jobs;
        // While it is down or reads its file, nobody can tell.
        if (jobs === undefined) return null;
        const known = new Set(jobs);
        const lost = world.nodes
          .flatMap((name) => world.state(name)?.acknowledged ?? [])
          .filter((job) => !known.has(job));
        return lost.length === 0 || { seen: `${lost.join(', ')} was acknowledged, and is lost` };
      }),
    ],
  });
}

/** The one with the bug. */
export default jobQueue({ syncsFirst: false });
