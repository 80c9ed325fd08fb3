import type { TestTally } from './test-tally.ts';

/** What a process is charged to. */
export interface Account {
  /** In the unit of `TestRun.cost`. */
  cost: number;
}

/** The first round that a test gets only if the budget allows it. */
const FIRST_OPTIONAL_ROUND = 2;

/** What the processes of a package have cost. */
export interface Spending {
  readonly all: number;
  /** The part that has paid for seeds beyond those which every test gets. */
  readonly optional: number;
}

interface Entry extends Account {
  readonly round: number;
  readonly tests: readonly { readonly tally: Pick<TestTally, 'runs'> }[];
}

/** Sums up the cost of all processes of a package. The sums do not depend on the number of threads. */
export class CostLedger {
  /** The loading of the binary, and the processes that list the tests, or that decide or explain a result. */
  readonly overhead: Account = { cost: 0 };
  private readonly entries: Entry[] = [];

  /** Opens the account for the processes that give some tests their runs of a round. */
  open(round: number, tests: Entry['tests']): Account {
    const entry = { round, tests, cost: 0 };
    this.entries.push(entry);
    return entry;
  }

  get spending(): Spending {
    let [all, optional] = [this.overhead.cost, 0];
    for (const { round, tests, cost } of this.entries) {
      // Further threads may have started seeds of a test that was over.
      if (tests.every(({ tally }) => round >= tally.runs)) continue;
      all += cost;
      if (round >= FIRST_OPTIONAL_ROUND) optional += cost;
    }
    return { all, optional };
  }
}
