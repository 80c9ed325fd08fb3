import { hostname } from 'node:os';
import { COMMAND } from '../../../reports/index.ts';
import { changedInput } from '../../backend/external-inputs.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { interruptible } from '../../host/interrupt.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import { differenceFrom, SAME_ENVIRONMENT } from '../sample-run.ts';
import { campaignThreads } from '../workers/campaign-threads.ts';
import type { WorkerPool } from '../workers/worker-pool.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { QueueServer } from './queue-server.ts';
import { CAMPAIGNS } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { joinCampaign } from './join-campaign.ts';
import { pause, untilPressed, withCleanupTimeout } from './until-pressed.ts';
import { chooseCampaign } from './choose-campaign.ts';
import { QueueRefusal } from './server-errors.ts';
import { maskText, unmaskData } from '../../../platform/secrets/secrets.ts';

/** The options of the `worker` command, which executes the runs of queued campaigns. */
export interface WorkerRequest {
  readonly queue: QueueAddress;
  /** The number of parallel runs, or null for one per processor. */
  readonly jobs: number | null;
}

/**
 * The maximum number of messages from workers that cannot run a campaign, for example because their code
 * differs, that the queue keeps for the machine that started it.
 */
const MAX_REFUSALS = 20;

/** The interval at which the queue is polled for campaigns. */
const POLL_MS = 1_000;

/** Executes the runs of queued campaigns, one campaign after another, until Ctrl-C. */
export function runWorker(request: WorkerRequest, host: Host, backend: SimulationBackend): Promise<void> {
  const { startThreads } = host;
  if (startThreads === null) throw new Error('a worker needs threads');
  const log = (line: string): void => {
    host.progress.notes([line]);
  };
  let opened: QueueServer | undefined;
  return interruptible(host, async (interrupt) => {
    const untilInterrupt = untilPressed(interrupt);
    const server = await untilInterrupt(() => QueueServer.connect(request.queue, log));
    if (server === null) return;
    opened = server;
    const campaigns = server.queue(CAMPAIGNS);
    const threads = request.jobs ?? host.processors;
    /** The ids of the campaigns that this machine cannot run. */
    const refusedIds = new Set<string>();
    /** The campaigns that want workers, the oldest first. */
    const announced = async (): Promise<QueuedCampaign[]> => {
      const jobs = await campaigns.getJobs(['waiting'], 0, -1, true);
      const all = jobs.map(({ data }) => unmaskData(data) as QueuedCampaign);
      // A withdrawn campaign has lost its messages, so it needs the refusal again if it is restarted.
      for (const refused of refusedIds) if (!all.some(({ id }) => id === refused)) refusedIds.delete(refused);
      return all.filter(({ id }) => !refusedIds.has(id));
    };
    log(`waiting for campaigns at ${request.queue.shown}; Ctrl-C ends this worker`);
    let lastId: string | undefined;
    while (!interrupt.pressed()) {
      const next = await untilInterrupt(() =>
        server.withRetries(async () => chooseCampaign(await announced(), server, lastId)),
      );
      if (next === null) {
        await untilInterrupt(() => pause(POLL_MS));
        continue;
      }
      lastId = next.id;
      const isWanted = async (isIdle: boolean): Promise<boolean> => {
        const all = await announced();
        return all.some(({ id }) => id === next.id) && (!isIdle || all.length === 1);
      };
      try {
        await expectSame(next, host, backend);
        const pool = await campaignThreads(threads, next.setup, startThreads);
        await expectSameRun(next, pool, interrupt);
        await joinCampaign(next, { server, host, pool, interrupt, untilInterrupt, log, isWanted });
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        const line = maskText(`${hostname()}: ${error.line()}`);
        const notify = (): Promise<number> => campaigns.addJobLog(next.id, line, MAX_REFUSALS);
        if (error instanceof QueueRefusal) {
          await withCleanupTimeout(notify);
          throw error;
        }
        refusedIds.add(next.id);
        for (const each of [`not joining ${next.title}: ${error.line()}`, ...error.notes]) log(each);
        await untilInterrupt(() => server.withRetries(notify));
      }
    }
  }).finally(() => opened?.close());
}

/**
 * Checks that this machine has the same code and inputs as the one that started the campaign.
 *
 * @throws {CommandError} if Lockstep, the system, the scenario or an external input differs
 */
async function expectSame(
  { code, bundledMutant, inputs, setup }: QueuedCampaign,
  host: Host,
  backend: SimulationBackend,
): Promise<void> {
  if ((bundledMutant ?? null) !== host.mutant) {
    const option = bundledMutant === undefined ? 'without --mutant' : `with --mutant ${bundledMutant}`;
    throw new CommandError('usage', `it was started ${option}, unlike this worker`, {
      notes: [`Start ${COMMAND} worker ${option}.`],
    });
  }
  if (code !== host.programDigest)
    throw new CommandError(
      'usage',
      `it was started with a different build of Lockstep (${code}) than this worker has (${host.programDigest})`,
      { notes: ['Install the same version on both machines.'] },
    );
  const { scenario: path, changes, digest, mutant, upgradeFrom } = setup;
  const scenario = (await backend.backendFor(path, mutant ?? null, upgradeFrom)).open(path, changes);
  const notes = [`Copy the files of the campaign to this machine, and start ${COMMAND} worker again.`];
  if (scenario.digest !== digest)
    throw new CommandError(
      'scenario',
      `${path}, or a file that it needs, differs between this machine (${scenario.digest}) and the campaign (${digest})`,
      { notes },
    );
  const input = changedInput(inputs, scenario);
  if (input !== null)
    throw new CommandError(
      'scenario',
      `${input}, which ${path} reads, differs between this machine and the campaign`,
      {
        notes: [`Give it the same value on this machine, and start ${COMMAND} worker again.`],
      },
    );
}

/**
 * Checks that this machine reproduces the campaign's sample. Otherwise, it closes the pool.
 *
 * @throws {CommandError} if the run has another result here, or none
 */
async function expectSameRun(
  { sample }: QueuedCampaign,
  pool: WorkerPool,
  interrupt: Interrupt,
): Promise<void> {
  interrupt.onPress(() => pool.stop());
  try {
    const difference = await differenceFrom(sample, "on the campaign's machine", pool);
    if (difference !== null) throw new CommandError('scenario', difference, { notes: [SAME_ENVIRONMENT] });
  } catch (error) {
    await pool.close();
    throw error;
  }
}
