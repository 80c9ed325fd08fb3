import { describe, expect, it } from 'vitest';
import { generationAfter } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import { admit } from './admit.ts';
import type { Greeting, Standing } from './greeting.ts';

/* The search in admit.slow.test.ts has only folders of this release. These tests also have those of earlier ones. */

const log = { baseIndex: 4, baseTerm: 1, entries: [{ kind: 'noop', term: 2 }], length: 1 } as const;

interface Member extends Partial<Standing> {
  readonly generation?: Generation;
  readonly lists?: number[];
}

/** Returns the greeting of a founder whose incarnation is the id of its cluster. */
function member(id: number, { generation, lists = [], ...standing }: Member = {}): Greeting {
  return {
    generation: generation ?? null,
    isBlank: false,
    cluster: { incarnation: id, isInitialMember: true, knowsReceiverAs: lists },
    standing: { ids: [id], isServing: false, isAlone: false, isLegacy: false, acknowledged: [], ...standing },
  };
}

const blank = (generation?: Generation): Greeting => ({
  ...member(0, { ids: [], ...(generation && { generation }) }),
  isBlank: true,
  cluster: null,
});

function verdict(own: Greeting, peer: Greeting, joining: Greeting | null = null): string {
  const found = admit(own, peer, { durable: { incarnation: 1, log }, joining });
  return 'reason' in found ? `${found.kind} ${found.reason}` : found.kind;
}

const EARLY: Generation = { at: 100, by: 'a' };
const LATE: Generation = { at: 200, by: 'b' };
const recoveryOf = (ids: number[], ...generations: Generation[]): Generation =>
  generationAfter({ ids, generations }, { id: 9, by: 'c', now: 0 });

describe('a recovery by an earlier release', () => {
  const peer = member(2, { generation: LATE, isLegacy: true });

  it('stops the earlier folders of earlier releases, and no others', () => {
    expect({
      founded: verdict(member(1, { isLegacy: true }), peer),
      recoveredEarlier: verdict(member(1, { generation: EARLY, isLegacy: true }), peer),
      recoveredLater: verdict(member(1, { generation: { at: 300, by: 'a' }, isLegacy: true }), peer),
      foundedByThisRelease: verdict(member(1), peer),
      recoveredByThisRelease: verdict(member(9, { generation: recoveryOf([7]) }), peer),
    }).toEqual({
      founded: 'halt replaced',
      recoveredEarlier: 'halt replaced',
      recoveredLater: 'refuse replaced-peer',
      foundedByThisRelease: 'refuse other-cluster',
      recoveredByThisRelease: 'refuse other-cluster',
    });
  });

  it('keeps its effect when its cluster is recovered again', () => {
    const again = member(9, { generation: recoveryOf([2], LATE) });
    expect({
      itsCluster: verdict(member(5, { generation: LATE }), again),
      theOneBefore: verdict(member(1, { isLegacy: true }), again),
      unrelated: verdict(member(1), again),
    }).toEqual({
      itsCluster: 'halt replaced',
      theOneBefore: 'halt replaced',
      unrelated: 'refuse other-cluster',
    });
  });
});

it('a recovery by this release stops the folder of an earlier one only if it names its cluster', () => {
  const own = member(1, { isLegacy: true });
  expect({
    named: verdict(own, member(9, { generation: recoveryOf([1]) })),
    other: verdict(own, member(9, { generation: recoveryOf([7]) })),
  }).toEqual({ named: 'halt replaced', other: 'refuse other-cluster' });
});

it.each([
  ['an entry in its snapshot', { incarnation: 1, index: 3, term: 1 }, 'admit'],
  ['its last entry', { incarnation: 1, index: 5, term: 2 }, 'admit'],
  ['its last entry, without a term', { incarnation: 1, index: 5, term: 0 }, 'admit'],
  ['an entry of another member', { incarnation: 2, index: 6, term: 2 }, 'admit'],
  ['an entry after its log', { incarnation: 1, index: 6, term: 0 }, 'halt lost-entries'],
  ['another entry in the place of its last', { incarnation: 1, index: 5, term: 3 }, 'halt lost-entries'],
])('a member halts only if it lacks what a peer knows to be acknowledged: %s', (_, entry, expected) => {
  expect(verdict(member(1), member(1, { acknowledged: [entry] }))).toBe(expected);
});

it('a blank node prefers a serving cluster to one without a leader', () => {
  const [idle, serving] = [member(1), member(3, { isServing: true })];
  expect(verdict(blank(), serving, idle)).toBe('follow');
  expect(verdict(blank(), idle, serving)).toBe('refuse joins-another');
});

it('a blank node that has met a cluster listens to another only if a join reserves it', () => {
  const [met, other] = [member(1, { isServing: true }), member(2, { isServing: true })];
  const facts = { durable: { incarnation: 1, log }, joining: met };

  const withReservation = admit(blank(), other, { ...facts, joinsByReservation: true }).kind;
  const without = admit(blank(), other, facts).kind;

  expect({ withReservation, without }).toEqual({ withReservation: 'admit', without: 'refuse' });
});

it('of two blank nodes with different generations, exactly one follows the other', () => {
  const generations = [undefined, EARLY, LATE, recoveryOf([1]), { ...recoveryOf([1]), id: 8 }];
  for (const [at, first] of generations.entries())
    for (const second of generations.slice(at + 1))
      expect([verdict(blank(first), blank(second)), verdict(blank(second), blank(first))].toSorted()).toEqual(
        ['follow', 'refuse undecided'],
      );
});

it('a blank node that waits for a recovery bootstraps with nobody, but joins a serving cluster', () => {
  const facts = { durable: { incarnation: 1, log }, joining: null, awaitsCluster: true };
  expect(admit(blank(), blank(), facts).kind).toBe('refuse');
  expect(admit(blank(), member(1, { isServing: true }), facts).kind).toBe('admit');
});

describe('a blank node with addresses in its settings', () => {
  const serving = member(1, { isServing: true });
  const at = (greeting: Greeting, isNamesake = false) => ({ greeting, isNamesake });

  it.each([
    ['joins the cluster there', true, [], true, 'admit'],
    ['admits a further member of that cluster', false, [at(member(1))], true, 'admit'],
    ['lets the first cluster there wait until the others have responded', true, [], false, 'undecided'],
    ['lets a further member of that cluster wait too', false, [at(member(1))], false, 'undecided'],
    ['joins it beside a leftover there', true, [at(member(2))], true, 'admit'],
    [
      'joins neither of two clusters that serve there',
      true,
      [at(member(2, { isServing: true }))],
      true,
      'not-meant',
    ],
    ['lets a cluster that dials it wait until they have responded', false, [], false, 'undecided'],
    ['joins that cluster if only blank nodes are there', false, [at(blank())], true, 'admit'],
    ['refuses it if another is there, also without a leader', false, [at(member(2))], true, 'not-meant'],
    ["refuses it if a blank node there has the caller's name", false, [at(blank(), true)], true, 'not-meant'],
  ])('%s', (_, hasPeer, others, isComplete, expected) => {
    const listing = { hasPeer, others, isComplete };
    const found = admit(blank(), serving, { durable: { incarnation: 1, log }, joining: null, listing });
    expect('reason' in found ? found.reason : found.kind).toBe(expected);
  });
});
