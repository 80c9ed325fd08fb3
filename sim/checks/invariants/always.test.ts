import { types } from 'node:util';
import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../../index.ts';
import type { Process, ProcessTypes } from '../../index.ts';
import { HiddenState } from '../../primitives/process/process.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { propertyIdOf } from './always.ts';
import type { InvariantView } from './always.ts';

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

it('a violation carries the cause that its invariant returns', () => {
  const system = defineSystem({
    nodes: { a: echo },
    requests: { a: ['x'] },
    properties: [
      always<Echo['State']>('nothing is heard', (world) => {
        const heard = world.state('a')?.heard ?? [];
        return (
          heard.length === 0 || { seen: 'something is heard', cause: `a was asked ${heard.length} times` }
        );
      }),
    ],
  });
  expect(run(system.build(system.generate(1))).violation).toMatchObject({
    message: 'something is heard',
    cause: 'a was asked 1 times',
  });
});

type View = InvariantView<{ x?: number; y?: number }>;

function checking(holds: (world: View) => unknown, parts = {}) {
  const states = [{ x: 1, y: 2 }, { x: 3, y: 4 }, new HiddenState()];
  const world = manualWorld({ state: (node) => states[node], ...parts });
  return {
    ...world,
    monitor: always('it holds', holds as () => boolean).monitor(world.view, world.report, new Set()),
  };
}

function violationOf(holds: (world: View) => unknown) {
  const { monitor, violations } = checking(holds);
  monitor.onStop?.(1, null);
  return violations[0];
}

it('blames the known nodes that the details name, or else the node of the last step', () => {
  expect(violationOf(() => ({ seen: '', nodes: ['x', 'a', 'c'] }))).toMatchObject({ node: 0, others: [2] });
  expect(violationOf(() => false)).toMatchObject({ node: 1, others: [] });
  expect(violationOf(() => false)).not.toHaveProperty('cause');
});

it.each<(world: View) => unknown>([
  (world) => world.state('a')?.x !== 1 || world.state('b')?.y !== 4,
  (world) => ({ seen: `${world.state('a')?.x} ${world.state('b')?.y}` }),
  (world) => BigInt(Number(world.state('a')?.x) + Number(world.state('b')?.y)) < 0,
])('finds the fields that the same violation needs (%#)', (holds) => {
  expect([0, 1].map((node) => violationOf(holds)?.partsOf?.(node))).toEqual([[['x']], [['y']]]);
});

it('points to a hidden state only if the violation depends on it', () => {
  expect(violationOf((world) => !(world.state('a') && world.state('c')))?.more?.().remedy).toContain(
    "world.state('c') is {}",
  );
  expect(violationOf((world) => !(world.state('c')?.x ?? world.state('a')))?.more?.()).toStrictEqual({});
});

it('checks after a response once it has read responses, and cites the needed ones', () => {
  const [reader, other] = [
    checking(({ responses }) => !responses.some(({ response }) => response === 2)),
    checking(() => true),
  ];
  for (const { monitor, view } of [reader, other]) {
    monitor.onStop?.(0, null);
    for (const id of [1, 2]) {
      view.events = 10 * id;
      monitor.onRequest?.(0, id, '', -1, 0);
      monitor.onRespond?.(0, id, id, -1);
    }
  }
  expect(reader.violations[0]?.more?.()).toEqual({ evidence: [20] });
  expect(other.exercised).toHaveLength(1);
});

it.each<[(world: View) => boolean, object, number]>([
  [({ now }) => now === 0, { latestEnd: 1 }, 2],
  [(world) => world.clock('a') === 0, { latestEnd: 1 }, 2],
  [({ now }) => now === 0, {}, 1],
  [() => true, { latestEnd: 1 }, 1],
])('checks again at the end of an extensible run if it reads the time (%#)', (holds, parts, checks) => {
  const { monitor, exercised } = checking(holds, parts);
  monitor.onStop?.(0, null);
  monitor.onEnd?.();
  expect(exercised).toHaveLength(checks);
});

it('reuses a result only for the same frozen state and the same nodes', () => {
  let calls = 0;
  // The probes for absent fields get a proxy, and are no checks.
  const { monitor, view } = checking((world) => (calls += Number(!types.isProxy(world))) > 0);
  const [frozen, open] = [Object.freeze({}), {}];
  const step = (before: unknown, after = before) => {
    monitor.onStep?.(0, before, after, null);
    return calls;
  };
  expect({
    frozen: step(frozen),
    sameFrozen: step(frozen),
    notFrozen: step(open),
    changed: step(open, frozen),
    started: step(undefined),
  }).toEqual({ frozen: 1, sameFrozen: 1, notFrozen: 2, changed: 3, started: 4 });
  Object.assign(view, { nodeCount: 4 });
  expect(step(frozen)).toBe(5);
});

it.each([
  [{ seen: 1 }, 'object'],
  [{}, 'object'],
  ['x', 'string'],
])('rejects the result %j', (result, kind) => {
  expect(() => violationOf(() => result)).toThrow(`returned ${kind}`);
});

it.each([{ holds: Boolean }, { remember: Boolean }])('rejects half an invariant with memory (%#)', (half) => {
  expect(() => always('x', half as never)).toThrow('takes a function');
});

it.each([
  [' One, two! ', /^one-two$/],
  ['a'.repeat(60), /^a{60}$/],
  ['a'.repeat(61), /^a{51}-[\da-f]+$/],
  ['2 nodes', /^invariant-[\da-f]+$/],
])('derives an id from "%s"', (sentence, id) => {
  expect(propertyIdOf(sentence)).toMatch(id);
});

it('passes the memory from one check to the next', () => {
  const { view, report, violations } = manualWorld();
  const monitor = always('x', {
    initial: 5,
    remember: ({ now }, most: number) => Math.max(now, most),
    holds: (_world, most) => ({ seen: `${most}` }),
  }).monitor(view, report, new Set());
  for (view.now of [1, 7, 2]) monitor.onStop?.(0, null);
  expect(violations.map(({ seen }) => seen)).toEqual(['5', '7', '7']);
});
