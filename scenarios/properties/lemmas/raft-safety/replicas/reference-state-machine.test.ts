import { expect, it } from 'vitest';
import type { CommandResult } from '../../../cluster.ts';
import { machineWith } from '../../../testing/builders.ts';
import { digestOfMachine, digestOfSessions, sameResult } from './reference-state-machine.ts';

const RESULTS: readonly (CommandResult | undefined)[] = [
  undefined,
  ...[null, 1].flatMap(
    (previous) =>
      [
        { kind: 'put', previous },
        { kind: 'cas', swapped: true, previous },
        { kind: 'cas', swapped: false, previous },
      ] as const,
  ),
  { kind: 'status', changed: true },
  { kind: 'status', changed: false },
];

it('tells all results of commands apart', () => {
  const results = [...RESULTS, { kind: 'bound', changed: true }, { kind: 'bound', changed: false }] as const;
  for (const result of results)
    expect(structuredClone(results).filter((other) => sameResult(result, other))).toEqual([result]);
});

it('gives different sessions and stores different digests', () => {
  const digests = [
    ...RESULTS.map((result) => digestOfSessions([{ id: 2, sequence: 1, usedAt: 3, result }])),
    ...[[], [0], [7], [null, 7], [7, 9], [9, 7]].map((store) => digestOfMachine(machineWith(...store))),
  ];
  expect(new Set(digests).size).toBe(digests.length);
  expect(digestOfMachine(machineWith(7, null))).toBe(digestOfMachine(machineWith(7)));
});
