import { expect, it } from 'vitest';
import type { Period } from '../../../properties/availability/availability.ts';
import { breakDown, leftTooLittleTime, mainCause } from './wait-breakdown.ts';

const SERVICES = {
  outage: { majority: 'broken', hasLeader: false },
  election: { majority: 'working', hasLeader: false },
  degraded: { majority: 'degraded', hasLeader: true },
  led: { majority: 'working', hasLeader: true },
} as const;

const ALL = { from: 0, until: Infinity };

function periodsOf(...parts: readonly (readonly [keyof typeof SERVICES, number])[]): Period[] {
  let until = 0;
  return parts.map(([name, length]) => ({ ...SERVICES[name], from: until, until: (until += length) }));
}

it('counts the election after an outage as a part of it, up to its limit, but no other election', () => {
  const periods = periodsOf(['led', 1], ['outage', 2], ['election', 30], ['led', 4], ['election', 5]);
  expect(Object.fromEntries(breakDown(ALL, periods, [], 10))).toEqual({
    outage: 12,
    election: 25,
    unknown: 5,
  });
});

it('counts an election that an outage has only interrupted for no longer than that outage', () => {
  const periods = periodsOf(['led', 1], ['election', 1], ['outage', 2], ['election', 9]);
  const times = breakDown({ from: 3, until: 13 }, periods, [], 10);
  expect(Object.fromEntries(times)).toEqual({ outage: 3, election: 7 });
});

it('counts nothing for an outage that ended before the wait', () => {
  const periods = periodsOf(['led', 1], ['outage', 2], ['election', 9]);
  expect(Object.fromEntries(breakDown({ from: 3, until: 12 }, periods, [], 10))).toEqual({ election: 9 });
});

it("explains by a client's delays only the time under a working leader", () => {
  const periods = periodsOf(['degraded', 3], ['led', 10], ['outage', 2]);
  const times = breakDown(ALL, periods, [{ cause: 'backlog', from: 0, until: 9 }], 10);
  expect(Object.fromEntries(times)).toEqual({ degraded: 3, backlog: 6, unknown: 4, outage: 2 });
  expect(mainCause(times)).toBe('backlog');
});

it('names no cause if a working leader has left a request waiting for longer than any cause has', () => {
  expect(mainCause(breakDown(ALL, periodsOf(['election', 4], ['led', 5]), [], 10))).toBeUndefined();
});

it('excuses by a long outage only if the time after it was too short', () => {
  const times = breakDown(ALL, periodsOf(['outage', 20], ['led', 10]), [], 10);
  expect([11, 10].map((needed) => leftTooLittleTime(times, needed))).toEqual([true, false]);
});

it('never excuses by an outage that took no more than half of the wait', () => {
  expect(leftTooLittleTime(breakDown(ALL, periodsOf(['outage', 5], ['led', 5]), [], 10), 100)).toBe(false);
});
