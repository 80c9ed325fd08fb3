import { join } from 'node:path';
import { always, defineSystem, httpClient, program } from '../../../../../exports/index.ts';
import type { DefinedSystem } from '../../../../../exports/index.ts';
import type { ProgramProcess } from '../../../../../platform/programs/loadable-process.ts';
import { observedRun } from '../../../testing/observed-run.ts';

/** The program of the service. It must be copied to a folder that has its client library, if the project lacks that. */
export const JOBS_PROGRAM = join(import.meta.dirname, 'cancellable-jobs.mjs');

export const NEVER_FIRES = 'a-cancelled-job-never-fires';

interface Outcomes {
  readonly fired?: readonly string[];
  readonly cancelled?: readonly string[];
}

/** Returns the service on one kind of database. Its requests only create jobs, or cancel the last one. */
export function cancellableJobs(
  store: string,
  { db, hasBug, file = JOBS_PROGRAM }: { db?: ProgramProcess; hasBug: boolean; file?: string },
): DefinedSystem {
  const env = { STORE: store, BUG: hasBug ? 'on' : '' };
  return defineSystem({
    nodes: {
      ...(db && { db }),
      app: program(file, { env, state: ({ outcomes }) => outcomes }),
      ann: httpClient(),
    },
    requests: {
      ann: [
        { url: 'http://app/jobs/{unique}', method: 'PUT' },
        { url: 'http://app/jobs/{lastUnique}', method: 'DELETE' },
      ],
    },
    properties: [
      always<Outcomes>('a cancelled job never fires', (world) => {
        const { fired = [], cancelled = [] } = world.state('app') ?? {};
        return !fired.some((id) => cancelled.includes(id));
      }),
    ],
  });
}

/** Runs only the trials of a seed: its plan up to the last item that waits for a call. */
export async function trialRun(system: DefinedSystem, seed = 1): ReturnType<typeof observedRun> {
  await observedRun(system, { span: { chaos: 0, recovery: 0 } });
  const { faults, requests } = system.generate(seed).plan;
  const ends = [...faults, ...requests].map(({ at, after }) =>
    after === undefined ? 0 : at + (after.within ?? 0),
  );
  const chaos = Math.max(...ends);
  return await observedRun(system, {
    seed,
    span: { chaos, recovery: 0 },
    faults: faults.filter(({ after }) => after !== undefined),
    requests: requests.filter(({ at }) => at < chaos),
  });
}
