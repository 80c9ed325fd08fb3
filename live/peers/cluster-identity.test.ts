import { expect, it } from 'vitest';
import { areInDifferentClusters, clusterIdentityFor, yieldsTo } from './cluster-identity.ts';
import type { Membership } from './cluster-identity.ts';

/** Parses a member such as `a1`: the letter is its node, and the digit its incarnation. */
const member = (text: string) => ({ id: text.charCodeAt(0), incarnation: Number(text[1]) });
const parse = (text: string) => text.split(' ').filter(Boolean).map(member);

function node(self: string, { initial = '', members = '', removed = '' }): Membership {
  const { id, incarnation } = member(self);
  const founders = parse(initial).map((each) => ({ ...each, node: each.id, address: '' }));
  return {
    raft: {
      fixed: { self: id },
      durable: { incarnation, removed: false },
      configuration: { members: parse(members), removed: parse(removed) },
    },
    decided: initial === '' ? null : { cluster: member(initial).incarnation, founders },
  };
}

function stopping(first: Membership, second: Membership) {
  const ofFirst = clusterIdentityFor(second.raft.fixed.self, first);
  const ofSecond = clusterIdentityFor(first.raft.fixed.self, second);
  return { first: yieldsTo(ofFirst, ofSecond), second: yieldsTo(ofSecond, ofFirst) };
}

const grown = { initial: 'a1', members: 'a1 b1 c1' };
const again = node('a2', { initial: 'a2', members: 'a2' });

it.each([
  ['a cluster that has grown from it', again, node('b1', grown)],
  ['an initial member of its cluster', again, node('b1', { ...grown, initial: 'a1 b1 c1' })],
  ['a cluster that has removed it', again, node('b1', { initial: 'a1', members: 'b1 c1', removed: 'a1' })],
  ['a member that has missed the id of its cluster', again, node('b1', { members: 'a1 b1' })],
  [
    'its cluster, after another has joined it',
    node('a2', { initial: 'a2', members: 'a2 b2' }),
    node('c1', grown),
  ],
])('a member that has bootstrapped again stops when it meets %s', (_, first, second) => {
  expect(stopping(first, second)).toEqual({ first: true, second: false });
});

it.each([
  ['members of one cluster', node('a1', grown), node('b1', grown)],
  ['a replaced member and one that lags', node('a2', { initial: 'a1', members: 'a2 c1' }), node('b1', grown)],
  [
    'an outdated initial member and one that knows its replacement',
    node('a1', grown),
    node('d1', { members: 'a2 d1', removed: 'a1' }),
  ],
  ['clusters without a common name', again, node('b1', { initial: 'b1', members: 'b1' })],
  ['clusters that list each other', node('a1', grown), node('b2', { initial: 'a2', members: 'a2 b2' })],
])('nobody stops among %s', (_, first, second) => {
  expect(stopping(first, second)).toEqual({ first: false, second: false });
});

it.each([
  ['clusters without a common name', again, node('b1', { initial: 'b1', members: 'b1' }), true],
  ['clusters that list each other', node('a1', grown), node('b2', { initial: 'a2', members: 'a2 b2' }), true],
  [
    'members that have joined two clusters',
    node('c1', grown),
    node('d2', { initial: 'a2', members: 'a2 d2' }),
    true,
  ],
  ['a new member and one that lags', node('d1', { ...grown, members: 'a1 d1' }), node('b1', grown), false],
  [
    'a member that was told the id of another cluster',
    node('b1', { ...grown, initial: 'a2' }),
    node('c1', grown),
    false,
  ],
])('different clusters are recognized as such: %s', (_, first, second, expected) => {
  const ofFirst = clusterIdentityFor(second.raft.fixed.self, first);
  const ofSecond = clusterIdentityFor(first.raft.fixed.self, second);
  expect(areInDifferentClusters(ofFirst, ofSecond)).toBe(expected);
});

it('a node that belongs to no cluster has no cluster identity', () => {
  expect(clusterIdentityFor(0, node('a1', { initial: 'b1' }))).toBeNull();
});
