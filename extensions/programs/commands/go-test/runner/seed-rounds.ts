import type { TestRun } from '../../../go/test-reports/test-results.ts';
import type { Seed } from '../../../../../reports/index.ts';
import type { Progress } from '../../../../../runner/host/progress.ts';
import type { CostLedger } from './cost-ledger.ts';
import { dependentTests } from './dependent-tests.ts';
import { STAGES, divideBudget } from './seed-budget.ts';
import type { PackageBudget } from './seed-budget.ts';
import { sharesProcess } from './seed-environment.ts';
import { failsForLack, runTogether } from './shared-process.ts';
import { hasPassed, passesAlone, runAlone, runShared } from './test-runs.ts';
import type { RunningPackage, Test } from './test-runs.ts';
import { TestTally, isSlowFailure } from './test-tally.ts';

/** The work for one process: a test alone, or those whose results are wanted of the whole package. */
interface Job {
  readonly round: number;
  readonly tests: readonly Test[];
  readonly isShared: boolean;
}

/**
 * Runs the tests of a package with each seed, which is one *round*. The opening, which ends with the first round of tests
 * alone, shows which tests cannot share a process, and which need to. It ends before the other rounds begin, so the results
 * do not depend on the number of threads. For the same reason, a budget is divided only between *stages* of rounds.
 */
export class SeedRounds {
  /** For each round with a shared process, its failure outside all tests, or null. */
  readonly outside = new Map<number, TestRun | null>();
  private readonly built: RunningPackage;
  private readonly tests: readonly Test[];
  private readonly ledger: CostLedger;
  /** The time after which no round but the first starts. */
  private readonly deadline: number | null;
  private readonly canShare: boolean;
  /** The first run alone of each test, until it is known whether the test depends on others. */
  private readonly firstRuns = new Map<Test, TestRun>();
  /** The tests that always run alone, because they would end, slow down or disturb a shared process. */
  private leftOut: readonly Test[] = [];
  private readonly work = { done: 0, failures: 0 };

  constructor(built: RunningPackage, tests: readonly Test[], ledger: CostLedger, deadline: number | null) {
    this.built = built;
    this.tests = tests;
    this.ledger = ledger;
    this.deadline = deadline;
    this.canShare = built.request.companions === null && tests.length > 1;
  }

  /** Without a budget, every test gets every seed. */
  async run(budget: PackageBudget | null): Promise<void> {
    const { built, tests, deadline } = this;
    const { seeds } = built.request;
    const rounds = 'only' in seeds ? 1 : seeds.to - seeds.from + 1;
    const began = built.host.clock();
    const plan = {
      // A budget ends the work long before every test has had every seed.
      total: budget === null && Number.isFinite(rounds) ? rounds * tests.length : null,
      forMs: deadline === null ? null : Math.max(1, deadline - began),
      what: `runs of ${built.target}`,
      atMost: true,
    };
    await built.progress.measure(plan, async (update: Progress['update']) => {
      const report = (): void => update({ ...this.work, elapsedMs: built.host.clock() - began });
      if (this.canShare) {
        const opening = Math.min(rounds, sharesProcess(this.seedOf(0)) ? 2 : 1);
        do await this.runRounds(opening, report);
        while (await this.restartDependentTests());
      }
      await (budget === null ? this.runRounds(rounds, report) : this.runStages(budget, report));
    });
  }

  private async runStages(budget: PackageBudget, report: () => void): Promise<void> {
    for (const [at, done] of STAGES.entries()) {
      await this.runRounds(done, report);
      const next = STAGES[at + 1];
      if (next === undefined) break;
      // A test that has hung would otherwise hang in the shared processes of the others again.
      for (const test of this.tests) if (test.tally.isOver) test.maxSeeds = Math.min(test.maxSeeds, done);
      const open = this.tests.filter(({ maxSeeds, tally }) => maxSeeds > done && tally.runs === done);
      const { all, optional } = this.ledger.spending;
      const seeds = divideBudget(
        open.map((test) => sum(countedCosts(test)) / done),
        done,
        budget.leftAfter({ all: all + this.costOfRepeats(), optional }, this.tests.length),
      );
      for (const [index, test] of open.entries()) {
        const affordable = seeds[index] ?? done;
        if (affordable < next) test.maxSeeds = Math.max(affordable, this.minSeedsOf(test));
      }
    }
  }

  /** The cost of the processes that the report will repeat. */
  private costOfRepeats(): number {
    const runs = this.tests.flatMap(({ tally }) => tally.toRepeat);
    return sum([...new Map(runs.map(({ hash, cost }) => [hash, cost])).values()]);
  }

  /** Even an expensive test shares a process once, as in every real `go test`, because it may break another test there. */
  private minSeedsOf(test: Test): number {
    return this.canShare && !this.leftOut.includes(test) ? 2 : 1;
  }

  /** The tests for which a round has a shared process. */
  private sharingIn(round: number): readonly Test[] {
    const isSharedRound = this.canShare && sharesProcess(this.seedOf(round));
    return this.tests.filter(
      (test) =>
        round < test.maxSeeds && (test.needsOthers || (isSharedRound && !this.leftOut.includes(test))),
    );
  }

  /** The tests that the shared process of a round leaves out. A test that fails alone may need one that has had its seeds. */
  private leftOutIn(round: number): readonly Test[] {
    if (this.sharingIn(round).some(({ needsOthers }) => needsOthers)) return this.leftOut;
    return [...new Set([...this.leftOut, ...this.tests.filter(({ maxSeeds }) => round >= maxSeeds)])];
  }

  private seedOf(round: number): Seed {
    const { seeds } = this.built.request;
    return 'only' in seeds ? seeds.only : seeds.from + round;
  }

  /** Runs what the tests have not started yet of the first rounds. */
  private async runRounds(rounds: number, report: () => void): Promise<void> {
    const queue = this.pendingJobs(rounds);
    // An error in one of these loops closes the queue for all.
    const work = async (): Promise<void> => {
      for (const job of queue) {
        await this.runJob(job);
        report();
      }
    };
    await Promise.all(Array.from({ length: this.built.pool.size }, work));
  }

  private *pendingJobs(rounds: number): Generator<Job> {
    const { tests, deadline, built } = this;
    for (let round = 0; round < rounds && tests.some(({ tally }) => !tally.isOver); round += 1) {
      const isOpen = ({ tally, started, maxSeeds }: Test): boolean =>
        !tally.isOver && started <= round && round < maxSeeds;
      const end = deadline === null ? Infinity : deadline - this.costOfRepeats();
      const sharing = new Set(this.sharingIn(round));
      const groups = [[...sharing], ...tests.flatMap((test) => (sharing.has(test) ? [] : [[test]]))];
      for (const [at, group] of groups.entries()) {
        const isLate = round > 0 && built.host.clock() >= end;
        if (isLate || (built.request.failsFast && this.hasFinalFailure())) return;
        const open = group.filter(isOpen);
        for (const test of open) test.started += 1;
        if (open.length > 0) yield { round, tests: open, isShared: at === 0 };
      }
    }
  }

  private hasFinalFailure(): boolean {
    return (
      [...this.outside.values()].some((run) => run !== null) ||
      this.tests.some(({ tally }) => tally.isOver && tally.result()?.status === 'failed')
    );
  }

  private async runJob({ round, tests, isShared }: Job): Promise<void> {
    const { built, ledger, work } = this;
    const seed = this.seedOf(round);
    const keepsOutput = built.request.keepsOutput && round === 0;
    // The tests that are over by now depend on the threads, so they must not affect the processes.
    const sharing = isShared ? this.sharingIn(round) : [];
    const account = isShared ? ledger.open(round, tests) : null;
    const shared =
      account &&
      (await this.runTogether({ ...built, account }, sharing, seed, keepsOutput, this.leftOutIn(round)));
    const weights = sum(sharing.map((test) => weightOf(test, round)));
    if (shared !== null && sharesProcess(seed)) this.outside.set(round, shared.get(null) ?? null);
    for (const test of tests) {
      const own = ledger.open(round, [test]);
      const run =
        shared?.get(test.name) ?? (await runAlone({ ...built, account: own }, test, seed, keepsOutput));
      if (!isShared && round < 2 && this.canShare) this.firstRuns.set(test, run);
      test.costs[round] =
        own.cost + (account === null ? 0 : (account.cost * weightOf(test, round)) / weights);
      test.tally.add(round, run);
      work.done += 1;
      work.failures += Number(run.outcome.kind === 'failed');
    }
  }

  private runTogether(
    built: RunningPackage,
    wanted: readonly Test[],
    seed: Seed,
    keepsOutput: boolean,
    absent = this.leftOut,
  ): Promise<ReadonlyMap<string | null, TestRun>> {
    const names = { all: namesOf(this.tests), wanted: namesOf(wanted), leftOut: namesOf(absent) };
    return runTogether(names, {
      together: (members, leftOut) => {
        // Go takes the first alternative that matches even in part, so whole tests come first.
        const skip = [leftOut, built.request.skip].filter((each) => each !== null).join('|') || null;
        const selection = { run: built.request.run || '.', skip, isShared: true };
        return runShared(built, members, selection, seed, keepsOutput);
      },
      alone: (name) => runAlone(built, this.tests[names.all.indexOf(name)] as Test, seed, keepsOutput),
    });
  }

  /** Gives each test that fails only for lack of the others a new start among them. Returns whether there is one. */
  private async restartDependentTests(): Promise<boolean> {
    const { built, work } = this;
    const inOrder = this.tests.flatMap((test) => {
      const run = this.firstRuns.get(test);
      return run === undefined ? [] : [[test, run] as const];
    });
    this.firstRuns.clear();
    const unfit = inOrder.filter(([, run]) => !canShareProcess(run)).map(([test]) => test);
    this.leftOut = [...this.leftOut, ...unfit];
    const dependent = await dependentTests(new Map(inOrder), {
      passesAlone: (test, seed) => passesAlone(built, test, seed),
      passingTogether: async (tests, seed) => {
        const runs = await this.runTogether(built, tests, seed, true);
        return tests.filter(({ name }) => hasPassed(name, runs.get(name)));
      },
    });
    for (const test of dependent) {
      work.done -= test.started;
      work.failures -= test.tally.result()?.failedSeeds.length ?? 0;
      test.needsOthers = true;
      test.tally = new TestTally(built.request.failsFast);
      test.started = 0;
    }
    return dependent.length > 0;
  }
}

/** Tests share the cost of a process in proportion to the costs of their first seeds. */
function weightOf({ costs: [first = 1] }: Test, round: number): number {
  return round === 0 ? 1 : first;
}

/** Further threads may have started seeds of a test that was over. Those do not count. */
function countedCosts({ costs, tally }: Test): readonly number[] {
  return costs.slice(0, tally.runs);
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}

function canShareProcess(run: TestRun): boolean {
  return run.outcome.kind !== 'stopped' && !isSlowFailure(run) && !failsForLack(run);
}

function namesOf(tests: readonly Test[]): readonly string[] {
  return tests.map(({ name }) => name);
}
