import type { Job, Queue } from 'bullmq';
import { formatCount } from '../../../reports/index.ts';
import { asCommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import type { CampaignThreads, SeedRange, ShrinkTask } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import { queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { jobOf } from './shared-seeds.ts';
import { briefly, pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';

/** How often it is looked whether the campaign goes on. */
const LOOK_EVERY_MS = 1_000;

/** A worker that has had nothing to do for so long may have more to do in another campaign. */
const IDLE_MS = 10_000;

/** What a worker has at hand. */
interface Workplace {
  readonly server: QueueServer;
  readonly host: Pick<Host, 'clock'>;
  /** The threads that execute the runs. They are closed at the end. */
  readonly pool: CampaignThreads;
  readonly interrupt: Pick<Interrupt, 'onPress'>;
  readonly patiently: UntilPressed;
  readonly say: (line: string) => void;
  /** Whether the campaign still wants workers; `isIdle`: this one has had nothing to do for a while. */
  readonly isWanted: (isIdle: boolean) => Promise<boolean>;
}

/**
 * Makes runs of a campaign for as long as it wants workers. What is not finished then goes back into the queue.
 *
 * @throws {CommandError} if this machine cannot make them, which says nothing about others
 */
export async function takePart(campaign: QueuedCampaign, workplace: Workplace): Promise<void> {
  const { server, host, pool, interrupt, patiently, say, isWanted } = workplace;
  const queue = server.queue(queueOf(campaign));
  const made = { runs: 0, shrunk: 0 };
  const state = { underWay: 0, busyAt: host.clock(), isOver: false, error: null as unknown };
  const end = (): void => {
    state.isOver = true;
    pool.stop();
  };
  interrupt.onPress(end);
  const process = async (job: Job, token?: string): Promise<string> => {
    state.underWay += 1;
    try {
      const result = await resultOf(job, pool, queue, made);
      if (!state.isOver) return result;
    } catch (error) {
      if (!state.isOver) {
        state.error = error;
        throw error;
      }
    } finally {
      state.underWay -= 1;
      state.busyAt = host.clock();
    }
    // What was cut short is for others.
    await job.moveToWait(token).catch(() => undefined);
    throw new server.WaitingError();
  };
  say(`joined ${campaign.title}`);
  // With a job more than there are threads, none of them waits for the next.
  const worker = server.worker(queueOf(campaign), pool.size + 1, process);
  const goesOn = (): Promise<boolean> =>
    isWanted(state.underWay === 0 && host.clock() - state.busyAt > IDLE_MS);
  while (state.error === null && (await patiently(() => server.insist(goesOn))) === true)
    await patiently(() => pause(LOOK_EVERY_MS));
  end();
  await briefly(() => worker.close());
  await Promise.all([server.release(worker), server.release(queue), pool.close()]);
  const shrunk = made.shrunk === 0 ? '' : `, ${formatCount(made.shrunk, 'failure')} shrunk`;
  say(`${formatCount(made.runs, 'run')} completed for ${campaign.title}${shrunk}`);
  if (state.error !== null) throw asCommandError(state.error);
}

/** Does a job in a thread, and counts what was done. */
async function resultOf(
  { name, data }: Job,
  pool: CampaignThreads,
  queue: Queue,
  made: { runs: number; shrunk: number },
): Promise<string> {
  if (name === 'shrink') {
    const smallest = await pool.smallest(data as ShrinkTask);
    made.shrunk += 1;
    return JSON.stringify(smallest);
  }
  const { from, to } = data as SeedRange;
  const { runs, hasFault, text } = await pool.part({ from, to });
  if (from + runs <= to && !hasFault) await queue.addBulk([jobOf({ from: from + runs, to }, true)]);
  made.runs += runs;
  return text;
}
