import { hostname } from 'node:os';
import { COMMAND } from '../../../reports/index.ts';
import { differingInput } from '../../backend/external-inputs.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { CommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { interruptible } from '../../host/interrupt.ts';
import { campaignThreads } from '../workers/campaign-threads.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { QueueServer } from './queue-server.ts';
import { CAMPAIGNS, queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { takePart } from './take-part.ts';
import { pause, untilPressed } from './until-pressed.ts';

/** Runs of campaigns that others have put into a queue. */
export interface WorkerRequest {
  readonly queue: QueueAddress;
  /** Runs at a time; null: as many as there are processors. */
  readonly jobs: number | null;
}

/** So many workers that refuse a campaign are named where it was started. */
const MAX_REFUSALS = 20;

/** How often it is looked which campaigns there are. */
const LOOK_EVERY_MS = 1_000;

/** Makes runs for the campaigns in a queue, one campaign after the other, until Ctrl-C. */
export function work(request: WorkerRequest, host: Host, backend: SimulationBackend): Promise<void> {
  const { startThreads } = host;
  if (startThreads === null) throw new Error('a worker needs threads');
  const say = (line: string): void => {
    host.progress.notes([line]);
  };
  let opened: QueueServer | undefined;
  return interruptible(host, async (interrupt) => {
    const server = await QueueServer.connect(request.queue, say);
    opened = server;
    const patiently = untilPressed(interrupt);
    const campaigns = server.queue(CAMPAIGNS);
    const threads = request.jobs ?? host.processors;
    /** Those that this machine cannot make runs for. */
    const refused = new Set<string>();
    /** The campaigns that want workers, the oldest first. */
    const announced = async (): Promise<QueuedCampaign[]> => {
      const jobs = await campaigns.getJobs(['waiting'], 0, -1, true);
      return jobs.map(({ data }) => data as QueuedCampaign).filter(({ id }) => !refused.has(id));
    };
    say(`waiting for campaigns at ${request.queue.shown}; Ctrl-C ends this worker`);
    while (!interrupt.pressed()) {
      const next = await patiently(() => server.insist(async () => withWork(await announced(), server)));
      if (next === null) {
        await patiently(() => pause(LOOK_EVERY_MS));
        continue;
      }
      const isWanted = async (isIdle: boolean): Promise<boolean> => {
        const all = await announced();
        return all.some(({ id }) => id === next.id) && (!isIdle || all.length === 1);
      };
      try {
        await expectSame(next, host, backend);
        const pool = await campaignThreads(threads, next.setup, startThreads);
        await takePart(next, { server, host, pool, interrupt, patiently, say, isWanted });
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        refused.add(next.id);
        for (const line of [`not joining ${next.title}: ${error.line()}`, ...error.notes]) say(line);
        await patiently(() =>
          server.insist(() => campaigns.addJobLog(next.id, `${hostname()}: ${error.line()}`, MAX_REFUSALS)),
        );
      }
    }
  }).finally(() => opened?.close());
}

/** The first campaign that has something to do; null if there is none. */
async function withWork(
  campaigns: readonly QueuedCampaign[],
  server: QueueServer,
): Promise<QueuedCampaign | null> {
  for (const campaign of campaigns) {
    const queue = server.queue(queueOf(campaign));
    try {
      const counts = await queue.getJobCounts('waiting', 'prioritized');
      if (Object.values(counts).some((jobs) => jobs > 0)) return campaign;
    } finally {
      await server.release(queue);
    }
  }
  return null;
}

/** @throws {CommandError} if the code of Lockstep, of the system or of the scenario is another one than where the campaign began */
async function expectSame(
  { code, inputs, setup }: QueuedCampaign,
  host: Host,
  backend: SimulationBackend,
): Promise<void> {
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
  const input = differingInput(inputs, scenario.inputs());
  if (input !== null)
    throw new CommandError(
      'scenario',
      `${input}, which ${path} reads, differs between this machine and the campaign`,
      {
        notes: [`Give it the same value on this machine, and start ${COMMAND} worker again.`],
      },
    );
}
