import { limitOf } from '../../../core/controller/index.ts';
import type { LeaderlessEpisode, LeaderlessSettings } from '../../../core/controller/index.ts';
import { moment } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { earlierOf } from '../../nodes/releases/own-version.ts';
import type { Reporter, View } from '../cluster.ts';
import { always, declared } from '../declaration.ts';
import { followEpisodes } from '../documented/leaderless-episodes.ts';
import type { Episode } from '../documented/leaderless-episodes.ts';
import type { Observation } from '../documented/observation.ts';
import { episodesOf } from '../observer/inspection.ts';

/** The property that {@link checkEpisodeHistory} checks. */
export const EPISODE_HISTORY = declared({ tier: 'guarantee', subject: 'leaderless-warning' }, [
  always(
    'episode-history',
    'Every ended episode is logged and listed exactly once, with its start, its duration and the level that it reached.',
    ['S4.5'],
  ),
]);

/**
 * Checks episode-history: a controller logs each leaderless episode that a lasting leader has ended, at the latest when
 * it loses that leader, and lists the newest of those, up to its limit. A restart clears the history. The list of a
 * controller that runs an earlier commit is exempt.
 */
export function checkEpisodeHistory(
  world: Observation,
  view: View,
  report: Reporter,
  settings: LeaderlessSettings,
): void {
  /** By node: the episodes that it has logged as ended since its start. */
  const logged = new Map<number, readonly LeaderlessEpisode[]>();

  function compare(
    node: number,
    what: string,
    due: readonly LeaderlessEpisode[],
    seen: readonly LeaderlessEpisode[],
  ): void {
    const keyOf = ({ since, length, level }: LeaderlessEpisode): string => `${since} ${length} ${level}`;
    if (due.map(keyOf).join() === seen.map(keyOf).join()) return;
    const startOf = (since: Micros): string =>
      moment(Math.max(0, Math.round(world.now + since - world.clock(node))));
    const format = (episodes: readonly LeaderlessEpisode[]): string =>
      episodes
        .map(({ since, length, level }) => `from ${startOf(since)} for ${length} µs, level ${level}`)
        .join('; ') || 'none';
    report.violate('episode-history', {
      node,
      message: `${world.name(node)} ${what}.`,
      expected: format(due),
      seen: format(seen),
    });
  }

  function checkHistory(node: number): void {
    const state = asController(view.state(node));
    // An earlier commit may not know the request.
    if (earlierOf(state) !== undefined) return;
    const request = (): readonly LeaderlessEpisode[] => episodesOf(state, world.clock(node));
    const history = view.inspect?.(request) ?? request();
    const due = (logged.get(node) ?? []).slice(-limitOf('leaderlessEpisodes', state?.fixed.settings ?? {}));
    compare(node, 'lists other leaderless episodes than it has logged', due, history);
  }

  /** The episode that a lasting leader has ended, by node, until the controller has logged it. */
  const unlogged = new Map<number, LeaderlessEpisode>();
  const latest = followEpisodes(world, settings, {
    onLeaderLost(node, ended) {
      if (ended !== null && logged.get(node)?.at(-1)?.since !== ended.since)
        unlogged.set(node, recordOf(ended));
      // The step that loses the leader may still log the episode.
      world.whenIdle(node, () => {
        const due = unlogged.get(node);
        if (due !== undefined) compare(node, 'has not reported an ended episode', [due], []);
        checkHistory(node);
      });
    },
    onInterrupted({ node }, hasLeft) {
      if (!hasLeft || !logged.has(node)) return;
      report.exercise('episode-history');
      world.whenIdle(node, () => checkHistory(node));
    },
  });
  world.listen({
    onLog(node, line, at) {
      if (line.kind !== 'leaderless-ended') return;
      const episode = latest(node);
      const hasEnded = episode !== undefined && at - (episode.leaderSince ?? at) >= settings.settledAfter;
      const isNew = hasEnded && logged.get(node)?.at(-1)?.since !== episode.since;
      const due = unlogged.get(node) ?? (isNew ? recordOf(episode) : undefined);
      unlogged.delete(node);
      report.exercise('episode-history');
      compare(node, 'reports an episode that differs from the real one', due === undefined ? [] : [due], [
        line.episode,
      ]);
      logged.set(node, [...(logged.get(node) ?? []), line.episode]);
      world.whenIdle(node, () => checkHistory(node));
    },
    onStop(node) {
      logged.delete(node);
      unlogged.delete(node);
    },
  });
}

function recordOf({ since, leaderSince, logged }: Readonly<Episode>): LeaderlessEpisode {
  const level = (['none', 'warning', 'critical'] as const)[logged] ?? 'critical';
  return { since, length: (leaderSince ?? since) - since, level };
}
