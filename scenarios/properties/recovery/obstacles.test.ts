import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { context } from '../testing/builders.ts';
import { describeObstacles } from './serving.ts';

it('names the settings that keep a cluster without faults from serving clients', () => {
  const { profile } = context;
  const disk = { ...profile.disk, latency: [400_000, 600_000] as const };
  const network = { ...profile.network, bandwidth: 300 };
  expect(describeObstacles(profile, 5, 545 * SECOND)).toBe('');
  expect(describeObstacles({ ...profile, disk, network }, 51, 545 * SECOND)).toBe(
    ' There were 51 leaders in 9 min 5 s.' +
      ' A save takes up to 600 ms, and each waits for the one before: use faster disks, or longer timeouts.' +
      ' A link carries 300 B/s, and messages wait where it is full.',
  );
});
