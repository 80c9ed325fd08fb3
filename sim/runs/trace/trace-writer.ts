import type { TraceEvent, TraceSink } from '../../world/spec/run-spec.ts';
import { footerOf } from './trace-format.ts';
import type { TraceHeader, TracedResult } from './trace-format.ts';
import { digestOfLine, traceLine } from '../../primitives/values/trace-line.ts';

/**
 * Writes a trace as JSON Lines, by passing each line without its line break to a callback. Create it before
 * the run, use it as the run's trace sink, and call {@link TraceWriter.finish} with the result.
 */
export class TraceWriter implements TraceSink {
  private readonly line: (text: string) => void;
  private readonly headerDigest: string;

  constructor(header: TraceHeader, line: (text: string) => void) {
    this.line = line;
    this.headerDigest = digestOfLine(traceLine(header));
    line(traceLine(header));
  }

  event(record: TraceEvent): boolean {
    this.line(traceLine(record));
    return true;
  }

  /** Writes the footer. */
  finish(result: TracedResult): void {
    this.line(traceLine(footerOf(result, this.headerDigest)));
  }
}
