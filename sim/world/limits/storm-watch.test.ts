import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script } from '../../testing/scripted-process.ts';
import { runScripted, specOf } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import { createWorld, run } from '../run.ts';
import { defaultEventsPerSecond } from './storm-watch.ts';

/**
 * Sends a message to itself at the given interval. That makes two events each time: the timer and the
 * delivery.
 */
const ticking = (every: number): Script => ({
  timers: ['tick'],
  start: (self, out) => void (self === 0 && out.setTimer(0, every, every)),
  input(input, out) {
    if (input.kind !== 'timer') return;
    out.setTimer(0, every, every);
    out.send(1, payloadOf('ping'));
  },
});

/** Each node responds to a ping with two, so their number doubles with every hop. */
const doubling: Script = {
  start: (self, out) => void (self === 0 && out.send(1, payloadOf('ping'))),
  input(input, out, state) {
    if (input.kind !== 'receive') return;
    out.send(1 - state.self, payloadOf('ping'));
    out.send(1 - state.self, payloadOf('ping'));
  },
};

const doubled: ScriptedRun = { script: doubling, chaos: 10 * SECOND, eventsPerSecond: 1_000 };

describe('no-storm', () => {
  it('names the property that depends on the most frequent kind of message', () => {
    const spec = specOf(doubled);
    const propertyServedBy = (subject: string): string => `served-by-${subject}`;
    const { violation } = run({ ...spec, system: { ...spec.system, propertyServedBy } });
    expect(violation).toMatchObject({ property: 'no-storm', protects: 'served-by-ping' });
  });

  it("is violated by nodes that amplify each other's messages, and names sender, receiver and kind", () => {
    const { result } = runScripted(doubled);
    expect(result.verdict).toBe('violated');
    expect(result.events).toBe(1_000);
    expect(result.violation).toMatchObject({
      property: 'no-storm',
      node: 'a',
      others: ['b'],
      message: 'Event storm: 1000 events within 10000 µs. Most frequent: a sends b ping.',
      expected: 'at most 1000 events in a second of virtual time',
    });
    expect(result.violation?.seen).toMatch(
      /^of the last 100 events, within 0 µs: a sends b ping \(\d+ times\)/,
    );
  });

  it('ends a run of the same spec at the same event, with a trace and without', () => {
    const traced = runScripted(doubled).result;
    expect(run(specOf(doubled))).toEqual(traced);
  });

  it('holds exactly up to the limit of events per second', () => {
    // 200 events a second and the start of three nodes.
    const busy: ScriptedRun = { script: ticking(10 * MILLISECOND), chaos: 20 * SECOND };
    expect(runScripted({ ...busy, eventsPerSecond: 210 }).result.verdict).toBe('passed');
    const { violation } = runScripted({ ...busy, eventsPerSecond: 190 }).result;
    expect(violation).toMatchObject({ property: 'no-storm', node: 'a', event: 190 });
    expect(violation?.message).toContain('timer tick of a fires');
  });

  it('detects a storm that begins after several quiet seconds', () => {
    const late: Script = {
      ...doubling,
      timers: ['begin'],
      start: (self, out) => void (self === 0 && out.setTimer(0, 5 * SECOND, 5 * SECOND)),
      input(input, out, state, now) {
        if (input.kind === 'timer') out.send(1, payloadOf('ping'));
        else doubling.input?.(input, out, state, now);
      },
    };
    const { violation } = runScripted({ ...doubled, script: late }).result;
    expect(violation?.property).toBe('no-storm');
    expect(violation?.atMicros).toBeGreaterThan(5 * SECOND);
    expect(violation?.atMicros).toBeLessThan(5.1 * SECOND);
  });

  it('is violated when time stands still', () => {
    const busy: ScriptedRun = {
      script: {
        timers: ['now'],
        start: (_self, out) => void out.setTimer(0, 0, 0),
        input: (_input, out) => void out.setTimer(0, 0, 0),
      },
      members: ['a'],
    };
    const { violation } = runScripted({ ...busy, eventsPerSecond: 5_000 }).result;
    expect(violation).toMatchObject({
      property: 'no-storm',
      atMicros: 0,
      message: 'Event storm: 5000 events within 0 µs. Most frequent: timer now of a fires.',
    });
  });

  it('ends a loop of timers without a delay long before the limit, but not a short one or one that takes time', () => {
    const looping = (times: number, delay: number) => {
      let fired = 0;
      const script: Script = {
        timers: ['now'],
        start: (_self, out) => void out.setTimer(0, 5, 5),
        input: (_input, out) => void ((fired += 1) < times && out.setTimer(0, delay, delay)),
      };
      return runScripted({ script, members: ['a'] }).result.violation;
    };
    expect(looping(Infinity, 0)).toMatchObject({ property: 'no-storm', node: 'a', atMicros: 5 });
    expect(looping(Infinity, 0)?.event).toBeLessThan(8_000);
    expect({ short: looping(5_000, 0), withDelay: looping(10_000, 1) }).toEqual({
      short: null,
      withDelay: null,
    });
  });

  it('names the faults if they cause the storm', () => {
    const flapping: ScriptedRun = {
      faults: [[1_000, { kind: 'flap', target: 'a', up: 1, down: 1 }]],
      eventsPerSecond: 10_000,
    };
    const { violation } = runScripted(flapping).result;
    expect(violation).toMatchObject({ property: 'no-storm', node: null });
    expect(violation?.message).toContain('faults come and go');
  });

  it('defaults its limit by the number of nodes, and rejects an invalid limit', () => {
    expect(defaultEventsPerSecond(9)).toBe(118_000);
    const fast: ScriptedRun = {
      members: ['a'],
      script: {
        timers: ['now'],
        start: (_self, out) => void out.setTimer(0, 1, 1),
        input: (_input, out) => void out.setTimer(0, 1, 1),
      },
    };
    expect(run(specOf(fast)).events).toBe(102_000);
    expect(() => createWorld(specOf({ eventsPerSecond: 0 }))).toThrow('span.eventsPerSecond');
  });
});

it('lists the three most frequent activities, or says that there were none', () => {
  const requests = Array.from({ length: 9 }, () => ({ at: 1, node: 'a', body: payloadOf('') }));
  const stormOf = (script: Script, setup = {}) =>
    runScripted({ requests, script, eventsPerSecond: 10, ...setup }).result.violation;
  expect(stormOf({})).toMatchObject({
    message: 'Event storm: 10 events within 1 µs.',
    seen: 'of the last 1 events, within 0 µs: no activity of any node',
  });
  const storm = stormOf(
    { input: (_input, out) => [0, 1, 1, 2, 2, 2, 3].map((to) => out.send(to, payloadOf('ping'))) },
    { members: ['a', 'b', 'c', 'd'] },
  );
  expect(storm?.seen.split(': ')[1]).toBe(
    'a sends c ping (3 times), a sends b ping (2 times), a sends a ping (1 times)',
  );
  expect(
    stormOf({}, { chaos: 2 * SECOND, requests: requests.map((each) => ({ ...each, at: SECOND })) }),
  ).toBeNull();
});

it.each([
  [9, {}, 'Timer loop: timer now of a'],
  [10, {}, 'Event storm'],
  [0, { a: {} }, 'Event storm'],
])(
  'blames a timer that sends %i messages only if it is a tenth of the events of a pure process (%#)',
  (sends, programs, message) => {
    const script: Script = {
      timers: ['now'],
      start: (_self, out) => out.setTimer(0, 0, 0),
      input({ kind }, out) {
        if (kind !== 'timer') return;
        for (let n = 0; n < sends; n += 1) out.send(0, payloadOf('ping'));
        out.setTimer(0, 0, 0);
      },
    };
    const { violation } = run(
      specOf({
        members: ['a'],
        script,
        programs,
        network: { latency: [0, 0] },
        eventsPerSecond: 7501,
        system: { propertyServedBy: String },
      }),
    );
    expect(violation?.message).toContain(message);
    expect(violation?.protects).toBe(sends === 10 ? 'ping' : 'now');
  },
);
