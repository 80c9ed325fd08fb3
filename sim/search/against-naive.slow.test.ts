import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { always, defineSystem } from '../index.ts';
import type { EventOrder, StateView } from '../index.ts';
import { selectSteps } from '../primitives/plan/event-order.ts';
import { runInOrder, searchInThread } from './testing/search-in-thread.ts';
import type { TestProcess } from './testing/search-in-thread.ts';

/*
 * A differential test. A naive search explores random table-driven protocols of three nodes, storing whole
 * states as strings and trying every move from every state. The optimized search must get the same results.
 */

const NODES = [0, 1, 2];
const VALUES = 4;

/**
 * A node's transition for a value and an input. Inputs 0 and 1 are messages, and 2 is its timer. `lowest`
 * breaks the symmetry of the nodes.
 */
const reaction = fc.record({
  value: fc.nat(VALUES - 1),
  sends: fc.constantFrom('none', 'none', 'back', 'all', 'lowest'),
  message: fc.nat(1),
  saves: fc.constantFrom('no', 'no', 'first', 'last'),
});

const protocols = fc.record({
  table: fc.array(reaction, { minLength: 3 * VALUES, maxLength: 3 * VALUES }),
  isAlike: fc.boolean(),
  isFifo: fc.boolean(),
  /** The sorted node values that violate the invariant. */
  forbidden: fc.option(fc.array(fc.nat(VALUES - 1), { minLength: 3, maxLength: 3 }), { freq: 2 }),
  bounds: fc.record({
    timers: fc.integer({ min: 1, max: 2 }),
    crashes: fc.nat(1),
    duplicates: fc.constantFrom('any' as const, 0, 1),
  }),
});

type Protocol = typeof protocols extends fc.Arbitrary<infer P> ? P : never;

function react({ table, isAlike }: Protocol, self: number, value: number, input: number, from: number) {
  const { sends, ...rest } = table[3 * value + input] as (typeof table)[number];
  const others = NODES.filter((node) => node !== self);
  const receivers = {
    none: [],
    back: from < 0 ? [] : [from],
    all: others,
    lowest: isAlike ? [] : others.slice(0, 1),
  };
  return { ...rest, to: receivers[sends] };
}

const isForbidden = ({ forbidden }: Protocol, values: readonly (number | undefined)[]): boolean =>
  values.toSorted().join() === forbidden?.toSorted().join();

function systemOf(protocol: Protocol) {
  const process: TestProcess<{ self: number; value: number }, number, number> = {
    timers: ['tick'],
    start(self, disk, _incarnation, _now, out) {
      out.setTimer(0, 1, 1);
      return { self, value: disk.kind === 'durable' ? disk.durable : 0 };
    },
    step({ self, value }, input, _now, out) {
      const { message, from } = input.kind === 'receive' ? input : { message: 2, from: -1 };
      const next = react(protocol, self, value, message, from);
      if (next.saves === 'first') out.save(next.value);
      for (const to of next.to) out.send(to, next.message);
      if (next.saves === 'last') out.save(next.value);
      return { self, value: next.value };
    },
  };
  const holds = (world: StateView<{ value: number }>): boolean =>
    !isForbidden(
      protocol,
      world.nodes.map((name) => world.state(name)?.value),
    );
  return defineSystem({
    nodes: { a: process, b: process, c: process },
    network: { order: protocol.isFifo ? 'fifo' : 'any' },
    properties: [always('allowed', holds)],
  });
}

interface Plain {
  /** `value` is null while the node is down. */
  readonly nodes: readonly { value: number | null; disk: number | null; isSet: boolean }[];
  readonly network: readonly (readonly [from: number, to: number, message: number])[];
  readonly used: { timers: number; crashes: number; duplicates: number };
}

function* successors(protocol: Protocol, { nodes, network, used }: Plain): Generator<Plain> {
  const { bounds } = protocol;
  const mayCrash = used.crashes < bounds.crashes;
  function* step(self: number, input: number, from: number, rest: Plain['network'], spent: Plain['used']) {
    const node = nodes[self] as Plain['nodes'][number];
    const { value, to, message, saves } = react(protocol, self, node.value ?? 0, input, from);
    const sent = [...rest, ...to.map((other) => [self, other, message] as const)];
    const after = { value, disk: saves === 'no' ? node.disk : value, isSet: node.isSet && input < 2 };
    const isRepeat = (other: number): boolean =>
      protocol.isFifo &&
      bounds.duplicates === 'any' &&
      rest.findLast((each) => each[0] === self && each[1] === other)?.[2] === message;
    // A delivery without any effect is skipped, because it only consumes or loses messages.
    if (JSON.stringify(after) !== JSON.stringify(node) || !to.every(isRepeat))
      yield { nodes: nodes.with(self, after), network: sent, used: spent };
    if (mayCrash && saves === 'last' && to.length > 0)
      yield {
        nodes: nodes.with(self, { ...node, value: null, isSet: false }),
        network: sent,
        used: { ...spent, crashes: 1 },
      };
  }
  for (const [self, node] of nodes.entries()) {
    if (node.value === null)
      yield { nodes: nodes.with(self, { ...node, value: node.disk ?? 0, isSet: true }), network, used };
    else if (mayCrash)
      yield {
        nodes: nodes.with(self, { ...node, value: null, isSet: false }),
        network,
        used: { ...used, crashes: 1 },
      };
    if (node.isSet && used.timers < bounds.timers)
      yield* step(self, 2, -1, network, { ...used, timers: used.timers + 1 });
  }
  for (const [at, [from, to, message]] of network.entries()) {
    if (nodes[to]?.value === null) continue;
    const lost = network.slice(0, at).filter((each) => protocol.isFifo && each[0] === from && each[1] === to);
    // A later copy of a message has the same effect as the first, and loses more.
    if (lost.some((each) => each[2] === message)) continue;
    const kept = network.filter((each) => !lost.includes(each));
    const others = kept.filter((each) => each !== network[at]);
    yield* step(to, message, from, bounds.duplicates === 'any' ? kept : others, used);
    if (bounds.duplicates === 1 && used.duplicates === 0)
      yield* step(to, message, from, kept, { ...used, duplicates: 1 });
  }
}

const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
];

function textOf(
  { bounds, isFifo }: Protocol,
  { nodes, network, used }: Plain,
  order: readonly number[],
): string {
  const messages = network
    .map(([from, to, message]) => `${order.indexOf(from)}${order.indexOf(to)}${message}`)
    .sort((a, b) => a.slice(0, isFifo ? 2 : 3).localeCompare(b.slice(0, isFifo ? 2 : 3)));
  return JSON.stringify([
    order.map((node) => nodes[node]),
    bounds.duplicates === 'any' ? messages.filter((each, at) => each !== messages[at - 1]) : messages,
    used,
  ]);
}

/** Returns the deliveries of messages that were sent before one that has already arrived on their link. */
function overtaken(order: EventOrder) {
  const deliveries = order.filter((step) => step.kind === 'deliver');
  return deliveries.filter((late, at) =>
    deliveries
      .slice(0, at)
      .some(({ from, node, sent }) => from === late.from && node === late.node && sent > late.sent),
  );
}

const DEPTH = 5;

/**
 * Returns the numbers of states and of symmetry classes up to the depth, or the number of steps to the first
 * violation.
 */
function naive(protocol: Protocol): { states: number; classes: number } | number {
  const first: Plain = {
    nodes: NODES.map(() => ({ value: 0, disk: null, isSet: true })),
    network: [],
    used: { timers: 0, crashes: 0, duplicates: 0 },
  };
  const [seen, classes] = [new Set<string>(), new Set<string>()];
  let level = [first];
  for (let depth = 0; depth <= DEPTH; depth += 1) {
    const fresh = level.filter((state) => seen.size < seen.add(textOf(protocol, state, NODES)).size);
    if (
      fresh.some(({ nodes }) =>
        isForbidden(
          protocol,
          nodes.map(({ value }) => value ?? undefined),
        ),
      )
    )
      return depth;
    for (const state of fresh)
      classes.add(ORDERS.map((order) => textOf(protocol, state, order)).sort()[0] ?? '');
    level = depth === DEPTH ? [] : fresh.flatMap((state) => [...successors(protocol, state)]);
  }
  return { states: seen.size, classes: classes.size };
}

it('finds the states and the shortest violations that a naive search finds, with and without reductions', async () => {
  const met = { violations: 0, symmetric: 0, asymmetric: 0, spared: 0 };
  await fc.assert(
    fc.property(protocols, (protocol) => {
      const system = systemOf(protocol);
      const expected = naive(protocol);
      const full = searchInThread(system, protocol.bounds, { depth: DEPTH, reduces: false, bytes: 2 ** 20 });
      const reduced = searchInThread(system, protocol.bounds, { depth: DEPTH, bytes: 2 ** 20 });
      if (typeof expected === 'number') {
        met.violations += 1;
        expect(full.found?.order.length).toEqual(expected);
        expect(reduced.found?.order.length).toEqual(expected);
        const order = reduced.found?.order ?? [];
        expect(runInOrder(system, order)).toMatchObject({ violation: { property: 'allowed' } });
        if (protocol.isFifo) expect(overtaken(order)).toEqual([]);
        for (const spared of order.keys())
          expect(
            runInOrder(system, selectSteps(order, [...order.keys()].toSpliced(spared, 1))).violation,
          ).toBeNull();
        return;
      }
      expect(full.found).toBeNull();
      expect(reduced.found).toBeNull();
      expect(full.states).toEqual(expected.states);
      if (protocol.isAlike) {
        met.symmetric += 1;
        expect(reduced.alike).toEqual([['a', 'b', 'c']]);
        expect(reduced.states).toEqual(expected.classes);
      } else if (reduced.alike.length === 0) {
        met.asymmetric += 1;
        expect(reduced.states).toBe(expected.states);
        if (reduced.transitions < full.transitions) met.spared += 1;
      }
    }),
    { seed: 43, numRuns: 160 },
  );
  for (const times of Object.values(met)) expect(times).toBeGreaterThan(3);
});
