import Bottleneck from 'bottleneck';
import { always } from 'lockstep/assert';

let last = -Infinity;

/** Half the time is allowed for timers that are not exact. */
export const work = new Bottleneck({ minTime: 100 }).wrap(async () => {
  const apart = Date.now() - last;
  last = Date.now();
  always('jobs start minTime apart', apart >= 50, { apart });
});
