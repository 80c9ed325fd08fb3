import { types } from 'node:util';
import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem, run } from '../index.ts';
import type { Process, ProcessTypes, PropertyFamily, SystemDefinition } from '../index.ts';

interface Echo extends ProcessTypes {
  readonly State: { readonly heard: readonly string[] };
  readonly Request: string;
}

/** A process that stores the requests that it receives. */
const echo: Process<Echo> = {
  timers: [],
  start: () => ({ heard: [] }),
  step: (state, input) => (input.kind === 'request' ? { heard: [...state.heard, input.body] } : state),
};

const fine = always('all is well', () => true);
const quiet = { faults: [], duration: SECOND, recovery: 0 } as const;

describe('the input that a seed generates', () => {
  const system = defineSystem({
    nodes: { a: echo, b: echo },
    properties: [fine],
    requests: { b: ['x', 'y'] },
  });

  it('is plain data that depends only on the seed', () => {
    for (const seed of [1, 'text']) {
      const input = system.generate(seed);
      expect(system.generate(seed)).toEqual(input);
      expect(JSON.parse(JSON.stringify(input))).toEqual(input);
      expect(run(system.build(input)).hash).toBe(run(system.build(system.generate(seed))).hash);
    }
    expect(system.generate(1)).not.toEqual(system.generate(2));
  });

  it('covers every kind of fault over many seeds, names only existing nodes, and is always runnable', () => {
    const kinds = new Set<string>();
    for (let seed = 0; seed < 200; seed += 1) {
      const input = system.generate(seed, 5 * SECOND);
      expect(input.plan.faults.every(({ at }) => at < 5 * SECOND)).toBe(true);
      for (const { fault } of input.plan.faults) kinds.add(fault.kind);
      expect(run(system.build(input)).verdict).toBe('passed');
    }
    expect(kinds.size).toBe(15);
  });

  it('has no slowdown that outlasts the chaos phase', () => {
    for (let seed = 0; seed < 300; seed += 1) {
      const { plan, span } = system.generate(seed, 20 * SECOND);
      for (const { at, fault } of plan.faults) {
        if (fault.kind !== 'slow' && fault.kind !== 'diskSlow') continue;
        expect(at + (fault.for ?? Infinity) + fault.latency[1]).toBeLessThanOrEqual(span.chaos);
        expect(fault.for).toBeGreaterThan(0);
      }
    }
  });

  it('is valid for a single node', () => {
    const alone = defineSystem({ nodes: { a: echo }, properties: [fine] });
    for (let seed = 0; seed < 100; seed += 1)
      expect(run(alone.build(alone.generate(seed))).verdict).toBe('passed');
  });
});

it('re-evaluates an invariant only if a state or the time can have changed its result', () => {
  // The probes for absent fields get a proxy, and are no checks.
  const asked = { states: 0, times: 0 };
  const still: Process<Echo> = { ...echo, step: (state) => state, start: () => Object.freeze({ heard: [] }) };
  const system = defineSystem({
    ...quiet,
    nodes: { a: still },
    requests: { a: ['x', 'y', 'z'] },
    properties: [
      always('state', (world) => {
        asked.states += Number(!types.isProxy(world));
        return world.state('a') !== null;
      }),
      always('time', (world) => {
        asked.times += Number(!types.isProxy(world));
        return world.now >= 0;
      }),
    ],
  });
  const { properties } = run(system.build(system.generate(1), true));
  const exercised = (id: string): number => properties.find((each) => each.id === id)?.exercised ?? 0;
  expect(exercised('state')).toBe(exercised('time'));
  expect(asked.times).toBe(exercised('time'));
  expect(asked.states).toBeLessThan(asked.times);
});

it('delivers a request of the plan to the node that it names', () => {
  const heard = always<Echo['State']>('b hears nothing', (world) => {
    expect(world.state('a')?.heard).toEqual([]);
    return (
      world.state('b')?.heard.length !== 1 || {
        nodes: ['b'],
        seen: `b has heard ${world.state('b')?.heard[0]}`,
      }
    );
  });
  const system = defineSystem({
    ...quiet,
    nodes: { a: echo, b: echo },
    properties: [heard],
    requests: { b: ['x'] },
  });
  const { violation, properties } = run(system.build(system.generate(1)));
  expect(violation).toMatchObject({ property: 'b-hears-nothing', node: 'b', message: 'b has heard x' });
  expect(properties.find(({ id }) => id === 'requests-delivered')?.exercised).toBe(1);
});

it('accepts monitors as well as invariants', () => {
  const seen: unknown[] = [];
  const monitor: PropertyFamily<ProcessTypes> = {
    name: 'asked',
    properties: [{ id: 'asked', sentence: 'Nodes are asked.', requirements: [], kind: 'sometimes' }],
    monitor: () => ({ onRequest: (_node, _id, body) => seen.push(body) }),
  };
  const system = defineSystem({
    ...quiet,
    nodes: { a: echo },
    properties: [fine, monitor],
    requests: { a: ['x'] },
  });
  run(system.build(system.generate(1)));
  expect(new Set(seen)).toEqual(new Set(['x']));
});

describe('an invariant', () => {
  const verdictOf = (answer: unknown): ReturnType<typeof run> => {
    const property = always('it holds', () => answer as boolean);
    const system = defineSystem({ ...quiet, nodes: { a: echo }, properties: [property] });
    return run(system.build(system.generate(1)));
  };

  it('may return plain false, and the report then explains how to add details', () => {
    expect(verdictOf(true).violation).toBeNull();
    expect(verdictOf(false).violation).toMatchObject({
      property: 'it-holds',
      node: 'a',
      expected: 'it holds',
      seen: expect.stringContaining('return { seen') as string,
    });
  });

  it.each([
    [undefined, 'nothing'],
    [1, 'number'],
    [{ then: () => undefined }, 'a Promise'],
  ])('that returns %j causes an error, not a verdict', (answer, word) => {
    expect(() => verdictOf(answer)).toThrow(
      `must return true, false, { seen: '…' } or null, and returned ${word}`,
    );
  });

  it('counts as exercised only if it had something to check', () => {
    const exercised = (answer: unknown): number | undefined =>
      verdictOf(answer).properties.find(({ id }) => id === 'it-holds')?.exercised;
    expect(exercised(null)).toBe(0);
    expect(exercised(true)).toBeGreaterThan(0);
  });

  it('gets a unique id, whatever script its description is written in', () => {
    const idOf = (sentence: string): string => always(sentence, () => true).properties[0]?.id ?? '';
    expect(idOf('At most one leader (per term)!')).toBe('at-most-one-leader-per-term');
    const others = ['常に一人', '常に二人', '2 nodes', 'a '.repeat(60), `${'a '.repeat(60)}b`].map(idOf);
    expect(new Set(others).size).toBe(5);
    for (const id of others) expect(id).toMatch(/^[a-z][a-z0-9-]{1,59}$/);
  });
});

it('rejects a monitor with an unknown hook', () => {
  const monitor = (): object => ({ onStep: () => undefined, onWakeUp: () => undefined });
  const system = defineSystem({ nodes: { a: echo }, properties: [{ ...fine, monitor }] });
  expect(() => run(system.build(system.generate(1)))).toThrow(
    "properties: the monitor of 'all-is-well' has a hook onWakeUp, which is never called; available: onStep, onSaving,",
  );
});

describe('an invalid definition is rejected', () => {
  const good: SystemDefinition = { nodes: { a: echo }, properties: [fine] };
  it.each<[string, object, string]>([
    ['an unknown part', { length: 3 }, "there is no part 'length' of a system; available: nodes, properties"],
    ['an unknown fault', { faults: ['crashes'] }, "there is no kind of fault 'crashes'; available: crash,"],
    ['no nodes', { nodes: {} }, 'nodes must name at least one node'],
    ['no process', { nodes: { a: {} } }, "the process of 'a' has no function start"],
    [
      'an async step',
      { nodes: { a: { ...echo, step: async () => Promise.resolve({}) } } },
      "step of 'a' returns a Promise",
    ],
    ['no properties', { properties: [] }, 'properties must contain at least one property'],
    ['a family without properties', { properties: [{ ...fine, properties: [] }] }, 'states no property'],
    ['an id twice', { properties: [fine, fine] }, "two properties have the id 'all-is-well'"],
    [
      'requests for an unknown node',
      { requests: { b: [1] } },
      "requests names 'b', and there is no such node",
    ],
    ['requests that are no JSON', { requests: { a: [1, new Date(0)] } }, 'requests.a[1] must be plain JSON'],
  ])('with a message that names the error: %s', (_, change, sentence) => {
    expect(() => defineSystem({ ...good, ...change })).toThrow(sentence);
  });

  it.each<[string, () => object | undefined, string]>([
    ['a Promise', () => Promise.resolve({}), "start of 'a' returns a Promise"],
    ['no state', () => undefined, "start of 'a' returns nothing: it must return a state"],
  ])("if a process's start returns %s, which only a run can detect", (_, start, sentence) => {
    const system = defineSystem({ ...good, nodes: { a: { ...echo, start } } });
    expect(run(system.build(system.generate(1))).violation?.message).toContain(sentence);
  });
});

describe('a process that mutates a value', () => {
  interface Any extends ProcessTypes {
    readonly State: { list: number[]; seen: Map<string, number>; tags: Set<string> };
    readonly Durable: { list: number[] };
    readonly Message: { list: number[] };
    readonly Request: { list: number[] };
  }
  const fresh = (): Any['State'] => ({ list: [], seen: new Map([['a', 1]]), tags: new Set() });
  const changing = (step: Process<Any>['step'], start: Process<Any>['start'] = fresh): (() => unknown) => {
    const system = defineSystem({
      ...quiet,
      nodes: { a: { timers: ['work'], start, step } },
      properties: [fine],
      requests: { a: [{ list: [] }] },
    });
    return () => run(system.build(system.generate(1)));
  };

  it.each<[string, Process<Any>['step']]>([
    ['its state', (state) => ((state.list = [1]), state)],
    ['what its state holds', (state) => (state.list.push(1), state)],
    ['a Map', (state) => (state.seen.set('b', 1), state)],
    ['a Set', (state) => (state.tags.add('b'), state)],
    ['a request', (state, input) => (input.kind === 'request' && input.body.list.push(1), state)],
    [
      'what it has saved',
      (state, _input, _now, out) => {
        const durable = { list: [1] };
        out.save(durable);
        durable.list.push(2);
        return state;
      },
    ],
    [
      'what it has sent',
      (state, _input, _now, out) => {
        const message = { list: [1] };
        out.send(0, message);
        message.list.push(2);
        return state;
      },
    ],
  ])('ends the run with an error (case: %s)', (_, step) => {
    expect(changing(step)).toThrow(
      /^a changes a value in place when it receives request message \(Cannot .*\): states, messages and saved data are immutable/,
    );
  });

  it('is detected at any depth, and also during its start', () => {
    const shared = Object.freeze({ list: [] as number[] });
    expect(
      changing(
        (state) => state,
        (_self, _disk, _incarnation, _now, out) => {
          out.save(shared);
          shared.list.push(1);
          return fresh();
        },
      ),
    ).toThrow(/^a changes a value in place when it starts/);
  });

  it('is not reported if it copies instead, or if its values cannot be frozen', () => {
    const bytes = new Uint8Array(2);
    const value = { equals: () => true, hashCode: () => 1, remembered: 0 };
    expect(
      changing((state, _input, _now, out) => {
        out.note([bytes, value]);
        bytes[0] = 1;
        value.remembered = 1;
        const seen = new Map(state.seen).set('b', 2);
        return { list: [...state.list, 1], seen, tags: new Set(state.tags).add('x') };
      }),
    ).not.toThrow();
  });
});
