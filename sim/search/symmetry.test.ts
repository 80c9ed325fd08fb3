import { expect, it } from 'vitest';
import type { Outbox, ProcessTypes } from '../primitives/process/process.ts';
import { WrongAssumptionError } from './assumptions.ts';
import type { Assumptions } from './assumptions.ts';
import { StateSpace } from './state-space.ts';
import { Symmetry } from './symmetry.ts';
import { NO_DUPLICATES, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';

const HOPEFUL = { needs: [], unlike: [] };

it.each<[NodeParts[], Partial<Assumptions>, string]>([
  [[{}, { mayCrash: true }, {}], {}, '0,2'],
  [[{}, {}, {}, {}], { unlike: [[1, 2]] }, '0,1,3'],
  [[{}, {}, {}, {}, {}, {}, {}], {}, '0,1,2,3 4,5'],
  [[{}, {}], { needs: ['responses'] }, ''],
])('groups similar nodes, within 48 permutations (%#)', (nodes, known, classes) => {
  expect(new Symmetry(subjectOf(nodes).nodes, { ...HOPEFUL, ...known }).classes.join(' ')).toBe(classes);
});

it.each([
  [
    1,
    [
      [0, 1],
      [0, 1],
    ],
  ],
  [0, null],
])('blames the nodes that permutation %i moves, or else gives up', (wrong, unlike) => {
  expect(() =>
    new Symmetry(subjectOf([{}, {}]).nodes, HOPEFUL).expectSame([0, 1], (each) => each !== wrong),
  ).toThrow(new WrongAssumptionError({ needs: [], unlike } as Assumptions));
});

type Act = (out: Outbox<ProcessTypes>, self: number) => unknown;

/** Returns a function that executes the first steps of two nodes that are assumed to be interchangeable. */
const stepping =
  (...acts: Act[]) =>
  () => {
    const nodes = acts.map((act, self): NodeParts => ({
      timers: ['x', 'y'],
      requests: [0],
      step: (_state, _input, _now, out) => act(out, self) ?? 1,
    }));
    const subject = subjectOf(nodes, {
      faultModel: { isRecovering: (state) => state === 'recovering' },
      defaults: { within: (state) => state !== 'outside' },
    });
    const space = new StateSpace(subject, NO_DUPLICATES, { needs: ['now', 'id', 'incarnation'], unlike: [] });
    return space.moves(space.first);
  };
const idle: Act = () => 1;

it.each<[string, Act, Act]>([
  ['error', () => 0, () => BigInt(0.5)],
  ['message', idle, (out) => out.send(0, '')],
  ['timer', idle, (out) => out.setTimer(0, 1, 1)],
  ['recovery', idle, () => 'recovering'],
  ['constraint', idle, () => 'outside'],
  ['halt', () => 'recovering', (out) => out.halt('')],
  ['save', idle, (out) => [out.save(1), out.save(2)]],
  ['receiver', (out, self) => out.send(self, ''), (out, self) => out.send(1 - self, '')],
])('notices that two nodes differ in a %s', (_name, one, other) => {
  expect(stepping(one, other)).toThrow(WrongAssumptionError);
  expect(stepping(one, one)).not.toThrow();
});

it('matches the messages of a broadcast by receiver and order', () => {
  const broadcast: Act = (out) => [0, 0, 1, 1].map((to, at) => out.send(to, at % 2));
  const sent = stepping(broadcast, broadcast)()[0]?.outcome.sent ?? [];
  expect(sent.map(({ images: [, image] }) => `${image?.node} ${String(image?.payload)}`)).toEqual([
    '1 0',
    '1 1',
    '0 0',
    '0 1',
  ]);
});
