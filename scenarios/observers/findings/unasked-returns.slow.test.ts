import { expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';

const LEARNER = ['{ at: 10s, start: ctrl4 }', '{ at: 11s, join: { node: ctrl4, as: learner } }'];

const returnsAfter = (...faults: string[]): readonly string[] =>
  (attentionAfter('controllers', '{ nodes: 3, spares: 1 }', [...LEARNER, ...faults])?.remarks ?? [])
    .filter(({ kind }) => kind === 'unasked-return')
    .map(({ text }) => text);

it('reports a learner that an operator removed, and that joined again by itself', () => {
  expect(returnsAfter('{ at: 30s, remove: ctrl4 }')).toEqual([
    expect.stringMatching(/^ctrl4 was removed at 0:30\.\d+, and joined again by itself at 0:3\d\.\d+$/),
  ]);
});

it('does not report a removed learner that rejoins if it was stopped in between, or an operator requested the join', () => {
  const lost = '{ at: 30010ms, diskWipe: { node: ctrl4, for: 5s } }';
  expect(returnsAfter('{ at: 30s, remove: ctrl4 }', lost)).toEqual([]);
  const join = '{ at: 30010ms, join: { node: ctrl4, as: learner } }';
  expect(returnsAfter('{ at: 30s, remove: ctrl4 }', join)).toEqual([]);
});
