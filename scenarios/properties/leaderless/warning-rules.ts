import type { LeaderlessSettings } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Reporter } from '../cluster.ts';
import { always, declared, eventually } from '../declaration.ts';
import { LEVELS, followEpisodes } from '../documented/leaderless-episodes.ts';
import type { Warning } from '../documented/leaderless-episodes.ts';
import { missingWarning, wrongWarning } from '../documented/leaderless-warning.ts';
import type { Observation } from '../documented/observation.ts';

/** The properties that {@link checkWarningRules} checks. */
export const WARNING_RULES = declared({ tier: 'guarantee', subject: 'leaderless-warning' }, [
  eventually('rearms', 'A controller also warns in a new episode after an earlier one has ended.', [
    'C4',
    'S4.3',
  ]),
  eventually(
    'flapping-does-not-silence',
    'A controller also warns in an episode in which leaders appeared but did not stay.',
    ['S4.5'],
  ),
  always(
    'time-since-leader',
    "The warning states the time since the episode began, by the controller's own clock, exact to the millisecond.",
    ['S4.2'],
  ),
  always(
    'never-warns-early',
    'No level is reported before the episode has lasted for longer than its threshold.',
    ['C4', 'S4.3'],
  ),
  always(
    'never-warns-under-a-leader',
    'A controller that knows a leader, or belongs to no cluster, does not warn that there is none.',
    ['S4.2', 'S4.3'],
  ),
  always('warns-once', 'Each level is reported at most once per episode, WARNING before CRITICAL.', [
    'S4.3',
    'S4.5',
  ]),
]);

/** The largest allowed error of the stated time without a leader. */
const PRECISION: Micros = 1_000;

/**
 * Checks the six promises above about the leaderless warning. Four of them are cases of warns-when-leaderless, with ids
 * of their own so that a campaign can require each case. A warning is due within 1 s after its threshold, but that time
 * counts only while the controller reports no leader and no pause, slow disk or faulty clock affects it. A save
 * postpones it, a restart begins a new episode, and a node that is no member owes none. No fault exempts a wrong
 * warning.
 */
export function checkWarningRules(world: Observation, report: Reporter, settings: LeaderlessSettings): void {
  function checkWarning(warning: Warning): void {
    const { node, stated, episode, age } = warning;
    if (stated === null) return;
    report.exercise('never-warns-under-a-leader');
    const wrong = wrongWarning(world, settings, warning);
    if (wrong !== null)
      report.violate(episode === null ? 'never-warns-under-a-leader' : 'never-warns-early', wrong);
    if (episode === null) return;
    for (const id of ['never-warns-early', 'warns-once', 'time-since-leader']) report.exercise(id);
    if (episode.hasFlapped) report.exercise('flapping-does-not-silence');
    if (episode.isRepeated) report.exercise('rearms');
    const line = `${world.name(node)} logs a leaderless ${LEVELS[stated.level] ?? ''}`;
    if (stated.level !== episode.logged) {
      const how =
        stated.level < episode.logged ? 'a second time in one episode' : 'without a WARNING before it';
      const expected = LEVELS[episode.logged] ?? 'no further line';
      report.violate('warns-once', { node, message: `${line} ${how}.`, expected, seen: warning.text });
    }
    if (Math.abs(stated.age - age) > PRECISION) {
      const message = `${line} with a wrong time without a leader.`;
      report.violate('time-since-leader', { node, message, expected: `${age} µs`, seen: `${stated.age} µs` });
    }
  }

  followEpisodes(world, settings, {
    onWarning: checkWarning,
    onOverdue(episode) {
      const id = episode.hasFlapped ? 'flapping-does-not-silence' : 'rearms';
      if (episode.hasFlapped || episode.isRepeated)
        report.violate(id, missingWarning(world, settings, episode));
    },
    onInterrupted({ logged }, hasLeft) {
      report.exercise('never-warns-under-a-leader');
      if (!hasLeft && logged < LEVELS.length) report.exercise('never-warns-early');
    },
  });
}
