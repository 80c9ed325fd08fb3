import { MILLISECOND, MINUTE } from '../../../../sim/index.ts';
import type { Opening } from './feature.ts';

/** Delays of which the controllers' usual intervals and timeouts are multiples. */
const DELAYS = [50, 100, 125, 200].map((delay) => delay * MILLISECOND);

/**
 * Gives all messages of the first minute the same delay, give or take a microsecond. They then arrive together, and just
 * before, at and after deadlines. With random delays, a comparison of times hardly ever meets its boundary.
 */
export const STEADY_LATENCY: Opening = {
  length: 0,
  actions({ voters, spares }, stream) {
    const delay = stream.pick(DELAYS);
    return [...voters, ...spares].map((target) => ({
      at: 0,
      fault: { kind: 'slow', target, latency: [delay - 1, delay + 1], for: MINUTE },
    }));
  },
};
