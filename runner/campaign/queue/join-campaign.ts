import type { Job } from 'bullmq';
import { formatCount } from '../../../reports/index.ts';
import { asCommandError, messageOf } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import type { CampaignThreads, SeedRange, ShrinkTask } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import { queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { jobOf } from './shared-seeds.ts';
import { withCleanupTimeout, pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';
import { QueueRefusal } from './server-errors.ts';
import { maskJson, maskText, unmaskData } from '../../../platform/secrets/secrets.ts';

/** The interval at which a worker checks whether the campaign is still running. */
const POLL_MS = 1_000;

/** A worker that has been idle for this long may switch to another campaign. */
const IDLE_MS = 10_000;

/** The connections, threads and callbacks with which a worker runs a campaign. */
interface WorkerContext {
  readonly server: QueueServer;
  readonly host: Pick<Host, 'clock'>;
  /** The threads that execute the runs. They are closed at the end. */
  readonly pool: CampaignThreads;
  readonly interrupt: Pick<Interrupt, 'onPress'>;
  readonly untilInterrupt: UntilPressed;
  readonly log: (line: string) => void;
  /**
   * Whether the campaign still wants this worker. `isIdle` means that the worker has had no job for a while.
   */
  readonly isWanted: (isIdle: boolean) => Promise<boolean>;
}

/**
 * Executes a campaign's jobs for as long as it wants workers. Unfinished jobs then go back into the queue.
 *
 * @throws {CommandError} if this machine cannot execute the runs, although others may be able to
 */
export async function joinCampaign(campaign: QueuedCampaign, context: WorkerContext): Promise<void> {
  const { server, host, pool, interrupt, untilInterrupt, log, isWanted } = context;
  const queue = server.queue(queueOf(campaign));
  const requeue = (rest: SeedRange): Promise<unknown> =>
    server.withRetries(() => queue.addBulk([jobOf(rest, true)]));
  const completed = { runs: 0, shrunk: 0 };
  const state = { underWay: 0, busyAt: host.clock(), isOver: false, error: null as unknown };
  const end = (): void => {
    state.isOver = true;
    pool.stop();
  };
  interrupt.onPress(end);
  const process = async (job: Job, token?: string): Promise<string> => {
    state.underWay += 1;
    try {
      const result = await resultOf(job, pool, requeue, completed);
      if (!state.isOver) return result;
    } catch (error) {
      if (!state.isOver) {
        state.error = error;
        // What the server refuses is no fault of the job, which keeps its attempts.
        if (!(error instanceof QueueRefusal)) throw new Error(maskText(messageOf(error)));
      }
    } finally {
      state.underWay -= 1;
      state.busyAt = host.clock();
    }
    // Return the interrupted job to the queue for other workers.
    await job.moveToWait(token).catch(() => undefined);
    throw new server.WaitingError();
  };
  log(`joined ${campaign.title}`);
  // Take one job more than there are threads, so that no thread waits for its next job.
  const worker = server.worker(queueOf(campaign), pool.size + 1, process);
  const shouldContinue = (): Promise<boolean> =>
    isWanted(state.underWay === 0 && host.clock() - state.busyAt > IDLE_MS);
  try {
    while (state.error === null && (await untilInterrupt(() => server.withRetries(shouldContinue))) === true)
      await untilInterrupt(() => pause(POLL_MS));
  } catch (error) {
    state.error = error;
  }
  end();
  await withCleanupTimeout(() => worker.close());
  await Promise.all([server.release(worker), server.release(queue), pool.close()]);
  const shrunk = completed.shrunk === 0 ? '' : `, ${formatCount(completed.shrunk, 'failure')} shrunk`;
  log(`${formatCount(completed.runs, 'run')} completed for ${campaign.title}${shrunk}`);
  if (state.error !== null) throw asCommandError(state.error);
}

/** Executes a job in a thread, and counts it in `completed`. */
async function resultOf(
  { name, data }: Job,
  pool: CampaignThreads,
  requeue: (rest: SeedRange) => Promise<unknown>,
  completed: { runs: number; shrunk: number },
): Promise<string> {
  if (name === 'shrink') {
    const smallest = await pool.smallest(unmaskData(data) as ShrinkTask);
    completed.shrunk += 1;
    return maskJson(JSON.stringify(smallest));
  }
  const { from, to } = data as SeedRange;
  const { runs, hasFault, text } = await pool.part({ from, to });
  if (from + runs <= to && !hasFault) await requeue({ from: from + runs, to });
  completed.runs += runs;
  return text;
}
