import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe('an analogue of OpenZiti #3178: an event in a leaderless period is dropped', () => {
  it.each([1, 2, 3, 4, 5])(
    'a controller comes back while there is no leader, and is online everywhere (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 5,
          faults: [
            "{ at: 10s, crash: '@follower', for: 10500ms }",
            "{ at: 20s, crash: '@leader', for: 40s }",
          ],
        },
        seed,
      ).until(19);
      const [back = ''] = run.down;
      // Its record says offline by now, and no leader can change that when it returns.
      expect(run.listed(back).records).not.toContain(true);
      run.until(20.6);
      expect(run.up).toContain(back);
      expect(run.leader).toBe('');
      run.until(50);
      expect(run.listed(back).online).not.toContain(false);
      expect(run.listed(back).records).not.toContain(false);
      run.end('converges-in-3s', 'record-converges');
    },
  );
});
