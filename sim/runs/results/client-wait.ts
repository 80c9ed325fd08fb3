import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';

/** One request of a client, and how long the client waited for its response. */
export interface ClientWait {
  readonly client: NodeIndex;
  /** The label of the operation: see {@link ClientTerms.asks}. */
  readonly what: string;
  readonly from: Micros;
  /** The number of the last event before the request. */
  readonly after: number;
  /** The time of the response, or Infinity if there was none. */
  until: Micros;
  isServed: boolean;
}
