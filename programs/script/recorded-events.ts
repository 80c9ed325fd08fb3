import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { TRACE_SCHEMA, TraceWriter } from '../../sim/index.ts';
import type { RunResult, TraceEvent, TraceSink } from '../../sim/index.ts';

/** So many events are kept, the latest ones: what a run is about does not take more. */
const MAX_EVENTS = 100_000;

/** A run that a script has made. */
interface ScriptedRun {
  readonly name: string;
  readonly place: string;
  readonly seed: number | string;
  readonly result: RunResult;
}

/** The events of a run, for the case that it fails. */
export class RecordedEvents implements TraceSink {
  events: TraceEvent[] = [];

  event(record: TraceEvent): boolean {
    this.events.push(record);
    if (this.events.length >= 2 * MAX_EVENTS) this.events = this.events.slice(-MAX_EVENTS);
    return true;
  }

  /** Writes them into a file, as the trace of a run. `place`: the line that asked for it. */
  write(file: string, { name, place, seed, result }: ScriptedRun): void {
    const lines: string[] = [];
    const header = {
      schema: TRACE_SCHEMA,
      lockstep: 'simulate',
      scenario: name,
      seed,
      plan: { faults: [], requests: [] },
      configuration: { system: 'script', place },
      codeDigest: 'unbundled',
    } as const;
    const writer = new TraceWriter(header, (line) => lines.push(line));
    for (const event of this.events) writer.event(event);
    writer.finish(result);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${lines.join('\n')}\n`);
  }
}
