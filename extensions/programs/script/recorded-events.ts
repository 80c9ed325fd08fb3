import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { TRACE_SCHEMA, TraceWriter } from '../../../sim/index.ts';
import type { RunResult, TraceEvent, TraceSink } from '../../../sim/index.ts';
import { knownSecrets, maskShownJson } from '../../../platform/secrets/secrets.ts';
import { ByteWithholder } from '../../../platform/secrets/byte-withholder.ts';
import { programLabels } from '../runtime/labels/labels.ts';

/** The number of most recent events that are kept, which is enough to explain a run. */
const MAX_EVENTS = 100_000;

/** The identity and result of a scripted run, for the header and footer of its trace. */
interface ScriptedRun {
  readonly name: string;
  readonly place: string;
  readonly seed: number | string;
  readonly result: RunResult;
}

/** Buffers a run's events in memory, so that a trace can be written if the run fails. */
export class RecordedEvents implements TraceSink {
  events: TraceEvent[] = [];

  event(record: TraceEvent): boolean {
    this.events.push(record);
    if (this.events.length >= 2 * MAX_EVENTS) this.events = this.events.slice(-MAX_EVENTS);
    return true;
  }

  /** Writes the events to a trace file. `place` is the source location of the `simulate` call. */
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
    const { seen } = knownSecrets();
    seen.addPublic(this.events.map((event) => String(event['node'])));
    const bytes = new ByteWithholder((packet) => programLabels.message?.(packet));
    const writer = new TraceWriter(header, (line) => lines.push(maskShownJson(bytes.line(line))));
    for (const event of this.events) writer.event(event);
    writer.finish(result);
    mkdirSync(dirname(file), { recursive: true });
    // A value may appear before the event that shows it to be a credential.
    writeFileSync(file, `${seen.hide(lines.join('\n'))}\n`);
  }
}
