import type { Micros } from '../clock/micros.ts';
import type { NodeIndex } from '../process/process.ts';

/** One thing that a client asked for. */
export interface ClientWait {
  readonly client: NodeIndex;
  /** See {@link ClientTerms.asks}. */
  readonly what: string;
  readonly from: Micros;
  /** The number of the last event before that. */
  readonly after: number;
  /** When it was answered; Infinity: never. */
  until: Micros;
  isServed: boolean;
}
