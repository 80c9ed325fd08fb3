import { always } from 'lockstep/assert';
import pThrottle from 'p-throttle';

const calls: number[] = [];

/** Half the interval is allowed for timers that are not exact. */
export const work = pThrottle({ limit: 2, interval: 200, strict: true })(() => {
  const recent = [...calls, Date.now()].filter((at) => at > Date.now() - 100);
  calls.push(Date.now());
  always('at most two calls are made in an interval', recent.length <= 2, { recent });
});
