import type { CampaignProgress, Seed } from '../../reports/index.ts';
import type { FaultPlan, SearchProgress, Violation } from '../../sim/index.ts';
import type { RunPosition, YieldNow } from './slices.ts';

/**
 * The progress of an operation that consists of many parts. Only campaigns set the fields of
 * {@link CampaignProgress}.
 */
export interface WorkDone extends Partial<CampaignProgress> {
  readonly done: number;
  readonly failures: number;
  /** The wall-clock time since the work began, in milliseconds. */
  readonly elapsedMs: number;
  /** The number of connected queue workers. Absent if this process does the work itself. */
  readonly workers?: number;
}

/** The bounds of a campaign, or of other work that consists of many equal parts. */
export interface WorkPlan {
  /** The number of parts; null if it is unknown. */
  readonly total: number | null;
  /** The limit on real time in milliseconds; null if there is none. */
  readonly forMs: number | null;
  /** What the parts are called, in the plural, such as `runs`. */
  readonly what: string;
  /** Whether the work may end before it reaches a bound. */
  readonly atMost: boolean;
}

/** The state of shrinking. */
export interface ShrinkState {
  /** The smallest failing run so far; null before the first one is found. */
  readonly best: { readonly plan: FaultPlan; readonly nodes: number; readonly violation: Violation } | null;
  readonly attempts: number;
  /** The fraction of the budget that is spent. */
  readonly share: number;
}

/** The state of an exhaustive search. */
export interface SearchState extends Pick<SearchProgress, 'states' | 'depth' | 'walks'> {
  readonly elapsedMs: number;
}

/**
 * A progress display for one operation. It receives the operation's current state through `update`, until
 * `end` is called.
 */
export interface Meter<State> {
  update(state: State): void;
  /** Called when the operation is over. It may be called more than once. */
  end(): void;
}

/** Receives the state of work that follows a {@link WorkPlan}. */
export type Progress = Meter<WorkDone>;

/** The callbacks through which the runner reports progress. The runner itself prints nothing. */
export interface ProgressListener {
  /** Receives facts that belong with the result, such as ignored keys in an input file. */
  notes(lines?: readonly string[]): void;
  /** Receives a line about what is happening now, such as a worker that cannot join. */
  status(line: string): void;
  /** Receives a line that the user must see even if only the verdict is wanted. */
  warning(line: string): void;
  /** Called when no seed was given and a random one is used. */
  seedDrawn(seed: Seed): void;
  /** Called before a campaign shrinks one of its failures. */
  shrinkingFailure(seed: Seed, property: string): void;
  /** Called when a single run or a replay starts. `what` describes it, such as `chaos, seed 42`. */
  run(what: string): Meter<RunPosition>;
  shrinking(): Meter<ShrinkState>;
  /** Called when the shrunk run is rerun to explain its violation. */
  explanation(maxMs: number): Meter<void>;
  work(plan: WorkPlan): Progress;
  search(maxMs: number): Meter<SearchState>;
}

const ignore = (): void => undefined;

/** A meter that ignores its updates. */
export const NO_METER: Meter<unknown> = { update: ignore, end: ignore };

/** A listener that ignores all progress. */
export const NO_PROGRESS: ProgressListener = {
  notes: ignore,
  status: ignore,
  warning: ignore,
  seedDrawn: ignore,
  shrinkingFailure: ignore,
  run: () => NO_METER,
  shrinking: () => NO_METER,
  explanation: () => NO_METER,
  work: () => NO_METER,
  search: () => NO_METER,
};

/** Returns a `yieldNow` that first reports the position of the run to a meter. */
export function metered(meter: Meter<RunPosition>, yieldNow: YieldNow): YieldNow {
  return (position) => {
    meter.update(position);
    return yieldNow(position);
  };
}
