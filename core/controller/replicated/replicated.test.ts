import { expect, it } from 'vitest';
import { replicatedMachineWith } from './replicated.ts';

it.each([
  [{}, 64],
  [{ maxItems: 3 }, 3],
])('with %j, an audit keeps the latest %d records, and counts them all', (limits, length) => {
  const replicatedMachine = replicatedMachineWith(limits);
  let state = replicatedMachine.initial;
  for (let change = 0; change < 100; change += 1) {
    const online = change % 2 === 0;
    const command = {
      kind: 'status',
      node: 0,
      incarnation: 1,
      online,
      cause: 'observed',
      evidenceAge: 0,
    } as const;
    ({ state } = replicatedMachine.apply(state, command));
  }

  expect(state.audited).toBe(100);
  expect(state.audit.map(({ number }) => number)).toEqual(
    Array.from({ length }, (_, at) => 101 - length + at),
  );
});
