import { expect, it } from 'vitest';
import type { Violation } from '../checks/property/violation.ts';
import { specOf } from '../testing/scripted-run.ts';
import { shortened } from './shortened.ts';

const order = ['a', 'b', 'c'].map((node) => ({ kind: 'crash' as const, node }));
const input = { ...specOf({}), order };

it('keeps the steps that the same property needs', () => {
  expect(
    shortened(
      input,
      (tried) => ({ property: `${tried.order?.some(({ node }) => node === 'b')}` }) as Violation,
    ),
  ).toEqual([order[1]]);
});

it('blames an impure process if the run has no violation', () => {
  expect(() => shortened(input, () => null)).toThrow(expect.objectContaining({ isImpure: true }) as Error);
});
