import { expect, it } from 'vitest';
import { runScripted, specOf } from '../../testing/scripted-run.ts';
import { pureProcess } from './pure-process.ts';

const messageFor = (start: unknown, step: unknown) => {
  const process = pureProcess('a', { timers: [], start: () => start, step: () => step });
  const nodes = specOf({}).system.nodes.map((node) => ({ ...node, process }));
  return runScripted({ system: { nodes }, requests: [{ at: 1, node: 'a', body: { word: '', n: 0 } }] }).result
    .violation?.message;
};

it('accepts every state except for undefined and a Promise', () => {
  for (const state of [null, 0, {}, { then: 1 }]) expect(messageFor(state, state)).toBeUndefined();
  expect(messageFor(undefined, 0)).toMatch(/^start .* a state$/);
  expect(messageFor(0, undefined)).toMatch(/^step .* nothing has changed$/);
  expect(messageFor(0, Promise.resolve())).toContain('returns a Promise');
});
