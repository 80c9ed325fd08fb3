import { expect, it } from 'vitest';
import { replicatedMachine } from './replicated.ts';

it('a full audit drops its oldest record for each new one, and counts them all', () => {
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
  expect(state.audit.map(({ number }) => number)).toEqual(Array.from({ length: 64 }, (_, at) => 37 + at));
});
