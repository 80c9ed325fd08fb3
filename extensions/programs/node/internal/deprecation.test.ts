import { expect, it } from 'vitest';
import { warnOnce } from './deprecation.ts';

it('ignores a deprecated call outside a program', () => {
  expect(() => warnOnce('old', 'CODE')).not.toThrow();
});
