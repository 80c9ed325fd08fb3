import { isAbsolute, normalize } from 'node:path';
import type { NewJob, Queue } from 'bullmq';
import { formatCount } from '../../../reports/index.ts';
import type { CampaignFailure, CampaignSummary } from '../../../reports/index.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import type { OpenScenario, SimulationBackend } from '../../backend/simulation-backend.ts';
import { isScenarioPath } from '../../files/inputs.ts';
import type { Host } from '../../host/host.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import {
  isToBeShrunk,
  shrinkFailure,
  shrunkDirectory,
  warnNotShrunk,
  writeShrunk,
} from '../../shrink/shrink-failure.ts';
import { ShortestFailures } from '../../shrink/shrink-kinds.ts';
import type { NotShrunk, SmallestRun } from '../../shrink/shrink-result.ts';
import type { ShrinkTask } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import { queueOf } from './queued-campaign.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { pause } from './until-pressed.ts';
import type { UntilPressed } from './until-pressed.ts';
import { maskData, unmaskJson } from '../../../platform/secrets/secrets.ts';

/** The interval at which a shrinking job is polled. */
const POLL_MS = 200;

/** The priority of shrinking jobs. Seed ranges come first, so only idle workers shrink. */
const LOW_PRIORITY = 1;

/** No overrides, because a shrunk scenario file is complete in itself. */
const NO_CHANGES = { nodes: null, durationMicros: null, config: null, properties: null };

/** The campaign's context that shrinking a failure needs. */
interface ShrinkContext {
  readonly scenario: OpenScenario;
  readonly request: CampaignRequest;
  readonly host: Host;
  readonly backend: SimulationBackend;
  readonly interrupt: Pick<Interrupt, 'pressed'>;
  readonly log: (line: string) => void;
}

/**
 * Lets idle workers shrink the failure with the fewest events of each kind. The resulting files are written
 * on this machine.
 */
export class SharedShrinking {
  private readonly queue: Queue;
  private readonly server: QueueServer;
  private readonly context: ShrinkContext;
  private soonest: ShortestFailures | undefined;

  constructor(server: QueueServer, campaign: QueuedCampaign, context: ShrinkContext) {
    this.queue = server.queue(queueOf(campaign));
    this.server = server;
    this.context = context;
  }

  /**
   * Offers the next failures to workers for shrinking, in seed order. Returns those that now have the fewest
   * events of their kind.
   */
  async offer(failures: readonly CampaignFailure[]): Promise<readonly CampaignFailure[]> {
    const { request, scenario } = this.context;
    if (!isToBeShrunk(request, scenario)) return [];
    const soonest = new ShortestFailures(failures, this.soonest);
    const chosen = failures.filter((failure) => soonest.has(failure));
    if (chosen.length > 0 && isSameElsewhere(request))
      await this.queue.addBulk(chosen.map((failure) => jobOf(failure, this.context)));
    // Update the state only now, because this method is retried if the server did not respond.
    this.soonest = soonest;
    return chosen;
  }

  /**
   * Returns the summary with the shortest failure of each kind shrunk. After Ctrl-C, the remaining ones stay
   * unshrunk.
   */
  async shrunk(summary: CampaignSummary, untilInterrupt: UntilPressed): Promise<CampaignSummary> {
    // In a resumed campaign, the earlier failures are not in the queue yet.
    this.soonest = undefined;
    const chosen =
      (await untilInterrupt(() => this.server.withRetries(() => this.offer(summary.failures)))) ?? [];
    if (chosen.length === 0) return summary;
    this.context.log(`shrinking ${formatCount(chosen.length, 'failure')}`);
    const shrunk = new Map<CampaignFailure, CampaignFailure>();
    for (const failure of chosen)
      shrunk.set(failure, (await untilInterrupt(() => this.withShrunkRun(failure))) ?? failure);
    return { ...summary, failures: summary.failures.map((failure) => shrunk.get(failure) ?? failure) };
  }

  /** Returns a failure together with its shrunk run. */
  private async withShrunkRun(failure: CampaignFailure): Promise<CampaignFailure> {
    const { request, scenario, host, backend, interrupt } = this.context;
    const { seed, violation } = failure;
    const smallest = await this.awaitWorkerResult(seed);
    if (smallest === undefined) {
      const failed = { prepared: scenario.prepare(seed), violation };
      const shrunk = await shrinkFailure(failed, scenario, request, host, interrupt);
      return shrunk === null ? failure : { ...failure, shrunk };
    }
    if ('obstacle' in smallest) {
      warnNotShrunk(seed, smallest, request, host);
      return failure;
    }
    const preparedOf = async (file: string): ReturnType<Parameters<typeof writeShrunk>[1]> =>
      (await backend.backendFor(file, request.mutant)).open(file, NO_CHANGES).prepare(smallest.seed);
    const original = { name: scenario.name, seed };
    return { ...failure, shrunk: await writeShrunk(smallest, preparedOf, original, request, host) };
  }

  /**
   * Waits for a worker's shrinking result. Returns undefined if no worker is shrinking this seed.
   */
  private async awaitWorkerResult(
    seed: CampaignFailure['seed'],
  ): Promise<SmallestRun | NotShrunk | undefined> {
    for (;;) {
      const job = await this.server.withRetries(async () => (await this.queue.getJob(idOf(seed))) ?? null);
      if (job === null) return undefined;
      if (job.finishedOn !== undefined)
        return typeof job.returnvalue === 'string'
          ? (JSON.parse(unmaskJson(job.returnvalue)) as SmallestRun | NotShrunk)
          : undefined;
      // If the server does not say how many workers there are, there may be none.
      if ((await this.queue.getWorkersCount().catch(() => 0)) === 0) return undefined;
      await pause(POLL_MS);
    }
  }
}

function jobOf({ seed, violation }: CampaignFailure, { request, scenario }: ShrinkContext): NewJob {
  const directory = shrunkDirectory(scenario.name, seed, request);
  const data: ShrinkTask = { seed, violation, shrinkMs: request.shrinkMs, directory };
  return {
    name: 'shrink',
    data: maskData(data),
    opts: { jobId: idOf(seed), priority: LOW_PRIORITY },
  };
}

function idOf(seed: CampaignFailure['seed']): string {
  return `shrink-${seed}`;
}

/**
 * Whether the paths in a shrunk scenario file are the same on every machine, wherever the project is checked
 * out.
 */
function isSameElsewhere({ scenario, out }: CampaignRequest): boolean {
  return (
    !isScenarioPath(scenario) ||
    [scenario, out].every((path) => !isAbsolute(path) && !/^\.\./.test(normalize(path)))
  );
}
