import type { ExportFormat } from '../../../runner/replay/export-trace.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Request } from '../../subcommand.ts';

/** The options of the `show` command. */
export interface ShowTraceRequest extends Request {
  readonly file: string;
  readonly mutant: string | null;
  /** Whether the output is printed instead of written to a file. */
  readonly text: boolean;
  /** Set if the story of the run is printed instead of all its events. */
  readonly isStory?: true;
  /** The time at which the goroutines of Go programs are printed instead of events. */
  readonly goroutinesAt?: Micros;
  /** The export format. If absent, an HTML report is written. */
  readonly format?: ExportFormat;
  /** The start of the printed time range. Both ends are inclusive. */
  readonly from: Micros;
  readonly to: Micros;
  /** The names of the nodes whose events are printed. Empty means all nodes. */
  readonly nodes: readonly string[];
}
