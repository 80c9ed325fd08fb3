import { expect, it } from 'vitest';
import { recoveryOf } from './open-load.ts';

/** Ten writes begin in each second, and those that are served take two seconds. */
const seconds = (...served: number[]) =>
  served.map((count, number) => ({ begun: 10, servedAt: new Array<number>(count).fill(number + 2) }));

it('a recovery counts from the fault to the acknowledgements after the last bad second', () => {
  expect(recoveryOf(seconds(0, 10, 8, 9, 10), 1)).toBe(4);
});

it('there is no recovery if the last second is bad', () => {
  expect(recoveryOf(seconds(10, 10, 8), 0)).toBeNull();
});
