import { expect, it } from 'vitest';
import { ImpureProcessError } from '../../../../sim/index.ts';
import { toRunAbortError } from './real-tasks.ts';

it('wraps an error once, and keeps it as the cause', () => {
  const cause = new Error('broken');
  const error = toRunAbortError(cause);
  expect(error).toBeInstanceOf(ImpureProcessError);
  expect(error.cause).toBe(cause);
  expect(toRunAbortError(error)).toBe(error);
  expect(toRunAbortError('broken').message).toBe(error.message);
});
