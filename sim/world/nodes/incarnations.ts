import type { Streams } from '../../primitives/random/streams.ts';

const COUNTER = 2 ** 16;
const DRAWS = 2 ** 14;

/**
 * Returns the function that gives the nth start of a run its incarnation number. The numbers are positive, unique in the run, and below 2^30 for the
 * first 65,535 starts, so that engines store them as small integers. A counter in the low bits makes them
 * unique, and a random draw in the high bits keeps processes from relying on their order.
 */
export function incarnations(random: Streams): (starts: number) => number {
  const stream = random.stream('incarnation');
  return (starts) => {
    const rest = Math.floor(starts / COUNTER);
    return (rest * DRAWS + stream.int(0, DRAWS - 1)) * COUNTER + (starts % COUNTER);
  };
}
