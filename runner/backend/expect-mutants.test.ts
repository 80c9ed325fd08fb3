import { expect, it } from 'vitest';
import type { Host } from '../host/host.ts';
import { expectBundledWith, expectMutants } from './expect-mutants.ts';

const ALL = [{ id: 'stale-read' }, { id: 'double-vote' }];

it('selects mutants by id, and suggests only a similar one', () => {
  expect([null, ['double-vote']].map((ids) => expectMutants(ids, '--only', ALL))).toEqual([ALL, [ALL[1]]]);
  expect(() => expectMutants(['stale-raed'], '--only', ALL)).toThrow('did you mean stale-read?');
  expect(() => expectMutants(['xyz'], '--only', ALL)).toThrow(/see .* list mutants/);
  expect(() => expectMutants(null, '--only', [])).toThrow('--only: there are no mutants here');
});

it('rejects a program that was not built with the requested bug', () => {
  const builtWith = (mutant: string | null) => () =>
    expectBundledWith('stale-read', { mutant } as Host, { mutants: () => ALL as never });
  expect(builtWith('stale-read')).not.toThrow();
  expect(builtWith(null)).toThrow('built without a mutant, not with stale-read');
  expect(builtWith('double-vote')).toThrow('built with the mutant double-vote, not');
});
