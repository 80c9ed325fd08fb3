import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { replicatedMachine } from '../../../../../core/controller/index.ts';
import type { Replicated } from '../../../../../core/controller/index.ts';
import { NO_SESSION } from '../../../../../core/raft/index.ts';
import type { CommandResult, StateMachine } from '../../../cluster.ts';
import { machineWith, preparedDisk } from '../../../testing/builders.ts';
import { ReferenceStateMachine, agrees, sameMachine } from './reference-state-machine.ts';

type Command = Replicated['Command'];

const member = { node: fc.nat(3), incarnation: fc.integer({ min: 1, max: 2 }) };
const write = { key: fc.nat(3), value: fc.nat(2) };
const record = fc.oneof<fc.Arbitrary<Command>[]>(
  fc.record({
    kind: fc.constant('status'),
    ...member,
    online: fc.boolean(),
    cause: fc.constantFrom('observed', 'elected', 'sync', 'repair'),
    evidenceAge: fc.integer({ min: -1, max: 1 }),
  }),
  fc.record({ kind: fc.constant('bound'), ...member, address: fc.constantFrom('a', 'b') }),
  fc.record({ kind: fc.constant('put'), ...write }),
);
const anyCommand = fc.oneof(
  record,
  fc.record({ kind: fc.constant('cas'), ...write, expected: fc.option(fc.nat(2)) }),
);

function applied(commands: readonly Command[]): StateMachine {
  return commands.reduce(
    (state, each) => replicatedMachine.apply(state, each).state,
    replicatedMachine.initial,
  );
}

it('agrees with the core after every command, from any snapshot', async () => {
  await fc.assert(
    fc.property(fc.array(anyCommand), fc.array(anyCommand, { maxLength: 100 }), (earlier, commands) => {
      let machine = applied(earlier);
      const reference = new ReferenceStateMachine(2);
      reference.begin({ ...preparedDisk(0).snapshot, machine });
      for (const [at, command] of commands.entries()) {
        const { state, result } = replicatedMachine.apply(machine, command);
        machine = state;
        reference.apply(2 + at, { kind: 'command', term: 1, session: NO_SESSION, sequence: 0, command });
        const checkpoint = reference.at(2 + at);
        expect(checkpoint?.result).toEqual(result);
        expect(checkpoint && sameMachine(checkpoint.machine, state)).toBe(true);
      }
    }),
    { seed: 1 },
  );
});

it('tells the states after different commands apart', async () => {
  await fc.assert(
    fc.property(record, record, (a, b) => {
      expect(sameMachine(applied([a]), applied([b]))).toBe(JSON.stringify(a) === JSON.stringify(b));
    }),
    { seed: 1, numRuns: 1_000 },
  );
});

it('treats a key that was never written like the end of the store', () => {
  expect(sameMachine(machineWith(7, null), machineWith(7))).toBe(true);
  expect(sameMachine(machineWith(7), machineWith(7, 0))).toBe(false);
});

it('tells all results of commands apart, but ignores a further field', () => {
  const results: readonly (CommandResult | undefined)[] = [
    undefined,
    ...[null, 1].flatMap((previous): CommandResult[] => [
      { kind: 'put', previous },
      { kind: 'cas', swapped: true, previous },
      { kind: 'cas', swapped: false, previous },
    ]),
    ...(['status', 'bound'] as const).flatMap((kind) => [true, false].map((changed) => ({ kind, changed }))),
  ];
  for (const result of results)
    expect(structuredClone(results).filter((other) => agrees(result, other))).toEqual([result]);
  expect(agrees([{ id: 2 }], [{ id: 2, openedAt: 5 }])).toBe(true);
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
  expect(reference.at(10)?.machine.store[0]).toBe(expected);
});
