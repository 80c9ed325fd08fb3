import { describe, expect, it } from 'vitest';
import { LONGEST_DURATION } from '../../primitives/clock/duration.ts';
import { SECOND, defineSystem, run } from '../../index.ts';
import type { Process, StatedObjectives, SystemInput, TimedFault, Violation } from '../../index.ts';
import { objectivesOf, parseShare, readObjectives } from './objectives.ts';

interface Desk {
  readonly State: null;
  readonly Durable: never;
  readonly Message: never;
  readonly Request: number;
  readonly Response: number;
  readonly Note: never;
}

interface Visitor {
  readonly State: null;
  readonly Durable: never;
  readonly Message: number;
  readonly Request: 'ask' | 'misuse';
  readonly Response: 'fine' | 'refused';
  readonly Note: never;
}

/** A server that responds immediately. */
const desk: Process<Desk> = {
  timers: [],
  start: () => null,
  step(state, input, _now, out) {
    if (input.kind === 'request') out.respond(input.id, input.body);
    return state;
  },
};

/** A client that forwards each request to the desk once. A request with a minus sign is refused. */
const visitor: Process<Visitor> = {
  timers: [],
  start: () => null,
  step(state, input, _now, out) {
    if (input.kind === 'request') out.send(0, input.body === 'misuse' ? -input.id : input.id);
    if (input.kind === 'receive')
      out.respond(Math.abs(input.message), input.message < 0 ? 'refused' : 'fine');
    return state;
  },
};

const office = (objectives: StatedObjectives) =>
  defineSystem({
    nodes: {
      desk,
      ann: { process: visitor, group: 'client' },
      bob: { process: visitor, group: 'client' },
    },
    requests: { ann: ['ask'], bob: ['ask'] },
    isServed: (answer) => answer === 'fine',
    objectives,
  });

/**
 * A run of one minute in which ann sends requests at these seconds, and bob a tenth of a second later. A
 * negative time is a refused request.
 */
function violationIn(
  objectives: StatedObjectives,
  seconds: readonly number[],
  faults: readonly TimedFault[] = [],
  recovery = 10 * SECOND,
): Violation | null {
  const system = office(objectives);
  const requests = seconds.flatMap((second) => {
    const body = second < 0 ? 'misuse' : 'ask';
    const at = Math.abs(second) * SECOND;
    return [
      { at, node: 'ann', body },
      { at: at + SECOND / 10, node: 'bob', body },
    ];
  });
  const input: SystemInput = {
    ...system.generate(1),
    profile: {
      network: { latency: [1000, 1000], loss: 0, duplicate: 0, order: 'any' },
      disk: { latency: [0, 0] },
      clocks: { driftPpm: 0 },
    },
    plan: { faults, requests },
    span: { chaos: 60 * SECOND - recovery, recovery },
  };
  return run(system.build(input)).violation;
}

const crash = (at: number, seconds: number): TimedFault => {
  return { at: at * SECOND, fault: { kind: 'crash', node: 'desk', for: seconds * SECOND } };
};

const EVERY_SECOND = Array.from({ length: 40 }, (_, second) => second + 1);

describe('a service-level objective', () => {
  it.each<[string, StatedObjectives]>([
    ['served', { served: '99 %' }],
    ['outage', { outage: '2s' }],
    ['p50', { p50: '2ms' }],
    ['p95', { p95: 2000 }],
    ['p99', { p99: '2ms' }],
  ])('of %s is met in a run without failures', (_what, objectives) => {
    expect(violationIn(objectives, EVERY_SECOND)).toBeNull();
  });

  it('for the served share is missed by requests with no response or an error', () => {
    const found = violationIn({ served: '95 %' }, EVERY_SECOND, [crash(10.5, 4)]);
    expect(found).toMatchObject({
      property: 'objective-served',
      atMicros: 60 * SECOND,
      expected: 'at least 95 % of the requests served',
      seen: '90 %, 72 of 80; missed: requests of ann and bob, sent between 0:11.000000 and 0:14.100000',
    });
    expect(violationIn({ served: '90 %' }, EVERY_SECOND, [crash(10.5, 4)])).toBeNull();
  });

  it('for the served share is missed as soon as it can no longer be met', () => {
    expect(violationIn({ served: '80 %' }, [1, -2, 3, 4])).toMatchObject({
      atMicros: 2.1 * SECOND + 2000,
      seen: 'at most 75 %, 6 of 8; missed: requests of ann and bob, sent between 0:02.000000 and 0:02.100000',
    });
    expect(violationIn({ served: '75 %' }, [1, -2, 3, 4])).toBeNull();
  });

  it('for outages is missed exactly when the limit expires', () => {
    const found = violationIn({ outage: '3s' }, EVERY_SECOND, [crash(10.5, 20)]);
    expect(found).toMatchObject({
      property: 'objective-outage',
      atMicros: 14 * SECOND,
      node: 'ann',
      others: ['bob'],
      seen: 'no client for 3000000 µs, from 0:11.000000: ann and bob waited, during a fault',
    });
  });

  it('for recovery counts only the time after the end of a fault', () => {
    expect(violationIn({ recovery: '3s' }, [1, 31, 32], [crash(10, 20)])).toBeNull();
    expect(violationIn({ recovery: '3s' }, [1, -31, -35, 36], [crash(10, 20)])).toMatchObject({
      property: 'objective-recovery',
      atMicros: 36 * SECOND + 2000,
      seen: '4104000 µs after the end of a fault at 0:30',
    });
  });

  it('for outages is not missed while no requests are sent, but is missed between two refusals', () => {
    expect(violationIn({ outage: '3s' }, [1, 20, 40])).toBeNull();
    expect(violationIn({ outage: '3s' }, [1, -20, 40])).toBeNull();
    expect(violationIn({ outage: '3s' }, [1, -20, -30])).toMatchObject({ atMicros: 30 * SECOND + 2000 });
  });

  it('for outages is not missed by a lost request while other clients are served', () => {
    expect(violationIn({ outage: '3s' }, EVERY_SECOND, [crash(10.5, 2)])).toBeNull();
  });

  it.each([
    [
      'p50',
      31,
      'at most 39 of 80; missed: requests of ann and bob, sent between 0:11.000000 and 0:31.000000',
    ],
    [
      'p95',
      13,
      'at most 75 of 80; missed: requests of ann and bob, sent between 0:11.000000 and 0:13.000000',
    ],
    ['p99', 11, 'at most 79 of 80; missed: requests of ann, sent at 0:11.000000'],
  ])('for the %s latency is missed as soon as too few requests can complete in time', (key, asked, seen) => {
    const pause: TimedFault = {
      at: 10.5 * SECOND,
      fault: { kind: 'pause', node: 'desk', for: 25 * SECOND },
    };
    const found = violationIn({ [key]: '1s' }, EVERY_SECOND, [pause]);
    expect(found).toMatchObject({ property: `objective-${key}`, atMicros: (asked + 1) * SECOND + 1, seen });
  });

  it('ignores a client that is down, and a request that was only just sent', () => {
    const down: TimedFault = { at: 11 * SECOND, fault: { kind: 'crash', node: 'ann', for: SECOND } };
    const away = crash(10.5, 0.55);
    expect(violationIn({ served: 1, outage: '2s' }, [1, 11], [away, down])).toBeNull();
    expect(violationIn({ served: 1, p99: '2s' }, [1, 59.5], [crash(49, 15)])).toBeNull();
  });

  it('counts from the first served request, unless none is served', () => {
    const late = crash(0, 4);
    expect(violationIn({ served: 1, p99: '1s' }, [1, 2, 3, 5, 6], [late])).toBeNull();
    expect(violationIn({ outage: '3s' }, [1, 2, 3, 5, 6], [late])).toMatchObject({ atMicros: 4 * SECOND });
    expect(violationIn({ served: '1%' }, [1, 2, 3], [late])?.seen).toMatch(/^0 %, 0 of 6;/);
    expect(violationIn({ p99: '1s' }, [1, 2, 3], [late])?.seen).toMatch(/^0 of 6;/);
  });

  it('cannot be missed without requests', () => {
    for (const key of ['served', 'outage', 'p99'] as const)
      expect(violationIn({ [key]: key === 'served' ? 1 : '1us' }, [], [crash(1, 40)])).toBeNull();
  });
});

describe('a stated objective', () => {
  it.each([
    ['99%', 0.99],
    ['99 %', 0.99],
    ['99,5\u202f%', 0.995],
    ['0.07%', 0.0007],
    ['7%', 0.07],
    ['0.995', 0.995],
    ['.5', 0.5],
    ['1', 1],
    ['1.0', 1],
    ['100 %', 1],
    ['99', null],
    ['101%', null],
    ['1.1', null],
    ['99 percent', null],
    ['-1%', null],
    ['', null],
  ])('parses the share %j as %j', (text, share) => {
    expect(parseShare(text)).toBe(share);
  });

  it('can be a number, and can use the unit "min"', () => {
    const stated = { served: 0.9, outage: 10 * SECOND, p50: '1min 30s', p99: undefined };
    expect(readObjectives(stated)).toEqual({ served: 0.9, outage: 10 * SECOND, p50: 90 * SECOND });
  });

  it.each<[unknown, string]>([
    [{ served: 99 }, 'objectives.served is 99, and must be a share such as 99%, 99.5 % or 0.995'],
    [{ outage: 'long' }, 'objectives.outage is "long", and must be a duration such as 200ms, 10s or 1m30s'],
    [{ p99: 0 }, 'objectives.p99 is 0, and must be a duration such as 200ms, 10s or 1m30s'],
    [
      { p90: '1s' },
      "there is no objective 'p90'; available: served, outage, recovery, p50, p95, p99, measures",
    ],
    ['99 %', "objectives must be an object such as { served: '99 %', outage: '10s' }"],
  ])('of %j is rejected', (stated, message) => {
    const define = (): unknown => office(stated as StatedObjectives);
    expect(define).toThrow(new TypeError(`defineSystem: ${message}`));
  });
});

it('counts a request that is open at the end as failed only once it has waited for 10 s', () => {
  const isolated = [{ at: 40 * SECOND, fault: { kind: 'isolate', node: 'desk', clients: true } }] as const;
  const fails = (second: number) => violationIn({ served: '100%' }, [1, second], isolated, 0) !== null;

  expect([49, 51].map(fails)).toEqual([true, false]);
});

it.each([
  ['served', [0, 1, ' 100 % '], [-0.1, 1.1, '101%', null]],
  ['p50', [1, LONGEST_DURATION, '1  min'], [0, 1.5, LONGEST_DURATION + 1, null]],
])('accepts %s only within its limits', (key, valid, invalid) => {
  for (const value of valid) expect(readObjectives({ [key]: value })).toHaveProperty(key);
  for (const value of invalid)
    expect(readObjectives({ [key]: value })).toContain(
      key === 'served' ? 'must be a share' : 'must be a duration',
    );
  expect(readObjectives(null)).toContain('must be an object');
});

it("overrides the system's objectives, and keeps the selected ones", () => {
  expect(objectivesOf({ p50: 1, p99: 2 }, { p50: 3 }, ['objective-p50', 'objective-p95'])).toStrictEqual({
    p50: 3,
  });
  expect(objectivesOf({ p50: 1 }, {}, [])).toBeUndefined();
});
