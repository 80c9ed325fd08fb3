import { hostname } from 'node:os';
import { COMMAND } from '../../../reports/index.ts';
import { CommandError } from '../../command-error.ts';
import { differingInput } from '../external-inputs.ts';
import type { ExitCode } from '../../exit-code.ts';
import { EXIT } from '../../exit-code.ts';
import type { Host } from '../../host.ts';
import { interruptible } from '../../interrupt.ts';
import { expectBundledWith } from '../../mutants/expect-mutants.ts';
import type { Show } from '../../output/show.ts';
import type { SimulationBackend } from '../../simulation-backend.ts';
import { backendFor } from '../../simulation-backend.ts';
import { QueueServer } from './queue-server.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { CAMPAIGNS, queueOf } from './queued-campaign.ts';
import { takePart } from './take-part.ts';
import { pause, untilPressed } from './until-pressed.ts';
import type { Request, Subcommand } from '../../subcommand.ts';
import { asCalled } from '../../../reports/index.ts';
import { jobsOf } from '../../options/raw-options.ts';
import { queueAddress } from './queue-address.ts';
import type { QueueAddress } from './queue-address.ts';

/** Runs of campaigns that others have put into a queue. */
export interface WorkerRequest extends Request {
  readonly queue: QueueAddress;
  /** Runs at a time; null: as many as there are processors. */
  readonly jobs: number | null;
  readonly mutant: string | null;
}

/** So many workers that refuse a campaign are named where it was started. */
const MAX_REFUSALS = 20;

/** How often it is looked which campaigns there are. */
const LOOK_EVERY_MS = 1_000;

/** Makes runs for the campaigns in a queue, one campaign after the other, until Ctrl-C. */
export function work(
  request: WorkerRequest,
  show: Show,
  host: Host,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const say = (line: string): void => {
    show.notes([line]);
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
        await takePart(next, { server, host, threads, interrupt, patiently, say, isWanted });
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        refused.add(next.id);
        for (const line of [`not joining ${next.title}: ${error.line()}`, ...error.notes]) say(line);
        await patiently(() =>
          server.insist(() => campaigns.addJobLog(next.id, `${hostname()}: ${error.line()}`, MAX_REFUSALS)),
        );
      }
    }
    return EXIT.passed;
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
  const scenario = (await backendFor(path, backend, mutant, upgradeFrom)).open(path, changes);
  const notes = [`Copy the files of the campaign to this machine, and start ${COMMAND} worker again.`];
  if (scenario.digest !== digest)
    throw new CommandError(
      'scenario',
      `${path}, or a file that it needs, differs between this machine (${scenario.digest}) and the campaign (${digest})`,
      { notes },
    );
  const input = differingInput(inputs, scenario.inputs?.() ?? {});
  if (input !== null)
    throw new CommandError(
      'scenario',
      `${input}, which ${path} reads, differs between this machine and the campaign`,
      {
        notes: [`Give it the same value on this machine, and start ${COMMAND} worker again.`],
      },
    );
}

/** The command `worker`. */
export const WORKER: Subcommand<WorkerRequest> = {
  name: 'worker',
  about: 'execute runs for campaigns started with --queue',
  accepts: ['queue', 'jobs', 'mutant', 'quiet'],
  help: asCalled(`Also accepted: --queue (required), --jobs (default: all processors), --mutant, --quiet.

Example:
  npm run sim -- --seeds 1..1000000 --queue redis://server:6379     on one machine
  npm run sim -- worker --queue redis://server:6379                 on any number of others

Workers can join and leave at any time: unfinished work is reassigned. Each needs the
same version of Lockstep, and the files that the campaign names, in its working directory.
`),
  read({ raw }) {
    if (raw.queue === undefined)
      throw new CommandError('usage', 'worker needs --queue, the address that the campaign was given');
    return { queue: queueAddress(raw.queue), jobs: jobsOf(raw), mutant: raw.mutant ?? null };
  },
  execute(request, show, host, backend) {
    expectBundledWith(request.mutant, host, backend);
    return work(request, show, host, backend);
  },
};
