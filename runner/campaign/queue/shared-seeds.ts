import type { Job, NewJob, Queue } from 'bullmq';
import { CommandError } from '../../host/command-error.ts';
import type { SeedRange } from '../workers/worker-pool.ts';
import type { QueueServer } from './queue-server.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { CAMPAIGNS, queueOf } from './queued-campaign.ts';
import type { RangeResult } from './range-result.ts';
import { unpacked } from './range-result.ts';
import { SeedRanges } from './seed-ranges.ts';

/** So many ranges wait in the queue at least, and as many as are under way: more workers may come, and none is to wait for the start. */
const MIN_WAITING = 128;

/** The queue has at most so many times as many, done or not: what is done and cannot be counted yet is kept there. */
const MAX_AHEAD = 16;

/** So many ranges are asked for at once: the start would otherwise wait for the server at each. */
const ASKED_AT_ONCE = 64;

/** Where a worker has failed, which is no fault of the runs, others try it. */
const ATTEMPTS = 3;

/** The seeds of a campaign in the queue, and what workers have made of them, in order. */
export class SharedSeeds {
  private readonly campaign: QueuedCampaign;
  private readonly campaigns: Queue;
  private readonly queue: Queue;
  private readonly seeds: SeedRange;
  private readonly ranges: SeedRanges;
  /** The first seed that is not counted yet. */
  private due: number;
  /** The ranges in the queue, in order. */
  private ahead: SeedRange[] = [];
  /** Those of them that are known to be done, by their first seed. */
  private readonly done = new Map<number, Job>();
  /** Whether the queue may have ranges that are not in that list, of a campaign that was stopped. */
  private mayHaveMore = true;
  /** How many workers have said that they do not take part. */
  private refused = 0;
  /** Ids of what was counted, and is still in the queue. */
  private counted: string[] = [];

  /** `due`: the first seed that is wanted; those before it are counted already. */
  constructor(server: QueueServer, campaign: QueuedCampaign, seeds: SeedRange, due: number) {
    this.campaign = campaign;
    this.campaigns = server.queue(CAMPAIGNS);
    this.queue = server.queue(queueOf(campaign));
    this.seeds = seeds;
    this.ranges = new SeedRanges(seeds.to);
    this.due = due;
  }

  /** Tells workers of the campaign. */
  async announce(): Promise<void> {
    const { campaign } = this;
    await this.campaigns.addBulk([{ name: 'campaign', data: campaign, opts: { jobId: campaign.id } }]);
  }

  /**
   * What was made of the seeds that are due; null if that is not done yet.
   *
   * @throws {CommandError} of kind `internal` if workers keep dying of them
   */
  async take(): Promise<RangeResult | null> {
    const job = this.done.get(this.due) ?? (await this.askForDue());
    if (job === undefined) {
      // The server has lost its data, or a worker the rest of a range.
      this.ahead = [];
      this.done.clear();
      this.mayHaveMore = true;
      await this.announce();
      return null;
    }
    if (job.finishedOn === undefined) return null;
    if (typeof job.returnvalue !== 'string') throw givenUp(job.data as SeedRange, job.failedReason);
    const result = unpacked(job.returnvalue);
    this.ranges.learn(result.hashes.length, result.realMs);
    this.done.delete(this.due);
    this.counted.push(idOf(this.due));
    this.due += result.hashes.length;
    while ((this.ahead[0]?.to ?? Infinity) < this.due) this.ahead.shift();
    return result;
  }

  /** The job of the seeds that are due; undefined if there is none. Those after it are noted if they are done. */
  private async askForDue(): Promise<Job | undefined> {
    await this.fill();
    const next = this.ahead
      .slice(0, ASKED_AT_ONCE)
      .map(({ from }) => from)
      .filter((from) => from > this.due && !this.done.has(from));
    const [due, ...jobs] = await Promise.all(
      [this.due, ...next].map((from) => this.queue.getJob(idOf(from))),
    );
    for (const job of jobs)
      if (job?.finishedOn !== undefined) this.done.set((job.data as SeedRange).from, job);
    return due;
  }

  /** About how many runs are done that are not counted yet. */
  async runsAhead(): Promise<number> {
    const { completed = 0 } = await this.queue.getJobCounts('completed');
    const done = this.ahead.slice(0, Math.max(0, completed - this.counted.length));
    return done.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  }

  /** What workers have said that do not take part since this was asked last. */
  async refusals(): Promise<readonly string[]> {
    const { logs } = await this.campaigns.getJobLogs(this.campaign.id, this.refused);
    this.refused += logs.length;
    return logs;
  }

  /** How many workers take part. */
  workers(): Promise<number> {
    return this.queue.getWorkersCount();
  }

  /** Removes what was counted; to be called when that is written down. */
  async forget(): Promise<void> {
    const { counted } = this;
    this.counted = [];
    await Promise.all(counted.map((id) => this.queue.remove(id)));
  }

  /** Has the workers stop. What they have done stays in the queue. */
  async withdraw(): Promise<void> {
    await this.campaigns.remove(this.campaign.id);
  }

  /** Nothing more is wanted, and nothing is left in the queue. */
  async remove(): Promise<void> {
    await this.withdraw();
    await this.queue.obliterate({ force: true });
  }

  /** Finds the ranges that the queue has from before, and adds as many as it should have. */
  private async fill(): Promise<void> {
    const { waiting = 0, active = 0 } = await this.queue.getJobCounts('waiting', 'active');
    const wanted = Math.max(MIN_WAITING, active);
    const added: SeedRange[] = [];
    const jobs: NewJob[] = [];
    for (;;) {
      const next = ((added.at(-1) ?? this.ahead.at(-1))?.to ?? this.due - 1) + 1;
      const count = this.ahead.length + added.length;
      // Whatever else waits, the seeds that are due must be there.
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

/** The job of making the runs of a range. `isNext`: whether it comes before all others. */
export function jobOf(range: SeedRange, isNext = false): NewJob {
  return { name: 'runs', data: range, opts: { jobId: idOf(range.from), lifo: isNext, attempts: ATTEMPTS } };
}

function idOf(from: number): string {
  return `runs-${from}`;
}

function givenUp({ from, to }: SeedRange, reason = ''): CommandError {
  const why = /stalled/.test(reason) ? 'every worker that tried has disconnected' : reason;
  return new CommandError('internal', `no worker returned a result for seeds ${from}..${to}: ${why}`);
}
