import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../index.ts';
import type { DefinedSystem, SearchBounds, SystemParts } from '../index.ts';
import { searchInThread } from './testing/search-in-thread.ts';
import type { TestProcess } from './testing/search-in-thread.ts';

interface Peer {
  readonly self: number;
  readonly phase: 'waiting' | 'sent';
  readonly pings: number;
}

/** Each of two nodes pings the other once, when its timer fires. The timer `spare` is never set. */
function pings(more: Partial<SystemParts> = {}): DefinedSystem {
  const peer: TestProcess<Peer, { readonly kind: 'ping' }> = {
    timers: ['send', 'spare'],
    start(self, _disk, _incarnation, _now, out) {
      out.setTimer(0, SECOND, SECOND);
      return { self, phase: 'waiting', pings: 0 };
    },
    step(state, input, _now, out) {
      if (input.kind !== 'timer') return { ...state, pings: Math.min(2, state.pings + 1) };
      out.send(1 - state.self, { kind: 'ping' });
      return { ...state, phase: 'sent' };
    },
  };
  return defineSystem({ nodes: { a: peer, b: peer }, properties: [always('fine', () => true)], ...more });
}

const NO_CRASHES: Partial<SystemParts> = { faults: [] };

describe('the bounds that a search has reached', () => {
  it.each<[SearchBounds, Partial<SystemParts>, string[]]>([
    // This bound is exhausted, but rules out no step.
    [{ timers: 2 }, NO_CRASHES, []],
    [{ timers: 1 }, NO_CRASHES, ['timers']],
    [{ timers: { send: 2 } }, NO_CRASHES, []],
    [{ timers: { send: 1, spare: 0 } }, NO_CRASHES, ['timers.send']],
    [{ timers: { spare: 1 } }, NO_CRASHES, ['timers.send']],
    [{ duplicates: 0 }, NO_CRASHES, ['duplicates']],
    [{ duplicates: 5 }, NO_CRASHES, []],
    [{ requests: 1 }, { ...NO_CRASHES, requests: { a: ['ping'] } }, ['requests']],
    [{ timers: 'any', crashes: 1 }, {}, ['crashes']],
    [{}, { ...NO_CRASHES, explore: { within: (state: Peer) => state.pings < 2 } }, ['within']],
    [{}, { ...NO_CRASHES, explore: { within: (state: Peer) => state.pings < 3 } }, []],
  ])('for the search bounds %j and the system options %j are %j', (bounds, parts, expected) => {
    const { isComplete, reached } = searchInThread(pings(parts), bounds);
    expect(isComplete).toBe(true);
    expect(reached.bounds).toEqual(expected);
  });
});

describe('the coverage of a search', () => {
  it('lists the single-word fields of states if the system has no labels', () => {
    expect(searchInThread(pings(NO_CRASHES), { timers: 0 }).reached).toMatchObject({
      labels: ['phase: waiting'],
      messages: [],
      timers: [],
    });
    expect(searchInThread(pings(NO_CRASHES), { timers: 1 }).reached).toMatchObject({
      labels: ['phase: sent', 'phase: waiting'],
      messages: ['ping'],
      timers: ['send'],
    });
  });

  it('lists labels with their numbers masked, and none if the label function throws', () => {
    const label = ({ pings: count }: Peer): string => {
      if (count === 0) throw new Error('no label');
      return `${count} pings`;
    };
    expect(searchInThread(pings({ words: { label } })).reached.labels).toEqual(['N pings']);
  });

  it('does not depend on reductions, threads or the cache', () => {
    const system = pings({ words: { label: ({ self, phase }: Peer) => `${'ab'[self]} ${phase}` } });
    const plain = searchInThread(system, { timers: 1 }, { reduces: false }).reached;
    expect(plain.labels).toEqual(['a sent', 'a waiting', 'b sent', 'b waiting']);
    expect(searchInThread(system, { timers: 1 }, { isParallel: true, cacheBytes: 0 }).reached).toEqual(plain);
  });
});
