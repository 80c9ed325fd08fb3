import { expect, it } from 'vitest';
import { NO_SESSION } from '../../../../../core/raft/index.ts';
import type { CommandResult } from '../../../cluster.ts';
import { machineWith } from '../../../testing/builders.ts';
import {
  ReferenceStateMachine,
  digestOfMachine,
  digestOfSessions,
  sameResult,
} from './reference-state-machine.ts';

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

it.each([
  { below: 20, expected: 10 },
  { below: 500, expected: undefined },
])('has the right value of an old index, or none, after it has forgotten: %j', ({ below, expected }) => {
  const reference = new ReferenceStateMachine(1);
  for (let index = 1; index <= 600; index += 1) {
    const command = { kind: 'put', key: 0, value: index } as const;
    reference.apply(index, { kind: 'command', term: 1, session: NO_SESSION, sequence: 0, command });
  }
  reference.forgetBelow(below);
  expect(reference.valueAt(0, 10)).toBe(expected);
});
