import { assert } from '../types/invariant.ts';

/** Calls `act` repeatedly until `isDone` returns true. Throws after 200 calls. */
export function until(isDone: () => boolean, act: () => void): void {
  for (let times = 0; !isDone(); times += 1) {
    assert(times < 200, 'what the test waits for comes about');
    act();
  }
}
