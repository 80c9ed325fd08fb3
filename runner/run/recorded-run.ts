import { TraceWriter } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, TraceEvent, TraceHeader, World } from '../../sim/index.ts';
import type { Outcome } from '../backend/simulation-backend.ts';

/** A finished run: its world, and its outcome. */
export interface RunMade<T extends ProcessTypes> {
  readonly world: World<T>;
  readonly outcome: Outcome;
}

/** Executes a run, and passes on every event and every line of its trace, header and footer included. */
export async function runWithTrace<T extends ProcessTypes>(
  spec: RunSpec<T>,
  header: TraceHeader,
  onLine: ((line: string) => void) | null,
  onEvent: (event: TraceEvent) => void,
  make: (traced: RunSpec<T>) => Promise<RunMade<T>>,
): Promise<RunMade<T>> {
  const writer = onLine && new TraceWriter(header, onLine);
  const finished = await make({
    ...spec,
    trace: {
      event(record) {
        onEvent(record);
        return writer?.event(record) ?? true;
      },
    },
  });
  writer?.finish(finished.outcome.result);
  return finished;
}
