import type { Streams } from '../../primitives/random/streams.ts';

const COUNTER = 2 ** 16;
const DRAWS = 2 ** 14;

/**
 * Returns a generator of incarnation numbers. They are positive, unique in the run, and below 2^30 for the
 * first 65,535 starts, so that engines store them as small integers. A counter in the low bits makes them
 * unique, and a random draw in the high bits keeps processes from relying on their order.
 */
export function incarnations(random: Streams): () => number {
  const stream = random.stream('incarnation');
  let starts = 0;
  return () => {
    starts += 1;
    const rest = Math.floor(starts / COUNTER);
    return (rest * DRAWS + stream.int(0, DRAWS - 1)) * COUNTER + (starts % COUNTER);
  };
}
