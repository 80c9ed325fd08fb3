import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { BALANCER_PROFILES } from './balancer-settings.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import { downWithin, findShortLimit, upWithin } from './check-times.ts';
import type { CheckResponse } from './testing/checked-server.ts';
import { simulatedMarks } from './testing/simulated-marks.ts';

const standard: BalancerSettings = { ...BALANCER_PROFILES.standard, mode: 'tcp' };

/** An upper bound on the time that the messages of a simulated check take. */
const ANSWERED = 10 * MILLISECOND;

const duration = fc.integer({ min: 50, max: 3000 }).map((ms) => ms * MILLISECOND);
const count = fc.integer({ min: 1, max: 4 });
const anySettings = fc.record(
  {
    inter: duration,
    fall: count,
    rise: count,
    mode: fc.constant('tcp' as const),
    fastinter: duration,
    downinter: duration,
    timeout: duration,
    connectTimeout: duration,
  },
  { requiredKeys: ['inter', 'fall', 'rise', 'mode'] },
);

describe('the time that the load balancer takes to mark a server down or up (S3.3)', () => {
  it("is at most 12 s with HAProxy's defaults for a silent server, and 6 s for one that responds with 429", () => {
    expect(downWithin(standard, Infinity)).toBe(12 * SECOND);
    expect(downWithin(standard, ANSWERED)).toBe(6 * SECOND + 3 * ANSWERED);
    expect(upWithin(standard, ANSWERED)).toBe(6 * SECOND + 2 * ANSWERED);
  });

  it.each<readonly [CheckResponse, failing: number]>([
    ['silence', Infinity],
    ['no-handshake', Infinity],
    [429, ANSWERED],
  ])(
    'stays within the computed bounds for any settings if the server fails its checks with %s',
    async (answer, failing) => {
      await fc.assert(
        fc.property(anySettings, (settings) => {
          const responses = [200, ...Array.from({ length: settings.fall }, () => answer)] as const;
          const [down, up] = simulatedMarks(settings, [{ name: 'ctrl1', responses }], 60);
          expect(down?.up).toBe(false);
          expect(up?.up).toBe(true);
          expect((down?.after ?? 0) * SECOND).toBeLessThanOrEqual(downWithin(settings, failing) + ANSWERED);
          expect((up?.after ?? 0) * SECOND).toBeLessThanOrEqual(upWithin(settings, ANSWERED));
        }),
        { seed: 1 },
      );
    },
  );
});

it('reports a health check timeout as too short if no response can arrive within it', () => {
  const ms = (each: number): number => each * MILLISECOND;
  const short = (settings: Partial<BalancerSettings>): unknown =>
    findShortLimit({ ...standard, ...settings }, ms(100));
  expect(short({ inter: ms(200) })).toEqual({
    purpose: 'check',
    setting: 'inter',
    limit: ms(200),
    roundTrips: 2,
  });
  expect(short({ inter: ms(201) })).toBeNull();
  const timeout = ms(101);
  expect(short({ timeout })).toBeNull();
  expect(short({ timeout: ms(100) })).toMatchObject({ purpose: 'check', setting: 'timeout', roundTrips: 1 });
  expect(short({ timeout, inter: ms(100) })).toMatchObject({ purpose: 'check', setting: 'inter' });
  expect(short({ timeout, connectTimeout: ms(100) })).toMatchObject({
    purpose: 'check',
    setting: 'connectTimeout',
  });
});

it('counts the intervals and the duration of each check, of which a plain one only connects', () => {
  const settings = {
    ...standard,
    inter: 1_000,
    fastinter: 100,
    downinter: 5_000,
    connectTimeout: 20,
    timeout: 3,
    fall: 3,
    rise: 4,
  };
  expect(downWithin(settings, Infinity)).toBe(1_000 + 2 * 100 + 3 * 23);
  expect(downWithin({ ...settings, check: 'tcp' }, Infinity)).toBe(1_000 + 2 * 100 + 3 * 20);
  expect(upWithin(settings, 2)).toBe(23 + 5_000 + 3 * 100 + 4 * 2);
  expect(findShortLimit({ ...settings, check: 'tcp' }, 19)).toBeNull();
  expect(findShortLimit({ ...standard, check: 'tcp' }, standard.inter - 1)).toBeNull();
});
