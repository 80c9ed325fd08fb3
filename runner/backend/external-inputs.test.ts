import { expect, it } from 'vitest';
import { InputCollector } from './external-inputs.ts';

it('collects the inputs of all runs, and rejects one that has changed', () => {
  const collector = new InputCollector('ring', { a: '1' });
  for (const inputs of [undefined, { b: '2' }, { a: '1', c: '3' }]) collector.add(inputs);
  expect(() => collector.add({ a: '1', b: '9' })).toThrow('b, which ring reads, differed between runs');
  expect(collector.all).toEqual({ a: '1', b: '2', c: '3' });
});
