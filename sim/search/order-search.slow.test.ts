import { describe, expect, it } from 'vitest';
import { SECOND, SearchError, always, defineSystem } from '../index.ts';
import type { DefinedSystem, SearchProgress, StateView, SystemParts } from '../index.ts';
import { runInOrder, searchInThread } from './testing/search-in-thread.ts';
import type { TestProcess } from './testing/search-in-thread.ts';

type Property = ReturnType<typeof always>;

const fine = always('nothing is wrong', () => true);

interface Counter {
  readonly self: number;
  readonly count: number;
  readonly heard: number;
}

/** Nodes in a ring. Each counts its timer expiries up to a limit, and sends the count to the next node. */
function counters(most: number, properties = [fine], more: Partial<SystemParts> = {}): DefinedSystem {
  const counter: TestProcess<Counter, number> = {
    timers: ['tick'],
    start(self, _disk, _incarnation, _now, out) {
      out.setTimer(0, SECOND, SECOND);
      return { self, count: 0, heard: 0 };
    },
    step(state, input, _now, out) {
      if (input.kind === 'receive') return { ...state, heard: input.message };
      if (state.count + 1 < most) out.setTimer(0, SECOND, SECOND);
      out.send((state.self + 1) % 3, state.count + 1);
      return { ...state, count: state.count + 1 };
    },
  };
  return defineSystem({ nodes: { a: counter, b: counter, c: counter }, properties, ...more });
}

/** A single node that acts on each request. It starts with its saved state, or with `first`. */
function single<State>(
  first: State,
  process: Partial<TestProcess<State>>,
  property: Property = fine,
): DefinedSystem {
  const node: TestProcess<State> = {
    timers: ['wait'],
    start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : first),
    step: (state) => state,
    ...process,
  };
  return defineSystem({ nodes: { node }, requests: { node: ['go'] }, properties: [property] });
}

const kindsOf = ({ found }: SearchProgress): string | undefined =>
  found?.order.map(({ kind }) => kind).join(' ');

const ALL = { timers: 'any', crashes: 0 } as const;

describe('the result of a search', () => {
  it('counts every state, and reports the greatest depth', () => {
    // Each node has sent 0 to 3 numbers, and the next one has received one of them, or none.
    expect(searchInThread(counters(3), ALL)).toMatchObject({
      isComplete: true,
      states: (1 + 2 + 3 + 4) ** 3,
      depth: 12,
    });
  });

  it('is the same with many threads, and when the step cache is evicted', () => {
    const notAll = always<Counter>('not all hear 5', (world) =>
      world.nodes.some((name) => world.state(name)?.heard !== 5),
    );
    const alone = searchInThread(counters(6, [notAll]), ALL);
    expect(alone.found?.order).toHaveLength(18);
    expect(alone.states).toBeGreaterThan(10_000);
    expect(searchInThread(counters(6, [notAll]), ALL, { isParallel: true, cacheBytes: 0 })).toEqual(alone);
  });

  it('claims only the completed depth when memory is full, and continues with random walks', () => {
    const full = searchInThread(counters(6), ALL, { bytes: 2 ** 16, strategy: 'both', walks: 300 });
    expect(full).toMatchObject({ isFull: true, isComplete: false, walks: 300 });
    const statesTo = (depth: number): number => searchInThread(counters(6), ALL, { depth }).states;
    expect(statesTo(full.depth)).toBeLessThanOrEqual(full.states);
    expect(statesTo(full.depth + 1)).toBeGreaterThan(full.states);
  });

  it('has no redundant step if a random walk found the violation, but is not reported as the shortest', () => {
    const far = always<Counter>('b never hears 7', (world) => world.state('b')?.heard !== 7);
    const { found } = searchInThread(counters(9, [far]), ALL, { strategy: 'walks' });
    expect(found).toMatchObject({ by: 'walk', isShortest: false });
    expect(found?.order.map(({ node }) => node).join('')).toBe('aaaaaaab');
  });

  it('names the invariants that were never exercised', () => {
    expect(searchInThread(counters(1, [fine, always('idle', () => null)]), ALL).neverExercised).toEqual([
      'idle',
    ]);
  });

  it("respects the bounds of named timers, and the system's state constraint", () => {
    expect(searchInThread(counters(3), { crashes: 0, timers: { tick: 1 } }).states).toBe(1 + 3 * 2);
    expect(searchInThread(counters(3), { crashes: 0, timers: {} }).states).toBe(1);
    const within = ({ count }: Counter, node: string): boolean => count === 0 || node === 'a';
    expect(searchInThread(counters(3, [fine], { explore: { within } }), ALL).states).toBe(1 + 2 + 3 + 4);
  });
});

describe('the model checker', () => {
  it('advances time only before a timer fires, by its longest delay', () => {
    const step: TestProcess<number>['step'] = (since, input, now, out) => {
      if (input.kind === 'request') out.setTimer(0, SECOND, 3 * SECOND);
      return input.kind === 'request' ? now : now - since;
    };
    const waits = (time: number): SearchProgress =>
      searchInThread(
        single(
          0,
          { step },
          always('another time', (world) => world.state('node') !== time),
        ),
      );
    expect(waits(3 * SECOND)).toMatchObject({ needs: ['now'], found: { order: { length: 2 } } });
    expect(waits(SECOND)).toMatchObject({ isComplete: true });
  });

  it('gives invariants the same clock readings as processes', () => {
    const step: TestProcess<number>['step'] = (until, input, now, out) => {
      out.setTimer(0, SECOND, SECOND);
      return input.kind === 'request' ? now + SECOND : until;
    };
    const lasts = always<number>(
      'it lasts',
      (world) => (world.state('node') ?? Infinity) > world.clock('node'),
    );
    expect(kindsOf(searchInThread(single(Infinity, { step }, lasts)))).toBe('request timer');
  });

  it('terminates with unbounded crashes unless incarnations are used, and gives each start a new incarnation', () => {
    expect(searchInThread(single(0, {}), { crashes: 'any' })).toMatchObject({ isComplete: true, states: 2 });
    const start: TestProcess<Set<number>>['start'] = (_self, disk, incarnation, _now, out) => {
      const all = new Set([...(disk.kind === 'durable' ? disk.durable : []), incarnation]);
      out.save(all);
      return all;
    };
    const few = always<Set<number>>('few', (world) => world.state('node')?.size !== 3);
    expect(kindsOf(searchInThread(single(new Set<number>(), { start }, few), { crashes: 'any' }))).toBe(
      'crash start crash start',
    );
  });

  it('crashes a node between a response and the following save', () => {
    const distinct = always<number, number>('distinct', ({ responses }) => {
      return new Set(responses.map(({ response }) => response)).size === responses.length;
    });
    const office = (isSavedFirst: boolean): DefinedSystem => {
      const step: TestProcess<number>['step'] = (last, input, _now, out) => {
        if (isSavedFirst) out.save(last + 1);
        if (input.kind === 'request') out.respond(input.id, last + 1);
        out.save(last + 1);
        return last + 1;
      };
      return single(0, { step }, distinct);
    };
    expect(searchInThread(office(false)).found?.order).toEqual([
      { kind: 'request', node: 'node', body: 'go', crashAtSave: 1 },
      { kind: 'start', node: 'node' },
      { kind: 'request', node: 'node', body: 'go' },
    ]);
    expect(searchInThread(office(true)).isComplete).toBe(true);
  });

  it('crashes a node while it starts', () => {
    const start: TestProcess<number[], number, number>['start'] = (self, disk, _incarnation, _now, out) => {
      const nonce = disk.kind === 'durable' ? disk.durable + 1 : 1;
      out.send(self, nonce);
      out.save(nonce);
      return [];
    };
    const step: TestProcess<number[], number, number>['step'] = (heard, input) =>
      input.kind === 'receive' ? [...heard, input.message] : heard;
    const fresh = always<number[]>(
      'no nonce is used twice',
      (world) => world.state('node')?.join() !== '1,1',
    );
    const system = defineSystem({ nodes: { node: { timers: [], start, step } }, properties: [fresh] });
    expect(searchInThread(system, { duplicates: 0 }).found?.order).toMatchObject([
      { kind: 'start', crashAtSave: 1 },
      { kind: 'start' },
      { kind: 'deliver' },
      { kind: 'deliver' },
    ]);
    expect(searchInThread(system, { duplicates: 0, crashes: 0 }).isComplete).toBe(true);
  });

  it("distinguishes states by an invariant's history variable", () => {
    const neverFalls = always<number, number>('it never falls', {
      initial: 0,
      remember: (world, most) => Math.max(most, world.state('node') ?? 0),
      holds: (world, most) => (world.state('node') ?? most) === most,
    });
    const counter = (saves: boolean): DefinedSystem => {
      const step: TestProcess<number>['step'] = (count, _input, _now, out) => {
        if (saves) out.save(count + 1);
        return count + 1;
      };
      return single(0, { step }, neverFalls);
    };
    // After the restart, the node is in its first state again.
    expect(kindsOf(searchInThread(counter(false), { requests: 'any', crashes: 'any' }))).toBe(
      'request crash start',
    );
    expect(searchInThread(counter(true)).isComplete).toBe(true);
  });

  it('distinguishes objects by the order of their keys', () => {
    const step: TestProcess<object>['step'] = (state, input) =>
      input.kind === 'request' ? { ...state, [String(input.body)]: true } : state;
    const notLast = always<object>(
      'b is not before a',
      (world) => Object.keys(world.state('node') ?? {}).join() !== 'b,a',
    );
    const node = { timers: [], start: () => ({}), step };
    const system = defineSystem({ nodes: { node }, requests: { node: ['a', 'b'] }, properties: [notLast] });
    expect(kindsOf(searchInThread(system))).toBe('request request');
  });

  it('finds an error that a process throws', () => {
    const step = (count: number): number => {
      if (count === 1) throw new Error('the second');
      return count + 1;
    };
    const system = single(0, { step });
    const { violation } = runInOrder(system, searchInThread(system).found?.order ?? []);
    expect(violation).toMatchObject({ property: 'no-crash', message: 'the second' });
  });

  it('rejects a mutation, a state that cannot be compared, and a state that comes from outside the process', () => {
    expect(() => searchInThread(single([0], { step: (list) => list.fill(1) }))).toThrow(
      'changes a value in place',
    );
    expect(() => searchInThread(single(new WeakMap(), {}))).toThrow(SearchError);
    class Hidden {
      readonly shown = 0;
      readonly #count = 0;
      count(): number {
        return this.#count;
      }
    }
    expect(() => searchInThread(single(new Hidden(), {}))).toThrow('contains a Hidden');
    const closure = single(() => 0, { step: (last) => () => last() + 1 });
    expect(() => searchInThread(closure)).toThrow('contains a closure');
    let calls = 0;
    const impure = single(0, { step: () => (calls += 1) });
    expect(() => searchInThread(impure, {}, { cacheBytes: 0 })).toThrow(
      'the same steps led to a different state',
    );
  });
});

describe('the fault model', () => {
  const node: TestProcess<string> = {
    timers: [],
    start(_self, disk, _incarnation, _now, out) {
      out.save('');
      return disk.kind === 'blank' ? 'new' : 'back';
    },
    step: (state) => state,
  };
  const old = (world: StateView<string>): number =>
    world.nodes.filter((name) => world.state(name) !== 'new').length;

  /** Returns the number of steps until more than the given number of nodes have failed. */
  function stepsBeyond(most: number, more: Partial<SystemParts>): number | undefined {
    const few = always<string, boolean>('few fail', {
      initial: false,
      remember: (world, haveStarted) => haveStarted || old(world) === 0,
      holds: (world, haveStarted) => !haveStarted || old(world) <= most,
    });
    const system = defineSystem({ nodes: { a: node, b: node, c: node }, properties: [few], ...more });
    return searchInThread(system, { crashes: 3 }).found?.order.length;
  }

  it('limits the nodes that are down, including those that are recovering', () => {
    expect(stepsBeyond(1, {})).toBe(2);
    expect(stepsBeyond(1, { atMost: { down: 1 } })).toBe(3);
    expect(
      stepsBeyond(1, { atMost: { down: 1 }, isRecovering: (state: string) => state === 'back' }),
    ).toBeUndefined();
    expect(stepsBeyond(1, { atMost: { crashes: 1 } })).toBeUndefined();
  });

  it('crashes only the nodes that the system allows to crash', () => {
    const nodes = { a: { process: node, group: 'client' } } as const;
    expect(stepsBeyond(0, { nodes })).toBeUndefined();
    expect(stepsBeyond(0, { nodes, atMost: { clientsDown: 1 } })).toBe(1);
    expect(stepsBeyond(0, { nodes, faults: ['clientCrash'] })).toBe(1);
    expect(stepsBeyond(0, { faults: { except: ['crash'] } })).toBeUndefined();
  });
});

it('disables symmetry reduction for nodes that only a property distinguishes', () => {
  const flag: TestProcess<boolean> = { timers: [], start: () => false, step: () => true };
  const notAlone = always(
    'c is never set alone',
    (world) => world.nodes.filter((name) => world.state(name)).join() !== 'c',
  );
  const system = defineSystem({
    nodes: { a: flag, b: flag, c: flag },
    requests: { a: [1], b: [1], c: [1] },
    properties: [notAlone],
  });
  expect(searchInThread(system)).toMatchObject({ alike: [['a', 'b']], found: { order: [{ node: 'c' }] } });
});
