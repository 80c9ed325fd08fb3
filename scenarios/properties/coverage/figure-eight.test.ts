import { describe, expect, it } from 'vitest';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { follower, asLeader, noop, put, voters, withEntries, withImage } from '../testing/builders.ts';
import { initialDurable } from '../../../core/raft/index.ts';
import { replicatedMachine } from '../../../core/controller/index.ts';
import type { ClusterEntry, Image, MemberState } from '../cluster.ts';
import { figureEight } from './figure-eight.ts';

const OLD = put(2, 0, 7);
const RIVAL = put(3, 0, 8);

const image = (node: number, ...entries: ClusterEntry[]): Image =>
  withEntries(initialDurable(voters(5), node + 1, replicatedMachine), ...entries);

/**
 * Five voters. The first leads term 4 and has an entry of term 2, as does one other. The last has an entry of
 * term 3 at that index.
 */
function paper(rival: Image = image(4, RIVAL), commit = 1): MonitorFixture {
  const b = new MonitorFixture(figureEight(), 5);
  const own = image(0, OLD, noop(4));
  for (const [node, disk] of [own, image(1, OLD), image(2), image(3), rival].entries()) b.start(node, disk);
  const state = asLeader(withImage(follower(0, own), own), [3, 2, 1, 1, 1], { firstIndex: 3 });
  return b.step(0, { ...state, commit }).note(0, { kind: 'leadership-gained', term: 4 });
}

/** A third voter stores the entry of term 2. */
const spread = (b: MonitorFixture): MonitorFixture => b.save(2, image(2, OLD));
const seen = (b: MonitorFixture): number => b.exercised.get('figure-eight') ?? 0;

describe('the coverage property figure-eight', () => {
  it('is reached as soon as a majority stores the entry of the earlier term', () => {
    const b = paper();
    expect(seen(b)).toBe(0);
    expect(seen(spread(b))).toBe(1);
  });

  it('is counted once per leader, however many more voters store the entry', () => {
    const b = spread(paper()).save(3, image(3, OLD));
    expect(seen(b)).toBe(1);
  });

  it('is reached if a majority already stores the entry when the leader is elected', () => {
    const b = new MonitorFixture(figureEight(), 5);
    const own = image(0, OLD, noop(4));
    for (const [node, disk] of [own, image(1, OLD), image(2, OLD), image(3), image(4, RIVAL)].entries())
      b.start(node, disk);
    b.step(0, asLeader(withImage(follower(0, own), own), [3, 2, 2, 1, 1], { firstIndex: 3 }));
    expect(seen(b.note(0, { kind: 'leadership-gained', term: 4 }))).toBe(1);
  });

  it('is reached even if the member with the conflicting entry is down, because its disk counts', () => {
    expect(seen(spread(paper().stop(4)))).toBe(1);
  });

  it('is not reached if no member has a different entry at that index', () => {
    expect(seen(spread(paper(image(4))))).toBe(0);
  });

  it('is not reached if the other entry has an earlier term, so that its holder cannot be elected', () => {
    const b = new MonitorFixture(figureEight(), 5);
    const own = image(0, RIVAL, noop(4));
    for (const [node, disk] of [own, image(1, RIVAL), image(2, RIVAL), image(3), image(4, OLD)].entries())
      b.start(node, disk);
    b.step(0, asLeader(withImage(follower(0, own), own), [3, 2, 2, 1, 1], { firstIndex: 3 }));
    expect(seen(b.note(0, { kind: 'leadership-gained', term: 4 }))).toBe(0);
  });

  it('is not reached if the conflicting entry of a member that could be elected has an earlier term', () => {
    const b = new MonitorFixture(figureEight(), 5);
    const own = image(0, RIVAL, noop(5));
    const rival = image(4, OLD, noop(4));
    for (const [node, disk] of [own, image(1, RIVAL), image(2, RIVAL), image(3), rival].entries())
      b.start(node, disk);
    b.step(0, asLeader(withImage(follower(0, own), own), [3, 2, 2, 1, 1], { firstIndex: 3 }));
    expect(seen(b.note(0, { kind: 'leadership-gained', term: 5 }))).toBe(0);
  });

  it("is not reached if a majority already has the leader's own entry, as in figure 8 (e)", () => {
    const b = paper()
      .save(1, image(1, OLD, noop(4)))
      .save(2, image(2, OLD, noop(4)));
    expect(seen(b)).toBe(0);
  });

  it('is not reached once the leader has committed in its own term', () => {
    const b = paper();
    const state = b.world.node(0).state as MemberState;
    expect(seen(spread(b.step(0, { ...state, commit: 3 })))).toBe(0);
  });

  it('is not reached after the leader has stopped leading', () => {
    expect(seen(spread(paper().stop(0)))).toBe(0);
    expect(seen(spread(paper().note(0, { kind: 'leadership-lost', term: 4, reason: 'check-quorum' })))).toBe(
      0,
    );
  });

  it('is not reached if only a learner, which cannot be elected, has the other entry', () => {
    const b = paper();
    const state = b.world.node(0).state as MemberState;
    const members = voters(5).map((each) =>
      each.id === 4 ? { ...each, suffrage: 'learner' as const } : each,
    );
    b.step(0, { ...state, configuration: { index: 1, members, removed: [] } });
    expect(seen(b.save(2, image(2, OLD)).save(3, image(3, OLD)))).toBe(0);
  });
});

// Each word is a voter's log, as the terms of its entries from index 2 onwards. The first voter leads term 6.
it.each([
  ['26 26 2 2 3', 1],
  ['26 26 26 2 3', 0],
  ['26 26 2 33 3', 1],
  ['26 26 2 3', 0],
  ['226 22 2 2 23', 0],
  ['226 22 22 2 23', 1],
  ['226 2 2 2 3', 1],
  ['2446 2446 2446 24 245', 0],
  ['246 24 24 2 3', 0],
])('finds figure 8 in the logs %s %i times', (logs, count) => {
  const disks = logs
    .split(' ')
    .map((terms, node) => image(node, ...Array.from(terms, (term) => noop(Number(term)))));
  const b = new MonitorFixture(figureEight(), 5);
  for (const [node, disk] of disks.entries()) b.start(node, disk);
  b.step(0, asLeader(b.world.state(0) as MemberState, []));
  expect(seen(b.note(0, { kind: 'leadership-gained', term: 5 }))).toBe(0);
  expect(seen(b.note(0, { kind: 'leadership-gained', term: 6 }))).toBe(count);
});
