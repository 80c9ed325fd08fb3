import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { INITIAL_MEMBERS, NEW_MEMBER, StoreCluster } from '../../../extensions/live/testing/store-cluster.ts';
import { formatInteger } from '../performance-budget.ts';
import { httpWriters } from './http-writer.ts';
import { FEW_KEYS, figuresOf, fill, keyOf, runWriteLoad } from './write-load.ts';
import type { LoadResult, WriteFigures } from './write-load.ts';

/** The number of values in the large state. */
export const FULL_VALUES = 100_000;

/** The number of values with `--quick`. */
export const QUICK_VALUES = 2_000;

const VALUE_BYTES = 10_000;
const CLIENTS = 16;
const MB = 1_000_000;

/** The time for which clients write before the new member starts, in seconds, after a one-second warm-up. */
const BEFORE_SECONDS = 2;

const POLL_INTERVAL_MS = 50;

/** The time limit for the new member to catch up, in seconds. */
const TIMEOUT_SECONDS = 600;

/** The cost of transferring a large state to a new member. All memory figures are resident memory. */
export interface LargeStateSample extends Joining {
  /** The total size of the store's keys and values, in megabytes. */
  readonly stateMb: number;
  /**
   * The clients' write statistics before the new member started. `meanwhile` has those while it caught up.
   */
  readonly before: WriteFigures;
  readonly meanwhile: WriteFigures;
  readonly newMemberAboveStateMb: number;
}

interface Joining {
  /** The time from the start of the new member's process until the leader counts it as a voter. */
  readonly voterSeconds: number;
  /**
   * The time until the new member has also applied all entries that were committed when it became a voter.
   */
  readonly appliedSeconds: number;
  readonly termBefore: number;
  /** The highest term of any member after the join. */
  readonly termAfter: number;
  readonly newMemberPeakMb: number;
  readonly leaderBeforeMb: number;
  /** The leader's highest sampled memory minus `leaderBeforeMb`. */
  readonly leaderGrowthMb: number;
}

/**
 * Fills a three-member store on this machine, and starts a fourth member while clients write. It needs Linux,
 * because it reads memory usage from `/proc`.
 */
export async function largeStateSample(
  values: number,
  log: (what: string) => void,
): Promise<LargeStateSample> {
  const stateMb = (values * (keyOf(0).length + VALUE_BYTES)) / MB;
  const cluster = await StoreCluster.start();
  try {
    const leaderPort = async (): Promise<number> => cluster.port(await cluster.leader());
    const load = async (warmUpMs: number, isOver: (seconds: number) => boolean): Promise<LoadResult> =>
      runWriteLoad(
        httpWriters(await leaderPort(), CLIENTS),
        { first: values, count: FEW_KEYS },
        warmUpMs,
        isOver,
      );

    log(`filling three members with ${formatInteger(stateMb)} MB`);
    // Use random values, so that they cannot be deduplicated or compressed.
    const value = (): string => randomBytes((VALUE_BYTES * 3) / 4).toString('base64');
    await fill(httpWriters(await leaderPort(), CLIENTS), values, value);
    const before = await load(1000, (seconds) => seconds >= BEFORE_SECONDS);

    log('starting a fourth member');
    let isOver = false;
    const [meanwhile, joining] = await Promise.all([
      load(0, () => isOver),
      join(cluster).finally(() => (isOver = true)),
    ]);
    return {
      stateMb,
      ...joining,
      newMemberAboveStateMb: joining.newMemberPeakMb - stateMb,
      before: figuresOf([before]),
      meanwhile: figuresOf([meanwhile]),
    };
  } catch (error) {
    // If a member has exited, report that instead of the lost connection, because it is more informative.
    await sleep(POLL_INTERVAL_MS);
    cluster.assertRunning();
    throw error;
  } finally {
    await cluster.stop();
  }
}

/** Starts the new member, and polls until it is a voter and has applied the state. */
async function join(cluster: StoreCluster): Promise<Joining> {
  const leader = await cluster.leader();
  const termBefore = (await cluster.status(leader)).metrics.term;
  const leaderPid = cluster.pid(leader);
  const leaderBeforeMb = memoryMb(leaderPid, 'VmRSS');
  let leaderPeakMb = leaderBeforeMb;
  // Sample on a separate timer, because a busy leader responds late, and its memory may peak just then.
  const sampling = setInterval(() => {
    leaderPeakMb = Math.max(leaderPeakMb, memoryMb(leaderPid, 'VmRSS'));
  }, POLL_INTERVAL_MS);
  const started = performance.now();
  const secondsUntil = async (isMet: () => Promise<boolean>, what: string): Promise<number> => {
    for (;;) {
      cluster.assertRunning();
      const isDone = await isMet();
      const seconds = (performance.now() - started) / 1000;
      if (isDone) return seconds;
      if (seconds > TIMEOUT_SECONDS)
        throw new Error(
          `the new member ${what} after ${String(TIMEOUT_SECONDS)} s\n${cluster.log(NEW_MEMBER)}`,
        );
      await sleep(POLL_INTERVAL_MS);
    }
  };
  try {
    cluster.run(NEW_MEMBER);
    const isVoter = async (): Promise<boolean> => (await cluster.status(leader)).voters.includes(NEW_MEMBER);
    const voterSeconds = await secondsUntil(isVoter, 'is no voter');
    const { commitIndex } = (await cluster.status(leader)).metrics;
    const hasApplied = async (): Promise<boolean> =>
      cluster.serving.includes(NEW_MEMBER) &&
      (await cluster.status(NEW_MEMBER)).metrics.appliedIndex >= commitIndex;
    const appliedSeconds = await secondsUntil(hasApplied, 'has not applied the log');
    const all = await Promise.all([...INITIAL_MEMBERS, NEW_MEMBER].map((name) => cluster.status(name)));
    return {
      voterSeconds,
      appliedSeconds,
      termBefore,
      termAfter: Math.max(...all.map(({ metrics }) => metrics.term)),
      newMemberPeakMb: memoryMb(cluster.pid(NEW_MEMBER), 'VmHWM'),
      leaderBeforeMb,
      leaderGrowthMb: leaderPeakMb - leaderBeforeMb,
    };
  } finally {
    clearInterval(sampling);
  }
}

/**
 * Returns a process's current (`VmRSS`) or peak (`VmHWM`) resident memory in megabytes, or NaN if it has
 * exited.
 */
function memoryMb(pid: number | undefined, field: 'VmRSS' | 'VmHWM'): number {
  try {
    const status = readFileSync(`/proc/${String(pid)}/status`, 'utf8');
    return (Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1024) / MB;
  } catch {
    return NaN;
  }
}

/** Formats the large-state sample as a text table. */
export function largeStateTable(sample: LargeStateSample): string {
  const { before, meanwhile, termBefore, termAfter } = sample;
  const mb = (value: number): string => `${value < 0 ? '-' : ''}${formatInteger(Math.abs(value))} MB`;
  const rows: readonly (readonly [string, string])[] = [
    ['among the voters after', `${sample.voterSeconds.toFixed(1)} s`],
    ['has applied the log after', `${sample.appliedSeconds.toFixed(1)} s`],
    [
      'writes/s meanwhile',
      `${formatInteger(meanwhile.perSecond)} (before: ${formatInteger(before.perSecond)})`,
    ],
    [
      'longest wait meanwhile',
      `${formatInteger(meanwhile.longestMs)} ms (before: ${formatInteger(before.longestMs)} ms)`,
    ],
    ['writes refused meanwhile', formatInteger(meanwhile.refused)],
    [
      'term',
      termAfter === termBefore ? 'unchanged' : `CHANGED from ${String(termBefore)} to ${String(termAfter)}`,
    ],
    [
      'its peak memory, less the state',
      `${mb(sample.newMemberAboveStateMb)} (peak: ${mb(sample.newMemberPeakMb)})`,
    ],
    ["growth of the leader's memory", `${mb(sample.leaderGrowthMb)} (before: ${mb(sample.leaderBeforeMb)})`],
  ];
  return [
    `A fourth member joins a store of ${mb(sample.stateMb)} while ${String(CLIENTS)} clients write. Memory is resident memory.`,
    ...rows.map(([what, figure]) => `  ${what.padEnd(33)}${figure}`),
  ].join('\n');
}
