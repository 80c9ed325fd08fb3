import type { Claim } from '../../../sim/checks/property/claim.ts';
import { addCoverage } from '../experiments/lab/property-coverage.ts';
import type { PropertyCoverage } from '../experiments/lab/property-coverage.ts';
import type { MissingHost } from '../../programs/api/simulation.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { Progress } from '../../../runner/host/progress.ts';
import { OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../check-report.ts';
import { SeenFailures } from './seen-failures.ts';
import type { CheckWorkers, SeriesKind, TaskResponse, Tasks, WarmTask } from './tasks.ts';

/** A proof starts the service, and records a trace. */
const STARTS_PER_PROOF = 1.5;
/** With a budget in experiments, this many tasks share one start of the service. */
const SERIES_LENGTH = 12;

/** The workers of a dispatcher, and its budget. */
export interface DispatcherSettings {
  readonly workers: CheckWorkers;
  readonly host: Host;
  readonly progress: Progress;
  /** The budget in real time; it may be infinite. */
  readonly forMs: number;
  /** The budget in experiments; null if there is none. */
  readonly maxExperiments: number | null;
  isStopped(this: void): boolean;
}

/**
 * Hands tasks to the workers until the budget is used up.
 *
 * With a budget in experiments, nothing may depend on which worker is free first. So the tasks are cut into series of
 * a fixed length, each series runs in a new world, and the responses are taken in the order of the tasks.
 */
export class Dispatcher {
  /** The experiments since `restartBudget`. A response of a series counts only once it is taken. */
  experiments = 0;
  /** What the clocks of new worlds show at the start, in milliseconds since 1970. */
  startsAt = 0;
  /** The variables that the service gets in new worlds, besides those of the system. */
  variables: Readonly<Record<string, string>> = {};
  readonly failures = new SeenFailures();
  private readonly allGaps = new Map<Claim['id'], Claim>();
  private readonly missing = new Map<string, MissingHost>();
  private readonly covered = new Map<string, PropertyCoverage>();
  private readonly settings: DispatcherSettings;
  private readonly countFindings: () => number;
  /** The host's clock when the budget last started, in milliseconds. */
  private began: number;
  /** The duration of the last reported start of the service, from which that of the proofs is estimated. */
  private startMs = 0;

  /** `countFindings` returns the number of findings that are still to be proven. */
  constructor(settings: DispatcherSettings, countFindings: () => number) {
    this.settings = settings;
    this.countFindings = countFindings;
    this.began = settings.host.clock();
  }

  get hasBudget(): boolean {
    return this.leftMs > 0 && this.leftExperiments > 0;
  }

  /** The hosts that requests have failed to find, sorted. */
  get missingHosts(): readonly MissingHost[] {
    return [...this.missing].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, each]) => each);
  }

  /** The gaps that any task has reported, sorted by text. */
  get gaps(): readonly Claim[] {
    return [...this.allGaps.values()].sort((a, b) => (a.text < b.text ? -1 : 1));
  }

  addGaps(gaps: readonly Claim[]): void {
    for (const gap of gaps) this.allGaps.getOrInsert(gap.id, gap);
  }

  /** What all tasks have checked of the system's own properties, sorted by id. */
  get coverage(): readonly PropertyCoverage[] {
    return [...this.covered.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  /** The reason that a report gives for the tasks that did not fit into the budget. */
  get whyLeft(): string {
    return this.leftExperiments > 0 ? OUT_OF_TIME : OUT_OF_EXPERIMENTS;
  }

  /** Starts the budget again, because preparing the requests does not count. */
  restartBudget(): void {
    this.began = this.settings.host.clock();
    this.experiments = 0;
  }

  /** Runs one task, whatever is left of the budget. */
  async run<K extends keyof Tasks>(
    kind: K,
    given: Tasks[K]['given'],
    forMs = Infinity,
  ): Promise<TaskResponse<K>> {
    const response = await this.settings.workers.run({
      ...given,
      kind,
      startsAt: this.startsAt,
      variables: this.variables,
      forMs,
    });
    this.count(response);
    return response;
  }

  /**
   * Runs a task for each item, and passes each response to `take`. Items for which the budget is too short
   * get no response, unless `isRequired`. With a budget in experiments, every `given` is called before the
   * first `take`, and all responses after a missing one are dropped. Without one, `given` is called as its
   * task starts, and `take` in the order of completion.
   */
  async runEach<K extends SeriesKind, Item>(
    kind: K,
    items: readonly Item[],
    steps: {
      given(item: Item): Tasks[K]['given'];
      take(item: Item, response: TaskResponse<K>): void;
      readonly isRequired?: boolean;
    },
  ): Promise<void> {
    const isRequired = steps.isRequired === true;
    const leftMs = (): number => (isRequired ? Infinity : this.leftMs);
    if (this.settings.maxExperiments === null) {
      await this.inParallel(
        items.map((item) => async () => {
          if (leftMs() > 0) steps.take(item, await this.run(kind, steps.given(item), leftMs()));
        }),
      );
      return;
    }
    const { startsAt, variables } = this;
    const tasks = items.map(
      (item) => ({ ...steps.given(item), kind, startsAt, variables, forMs: Infinity }) as WarmTask,
    );
    const responses = new Map<number, TaskResponse>();
    const leftExperiments = (): number => (isRequired ? Infinity : this.leftExperiments);
    let taken = 0;
    const runSeries = (from: number) => async (): Promise<void> => {
      if (leftExperiments() <= 0 || leftMs() <= 0) return;
      const given = { tasks: tasks.slice(from, from + SERIES_LENGTH), maxExperiments: leftExperiments() };
      const { done } = await this.settings.workers.run({
        ...given,
        kind: 'series',
        startsAt,
        variables,
        forMs: leftMs(),
      });
      for (const [at, response] of (done?.result ?? []).entries()) responses.set(from + at, response);
      for (
        let next = responses.get(taken);
        next !== undefined && leftExperiments() > 0;
        next = responses.get(taken)
      ) {
        steps.take(items[taken] as Item, next as TaskResponse<K>);
        this.count(next);
        taken += 1;
      }
    };
    await this.inParallel(
      Array.from({ length: Math.ceil(items.length / SERIES_LENGTH) }, (_, at) =>
        runSeries(at * SERIES_LENGTH),
      ),
    );
  }

  /** Runs jobs in their order, as many at a time as there are workers. */
  async inParallel(jobs: readonly (() => Promise<void>)[]): Promise<void> {
    const left = [...jobs];
    const work = async (): Promise<void> => {
      for (let job = left.shift(); job !== undefined && !this.settings.isStopped(); job = left.shift())
        await job();
    };
    await Promise.all(Array.from({ length: this.settings.workers.size }, work));
  }

  private count({
    experiments,
    startMs,
    missingHosts = [],
    gaps = [],
    failures = [],
    coverage = [],
  }: TaskResponse): void {
    const { progress, host } = this.settings;
    for (const each of missingHosts) this.missing.set(`${each.host}:${each.port}`, each);
    this.addGaps(gaps);
    for (const each of failures) this.failures.add(each);
    for (const each of coverage) addCoverage(this.covered, each);
    this.experiments += experiments;
    if (startMs > 0) this.startMs = startMs;
    progress.update({
      done: this.experiments,
      failures: this.countFindings(),
      elapsedMs: host.clock() - this.began,
    });
  }

  private get leftExperiments(): number {
    return (this.settings.maxExperiments ?? Infinity) - this.experiments;
  }

  /** The search leaves time for the proofs, but takes at least half of the budget. */
  private get leftMs(): number {
    const { forMs, host, workers, isStopped } = this.settings;
    const proofsMs = Math.ceil(this.countFindings() / workers.size) * STARTS_PER_PROOF * this.startMs;
    return isStopped() ? 0 : forMs - Math.min(proofsMs, forMs / 2) - (host.clock() - this.began);
  }
}
