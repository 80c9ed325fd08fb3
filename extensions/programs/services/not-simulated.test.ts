import { expect, it } from 'vitest';
import { parameterRefusal } from './not-simulated.ts';

it('names the parameter, and its value if that is what is not simulated', () => {
  const refuse = parameterRefusal('mock');
  expect(() => refuse('expand')).toThrow(/^expand$/);
  expect(() => refuse('expand', 'fees')).toThrow(/^expand: fees$/);
});

it.each([['a'], [['a', 1]]])('rejects ignoreParameters: %j', (ignored) => {
  expect(() => parameterRefusal('mock', ignored)).toThrow('mock: ignoreParameters must be a list of names');
});
