import type { Spending } from './cost-ledger.ts';

/**
 * The budget of a command without `--seeds`, and the least that one package gets beyond the seeds that every test has: in
 * all, and for each of its tests. The latter buys a small test about ten seeds. The unit is that of `TestRun.cost`.
 * A command should take at most 45 s. The rest is a reserve for the error of the estimates, and for the last stage's failures.
 */
export const BUDGET = { command: 40_000, minOfPackage: 3000, minPerTest: 50 };

/** The most seeds that a test gets by default. */
export const MAX_SEEDS = 300;

/** A report names each test for which the budget allows fewer seeds than this. */
export const FEW_SEEDS = 10;

/** The numbers of seeds after which the budget is divided again, with the costs that are known by then. */
export const STAGES = [1, 3, FEW_SEEDS, 30, 100, MAX_SEEDS];

/**
 * Divides a budget among tests that have each had `done` seeds. `costs` are those of one seed. The next seed always goes to
 * the test that will then have cost the least, so each gets about the same share, and what cheap tests cannot use is left
 * to the others. Returns the number of seeds that each test can reach.
 */
export function divideBudget(costs: readonly number[], done: number, budget: number): readonly number[] {
  const seedsFor = (cost: number, share: number): number =>
    Math.max(done, Math.min(MAX_SEEDS, Math.floor(share / cost)));
  const fits = (share: number): boolean =>
    costs.reduce((sum, cost) => sum + cost * (seedsFor(cost, share) - done), 0) <= budget;
  // This finds the largest share that fits, bit by bit.
  let share = 0;
  for (let step = 2 ** 30; step >= 1; step /= 2) if (fits(share + step)) share += step;
  return costs.map((cost) => seedsFor(cost, share));
}

/** The budget of one command. Each package gets an equal share of what the earlier ones have left. */
export class CommandBudget {
  private left = BUDGET.command;

  shareOfNext(packagesLeft: number): PackageBudget {
    return {
      leftAfter: ({ all, optional }, tests) =>
        Math.max(
          Math.max(BUDGET.minOfPackage, tests * BUDGET.minPerTest) - optional,
          this.left / packagesLeft - all,
        ),
      spend: (cost) => void (this.left -= cost),
    };
  }
}

/** What the processes of one package may cost. */
export interface PackageBudget {
  /** What further seeds may cost. `tests` is the number of the package's tests. */
  leftAfter(spending: Spending, tests: number): number;
  /** Records what all have cost. */
  spend(cost: number): void;
}
