import type { ExportFormat } from '../../../runner/replay/export-trace.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Request } from '../../subcommand.ts';

/** A trace as a page, or a part of it as text. */
export interface ShowTraceRequest extends Request {
  readonly file: string;
  readonly mutant: string | null;
  /** Whether what is shown is printed, instead of a file written. */
  readonly text: boolean;
  /** The format of another tool that the run is written in; absent: a page is written. */
  readonly format?: ExportFormat;
  /** The part of the run that is printed, both ends included. */
  readonly from: Micros;
  readonly to: Micros;
  /** Names of the nodes whose events are printed; empty: all. */
  readonly nodes: readonly string[];
}
