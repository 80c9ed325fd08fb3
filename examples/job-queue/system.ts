import { always, defineSystem, program } from 'lockstep';
import type { DefinedSystem, NodeDefinition } from 'lockstep';

/*
 * A job queue over WebSockets, with a bug: it acknowledges a job before syncing it to disk, so a crash
 * can lose the job.
 *
 *   npm run sim -- --system examples/job-queue/system.ts --seeds 1..50
 */

/** The state that the invariant reads: the server's jobs, and each client's acknowledged jobs. */
interface Seen {
  readonly jobs?: readonly string[];
  readonly acknowledged?: readonly string[];
}

/** Returns a client. It is outside the system under test, so that more faults target the server. */
const client = (name: string): NodeDefinition => ({
  group: 'service',
  process: program('./client.ts', {
    args: [name],
    state: ({ acknowledged = [] }: Seen): Seen => ({ acknowledged }),
  }),
});

/** Returns the queue with two clients. `syncsFirst` syncs each job to disk before acknowledging it. */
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
        // The queue's contents are unknown while the server is down or reading its file.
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

/** The queue with the bug. */
export default jobQueue({ syncsFirst: false });
