import { expect, it } from 'vitest';
import { evictionDue } from './index.ts';

it('an eviction counts towards the limit once its member is gone, even if the node has joined again', () => {
  const requested = { id: 1, incarnation: 5, at: 0, wasVoter: true, voters: 3 };
  const recentWith = (incarnation: number) => {
    const members = [{ id: 1, incarnation, isVoter: true, contactAge: 0 }];
    const context = { now: 1, self: 0, leaseSince: 0, changeInFlight: false, members };
    const out = { evict() {}, evictionAfter() {} };
    return evictionDue({ requested, recent: [] }, { after: 10, minimumVoters: 1 }, context, out).recent;
  };
  expect([5, 6].map(recentWith)).toEqual([[], [requested]]);
});
