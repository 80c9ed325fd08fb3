import { expect, it } from 'vitest';
import { MILLISECOND } from '../../../../sim/index.ts';
import { RetransmissionTimeout } from './retransmission-timeout.ts';

it.each([
  [[], [1000, 1000, 2000, 4000, 120_000]],
  [[10], [20, 210, 210, 420, 120_000]],
  [[400], [800, 1200, 1200, 2400, 120_000]],
  // The smoothed round trip is 450 ms, and its variation 250 ms.
  [
    [400, 800],
    [900, 1450, 1450, 2900, 120_000],
  ],
  // The variation has fallen to 135 ms, so the timeout comes before two round trips have passed.
  [
    [640, 640, 640, 640],
    [1180, 1180, 1180, 2360, 120_000],
  ],
])('follows RFC 6298 after round trips of %j ms', (samples, expected) => {
  const timeout = new RetransmissionTimeout();
  for (const ms of samples) timeout.measure(ms * MILLISECOND);
  const waits = [
    timeout.timeoutAfter(0, true),
    ...[0, 1, 2, 15].map((tries) => timeout.timeoutAfter(tries, false)),
  ];
  expect(waits.map((micros) => micros / MILLISECOND)).toEqual(expected);
});
