import { expect, it, vi } from 'vitest';
import { InvariantResults, databaseInvariants, invariant } from './invariants.ts';

const note = { kind: 'invariant', sentence: 'it holds', broken: [] };
const broken = [
  { id: 'lamp', stock: -1 },
  { tags: ['a'], note: undefined },
];
const SEEN = `id 'lamp', stock -1; tags ["a"], note null`;
const unavailable = { cause: 'locked', message: 'locked' } as const;

it('notes the first result of an invariant, and each change', () => {
  const results = new InvariantResults();
  expect([[], [], broken, unavailable].map((result) => results.update('it holds', result))).toEqual([
    [note],
    [],
    [{ ...note, broken }],
    [{ ...note, unavailable }],
  ]);
});

it.each([
  [invariant('it holds'), 2, [SEEN]],
  [invariant('another holds'), 0, []],
  [databaseInvariants, 2, [`it holds: ${SEEN}`]],
])('checks only the available results of its own invariants (case %#)', (family, checks, messages) => {
  const violations: unknown[] = [];
  const report = { exercise: vi.fn(), violate: (_id: string, details: unknown) => violations.push(details) };
  const monitor = family.monitor({ state: () => undefined }, report);
  for (const each of [
    null,
    'text',
    {},
    { ...note, kind: 'log' },
    { ...note, unavailable },
    note,
    { ...note, broken },
  ])
    monitor.onNote?.(3, each);
  expect(report.exercise).toHaveBeenCalledTimes(checks);
  expect(violations).toEqual(
    messages.map((message) => ({ node: 3, others: [], message, expected: 'it holds', seen: SEEN })),
  );
});
