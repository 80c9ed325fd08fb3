import { eventTimeOf } from '../../../sim/index.ts';
import type { LeaderlessSettings } from '../../../core/controller/index.ts';
import type { EventTime, Micros } from '../../../sim/index.ts';
import { goDuration } from '../../input/configuration/go-value.ts';
import type { Observation } from './observation.ts';

/** The levels of the warning, in the order in which they are due. */
export const LEVELS = ['WARNING', 'CRITICAL'] as const;

/** The documented text of a warning (requirement S4.2). */
const WARNING_LINE =
  /^(WARNING|CRITICAL) raft: \{timeSinceLeader=\[(.+)\]\} cluster running without leader for longer than configured threshold$/;

/** The time for which a controller that is able to warn may be late. */
export const GRACE: Micros = 1_000_000;

/**
 * A period in which a member reports no lasting leader. It ends once a leader has stayed for `settledAfter`. Times
 * are by the controller's own clock.
 */
export interface Episode {
  readonly node: number;
  readonly since: Micros;
  /** The true time and the event with which it began. */
  readonly began: EventTime;
  /** Since when the controller has reported a leader, or null while it reports none. */
  leaderSince: Micros | null;
  /** The number of {@link LEVELS} that it has logged. */
  logged: number;
  /** Whether a leader has come and gone, and whether an earlier episode has ended since the controller started. */
  hasFlapped: boolean;
  readonly isRepeated: boolean;
  /** The time by which a save delayed the start of the timer for the next level. */
  saveDelay: Micros;
  /** Since when the controller has worked without a leader, or null. `late` sums up earlier such periods. */
  ableSince: Micros | null;
  late: Micros;
}

/** A warning in a controller's log. */
export interface Warning {
  readonly node: number;
  readonly text: string;
  /** The index in {@link LEVELS} and the stated time without a leader, or null if the text is not the documented one. */
  readonly stated: { readonly level: number; readonly age: Micros } | null;
  /** The episode before the warning, or null if the controller reports a leader or belongs to no cluster. */
  readonly episode: Readonly<Episode> | null;
  /** The true age of the episode, and how long the controller had been able to log its next level. */
  readonly age: Micros;
  readonly late: Micros;
}

/** The events of {@link followEpisodes}. */
export interface EpisodeListener {
  onWarning?(warning: Warning): void;
  /** The controller has been able to log the next level for {@link GRACE}, and has not. */
  onOverdue?(episode: Readonly<Episode>): void;
  /** The controller reports a leader, or has left its cluster (`hasLeft`). */
  onInterrupted?(episode: Readonly<Episode>, hasLeft: boolean): void;
  /** The controller has lost its leader. `ended` is the episode that this leader has ended, if any. */
  onLeaderLost?(node: number, ended: Readonly<Episode> | null): void;
}

/** Returns the threshold of a level, which is infinite after the last one. */
export function thresholdOf({ warnAfter, criticalAfter }: LeaderlessSettings, level: number): Micros {
  return [warnAfter, criticalAfter][level] ?? Infinity;
}

/**
 * Derives each controller's episodes from its responses, and relates its warnings to them. Returns a function that
 * gives a controller's latest episode.
 */
export function followEpisodes(
  world: Observation,
  settings: LeaderlessSettings,
  listener: EpisodeListener,
): (node: number) => Readonly<Episode> | undefined {
  const episodes = new Map<number, Episode>();
  const hasEndedOne = new Set<number>();
  const dueAt = ({ since, logged, saveDelay }: Episode): Micros =>
    since + thresholdOf(settings, logged) + saveDelay;
  const lateAt = (episode: Episode, at: Micros): Micros =>
    episode.late + Math.max(0, at - Math.max(episode.ableSince ?? Infinity, dueAt(episode)));

  /** Updates whether the controller is able to warn, and reports a missing warning or schedules the next check. */
  function check(episode: Episode): void {
    const { node } = episode;
    if (episodes.get(node) !== episode) return;
    const now = world.clock(node);
    const isAble = episode.leaderSince === null && world.connection(node, node).condition === 'works';
    episode.late = lateAt(episode, now);
    episode.ableSince = isAble ? now : null;
    if (!isAble || episode.logged >= LEVELS.length) return;
    // The timer may be queued behind the save.
    if (episode.late >= GRACE && world.isBusy(node)) episode.late = 0;
    if (episode.late >= GRACE) listener.onOverdue?.(episode);
    else checkAt(world.trueTimeOf(node, Math.max(now, dueAt(episode)) + GRACE - episode.late));
  }

  const scheduled = new Set<Micros>();
  function checkAt(time: Micros): void {
    if (scheduled.has(time)) return;
    scheduled.add(time);
    world.at(time, () => episodes.forEach(check));
  }

  function onLeaderLost(node: number, at: Micros): void {
    let episode = episodes.get(node);
    const hasEnded = episode !== undefined && at - (episode.leaderSince ?? at) >= settings.settledAfter;
    listener.onLeaderLost?.(node, hasEnded ? (episode ?? null) : null);
    if (hasEnded) hasEndedOne.add(node);
    if (episode === undefined || hasEnded) {
      const start = {
        since: at,
        began: eventTimeOf(world),
        isRepeated: hasEndedOne.has(node),
        hasFlapped: false,
      };
      episode = { node, ...start, leaderSince: null, logged: 0, saveDelay: 0, ableSince: null, late: 0 };
      episodes.set(node, episode);
    } else {
      episode.hasFlapped = true;
      episode.leaderSince = null;
    }
    episode.saveDelay = world.clock(node) - at;
    check(episode);
  }

  function onWarning(node: number, text: string, at: Micros): void {
    const latest = episodes.get(node);
    const episode = latest?.leaderSince === null ? latest : null;
    const [, name, duration = ''] = WARNING_LINE.exec(text) ?? [];
    const nanos = goDuration(duration);
    const level = LEVELS.findIndex((each) => each === name);
    const stated = nanos === null ? null : { level, age: Math.round(nanos / 1000) };
    const late = episode === null ? 0 : lateAt(episode, at);
    listener.onWarning?.({ node, text, stated, episode, age: at - (episode?.since ?? at), late });
    if (episode === null) return;
    episode.logged = Math.max(episode.logged, level + 1);
    episode.saveDelay = world.clock(node) - at;
    episode.late = 0;
    check(episode);
  }

  world.listen({
    onResponses(node, before, at) {
      const { isMember = false, knowsLeader = false } = world.responses(node) ?? {};
      const episode = episodes.get(node);
      if (isMember && !knowsLeader) {
        if (before?.isMember !== true || before.knowsLeader) onLeaderLost(node, at);
      } else if (episode !== undefined && !isMember) {
        episodes.delete(node);
        listener.onInterrupted?.(episode, true);
      } else if (episode?.leaderSince === null) {
        episode.leaderSince = at;
        check(episode);
        listener.onInterrupted?.(episode, false);
      }
    },
    onLog(node, line, at) {
      if (line.kind !== 'leaderless') return;
      // A step that loses the leader can log a warning before its responses change.
      if (episodes.get(node)?.leaderSince === null) onWarning(node, line.text, at);
      else world.whenIdle(node, () => onWarning(node, line.text, at));
    },
    onConditions: () => episodes.forEach(check),
    onStop(node) {
      episodes.delete(node);
      hasEndedOne.delete(node);
    },
  });
  return (node) => episodes.get(node);
}
