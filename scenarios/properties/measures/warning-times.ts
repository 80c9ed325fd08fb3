import type { LeaderlessSettings } from '../../../core/controller/index.ts';
import type { Reporter } from '../cluster.ts';
import { followEpisodes } from '../documented/leaderless-episodes.ts';
import type { Observation } from '../documented/observation.ts';

/** Measures when the first level of the leaderless warning is logged; descriptions.ts defines the measures. */
export function measureWarningTimes(
  world: Observation,
  report: Reporter,
  settings: LeaderlessSettings,
): void {
  followEpisodes(world, settings, {
    onWarning({ stated, episode, age, late }) {
      if (episode === null || stated?.level !== 0) return;
      report.measure('leaderlessWarningDelayMs', Math.round(late / 1000));
      report.measure('leaderlessWarningMs', Math.round(age / 1000), world.now, episode.began);
      report.measure('leaderlessThresholdMs', Math.round(settings.warnAfter / 1000));
    },
  });
}
