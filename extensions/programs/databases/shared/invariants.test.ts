import { expect, it, vi } from 'vitest';
import { MockProgram } from '../../properties/testing/mock-program.ts';
import { programsByState } from '../../runtime/program-states.ts';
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

it('counts each run of the query as a check, although only the first has a note', () => {
  const [server, results] = [new MockProgram(0, ['db'], { now: 0 }), new InvariantResults()];
  programsByState.set(server, server.running);
  let checks = 0;
  const monitor = invariant('it holds').monitor(
    { state: () => server },
    { exercise: (_id: string, times = 1) => void (checks += times) },
  );
  for (const result of [[], [], [], unavailable, unavailable])
    for (const each of results.update('it holds', result)) monitor.onNote?.(0, each);
  results.record(server.running);
  monitor.onEnd?.();
  expect(checks).toBe(3);
});
