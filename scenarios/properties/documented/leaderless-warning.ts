import type { LeaderlessSettings } from '../../../core/controller/index.ts';
import type { ViolationDetail } from '../../../sim/index.ts';
import { GRACE, LEVELS, followEpisodes, thresholdOf } from './leaderless-episodes.ts';
import type { Episode, Warning } from './leaderless-episodes.ts';
import type { Observation, Verdict } from './observation.ts';
import type { DeclaredProperty } from '../declaration.ts';

/** The declaration of the property. */
export const WARNS_WHEN_LEADERLESS: DeclaredProperty = {
  id: 'warns-when-leaderless',
  tier: 'documented',
  subject: 'leaderless-warning',
  sentence:
    'A controller without a leader logs each level of the warning within 1 s after its threshold, and at no other time.',
  requirements: ['C4', 'S4.1', 'S4.2'],
  kind: 'eventually',
  bounds: { leaderlessWarningDelayMs: GRACE / 1000 },
  measureDescriptions: { leaderlessWarningDelayMs: 'Delay of the warning after its threshold' },
};

/**
 * Specifies warns-when-leaderless.
 *
 * RULE
 * 1. A member that reports no leader logs a WARNING, and later a CRITICAL line, each within 1 s after its threshold.
 *    Both count from the start of the {@link Episode}, so a leader that does not stay silences neither.
 * 2. It logs no such line before the threshold, or while it reports a leader.
 * 3. The line has the documented text.
 * 4. A member that the simulator knows to be cut off from every leader has no leader, whatever it reports
 *    (`cut-off-members.ts`).
 *
 * EXEMPTIONS
 * a. The 1 s counts only while the controller works and reports no leader, and starts only after a save that has
 *    delayed its timer.
 * b. A restart begins a new episode, because episodes are kept in memory.
 * c. A node whose check `raft.member` fails does not warn. It is blank, knows that it was removed, or has joined and
 *    has not received its first log entry yet. `GET /raft-checks` returns 503 there.
 */
export function warnsWhenLeaderless(
  world: Observation,
  verdict: Verdict,
  settings: LeaderlessSettings,
): void {
  followEpisodes(world, settings, {
    onOverdue: (episode) => verdict.violate(missingWarning(world, settings, episode)),
    onWarning(warning) {
      verdict.exercise();
      const violation = wrongWarning(world, settings, warning);
      if (violation !== null) verdict.violate(violation);
    },
  });
}

/** Describes a violation of rule 1. */
export function missingWarning(
  world: Observation,
  settings: LeaderlessSettings,
  { node, logged, since, began }: Readonly<Episode>,
): ViolationDetail {
  return {
    node,
    message: `${world.name(node)} logs no leaderless ${LEVELS[logged] ?? ''}, although it is running and knows no leader.`,
    expected: `that line after ${thresholdOf(settings, logged)} µs without a leader that stayed`,
    seen: `nothing after ${world.clock(node) - since} µs`,
    since: began.at,
    sinceEvent: began.event,
  };
}

/** Describes a violation of rule 2 or 3, or returns null if the warning obeys both. */
export function wrongWarning(
  world: Observation,
  settings: LeaderlessSettings,
  { node, text, stated, episode, age }: Warning,
): ViolationDetail | null {
  const name = world.name(node);
  if (stated === null) {
    const message = `${name} logs a leaderless warning that differs from the documented line.`;
    return {
      node,
      message,
      expected: 'WARNING raft: {timeSinceLeader=[…]} cluster running without leader…',
      seen: text,
    };
  }
  const line = `${name} logs a leaderless ${LEVELS[stated.level] ?? ''}`;
  if (episode === null) {
    const why = world.responses(node)?.isMember === true ? 'it knows a leader' : 'it belongs to no cluster';
    return { node, message: `${line}, although ${why}.`, expected: 'no warning', seen: text };
  }
  const threshold = thresholdOf(settings, stated.level);
  if (age > threshold) return null;
  return {
    node,
    message: `${line} too early.`,
    expected: `after more than ${threshold} µs`,
    seen: `after ${age} µs`,
  };
}
