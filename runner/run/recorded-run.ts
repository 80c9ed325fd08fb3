import { TraceWriter } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, TraceEvent, TraceHeader } from '../../sim/index.ts';
import type { FinishedRun } from './run-world.ts';

/** Executes a run, and passes on every event and every line of its trace, header and footer included. */
export async function runWithTrace<T extends ProcessTypes>(
  spec: RunSpec<T>,
  header: TraceHeader,
  onLine: ((line: string) => void) | null,
  onEvent: (event: TraceEvent) => void,
  make: (traced: RunSpec<T>) => Promise<FinishedRun<T>>,
): Promise<FinishedRun<T>> {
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
