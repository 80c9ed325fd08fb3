import { expect } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import { follower } from '../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../testing/checker-cases.ts';
import { WarningTracker } from './warning-tracker.ts';

const LEADERLESS = follower(0, imageOf(0));
const SETTINGS = { warnAfter: SECOND, criticalAfter: 3 * SECOND, settledAfter: 10 };
const warning = (level: string, at: number) => ({ kind: 'leaderless', level, timeSinceLeader: at, at });
const MEASURES = ['leaderlessWarningDelayMs = 500;', 'leaderlessWarningMs = 1500;'];

// The episode begins at time 0, in a step that completes at `now`.
testCases(
  'checks the time and the order of warnings',
  { state: LEADERLESS, notes: [warning('warning', 1_500_000), warning('critical', 3_000_001)], later: {} },
  (s, bench) => {
    const tracker = new WarningTracker(bench.world, bench.report, bench.connectivity, 0, partial(SETTINGS));
    tracker.onConditions();
    tracker.onStart(s.state, 0);
    Object.assign(bench.world.node(0), s.later);
    for (const note of s.notes) {
      bench.runUntil(note.at, () => tracker.wake());
      tracker.onReport(partial(note), note.at, true);
      expect(tracker.hasPendingReports).toBe(true);
      tracker.checkReports();
    }
    bench.runUntil(9 * SECOND, () => tracker.wake());
  },
  [
    [MEASURES, {}, { 'notes.0.timeSinceLeader': 1_501_000 }, { 'later.savingSince': 1_400_000 }],
    [['DelayMs = 300;', 'WarningMs = 1500;'], { 'later.savingSince': 1_300_000 }, { now: 200_000 }],
    [['time-since-leader', ...MEASURES], { 'notes.0.timeSinceLeader': 1_498_999 }],
    [
      [...MEASURES, 'a critical leaderless warning too early'],
      { 'notes.1': warning('critical', 3 * SECOND) },
    ],
    [[...MEASURES, 'a second time'], { 'notes.2': warning('critical', 4 * SECOND) }],
    [
      [
        'at 2000000: warns-when-leaderless: ctrl1 does not log a leaderless warning',
        'without an ordinary warning',
      ],
      { notes: [warning('critical', 4 * SECOND)] },
    ],
    [
      [...MEASURES, 'critical after 3000000 µs without a leader that stayed; seen nothing after 4000000 µs'],
      { 'notes.length': 1, now: 7 },
    ],
    ['at 2000007:', { notes: [], now: 7 }],
    ['it knows a leader', { 'notes.length': 1, state: LEADING }],
    [
      'belongs to no cluster',
      { 'notes.length': 1, 'state.durable.removed': true },
      { 'notes.length': 1, 'state.configuration.members': [] },
    ],
    [SILENT, { notes: [], 'ctrl1.paused': true }, { notes: [], 'later.savingSince': 0 }],
  ],
);

const episodeAt = (since: number) => ({ since, length: 5, level: 'none' });

testCases(
  'compares the 17th episode and the history of the last 16',
  { last: {} },
  (s, { world, report, connectivity }) => {
    const tracker = new WarningTracker(world, report, connectivity, 0, partial(SETTINGS));
    const episodes = Array.from({ length: 17 }, (_, at) => episodeAt(at * SECOND));
    tracker.onStart(LEADING, 0);
    for (const [at, real] of episodes.entries()) {
      const { episode, history, after } = patched(
        { episode: real, history: episodes.slice(0, at + 1).slice(-16), after: 15 },
        at === 16 ? s.last : {},
      );
      world.now = real.since;
      tracker.onRaftChange(LEADING, LEADERLESS, real.since);
      tracker.onRaftChange(LEADERLESS, LEADING, real.since + 5);
      world.node(0).state = partial({ raft: LEADING, leaderless: { history } });
      tracker.onReport(partial({ kind: 'leaderless-ended', episode }), real.since + after, false);
    }
  },
  [
    [SILENT, {}],
    [
      'the real one. Expected from 0:16.000000',
      { last: { 'episode.since': 0 } },
      { last: { 'episode.length': 6 } },
      { last: { 'episode.level': 'warning' } },
    ],
    [['Expected no ended episode', 'wrong history'], { 'last.after': 14 }],
    [
      'history of leaderless episodes. Expected from 0:01.000000',
      { last: { 'history.0.since': 0 } },
      { last: { 'history.0.length': 6 } },
      { last: { 'history.0.level': 'warning' } },
      { last: { 'history.16': episodeAt(0) } },
    ],
    ['seen none', { 'last.history': [] }],
  ],
);
