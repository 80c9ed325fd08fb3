import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { CRASH_MECHANISMS, mechanismOf, missingListener } from './crash-mechanisms.ts';

it('recognises the error of an event without a listener', () => {
  const error = new Error('boom');
  expect(mechanismOf(error, 'unhandledRejection')).toBe(CRASH_MECHANISMS.unhandledRejection);
  expect(() => new Socket().emit('error', error)).toThrow(error);
  expect(mechanismOf(error, 'uncaughtException')).toBe(missingListener('Socket'));
});
