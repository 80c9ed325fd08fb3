import { CampaignTally } from '../../../../reports/index.ts';
import { streams } from '../../../../sim/index.ts';
import { InputCollector } from '../../../backend/external-inputs.ts';
import type { PartialRangeResult, SeedRange, CampaignThreads } from '../../workers/worker-pool.ts';
import { collectResults } from '../collect-results.ts';
import { queueAddress } from '../../../backend/queue-address.ts';
import { QueueServer } from '../queue-server.ts';
import type { QueuedCampaign } from '../queued-campaign.ts';
import { packResult } from '../range-result.ts';
import { MAX_MS } from '../range-runner.ts';
import { SharedSeeds } from '../shared-seeds.ts';
import { joinCampaign } from '../join-campaign.ts';
import { pause, untilPressed } from '../until-pressed.ts';
import { MemoryQueues } from './memory-queue.ts';
import { onVirtualClock } from './virtual-timers.ts';
import { chooseCampaign } from '../choose-campaign.ts';

/** The parameters of a simulated fleet: its single-threaded workers, and their campaign. */
export interface Fleet {
  readonly workers: number;
  readonly seeds: number;
  /** The number of workers that are lost, and the time range in milliseconds in which that happens. */
  readonly lost: { readonly workers: number; readonly from: number; readonly to: number };
  /** The time at which one more worker starts, which is never lost. Default: there is none. */
  readonly replacementAt?: number;
  /** Returns the error with which the server rejects a method of a queue at a time, if any. Default: it rejects none. */
  readonly refusalOf?: (method: string, at: number) => Error | null;
  /** Decides how long each run takes, and when workers come and go. */
  readonly seed: number;
}

/** The efficiency and correctness of a simulated fleet. */
export interface FleetOutcome {
  /**
   * The fleet's utilization, from 0 to 1: the time spent on runs whose results were used, divided by the
   * total time of all threads until they were lost or the campaign ended.
   */
  readonly busyShare: number;
  readonly elapsedMs: number;
  /** The number of results that the coordinator has merged. */
  readonly parts: number;
  /** Whether the coordinator counted each seed once, in order. */
  readonly isComplete: boolean;
}

// Measured for `swarm`: the mean time of a run, the startup time of a worker's thread, and the coordinator's
// time to merge a result.
const RUN_MS = 80;
const THREAD_START_MS = 2_300;
const ADDING_MS = 1;

/** The interval at which an idle worker polls for campaigns. */
const POLL_MS = 1_000;

/** The virtual time after which a campaign counts as stuck. */
const GIVE_UP_MS = 1_000_000;

const NO_INTERRUPT = { pressed: () => false, onPress: () => undefined };
const CAMPAIGN = { id: 'fleet', title: 'fleet' } as QueuedCampaign;
const log = (): void => undefined;

/**
 * Simulates a campaign on many machines, in this process and on a virtual clock. The coordinator and the
 * workers are the real code. The queue server is in memory, and a run only consumes time.
 */
export function simulatedFleet({
  workers,
  seeds,
  lost,
  replacementAt,
  refusalOf,
  seed,
}: Fleet): Promise<FleetOutcome> {
  const random = streams(seed).stream('fleet');
  // Exponentially distributed.
  const runMs = Float64Array.from(
    { length: seeds },
    () => -RUN_MS * Math.log(random.int(1, 2 ** 30) / 2 ** 30),
  );
  const lostAt = Array.from({ length: workers }, (_, at) =>
    at < lost.workers ? random.int(lost.from, lost.to) : Infinity,
  );
  return onVirtualClock(async (clock) => {
    const queues = new MemoryQueues();
    const serverFor = (isLost?: () => boolean): QueueServer =>
      new QueueServer(
        queueAddress('redis://queue'),
        queues.client(isLost, (method) => refusalOf?.(method, clock()) ?? null),
        log,
      );
    let isOver = false;
    const work = async (start: number, end: number): Promise<void> => {
      const isLost = (): boolean => clock() >= end;
      const server = serverFor(isLost);
      await pause(start + random.int(0, POLL_MS));
      while ((await server.withRetries(() => chooseCampaign([CAMPAIGN], server))) === null) {
        if (isOver) return;
        await pause(POLL_MS);
      }
      await pause(THREAD_START_MS);
      const pool = threadOf(runMs, (ms) => pause(Math.min(ms, end - clock())));
      await joinCampaign(CAMPAIGN, {
        server,
        log,
        interrupt: NO_INTERRUPT,
        untilInterrupt: untilPressed(NO_INTERRUPT),
        host: { clock },
        pool: { ...pool, size: 1 } as CampaignThreads,
        isWanted: () => Promise.resolve(!isOver),
      });
    };
    const working = Promise.allSettled([
      ...lostAt.map((end) => work(0, end)),
      ...(replacementAt === undefined ? [] : [work(replacementAt, Infinity)]),
    ]);
    const counted = await coordinate(serverFor(), seeds, clock);
    const elapsedMs = clock();
    isOver = true;
    await working;
    const threadsMs = lostAt.reduce((sum, end) => sum + Math.min(end, elapsedMs), 0);
    return { ...counted, elapsedMs, busyShare: runMs.reduce((sum, ms) => sum + ms) / threadsMs };
  });
}

function tallyOf(seeds: number): CampaignTally {
  return new CampaignTally({ scenario: 'fleet', from: 1, to: seeds, properties: [], required: [] });
}

/**
 * A fake thread that executes ranges one after another, as `RangeRunner` does. The hash of a run is its seed.
 */
function threadOf(runMs: Float64Array, spend: (ms: number) => Promise<void>): Partial<CampaignThreads> {
  const empty = tallyOf(runMs.length).state();
  const runRange = async ({ from, to }: SeedRange): Promise<PartialRangeResult> => {
    const hashes: string[] = [];
    let realMs = 0;
    for (let seed = from; seed <= to && realMs <= MAX_MS; seed += 1) {
      realMs += runMs[seed - 1] ?? 0;
      hashes.push(String(seed));
    }
    await spend(realMs);
    const state = { ...empty, done: hashes.length };
    const text = packResult({ state, hashes, slowest: [], inputs: {}, fault: null, realMs });
    return { runs: hashes.length, hasFault: false, text };
  };
  let last: Promise<unknown> = Promise.resolve();
  return {
    part(range) {
      const part = last.then(() => runRange(range));
      last = part;
      return part;
    },
    stop: () => undefined,
    close: () => Promise.resolve(),
  };
}

/** Runs the campaign's coordinator, and checks that it counts each seed once. */
async function coordinate(
  server: QueueServer,
  total: number,
  elapsed: () => number,
): Promise<Pick<FleetOutcome, 'parts' | 'isComplete'>> {
  const found = { parts: 0, isComplete: true };
  const tally = {
    runs: 0,
    progress: tallyOf(total).progress,
    append(_state: unknown, hashes: readonly string[]) {
      found.parts += 1;
      for (const hash of hashes) if (Number(hash) !== (this.runs += 1)) found.isComplete = false;
    },
  };
  const course = {
    scenario: { name: 'fleet', currentInputs: () => ({}) },
    tally,
    elapsed,
    interrupt: { pressed: () => elapsed() > GIVE_UP_MS },
    inputs: new InputCollector('fleet', undefined),
    here: { runs: () => Promise.resolve({ runs: [], fault: null }) },
    progress: { update: log },
    saveIfDue: everyTwoSeconds(elapsed),
  };
  await collectResults(course, {
    server,
    log,
    total,
    untilInterrupt: untilPressed(NO_INTERRUPT),
    shared: new SharedSeeds(server, CAMPAIGN, { from: 1, to: total }, 1),
    shrinking: { offer: () => pause(ADDING_MS).then(() => []) },
  });
  return { ...found, isComplete: found.isComplete && tally.runs === total };
}

/** Returns a function that says when the campaign's record is due to be saved. */
function everyTwoSeconds(elapsed: () => number): () => boolean {
  let writtenAt = 0;
  return () => {
    const isDue = elapsed() - writtenAt >= 2_000;
    if (isDue) writtenAt = elapsed();
    return isDue;
  };
}
