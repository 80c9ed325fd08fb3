import { describe, expect, it } from 'vitest';
import { BEAT } from '../../../core/controller/index.ts';
import type { LeaderView, StatusHeartbeat } from '../../../core/controller/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { documented } from '../testing/controllers.ts';
import { MS, SECOND, startedControllers, heartbeat } from './testing/status-fixture.ts';
import { Bench, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { DynamicThreshold } from './threshold.ts';

/** The base timeout plus twice the initial average delay. */
const TIMEOUT = 2 * SECOND + 2 * 125 * MS;

describe('the property dynamic-threshold', () => {
  const bare = (): ControllerFixture =>
    startedControllers(documented, 'converges-in-3s', 'active-sync', 'newest-word');
  /** Controller 0 receives a heartbeat from controller 1, and updates its state as given. */
  const hears = (fixture: ControllerFixture, message: StatusHeartbeat, delay: number): ControllerFixture => {
    fixture.deliver(1, 0, message);
    const input: Input<ClusterTypes> = { kind: 'receive', from: 1, message };
    return fixture.peer(0, 1, { online: true, provenAt: message.echo, delay }, input);
  };
  const beats = (fixture: ControllerFixture): ControllerFixture =>
    fixture.status(0, {}, { kind: 'timer', timer: BEAT });

  /** Controller 0 has a proof of life of controller 1 from the start, and its timers fire on time. */
  const proven = (): ControllerFixture => {
    const fixture = bare().pass(200 * MS);
    return hears(beats(fixture), heartbeat(1, 0, { echo: 0, latest: 0, held: 0 }), 125 * MS - 3125);
  };

  it('passes if a peer goes offline at the deadline, and counts as exercised', () => {
    const fixture = proven();
    fixture
      .pass(TIMEOUT - 2 * 3125 - 200 * MS)
      .setOnline(0, 1, false)
      .end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('dynamic-threshold')).toBe(2);
  });

  it('fails if a peer goes offline one microsecond early, or more than two late', () => {
    for (const late of [-1, 3]) {
      const fixture = proven();
      fixture.pass(TIMEOUT - 2 * 3125 - 200 * MS + late).setOnline(0, 1, false);
      expect(fixture.violated).toEqual(['dynamic-threshold']);
    }
  });

  it('fails if the average does not match the observed delays', () => {
    const fixture = bare().pass(200 * MS);
    hears(beats(fixture), heartbeat(1, 0, { echo: 0, latest: 0, held: 0 }), 125 * MS);
    expect(fixture.violated).toEqual(['dynamic-threshold']);
  });

  it.each([
    { average: 250 * MS, violated: [] },
    { average: 125 * MS + (4_000 - 125) * 125, violated: ['dynamic-threshold'] },
  ])('lets a late heartbeat add at most 125 ms to the average: %j', ({ average, violated }) => {
    const fixture = bare()
      .pass(8 * SECOND)
      .timer(0, BEAT)
      .timer(0, BEAT);
    hears(fixture, heartbeat(1, 0, { echo: 0, latest: 0, held: 0 }), average);
    expect(fixture.violated).toEqual(violated);
  });

  it('expects no delay sample from a heartbeat that was queued at the sender or the receiver, or is addressed to another incarnation', () => {
    const held = bare().pass(200 * MS);
    hears(beats(held), heartbeat(1, 0, { echo: 0, latest: 0 }), 125 * MS);
    const paused = bare().pass(5 * SECOND);
    hears(paused, heartbeat(1, 0, { echo: 0, latest: 0, held: 0 }), 125 * MS);
    expect(held.violated).toEqual([]);
    expect(paused.violated).toEqual([]);
    const other = bare().pass(200 * MS);
    const stranger = heartbeat(1, 0, { incarnation: 99, echo: 0, latest: 0, held: 0 });
    hears(hears(beats(other), heartbeat(1, 0, {}), 125 * MS), stranger, 125 * MS - 3125);
    expect(other.violated).toEqual(['dynamic-threshold']);
  });

  it.each([
    ['the initial average', 125 * MS, []],
    ['its old average', 125 * MS - 3125, ['dynamic-threshold']],
  ])(
    'checks a peer that returns with %s, after another incarnation has replaced it',
    (_, delay, violated) => {
      const message = heartbeat(1, 0, {});
      const fixture = proven()
        .peer(0, 1, { incarnation: 99 })
        .peer(0, 1, { incarnation: message.incarnation });
      expect(hears(fixture, message, delay).violated).toEqual(violated);
    },
  );

  it('allows a late timeout on a node that was paused', () => {
    const fixture = proven();
    fixture
      .pass(9 * SECOND)
      .conditions()
      .setOnline(0, 1, false);
    expect(fixture.violated).toEqual([]);
  });

  it('allows a late timeout whose step began before a pause and completed at its end', () => {
    const released = (pause: boolean): readonly string[] => {
      const fixture = proven().pass(9 * SECOND);
      if (pause) fixture.endFault({ kind: 'pause', node: 'ctrl1', for: 9 * SECOND });
      return fixture.setOnline(0, 1, false).violated;
    };
    expect(released(true)).toEqual([]);
    expect(released(false)).toEqual(['dynamic-threshold']);
  });

  it('fails if a leader reports a node as offline before the timeout', () => {
    const view: LeaderView = { term: 1, online: [true, false, undefined] };
    const early = bare()
      .pass(TIMEOUT - 1)
      .status(0, { view });
    expect(early.violated).toEqual(['dynamic-threshold']);
    const patient = bare().pass(TIMEOUT).status(0, { view }).end();
    expect(patient.violated).toEqual([]);
    expect(patient.exercised.get('dynamic-threshold')).toBe(1);
  });
});

/** Delivers a heartbeat to a controller that has this status. */
function deliver(
  threshold: DynamicThreshold,
  node: number,
  from: number,
  message: object,
  status: object,
): void {
  Object.assign(threshold.view, { state: () => ({ raft: { durable: { incarnation: 2 } }, status }) });
  threshold.onDeliver(from, node, partial({ kind: 'heartbeat', to: 2, ...message }));
}

const PEER = { incarnation: 3, online: true, delay: 110_000, awaitedAt: 5 };
const unsampled = 'an average of 125000 µs';
const inView = { 'after.view.online.2': false, 'after.peers.2.online': true, at: 270_004 };

// A delay of 5 ms moves the average from 125 ms to 110 ms. The base timeout is 20 ms.
testCases(
  'recomputes the average and the timeout of a peer',
  {
    now: 10_003,
    settings: { baseTimeout: 20_000, interval: 6_000, dynamicAdjustment: true },
    beats: false,
    message: { incarnation: 3, echo: 1, latest: 1, held: 2 },
    known: { peers: [undefined, undefined, PEER] },
    before: { peers: [undefined, undefined, PEER] },
    after: { peers: [undefined, undefined, { ...PEER, online: false }] },
    at: 240_001,
  },
  (s, bench) => {
    const [{ world }, threshold] = [bench, bench.checker(DynamicThreshold, { heartbeat: s.settings })];
    if (s.beats) threshold.onTimer(1, BEAT);
    deliver(threshold, 1, 2, s.message, s.known);
    threshold.checkAverage(1, 2, partial(s.before));
    deliver(threshold, 1, 2, { ...s.message, echo: -1, held: -1 }, s.before);
    world.now = s.at;
    threshold.checkTimeouts(1, partial(s.before), partial(s.after), true);
    threshold.checkLeaderView(1, partial(s.after));
  },
  [
    [
      SILENT,
      {},
      { at: 240_003 },
      { 'known.peers': [] },
      { now: 12_000, 'message.held': 1_999 },
      { 'settings.dynamicAdjustment': false, at: 20_001 },
      // The heartbeat ends an outage, so its echo is no proof.
      { 'settings.baseTimeout': 0, at: 219_999 },
      { at: 0, 'before.peers.2.online': false },
      { at: 0, 'after.peers.2.incarnation': 9 },
      { at: 0, 'message.incarnation': 9, 'known.peers': [] },
      { 'before.peers.2': { incarnation: 9 } },
      { 'before.peers': [] },
      { ...inView, 'message.echo': 0 },
      { ...inView, 'message.echo': -1, at: 240_005 },
    ],
    ['offline after 240000 µs', { at: 240_000 }, { at: 240_004 }],
    [unsampled, { now: 12_001, at: 270_001 }, { now: 12_001, beats: true, at: 270_001 }],
    ['seen after 239999 µs', { ...inView, 'message.echo': -1, at: 240_004 }],
    ['seen after 269999 µs', { ...inView, 'after.peers.2.incarnation': 9 }],
  ],
);

it('counts an average as warm from its 32nd sample until the peer is forgotten', () => {
  const threshold = new Bench().checker(DynamicThreshold, { heartbeat: { interval: 1 } });
  const status = { peers: [PEER] };
  const warmAfter = (node: number, samples: number) => {
    for (let at = 0; at < samples; at += 1)
      deliver(threshold, node, 0, { incarnation: 3, latest: 0, held: 0 }, status);
    return threshold.warmPairs;
  };
  expect({
    after31Samples: warmAfter(1, 31),
    after32Samples: warmAfter(1, 1),
    withSecondNode: warmAfter(2, 40),
  }).toEqual({ after31Samples: 0, after32Samples: 1, withSecondNode: 2 });
  threshold.checkTimeouts(1, partial(status), partial({ peers: [] }), true);
  threshold.onStart(2);
  expect(threshold.warmPairs).toBe(0);
  expect(warmAfter(2, 32)).toBe(1);
});
