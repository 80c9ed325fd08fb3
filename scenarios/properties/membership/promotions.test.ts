import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Reporter } from '../cluster.ts';
import { asLeader, context, follower, preparedDisk } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { Promotions } from './promotions.ts';

it.each([1_000, 4_100])(
  'requires what was committed an election timeout before the last contact, after %i commits',
  (commits) => {
    const world = new FakeWorld(3);
    const seen: string[] = [];
    const report: Partial<Reporter> = {
      exercise: () => undefined,
      violate: (_, detail) => void seen.push(detail.seen),
    };
    const promotions = new Promotions(
      patched(context, { 'options.clockDriftPpm': 100_000 }),
      world,
      report as Reporter,
    );
    for (let index = 1; index <= commits; index += 1) {
      world.now = index * 10_000;
      promotions.onStep(1, undefined, patched(follower(1, preparedDisk(1)), { commit: index }));
    }
    // 100 ms since the last contact and a timeout of 200 ms are up to 333 ms on a slow clock.
    for (const match of [commits - 34, commits - 35]) {
      const leader = patched(asLeader(follower(0, preparedDisk(0)), [0, 0, match]), {
        'role.progress.1.ackedSentAt': world.now - 100_000,
      });
      promotions.onStep(0, patched(leader, { 'configuration.members.2.suffrage': 'staging' }), leader);
    }
    expect(seen).toEqual([expect.stringContaining(`up to ${commits - 35};`)]);
  },
);
