import type { SystemInput } from '../../runs/input/system-input.ts';
import { prolonged, retimed } from './retime.ts';

/** The percentages by which the plan's intervals vary. Successive nearby runs cycle through them. */
const SPREADS = [5, 20, 50];

/** A shrunk run ends right after its failure, which may come later with other timings. */
const PROLONGED = 1.5;

/**
 * Returns the input of a _nearby run_: it has the same faults and requests in the same order, but other times, and its
 * `number`, counted from 1, as its seed.
 */
export function nearbyInput<I extends SystemInput>(input: I, number: number): I {
  const spread = SPREADS[(number - 1) % SPREADS.length] ?? 0;
  return prolonged(retimed(input, number, spread), PROLONGED);
}
