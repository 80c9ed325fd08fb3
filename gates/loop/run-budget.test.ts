import { describe, expect, it } from 'vitest';
import { RunBudget, boundsOf } from './run-budget.ts';
import type { Bounds } from './run-budget.ts';

/** Returns how many runs of `ms` milliseconds a budget allows, and its progress messages. */
function paced(bounds: Bounds, runMs: number): { runs: number; news: string[]; wasCut: boolean } {
  let now = 1_000;
  const runBudget = new RunBudget(bounds, () => now);
  const news: string[] = [];
  let runs = 0;
  for (; runBudget.allows(runs); runs += 1, now += runMs) {
    const line = runBudget.progressMessage(runs);
    if (line !== null) news.push(line);
  }
  return { runs, news, wasCut: runBudget.wasCut };
}

describe("a gate's budget", () => {
  it('allows runs up to their number and time limit, and always at least one', () => {
    expect(paced(boundsOf({}), 1).runs).toBe(100);
    expect(paced(boundsOf({ budget: '1s' }), 5).runs).toBe(200);
    expect(paced(boundsOf({ budget: '1s', runs: 50 }), 5).runs).toBe(50);
    expect(paced(boundsOf({ budget: '1s' }), 5_000).runs).toBe(1);
    expect(() => boundsOf({ budget: '1 second' })).toThrow(/^budget takes a duration with its unit/);
  });

  it('stops before the test would time out', () => {
    expect(paced({ runs: 100, budgetMs: null, limitMs: 1_000 }, 100)).toMatchObject({
      runs: 8,
      wasCut: true,
    });
    expect(paced({ runs: 5, budgetMs: null, limitMs: 1_000 }, 100)).toMatchObject({ runs: 5, wasCut: false });
  });

  it('reports progress at growing intervals', () => {
    const { news } = paced({ runs: 300, budgetMs: null }, 1_000);
    expect(news).toHaveLength(8);
    expect(news[0]).toBe('5 of 300 runs, 1.00/s, no failures, 4 min 55 s left');
  });
});
