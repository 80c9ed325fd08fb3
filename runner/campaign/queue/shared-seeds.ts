import type { Job, NewJob, Queue } from 'bullmq';
import { CommandError } from '../../host/command-error.ts';
import type { SeedRange } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { CAMPAIGNS, queueOf } from './queued-campaign.ts';
import type { RangeResult } from './range-result.ts';
import { unpackResult } from './range-result.ts';
import { SeedRanges } from './seed-ranges.ts';
import { maskData } from '../../../platform/secrets/secrets.ts';

/**
 * The minimum number of ranges that wait in the queue. At least as many wait as are in progress, so that new
 * workers never wait for the coordinator.
 */
const MIN_WAITING = 128;

/**
 * Limits the seed ranges in the queue to this multiple of the number that should be waiting. The count
 * includes finished ranges, whose results must wait for those of earlier seeds.
 */
const MAX_AHEAD = 16;

/**
 * The number of ranges that are polled in parallel, so that the coordinator does not wait for the server at
 * each one.
 */
const POLL_BATCH = 64;

/** How often a range is attempted if a worker fails for a reason other than the runs. */
const ATTEMPTS = 3;

/**
 * Puts a campaign's seed ranges into the queue, and returns the workers' results in seed order.
 *
 * A job's id is derived from its first seed, so `due` identifies the next job. A worker may return only the
 * start of a range, after it has queued the rest as a new job. `due` can therefore lie inside `ahead[0]`.
 */
export class SharedSeeds {
  private readonly campaign: QueuedCampaign;
  private readonly campaigns: Queue;
  private readonly queue: Queue;
  private readonly seeds: SeedRange;
  private readonly ranges: SeedRanges;
  /** The first seed whose result has not yet been merged into the campaign's tally. */
  private due: number;
  /** The seed ranges that are in the queue and whose results have not been merged yet, in seed order. */
  private ahead: SeedRange[] = [];
  /** The ranges that are known to be finished, by their first seed. */
  private readonly done = new Map<number, Job>();
  /** Whether the queue may hold further ranges from an interrupted attempt at this campaign. */
  private mayHaveMore = true;
  /** The number of messages that have been read from workers which refused to join the campaign. */
  private refusalsRead = 0;
  /**
   * The ids of the queue jobs whose results have been merged, but which have not been removed from the queue
   * yet.
   */
  private counted: string[] = [];

  /** `due` is the first seed that is still needed. The earlier ones are already counted. */
  constructor(server: QueueServer, campaign: QueuedCampaign, seeds: SeedRange, due: number) {
    this.campaign = campaign;
    this.campaigns = server.queue(CAMPAIGNS);
    this.queue = server.queue(queueOf(campaign));
    this.seeds = seeds;
    this.ranges = new SeedRanges(seeds.to);
    this.due = due;
  }

  /** Announces the campaign to workers, unless it is announced already. */
  async announce(): Promise<void> {
    const { campaign } = this;
    await this.campaigns.addBulk([
      { name: 'campaign', data: maskData(campaign), opts: { jobId: campaign.id } },
    ]);
  }

  /**
   * Returns the result of the next range in seed order, or null if it is not finished yet.
   *
   * @throws {CommandError} of kind `internal` if workers keep dying on that range
   */
  async take(): Promise<RangeResult | null> {
    const job = this.done.get(this.due) ?? (await this.fetchDueJob());
    if (job === undefined) {
      // The server has lost its data, or a worker has lost the rest of a range.
      this.ahead = [];
      this.done.clear();
      this.mayHaveMore = true;
      return null;
    }
    if (job.finishedOn === undefined) return null;
    if (typeof job.returnvalue !== 'string')
      throw abandonedRangeError(job.data as SeedRange, job.failedReason);
    const result = unpackResult(job.returnvalue);
    this.ranges.recordDuration(result.hashes.length, result.realMs);
    this.done.delete(this.due);
    this.counted.push(idOf(this.due));
    this.due += result.hashes.length;
    while ((this.ahead[0]?.to ?? Infinity) < this.due) this.ahead.shift();
    return result;
  }

  /**
   * Fetches the job of the next range, or undefined if there is none. It also records which of the following
   * ranges are finished.
   */
  private async fetchDueJob(): Promise<Job | undefined> {
    await this.fill();
    const next = this.ahead
      .slice(0, POLL_BATCH)
      .map(({ from }) => from)
      .filter((from) => from > this.due && !this.done.has(from));
    const [due, ...jobs] = await Promise.all(
      [this.due, ...next].map((from) => this.queue.getJob(idOf(from))),
    );
    for (const job of jobs)
      if (job?.finishedOn !== undefined) this.done.set((job.data as SeedRange).from, job);
    return due;
  }

  /** Estimates the number of runs that are finished but not yet counted. */
  async runsAhead(): Promise<number> {
    const { completed = 0 } = await this.queue.getJobCounts('completed');
    const done = this.ahead.slice(0, Math.max(0, completed - this.counted.length));
    return done.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  }

  /** Returns the new messages from workers that refused to join, since the last call. */
  async refusals(): Promise<readonly string[]> {
    const { logs } = await this.campaigns.getJobLogs(this.campaign.id, this.refusalsRead);
    this.refusalsRead += logs.length;
    return logs;
  }

  /** Returns how many workers take part, or null if the server does not say. Redis tells only administrators. */
  workers(): Promise<number | null> {
    return this.queue.getWorkersCount().catch(() => null);
  }

  /** Whether a worker has taken a range that it has not finished. */
  async isInProgress(): Promise<boolean> {
    const { active = 0 } = await this.queue.getJobCounts('active');
    return active > 0;
  }

  /** Removes the counted jobs from the queue. Call it once their results are saved. */
  async removeCounted(): Promise<void> {
    await Promise.all(this.counted.map((id) => this.queue.remove(id)));
    this.counted = [];
  }

  /** Withdraws the campaign, so that the workers stop. Their results stay in the queue. */
  async withdraw(): Promise<void> {
    await this.campaigns.remove(this.campaign.id);
  }

  /** Withdraws the campaign and deletes its queue. */
  async remove(): Promise<void> {
    await this.withdraw();
    await this.queue.obliterate({ force: true });
  }

  /** Adopts the ranges that are in the queue from an earlier attempt, and tops the queue up with new ones. */
  private async fill(): Promise<void> {
    const { waiting = 0, active = 0 } = await this.queue.getJobCounts('waiting', 'active');
    const wanted = Math.max(MIN_WAITING, active);
    const added: SeedRange[] = [];
    const jobs: NewJob[] = [];
    for (;;) {
      const next = ((added.at(-1) ?? this.ahead.at(-1))?.to ?? this.due - 1) + 1;
      const count = this.ahead.length + added.length;
      // The next range in seed order must be in the queue, however many others are waiting.
      const isFull = count > 0 && (waiting + jobs.length >= wanted || count >= MAX_AHEAD * wanted);
      if (next > this.seeds.to || (isFull && !this.mayHaveMore)) break;
      const known = this.mayHaveMore ? await this.queue.getJob(idOf(next)) : undefined;
      this.mayHaveMore = known !== undefined;
      const range = known === undefined ? this.ranges.rangeFrom(next, active) : (known.data as SeedRange);
      if (known === undefined) jobs.push(jobOf(range));
      added.push(range);
    }
    if (jobs.length > 0) await this.queue.addBulk(jobs);
    this.ahead = this.ahead.concat(added);
  }
}

/** Returns the queue job for a range of seeds. With `isNext`, it goes to the front of the queue. */
export function jobOf(range: SeedRange, isNext = false): NewJob {
  return { name: 'runs', data: range, opts: { jobId: idOf(range.from), lifo: isNext, attempts: ATTEMPTS } };
}

function idOf(from: number): string {
  return `runs-${from}`;
}

function abandonedRangeError({ from, to }: SeedRange, reason = ''): CommandError {
  const why = /stalled/.test(reason) ? 'every worker that tried has disconnected' : reason;
  return new CommandError('internal', `no worker returned a result for seeds ${from}..${to}: ${why}`);
}
