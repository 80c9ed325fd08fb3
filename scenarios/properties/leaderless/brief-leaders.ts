import type { LeaderlessSettings } from '../../../core/controller/index.ts';
import type { Reporter } from '../cluster.ts';
import { always, declared } from '../declaration.ts';
import { followEpisodes } from '../documented/leaderless-episodes.ts';
import type { Episode } from '../documented/leaderless-episodes.ts';
import type { Observation } from '../documented/observation.ts';

/** The property that {@link checkBriefLeaders} checks. */
export const BRIEF_LEADERS = declared({ tier: 'guarantee', subject: 'leaderless-warning' }, [
  always(
    'brief-leaders-are-named',
    'Beside a leaderless warning, a controller names exactly the leaders that it has logged during that episode.',
    ['S4.5'],
  ),
]);

/**
 * Checks brief-leaders-are-named, as declared above. Only a warning outside any episode is exempt, which
 * never-warns-under-a-leader reports.
 */
export function checkBriefLeaders(world: Observation, report: Reporter, settings: LeaderlessSettings): void {
  /** The leaders that a controller has logged since each episode began. */
  const logged = new WeakMap<Readonly<Episode>, ReadonlySet<number>>();
  /** By node: the leaders that it has named since its last warning. */
  const named: (readonly number[])[] = [];
  const format = (ids: readonly number[]): string =>
    ids
      .map((id) => world.name(id))
      .sort()
      .join(', ') || 'none';

  world.listen({
    onLog(node, line) {
      const episode = episodeOf(node);
      if (line.kind === 'leader-known' && line.leader >= 0 && episode !== undefined)
        logged.set(episode, new Set([...(logged.get(episode) ?? []), line.leader]));
      else if (line.kind === 'leaderless') named[node] = [];
      else if (line.kind === 'brief-leaders') named[node] = line.leaders;
    },
  });
  const episodeOf = followEpisodes(world, settings, {
    onWarning({ node, episode }) {
      if (episode === null) return;
      const leaders = [...(logged.get(episode) ?? [])];
      // The line follows the warning in the same step.
      world.whenIdle(node, () => {
        const [expected, seen] = [format(leaders), format(named[node] ?? [])];
        report.exercise('brief-leaders-are-named');
        if (expected === seen) return;
        const message = `${world.name(node)} names other leaders beside its warning than it has known in that episode.`;
        report.violate('brief-leaders-are-named', { node, message, expected, seen });
      });
    },
  });
}
