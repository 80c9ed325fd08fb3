import type { FailureFiles } from '../../../reports/index.ts';
import { CommandError } from '../../command-error.ts';
import { takeOver } from '../../input/input-pipe.ts';
import { interruptedAt } from '../../interrupt.ts';
import type { YieldNow } from '../../run/slices.ts';
import type { Host } from '../../host.ts';
import { RangeRuns } from '../queue/range-runs.ts';
import { backendFor } from '../../simulation-backend.ts';
import type { SimulationBackend } from '../../simulation-backend.ts';
import type { SmallestRun } from '../../shrink/shrink-result.ts';
import type { CompletedRun, CampaignSetup, MadePart, SeedRange, ShrinkTask } from './worker-pool.ts';
import { WorkerTasks, asCommandError } from './worker-tasks.ts';
import type { SerializedError } from './serialized-error.ts';
import { serializeError } from './serialized-error.ts';

/** What a thread is started with. */
export interface ThreadSetup {
  readonly setup: CampaignSetup;
  /** Not zero once the work is not wanted any more. */
  readonly stop: Int32Array;
  /** What has come through pipes, by path; it cannot be read again. Absent: nothing. */
  readonly received?: ReadonlyMap<string, Uint8Array>;
}

/** What a thread is asked for. */
export type ThreadTask =
  | { readonly kind: 'runs'; readonly range: SeedRange }
  | { readonly kind: 'files'; readonly run: CompletedRun }
  | { readonly kind: 'part'; readonly range: SeedRange }
  | { readonly kind: 'smallest'; readonly failure: ShrinkTask };

/** What a thread answers: what it was asked for, and why it could do no more. */
export interface ThreadAnswer {
  readonly runs: readonly CompletedRun[];
  readonly files: FailureFiles | null;
  readonly part?: MadePart;
  readonly smallest?: SmallestRun | null;
  readonly fault: SerializedError | null;
}

/** Executes the tasks of a campaign in a worker thread. */
export function threadWorker(
  { setup, stop, received }: ThreadSetup,
  machine: Host,
  backend: SimulationBackend,
): (task: ThreadTask) => Promise<ThreadAnswer> {
  takeOver(received ?? new Map());
  const { mutant = null, upgradeFrom } = setup;
  const host = mutant === null ? machine : { ...machine, mutant };
  // This flag is the thread's only input, so there is nothing to wait for.
  const yieldNow: YieldNow = (reach) =>
    Atomics.load(stop, 0) === 0 ? Promise.resolve() : Promise.reject(interruptedAt(reach));
  let opened: WorkerTasks | null = null;
  let ranges: RangeRuns | null = null;
  return async (task) => {
    try {
      opened ??= new WorkerTasks(
        setup,
        host,
        await backendFor(setup.scenario, backend, mutant, upgradeFrom),
        yieldNow,
      );
      if (task.kind === 'files') return { runs: [], files: await opened.files(task.run), fault: null };
      if (task.kind === 'smallest') {
        const smallest = await opened.smallest(task.failure, () => Atomics.load(stop, 0) !== 0);
        return { runs: [], files: null, smallest, fault: null };
      }
      if (Atomics.load(stop, 0) !== 0) throw new CommandError('interrupted', 'interrupted before the run');
      if (task.kind === 'part') {
        ranges ??= new RangeRuns(setup, opened, host);
        return { runs: [], files: null, part: await ranges.part(task.range), fault: null };
      }
      const { runs, fault } = await opened.runs(task.range);
      return { runs, files: null, fault: fault === null ? null : serializeError(fault) };
    } catch (error) {
      return { runs: [], files: null, fault: serializeError(asCommandError(error)) };
    }
  };
}
