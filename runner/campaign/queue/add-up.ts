import type { SlowSeed } from '../../../reports/index.ts';
import { COMMAND } from '../../../reports/index.ts';
import type { CampaignCourse } from '../run-source.ts';
import { deserializeError } from '../../threads/serialized-error.ts';
import type { QueueServer } from './queue-server.ts';
import type { SharedSeeds } from './shared-seeds.ts';
import type { SharedShrinking } from './shared-shrinking.ts';
import { pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';

/** How often the queue is asked for results. */
const POLL_MS = 500;

/** How often workers are counted. */
const COUNT_EVERY_MS = 5_000;

/** How many of the slowest seeds are kept. */
const SLOWEST = 10;

/** What adding up needs of the campaign. */
interface Counting extends Pick<CampaignCourse, 'inputs' | 'elapsed' | 'keep'> {
  readonly tally: Pick<CampaignCourse['tally'], 'runs' | 'append' | 'progress'>;
  readonly progress: Pick<CampaignCourse['progress'], 'update'>;
  readonly interrupt: Pick<CampaignCourse['interrupt'], 'pressed'>;
}

/** What adding up needs beside the campaign. */
interface Addition {
  readonly server: QueueServer;
  readonly shared: SharedSeeds;
  readonly shrinking: Pick<SharedShrinking, 'offer'>;
  readonly patiently: UntilPressed;
  readonly say: (line: string) => void;
  /** Runs of the whole campaign. */
  readonly total: number;
}

/**
 * Adds up what workers have made, in the order of the seeds, until all is there or Ctrl-C is pressed. Returns the slowest seeds.
 *
 * @throws {CommandError} why a run came to no verdict
 */
export async function addUp(
  { tally, inputs, progress, interrupt, elapsed, keep }: Counting,
  { server, shared, shrinking, patiently, say, total }: Addition,
): Promise<readonly SlowSeed[]> {
  const insist = <T>(action: () => Promise<T>): Promise<T | null> => patiently(() => server.insist(action));
  let slowest: readonly SlowSeed[] = [];
  let workers: number | null = null;
  let countedAt = elapsed();
  await insist(() => shared.announce());
  while (tally.runs < total && !interrupt.pressed()) {
    const made = await insist(() => shared.take());
    if (made !== null) {
      inputs.add(made.inputs);
      tally.append(made.state, made.hashes, (failure) => ({ ...failure, files: {} }));
      slowest = [...slowest, ...made.slowest].sort((a, b) => b.realMs - a.realMs).slice(0, SLOWEST);
      if (made.fault !== null) throw deserializeError(made.fault);
      await insist(() => shrinking.offer(made.state.failures.kept));
      if (keep()) await insist(() => shared.forget());
      continue;
    }
    for (const refusal of (await insist(() => shared.refusals())) ?? [])
      say(`a worker cannot join: ${refusal}`);
    if (elapsed() - countedAt > COUNT_EVERY_MS) {
      countedAt = elapsed();
      const before = workers;
      workers = await insist(() => shared.workers());
      if (workers === 0 && before !== 0)
        say(`no worker is connected: start ${COMMAND} worker with the same --queue, on any machine`);
    }
    const ahead = await insist(() => shared.runsAhead());
    const done = tally.runs + (ahead ?? 0);
    progress.update({
      done,
      elapsedMs: elapsed(),
      ...tally.progress,
      ...(workers === null ? {} : { workers }),
    });
    await patiently(() => pause(POLL_MS));
  }
  return slowest;
}
