import { CampaignTally } from '../../../../reports/index.ts';
import { streams } from '../../../../sim/index.ts';
import { GatheredInputs } from '../../../backend/external-inputs.ts';
import type { MadePart, SeedRange, CampaignThreads } from '../../workers/worker-pool.ts';
import { addUp } from '../add-up.ts';
import { queueAddress } from '../../../backend/queue-address.ts';
import { QueueServer } from '../queue-server.ts';
import type { QueuedCampaign } from '../queued-campaign.ts';
import { packed } from '../range-result.ts';
import { MAX_MS } from '../range-runs.ts';
import { SharedSeeds } from '../shared-seeds.ts';
import { takePart } from '../take-part.ts';
import { pause, untilPressed } from '../until-pressed.ts';
import { MemoryQueues } from './memory-queue.ts';
import { onVirtualClock } from './virtual-timers.ts';

/** Workers with one thread each, and a campaign for them. */
export interface Fleet {
  readonly workers: number;
  readonly seeds: number;
  /** So many of them are lost, at times between these two, in milliseconds. */
  readonly lost: { readonly workers: number; readonly from: number; readonly to: number };
  /** Decides how long each run takes, and when workers come and go. */
  readonly seed: number;
}

/** How a fleet has done. */
export interface FleetOutcome {
  /** The time of the runs that were counted, divided by that of all threads until they were lost or the last run was counted. */
  readonly busyShare: number;
  readonly elapsedMs: number;
  /** How many results the start has added up. */
  readonly parts: number;
  /** Whether it has counted each seed once, in order. */
  readonly isComplete: boolean;
}

// As measured for `swarm`: the mean of a run; the start of a worker's thread; and what the start needs to add up a result.
const RUN_MS = 80;
const THREAD_START_MS = 2_300;
const ADDING_MS = 1;

/** A waiting worker looks for campaigns this often. */
const LOOK_EVERY_MS = 1_000;

const NO_INTERRUPT = { pressed: () => false, onPress: () => undefined };
const CAMPAIGN = { id: 'fleet', title: 'fleet' } as QueuedCampaign;
const say = (): void => undefined;

/**
 * A campaign on many machines, in this process and on a virtual clock. The start and the workers are the real ones; the server of the
 * queue is in memory, and a run only takes time.
 */
export function simulatedFleet({ workers, seeds, lost, seed }: Fleet): Promise<FleetOutcome> {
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
      new QueueServer(queueAddress('redis://queue'), queues.client(isLost), say);
    let isOver = false;
    const working = lostAt.map(async (end) => {
      const isLost = (): boolean => clock() >= end;
      await pause(random.int(0, LOOK_EVERY_MS) + THREAD_START_MS);
      const pool = threadOf(runMs, (ms) => pause(Math.min(ms, end - clock())));
      await takePart(CAMPAIGN, {
        ...{ server: serverFor(isLost), say },
        ...{ interrupt: NO_INTERRUPT, patiently: untilPressed(NO_INTERRUPT) },
        host: { clock },
        pool: { ...pool, size: 1 } as CampaignThreads,
        isWanted: () => Promise.resolve(!isOver),
      });
    });
    const counted = await countedBy(serverFor(), seeds, clock);
    const elapsedMs = clock();
    isOver = true;
    await Promise.all(working);
    const threadsMs = lostAt.reduce((sum, end) => sum + Math.min(end, elapsedMs), 0);
    return { ...counted, elapsedMs, busyShare: runMs.reduce((sum, ms) => sum + ms) / threadsMs };
  });
}

function tallyOf(seeds: number): CampaignTally {
  return new CampaignTally({ scenario: 'fleet', from: 1, to: seeds, properties: [], required: [] });
}

/** A thread that makes parts as `RangeRuns` does, one after the other. The hash of a run is its seed. */
function threadOf(runMs: Float64Array, spend: (ms: number) => Promise<void>): Partial<CampaignThreads> {
  const empty = tallyOf(runMs.length).state();
  const made = async ({ from, to }: SeedRange): Promise<MadePart> => {
    const hashes: string[] = [];
    let realMs = 0;
    for (let seed = from; seed <= to && realMs <= MAX_MS; seed += 1) {
      realMs += runMs[seed - 1] ?? 0;
      hashes.push(String(seed));
    }
    await spend(realMs);
    const state = { ...empty, done: hashes.length };
    const text = packed({ state, hashes, slowest: [], inputs: {}, fault: null, realMs });
    return { runs: hashes.length, hasFault: false, text };
  };
  let last: Promise<unknown> = Promise.resolve();
  return {
    part(range) {
      const part = last.then(() => made(range));
      last = part;
      return part;
    },
    stop: () => undefined,
    close: () => Promise.resolve(),
  };
}

/** What the start of the campaign does. */
async function countedBy(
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
    ...{ tally, elapsed, interrupt: NO_INTERRUPT, inputs: new GatheredInputs('fleet', undefined) },
    ...{ progress: { update: say }, keep: everyTwoSeconds(elapsed) },
  };
  await addUp(course, {
    ...{ server, say, total, patiently: untilPressed(NO_INTERRUPT) },
    shared: new SharedSeeds(server, CAMPAIGN, { from: 1, to: total }, 1),
    shrinking: { offer: () => pause(ADDING_MS).then(() => []) },
  });
  return found;
}

/** When a campaign is written down. */
function everyTwoSeconds(elapsed: () => number): () => boolean {
  let writtenAt = 0;
  return () => {
    const isDue = elapsed() - writtenAt >= 2_000;
    if (isDue) writtenAt = elapsed();
    return isDue;
  };
}
