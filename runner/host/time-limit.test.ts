import { expect, it } from 'vitest';
import { OutOfTime, orOnTimeout, withTimeLimit } from './time-limit.ts';

it('abandons work exactly at its time limit', async () => {
  let now = 100;
  const yieldNow = withTimeLimit(
    () => now,
    50,
    () => Promise.resolve(),
  );
  const work = () => yieldNow({ now: 0, events: 0 }).then(() => 'done');
  now = 149;
  expect(await orOnTimeout(work, 'late')).toBe('done');
  now = 150;
  expect(await orOnTimeout(work, 'late')).toBe('late');
});

it('recognizes a wrapped timeout, and rethrows other errors', async () => {
  const failing = (cause: Error) =>
    orOnTimeout(() => Promise.reject(new Error('wrapped', { cause })), 'late');
  expect(await failing(new OutOfTime())).toBe('late');
  await expect(failing(new Error('other'))).rejects.toThrow('wrapped');
});
