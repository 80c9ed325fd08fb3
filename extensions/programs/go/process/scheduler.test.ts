import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import { MAX_STALL, Scheduler } from './scheduler.ts';
import type { Decision, Strategy } from './scheduler.ts';

const SEEDS = Array.from({ length: 100 }, (_, seed) => seed);

function schedulerOf(seed: number): Scheduler {
  return new Scheduler(streams(seed).stream('test'));
}

function schedulerInTest(seed: number): Scheduler {
  const scheduler = schedulerOf(seed);
  scheduler.beginTest();
  return scheduler;
}

/** The schedulers of the seeds whose strategy fits. */
function schedulersWith(fits: (strategy: Strategy) => boolean, create = schedulerOf): readonly Scheduler[] {
  return SEEDS.map(create).filter(({ strategy }) => fits(strategy));
}

/** The decisions for a number of points. With `isIdle`, the process waits before each of them. */
function decisionsOf(scheduler: Scheduler, points: number, isIdle = true): readonly Decision[] {
  const decisions = [scheduler.decide(0)];
  for (let left = points; left >= decisions.at(-1).points;) {
    left -= decisions.at(-1).points;
    if (isIdle) scheduler.wasIdle();
    decisions.push(scheduler.decide(decisions.at(-1).points));
  }
  return decisions;
}

const pausesIn = (decisions: readonly Decision[]): readonly number[] =>
  decisions.map(({ pause }) => pause).filter((pause) => pause > 0);

it('seeds choose among priorities and three rates of random switches, with stalls and without', () => {
  expect(new Set(SEEDS.map((seed) => JSON.stringify(schedulerOf(seed).strategy))).size).toBe(8);
});

it('seeds give a test priorities that are redrawn too, and a program never', () => {
  expect(schedulersWith(({ redraws }) => redraws, schedulerInTest)).not.toEqual([]);
  expect(schedulersWith(({ redraws }) => redraws)).toEqual([]);
});

it('demotes goroutines only if they run by priorities', () => {
  for (const scheduler of SEEDS.map(schedulerOf))
    expect(decisionsOf(scheduler, 1000).some(({ demotes }) => demotes)).toBe(
      scheduler.strategy.switchPeriod === 0,
    );
});

it('switches less often in a long run, and as at first when a test begins', () => {
  const [scheduler] = schedulersWith(({ switchPeriod }) => switchPeriod === 1);

  expect(decisionsOf(scheduler, 1_000_000).at(-1).switchPeriod).toBeGreaterThan(10);
  scheduler.beginTest();
  expect(scheduler.decide(0).switchPeriod).toBe(scheduler.strategy.switchPeriod);
});

describe('stalls', () => {
  it('spare the start of a program', () => {
    expect(SEEDS.flatMap((seed) => pausesIn(decisionsOf(schedulerOf(seed), 4000)))).toEqual([]);
  });

  it('are few and short in a test', () => {
    for (const scheduler of schedulersWith(({ stalls }) => stalls, schedulerInTest)) {
      const pauses = pausesIn(decisionsOf(scheduler, 1000));
      expect(pauses.length).toBeGreaterThan(3);
      expect(pauses.length).toBeLessThan(30);
      expect(Math.max(...pauses)).toBeLessThanOrEqual(MAX_STALL);
    }
  });
});

describe('computing', () => {
  const timeOf = (points: number, isIdle: boolean): number => {
    const [scheduler] = schedulersWith(({ stalls }) => !stalls);
    return pausesIn(decisionsOf(scheduler, points, isIdle)).reduce((sum, pause) => sum + pause, 0);
  };

  it('takes no time in a process that waits often', () => {
    expect(timeOf(1_000_000, true)).toBe(0);
  });

  it('takes 50 ms for a million points without a wait', () => {
    expect(timeOf(1_000_000, false) / MILLISECOND).toBeCloseTo(50, 0);
  });

  it('lets a spin of ten minutes end within 60 million points', () => {
    expect(timeOf(60_000_000, false)).toBeGreaterThan(600 * SECOND);
  });
});
