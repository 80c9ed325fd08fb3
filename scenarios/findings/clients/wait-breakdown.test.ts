import { expect, it } from 'vitest';
import type { Period } from '../../properties/availability/availability.ts';
import { breakDown, leftTooLittleTime, mainCause } from './wait-breakdown.ts';

const SERVICES = {
  outage: { majority: 'broken', hasLeader: false },
  election: { majority: 'working', hasLeader: false },
  degraded: { majority: 'degraded', hasLeader: true },
  led: { majority: 'working', hasLeader: true },
} as const;

function periodsOf(...parts: readonly (readonly [keyof typeof SERVICES, number])[]): Period[] {
  let until = 0;
  return parts.map(([name, length]) => ({ ...SERVICES[name], from: until, until: (until += length) }));
}

it('counts the election after an outage as a part of it, up to its limit, but no other election', () => {
  const periods = periodsOf(['election', 1], ['outage', 2], ['election', 30], ['led', 4], ['election', 5]);
  expect(Object.fromEntries(breakDown(periods, [], 10))).toEqual({ outage: 12, election: 26, unknown: 4 });
});

it("explains by a client's delays only the time under a working leader", () => {
  const periods = periodsOf(['degraded', 3], ['led', 10], ['outage', 2]);
  const times = breakDown(periods, [{ cause: 'backlog', from: 0, until: 9 }], 10);
  expect(Object.fromEntries(times)).toEqual({ degraded: 3, backlog: 6, unknown: 4, outage: 2 });
  expect(mainCause(times)).toBe('backlog');
});

it('names no cause if a working leader has left a request waiting for longer than any cause has', () => {
  expect(mainCause(breakDown(periodsOf(['election', 4], ['led', 5]), [], 10))).toBeUndefined();
});

it('excuses by a long outage only if the time after it was too short', () => {
  const times = breakDown(periodsOf(['outage', 20], ['led', 10]), [], 10);
  expect([11, 10].map((needed) => leftTooLittleTime(times, needed))).toEqual([true, false]);
});

it('never excuses by an outage that took no more than half of the wait', () => {
  expect(leftTooLittleTime(breakDown(periodsOf(['outage', 5], ['led', 5]), [], 10), 100)).toBe(false);
});
