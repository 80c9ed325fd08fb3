import { describe, expect, it } from 'vitest';
import type { Member, Suffrage } from '../../../core/raft/index.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  context,
  withLeaderRole,
  noop,
  options,
  peer,
  voters,
  withImage,
} from '../testing/builders.ts';
import { append, commit, elect, entriesOf, stateOf, write } from '../testing/election.ts';
import { membership } from './membership.ts';

const { electionTimeout } = options;
const NEWCOMER = 3;
const newcomer = (suffrage: Suffrage): Member => ({ id: NEWCOMER, incarnation: 44, suffrage });

describe('the property promoted-when-caught-up', () => {
  /**
   * Node 0 leads and has committed up to 5 in two steps, half an election timeout apart. A staging member's
   * match index is `match`.
   */
  const promotes = (
    match: number,
    restAfter: number,
    as: Suffrage = 'voter',
    heardNow = true,
  ): MonitorFixture => {
    const b = new MonitorFixture(membership(context), 4).startAll();
    elect(b, 0, [1]);
    const change = configure(2, [...voters(3), newcomer('staging')]);
    write(b, 0, ...entriesOf(b, 0), change, noop(2), noop(2));
    commit(b, 0, 4);
    b.pass(electionTimeout);
    commit(b, 0, 5);
    b.pass(restAfter);
    const heard = heardNow ? b.world.localClock(0) : -1;
    const known = { ...peer(44, match), ackedSentAt: heard };
    b.step(0, withLeaderRole(stateOf(b, 0), { progress: [undefined, peer(2, 5), peer(3, 5), known] }));
    const before = stateOf(b, 0);
    const promotion = configure(2, [...voters(3), newcomer(as)]);
    return b.step(0, withImage(before, { ...before.durable, log: append(before, promotion) }));
  };

  it('fails if a promoted member lacks entries that were committed an election timeout ago', () => {
    expect(promotes(3, electionTimeout / 2).violated).toEqual(['promoted-when-caught-up']);
    expect(promotes(4, 2 * electionTimeout).violated).toEqual(['promoted-when-caught-up']);
    expect(promotes(0, 0).violated).toEqual(['promoted-when-caught-up']);
  });

  it('allows a promoted member to lack entries that were committed since then', () => {
    const b = promotes(4, electionTimeout / 2).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('promoted-when-caught-up')).toBe(2);
    expect(promotes(5, 2 * electionTimeout).violated).toEqual([]);
  });

  it("measures the election timeout from the leader's last contact with a peer, because the leader may have waited for its disk since", () => {
    expect(promotes(4, electionTimeout / 2, 'voter', false).violated).toEqual([]);
  });

  it('does not apply to learners', () => {
    const b = promotes(0, 2 * electionTimeout, 'learner').end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('promoted-when-caught-up'), 'only the time as a staging member counts').toBe(1);
  });

  it('fails if a node becomes a voter without having been a member', () => {
    const b = new MonitorFixture(membership(context), 4).startAll();
    elect(b, 0, [1]);
    commit(b, 0, 2);
    b.pass(2 * electionTimeout);
    b.step(
      0,
      withLeaderRole(stateOf(b, 0), {
        progress: [undefined, { ...peer(2, 2), ackedSentAt: b.world.now }, peer(3, 2)],
      }),
    );
    const state = stateOf(b, 0);
    const added = configure(2, [...voters(3), newcomer('voter')]);
    b.step(0, withImage(state, { ...state.durable, log: append(state, added) }));
    expect(b.violated).toEqual(['promoted-when-caught-up']);
  });
});
