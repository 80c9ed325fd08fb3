import { describe, expect, it } from 'vitest';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { preferredLeader } from './preferred-leader.ts';
import { patched } from '../../testing/patch.ts';
import { follower } from '../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../testing/checker-cases.ts';

const SECOND = 1_000_000;

/** Three controllers, of which node 0 leads. The last one is preferred, unless all are. */
function fixture(preferred: readonly number[] = [2]): ControllerFixture {
  const b = new ControllerFixture(preferredLeader({ ...documented, controller: DEFAULTS.controller }));
  for (const node of [0, 1, 2]) {
    b.startController(node);
    const state = b.controller(node);
    const settings = { ...state.fixed.settings, preferredLeader: preferred.includes(node) };
    b.stop(node).startWith(node, { ...state, fixed: { ...state.fixed, settings } });
  }
  return b.setAllOnline().makeLeader(0).conditions();
}

const handsOver = (b: ControllerFixture, to: number): ControllerFixture =>
  b.note(0, { kind: 'preferred-handover', to, reason: 'preferred' });

describe('the property hands-over-to-preferred', () => {
  it('passes if a leader transfers to a preferred controller after the delay', () => {
    const b = handsOver(fixture().passAsLeader(0, 10 * SECOND), 2);
    expect(b.violated).toEqual([]);
    expect(b.end().exercised.get('hands-over-to-preferred')).toBe(1);
  });

  it('fails if a leader transfers too soon, to a node that is not preferred, or although it is preferred itself', () => {
    expect(handsOver(fixture().passAsLeader(0, 9 * SECOND), 2).violated).toEqual(['hands-over-to-preferred']);
    expect(handsOver(fixture().passAsLeader(0, 10 * SECOND), 1).violated).toEqual([
      'hands-over-to-preferred',
    ]);
    expect(handsOver(fixture([0, 2]).passAsLeader(0, 10 * SECOND), 2).violated).toEqual([
      'hands-over-to-preferred',
    ]);
  });
});

describe('the property hands-over-to-preferred, on repeated attempts', () => {
  it('fails if the delay before the next attempt does not grow', () => {
    const twice = (wait: number): ControllerFixture =>
      handsOver(handsOver(fixture().passAsLeader(0, 10 * SECOND), 2).passAsLeader(0, wait), 2);
    expect(twice(20 * SECOND).violated).toEqual([]);
    expect(twice(19 * SECOND).violated).toEqual(['hands-over-to-preferred']);
    expect(handsOver(twice(20 * SECOND).passAsLeader(0, 39 * SECOND), 2).violated).toEqual([
      'hands-over-to-preferred',
    ]);
  });

  it('resets the delay after a restart', () => {
    const b = handsOver(fixture().passAsLeader(0, 10 * SECOND), 2);
    const state = b.controller(0);
    b.stop(0).startWith(0, state).makeLeader(0).conditions();
    expect(handsOver(b.passAsLeader(0, 10 * SECOND), 2).violated).toEqual([]);
  });
});

describe('the property preferred-leads', () => {
  it('fails if a leader keeps leading although a preferred controller is available', () => {
    expect(fixture().passAsLeader(0, 40 * SECOND).violated).toEqual(['preferred-leads']);
  });

  it("restarts its time limit at each change of the leader's configuration", () => {
    const b = fixture().passAsLeader(0, 20 * SECOND);
    const { configuration } = b.controller(0).raft;
    b.raft(0, { configuration: { ...configuration, members: [...configuration.members] } });
    expect(b.passAsLeader(0, 20 * SECOND).violated).toEqual([]);
    expect(b.passAsLeader(0, 20 * SECOND).violated).toEqual(['preferred-leads']);
  });

  it('starts its time limit when the preferred controller has caught up', () => {
    const b = fixture();
    const { commit } = b.controller(0).raft;
    b.raft(0, { commit: commit + 1000 }).passAsLeader(0, 40 * SECOND);
    expect(b.violated).toEqual([]);
    b.raft(0, { commit }).passAsLeader(0, 10 * SECOND);
    expect(b.violated).toEqual([]);
    expect(b.passAsLeader(0, 30 * SECOND).violated).toEqual(['preferred-leads']);
  });

  it('exempts a leader that is preferred itself or reaches no preferred controller', () => {
    expect(fixture([0, 2]).passAsLeader(0, 60 * SECOND).violated).toEqual([]);
    expect(fixture([]).passAsLeader(0, 60 * SECOND).violated).toEqual([]);
  });
});

const PREFERENCE = {
  now: SECOND,
  'ctrl1.state': { raft: { ...LEADING, commit: 4 }, fixed: { settings: { preferredLeader: false } } },
  'ctrl2.state': { raft: follower(1, imageOf(1)), fixed: { settings: { preferredLeader: true } } },
};
const DELAY = 600_000;

// The bound is the delay, two election timeouts and 5 s. The leader takes another step after 1 s.
testCases(
  'reports a missing transfer at its deadline',
  { ...PREFERENCE, step: {}, note: 'evicted' },
  (s, bench) => {
    const monitor = bench.monitor(
      preferredLeader(patched(s.context, { 'controller.preference.preferredLeaderDelay': DELAY })),
    );
    for (const node of [1, 0]) monitor.onStep?.(node, undefined, partial(bench.world.state(node)), null);
    bench.runUntil(2 * SECOND);
    monitor.onStep?.(0, s.ctrl1.state, patched(s.ctrl1.state, s.step), null);
    monitor.onNote?.(0, partial({ kind: s.note, to: 1 }));
    for (let at = 3; at <= 20 && bench.lines.length === 0; at += 1) bench.runUntil(at * SECOND);
  },
  [
    ['at 7000000: preferred-leads: ctrl1 has led for 6000000 µs', {}],
    ['at 8000000:', { step: { 'raft.durable.term': 3 } }],
    ['within 6600000 µs', { note: 'preferred-handover' }],
    [
      SILENT,
      { step: { 'raft.role.kind': 'follower' } },
      { isolated: [1] },
      { 'context.profile.network.loss': 0.01 },
      { 'context.options.electionTimeout': 1 },
      { 'ctrl2.state.raft.durable.log.length': 2 },
      { 'ctrl2.state.raft.durable.incarnation': 9 },
      { 'ctrl1.state.raft.configuration.members.1.suffrage': 'learner' },
      { 'ctrl1.state.raft.configuration.members': [] },
    ],
  ],
);

testCases(
  'doubles the wait up to 64 delays, and forgets it after more than 128',
  { ...PREFERENCE, waits: [1, 2, 4, 8, 16, 32, 64, 64] },
  (s, bench) => {
    const monitor = bench.monitor(
      preferredLeader(patched(s.context, { 'controller.preference.preferredLeaderDelay': DELAY })),
    );
    for (const node of [1, 0]) monitor.onStep?.(node, undefined, partial(bench.world.state(node)), null);
    for (const wait of s.waits) {
      bench.world.now += wait * DELAY;
      monitor.onNote?.(0, { kind: 'preferred-handover', to: 1 });
    }
  },
  [
    [SILENT, {}, { waits: [1, 129, 2] }],
    ['after its last attempt', { 'waits.7': 63 }, { waits: [1, 128, 2] }],
    ['after leading for only', { waits: [0.5] }, { waits: [1], 'ctrl1.state.raft.role.kind': 'follower' }],
  ],
);
