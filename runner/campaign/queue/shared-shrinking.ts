import { isAbsolute, normalize } from 'node:path';
import type { NewJob, Queue } from 'bullmq';
import { formatCount, duration } from '../../../reports/index.ts';
import type { CampaignFailure, CampaignSummary } from '../../../reports/index.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import type { OpenScenario, SimulationBackend } from '../../backend/simulation-backend.ts';
import { isScenarioPath } from '../../files/inputs.ts';
import type { Host } from '../../host/host.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import { isToBeShrunk, shrinkFailure, shrunkDirectory, writeShrunk } from '../../shrink/shrink-failure.ts';
import { SoonestFailures } from '../../shrink/shrink-kinds.ts';
import type { SmallestRun } from '../../shrink/shrink-result.ts';
import type { ShrinkTask } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import { queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';

/** How often it is looked whether a search is over. */
const POLL_MS = 200;

/** Runs of seeds come first, so that only idle workers shrink. */
const LAST = 1;

/** A file says nothing else than itself. */
const AS_IT_IS = { nodes: null, durationMicros: null, config: null, properties: null };

/** What is at hand for a failure. */
interface Shrinking {
  readonly scenario: OpenScenario;
  readonly request: CampaignRequest;
  readonly host: Host;
  readonly backend: SimulationBackend;
  readonly interrupt: Pick<Interrupt, 'pressed'>;
  readonly say: (line: string) => void;
}

/** Has idle workers look for the smallest run of the soonest failure of each kind. The files of what they find are written here. */
export class SharedShrinking {
  private readonly queue: Queue;
  private readonly server: QueueServer;
  private readonly at: Shrinking;
  private soonest: SoonestFailures | undefined;

  constructor(server: QueueServer, campaign: QueuedCampaign, at: Shrinking) {
    this.queue = server.queue(queueOf(campaign));
    this.server = server;
    this.at = at;
  }

  /** Tells workers of the next failures, in order of seed. Returns those that are the soonest of their kind by now. */
  async offer(failures: readonly CampaignFailure[]): Promise<readonly CampaignFailure[]> {
    const { request, scenario } = this.at;
    if (!isToBeShrunk(request, scenario)) return [];
    const soonest = new SoonestFailures(failures, this.soonest);
    const chosen = failures.filter((failure) => soonest.has(failure));
    if (chosen.length > 0 && isSameElsewhere(request))
      await this.queue.addBulk(chosen.map((failure) => jobOf(failure, this.at)));
    // Only now: where the server did not answer, this is done again.
    this.soonest = soonest;
    return chosen;
  }

  /** The campaign, with the soonest failure of each kind made small. Ctrl-C leaves the others as they are. */
  async shrunk(summary: CampaignSummary, patiently: UntilPressed): Promise<CampaignSummary> {
    // After a campaign that was stopped, the first ones are not in the queue yet.
    this.soonest = undefined;
    const chosen = (await patiently(() => this.server.insist(() => this.offer(summary.failures)))) ?? [];
    if (chosen.length === 0) return summary;
    const { request, say } = this.at;
    say(`shrinking ${formatCount(chosen.length, 'failure')}, ${duration(request.shrinkMs)} at most for each`);
    const shrunk = new Map<CampaignFailure, CampaignFailure>();
    for (const failure of chosen) shrunk.set(failure, (await patiently(() => this.made(failure))) ?? failure);
    return { ...summary, failures: summary.failures.map((failure) => shrunk.get(failure) ?? failure) };
  }

  /** The failure with its smallest run. */
  private async made(failure: CampaignFailure): Promise<CampaignFailure> {
    const { request, scenario, host, backend, interrupt } = this.at;
    const { seed, violation } = failure;
    const smallest = await this.found(seed);
    if (smallest === null) return failure;
    if (smallest === undefined) {
      const failed = { prepared: scenario.prepare(seed), violation };
      const shrunk = await shrinkFailure(failed, scenario, request, host, interrupt);
      return shrunk === null ? failure : { ...failure, shrunk };
    }
    const preparedOf = async (file: string): ReturnType<Parameters<typeof writeShrunk>[1]> =>
      (await backend.backendFor(file, request.mutant)).open(file, AS_IT_IS).prepare(smallest.seed);
    const original = { name: scenario.name, seed };
    return { ...failure, shrunk: await writeShrunk(smallest, preparedOf, original, request, host) };
  }

  /** What a worker has found; null: nothing can be written. Undefined if none looks for it. */
  private async found(seed: CampaignFailure['seed']): Promise<SmallestRun | null | undefined> {
    for (;;) {
      const job = await this.server.insist(async () => (await this.queue.getJob(idOf(seed))) ?? null);
      if (job === null) return undefined;
      if (job.finishedOn !== undefined)
        return typeof job.returnvalue === 'string'
          ? (JSON.parse(job.returnvalue) as SmallestRun | null)
          : undefined;
      if ((await this.server.insist(() => this.queue.getWorkersCount())) === 0) return undefined;
      await pause(POLL_MS);
    }
  }
}

function jobOf({ seed, violation }: CampaignFailure, { request, scenario }: Shrinking): NewJob {
  const directory = shrunkDirectory(scenario.name, seed, request);
  const data: ShrinkTask = { seed, violation, shrinkMs: request.shrinkMs, directory };
  return { name: 'shrink', data, opts: { jobId: idOf(seed), priority: LAST } };
}

function idOf(seed: CampaignFailure['seed']): string {
  return `shrink-${seed}`;
}

/** Whether the paths that a smallest run's file has in it are the same on every machine, wherever they keep the project. */
function isSameElsewhere({ scenario, out }: CampaignRequest): boolean {
  return (
    !isScenarioPath(scenario) ||
    [scenario, out].every((path) => !isAbsolute(path) && !/^\.\./.test(normalize(path)))
  );
}
