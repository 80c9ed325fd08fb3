import { TraceWriter } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, TraceEvent, TraceHeader, World } from '../../sim/index.ts';
import type { Outcome } from '../backend/simulation-backend.ts';

/** A run that is over. */
export interface RunMade<T extends ProcessTypes> {
  readonly world: World<T>;
  readonly outcome: Outcome;
}

/** Executes a run, and passes on every event and every line of its trace, header and footer included. */
export async function recorded<T extends ProcessTypes>(
  spec: RunSpec<T>,
  header: TraceHeader,
  onLine: (line: string) => void,
  onEvent: (event: TraceEvent) => void,
  make: (traced: RunSpec<T>) => Promise<RunMade<T>>,
): Promise<RunMade<T>> {
  const writer = new TraceWriter(header, onLine);
  const made = await make({
    ...spec,
    trace: {
      event(record) {
        onEvent(record);
        return writer.event(record);
      },
    },
  });
  writer.finish(made.outcome.result);
  return made;
}
