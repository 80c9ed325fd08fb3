import { describe, expect, it } from 'vitest';
import { oneLeaderPerTerm } from './single-leader.ts';
import { FakeObservation, row } from './testing/fake-observation.ts';

function started(): FakeObservation {
  const world = new FakeObservation();
  oneLeaderPerTerm(world, world);
  return world.start();
}

const gained = (term: number) => ({ kind: 'leadership-gained', term }) as const;
const known = (term: number, leader: number) => ({ kind: 'leader-known', term, leader }) as const;

describe('the property one-leader-per-term', () => {
  it('allows a node to lead again, and others to lead other terms', () => {
    const world = started().log(0, gained(2)).log(1, known(2, 0)).log(1, gained(3)).log(0, gained(4));
    expect(world).toMatchObject({ violations: [], exercised: 3 });
  });

  it('fails if a second node leads a term, even after the first has stopped', () => {
    const world = started()
      .log(0, gained(2))
      .emit((listener) => listener.onStop?.(0));
    expect(world.log(2, gained(2)).messages).toEqual(['ctrl3 leads term 2, which ctrl1 has already led.']);
  });

  it('fails if a follower claims leadership at its leader endpoint', () => {
    const world = started();
    world.claimsToLead = () => true;
    expect(world.log(1, known(2, 0)).messages).toEqual([
      'ctrl2 reports ctrl2 as the leader, which its own log contradicts.',
    ]);
  });

  it('allows a refusal to name only a node that has led', () => {
    const world = started().log(0, gained(2));
    for (const leader of [0, 2]) world.emit((listener) => listener.onLeaderHint?.(1, leader));
    expect(world.messages).toEqual(['ctrl2 refers a client to ctrl3, which has never led.']);
  });

  it('fails if a follower logs another leader for the term', () => {
    expect(started().log(0, gained(2)).log(1, known(2, 2)).messages).toEqual([
      'ctrl2 logs that ctrl3 leads term 2, which ctrl1 has already led.',
    ]);
  });

  it.each([
    { responses: { list: [row(0, { isLeader: true }), row(1)] }, violations: 0 },
    { responses: { list: [row(0, { isLeader: true }), row(1, { isLeader: true })] }, violations: 1 },
    { responses: { holdsLease: true }, violations: 1 },
  ])(
    'compares the responses of a follower with its log: $violations violations',
    ({ responses, violations }) => {
      expect(started().log(1, known(2, 0)).respond(1, responses).violations).toHaveLength(violations);
    },
  );

  it.each([
    { isRequested: true, violations: 0 },
    { isRequested: false, violations: 1 },
  ])(
    'lets a second cluster count its own terms if an operator has requested it: $isRequested',
    ({ isRequested, violations }) => {
      const world = started().log(0, gained(2));
      if (isRequested) world.emit((listener) => listener.onInit?.(3));
      expect(world.setDisk(3, { cluster: 2, incarnation: 40 }).log(3, gained(2)).violations).toHaveLength(
        violations,
      );
    },
  );
});
