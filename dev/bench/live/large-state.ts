import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { INITIAL_MEMBERS, NEW_MEMBER, StoreCluster } from '../../../live/testing/store-cluster.ts';
import { grouped } from '../performance-budget.ts';
import { httpWriters } from './http-writer.ts';
import { FEW_KEYS, figuresOf, fill, keyOf, servedBy } from './write-load.ts';
import type { Served, WriteFigures } from './write-load.ts';

/** How many values the state has. */
export const FULL_VALUES = 100_000;

/** The same for a look. */
export const QUICK_VALUES = 2_000;

const VALUE_BYTES = 10_000;
const CLIENTS = 16;
const MB = 1_000_000;

/** The clients write for so long before the new member starts, after a second that does not count. */
const BEFORE_SECONDS = 2;

const LOOK_MS = 50;

/** A new member that has not caught up by then never will. */
const LATEST_SECONDS = 600;

/** What it costs to bring a large state to a new member. Memory is resident memory. */
export interface LargeStateSample extends Joining {
  /** The keys and values that the store was filled with. */
  readonly stateMb: number;
  /** What clients saw before the new member started, and from then until it had caught up. */
  readonly before: WriteFigures;
  readonly meanwhile: WriteFigures;
  readonly newMemberAboveStateMb: number;
}

interface Joining {
  /** From the start of the new member's process until the leader counts it as a voter. */
  readonly voterSeconds: number;
  /** Until it has also applied all that was committed by then. */
  readonly appliedSeconds: number;
  readonly termBefore: number;
  /** The highest of any member. */
  readonly termAfter: number;
  readonly newMemberPeakMb: number;
  readonly leaderBeforeMb: number;
  /** The highest sample, less `leaderBeforeMb`. */
  readonly leaderGrowthMb: number;
}

/** Fills three members on this machine, and starts a fourth while clients write. Needs Linux, whose `/proc` has the memory. */
export async function largeStateSample(
  values: number,
  tell: (what: string) => void,
): Promise<LargeStateSample> {
  const stateMb = (values * (keyOf(0).length + VALUE_BYTES)) / MB;
  const cluster = await StoreCluster.start();
  try {
    const leaderPort = async (): Promise<number> => cluster.port(await cluster.leader());
    const load = async (warmUpMs: number, isOver: (seconds: number) => boolean): Promise<Served> =>
      servedBy(
        httpWriters(await leaderPort(), CLIENTS),
        { first: values, count: FEW_KEYS },
        warmUpMs,
        isOver,
      );

    tell(`filling three members with ${grouped(stateMb)} MB`);
    // Random values: nothing can share or compress them.
    const value = (): string => randomBytes((VALUE_BYTES * 3) / 4).toString('base64');
    await fill(httpWriters(await leaderPort(), CLIENTS), values, value);
    const before = await load(1000, (seconds) => seconds >= BEFORE_SECONDS);

    tell('starting a fourth member');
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
    // A member that has ended says more than the connection that was lost with it.
    await sleep(LOOK_MS);
    cluster.assertRunning();
    throw error;
  } finally {
    await cluster.stop();
  }
}

/** Starts the new member, and watches until it votes and has the state. */
async function join(cluster: StoreCluster): Promise<Joining> {
  const leader = await cluster.leader();
  const termBefore = (await cluster.status(leader)).metrics.term;
  const leaderPid = cluster.pid(leader);
  const leaderBeforeMb = memoryMb(leaderPid, 'VmRSS');
  let leaderPeakMb = leaderBeforeMb;
  // A timer of its own: a leader that is busy answers late, and just then its memory may be highest.
  const sampling = setInterval(() => {
    leaderPeakMb = Math.max(leaderPeakMb, memoryMb(leaderPid, 'VmRSS'));
  }, LOOK_MS);
  const started = performance.now();
  const secondsUntil = async (isMet: () => Promise<boolean>, what: string): Promise<number> => {
    for (;;) {
      cluster.assertRunning();
      const isDone = await isMet();
      const seconds = (performance.now() - started) / 1000;
      if (isDone) return seconds;
      if (seconds > LATEST_SECONDS)
        throw new Error(
          `the new member ${what} after ${String(LATEST_SECONDS)} s\n${cluster.log(NEW_MEMBER)}`,
        );
      await sleep(LOOK_MS);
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

/** The resident memory of a process: now (`VmRSS`), or its peak (`VmHWM`). NaN if it has ended. */
function memoryMb(pid: number | undefined, field: 'VmRSS' | 'VmHWM'): number {
  try {
    const status = readFileSync(`/proc/${String(pid)}/status`, 'utf8');
    return (Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1024) / MB;
  } catch {
    return NaN;
  }
}

/** The same for people. */
export function largeStateTable(sample: LargeStateSample): string {
  const { before, meanwhile, termBefore, termAfter } = sample;
  const mb = (value: number): string => `${value < 0 ? '-' : ''}${grouped(Math.abs(value))} MB`;
  const rows: readonly (readonly [string, string])[] = [
    ['among the voters after', `${sample.voterSeconds.toFixed(1)} s`],
    ['has applied the log after', `${sample.appliedSeconds.toFixed(1)} s`],
    ['writes/s meanwhile', `${grouped(meanwhile.perSecond)} (before: ${grouped(before.perSecond)})`],
    [
      'longest wait meanwhile',
      `${grouped(meanwhile.longestMs)} ms (before: ${grouped(before.longestMs)} ms)`,
    ],
    ['writes refused meanwhile', grouped(meanwhile.refused)],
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
