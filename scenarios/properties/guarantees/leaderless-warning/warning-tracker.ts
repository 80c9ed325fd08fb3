import type {
  ControllerNote,
  LeaderlessEpisode,
  LeaderlessSettings,
} from '../../../../core/controller/index.ts';
import { missing } from '../../../../sim/errors/missing.ts';
import { moment } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../raft-cluster/types.ts';
import type { MemberState, Reporter, View } from '../../cluster.ts';
import type { Connectivity } from '../../tracking/connectivity.ts';
import { EpisodeModel, LEVELS } from './episode.ts';
import { OverdueTimer } from './overdue-timer.ts';

/** A controller's report of a warning level or of an ended episode. */
type LeaderlessNote = Extract<ControllerNote, { readonly kind: 'leaderless' | 'leaderless-ended' }>;

interface PendingReport {
  readonly note: LeaderlessNote;
  /** The local time at which the reporting step began. */
  readonly at: Micros;
}

/** The largest allowed error of the reported time without a leader. */
const PRECISION: Micros = 1_000;

/** The number of ended episodes that a controller keeps in its history. */
const HISTORY_LENGTH = 16;

/**
 * Compares one controller's warnings with the periods in which it knew no leader.
 *
 * Every `at` is the controller's local time at the beginning of a step, before its saves. A report can arrive
 * before its step's state is released, so it waits in `pending` until `episodes` reflects that step.
 * `overdue` reads `episodes`, so `overdue.accumulate()` must precede a change of the current episode.
 */
export class WarningTracker {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly node: number;
  private readonly thresholds: readonly Micros[];
  private readonly episodes: EpisodeModel;
  private readonly overdue: OverdueTimer;
  private readonly pending: PendingReport[] = [];
  private isInCluster = false;
  /** The number of ended episodes reported since the start: the index of the next in `episodes.ended`. */
  private reportedEpisodes = 0;
  /** The true time of the next check for a missing warning, or -1. `wake` ignores all other wake-ups. */
  private wakeAt = -1;
  /** The true time at which the current episode began. */
  private episodeStart: Micros = 0;

  constructor(
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    node: number,
    settings: LeaderlessSettings,
  ) {
    this.view = view;
    this.report = report;
    this.node = node;
    this.thresholds = [settings.warnAfter, settings.criticalAfter];
    this.episodes = new EpisodeModel(settings.settledAfter);
    this.overdue = new OverdueTimer(view, connectivity, node, this.episodes, this.thresholds);
  }

  /** Whether there are reports that have not been checked yet. */
  get hasPendingReports(): boolean {
    return this.pending.length > 0;
  }

  /** Resets the episodes when the controller starts, and begins one if it is a member without a leader. */
  onStart(state: MemberState, at: Micros): void {
    this.episodes.reset();
    this.reportedEpisodes = 0;
    this.isInCluster = belongsToCluster(state);
    if (this.isInCluster && state.leader < 0) this.onLeaderLost(at);
    else if (!this.isInCluster) this.report.exercise('never-warns-under-a-leader');
  }

  onStop(): void {
    this.overdue.accumulate();
    this.episodes.reset();
    this.pending.length = 0;
    this.reportedEpisodes = 0;
    this.isInCluster = false;
  }

  /** Handles a change of the leader that the controller knows, or of whether it belongs to a cluster. */
  onRaftChange(was: MemberState, now: MemberState, at: Micros): void {
    this.overdue.accumulate();
    const wasInCluster = this.isInCluster;
    this.isInCluster = belongsToCluster(now);
    if (!this.isInCluster) {
      if (wasInCluster) this.onClusterLeft();
      return;
    }
    if (now.leader < 0 && (was.leader >= 0 || !wasInCluster)) {
      this.onLeaderLost(at);
    } else if (now.leader >= 0 && was.leader < 0) {
      this.episodes.onLeaderKnown(at);
      this.report.exercise('never-warns-under-a-leader');
      if (this.episodes.reportedLevels < this.thresholds.length) this.report.exercise('never-warns-early');
    }
  }

  /**
   * Queues a report, and checks it at once if its step cannot change the result. `isSaving` means that the
   * step still waits for a save.
   */
  onReport(note: LeaderlessNote, at: Micros, isSaving: boolean): void {
    this.pending.push({ note, at });
    if (!isSaving && (note.kind === 'leaderless-ended' || this.episodes.isLeaderless)) this.checkReports();
  }

  /**
   * Checks the controller's queued warnings and episode reports. Call it only after the steps that emitted
   * them have completed their saves.
   */
  checkReports(): void {
    if (this.pending.length === 0) return;
    this.overdue.accumulate();
    for (const { note, at } of this.pending) {
      if (note.kind === 'leaderless') this.checkWarning(note.level, note.timeSinceLeader, at);
      else this.checkEndedEpisode(note, at);
    }
    this.pending.length = 0;
    this.scheduleCheck();
  }

  onConditions(): void {
    this.overdue.accumulate();
    this.overdue.refresh();
    this.scheduleCheck();
  }

  wake(): void {
    if (this.wakeAt < 0 || this.wakeAt > this.view.now) return;
    this.wakeAt = -1;
    this.overdue.accumulate();
    if (this.overdue.isOverdue) this.reportMissingWarning();
    else this.scheduleCheck();
  }

  /**
   * Discards the current episode, which need not be reported, when the controller leaves its cluster. The
   * history must stay.
   */
  private onClusterLeft(): void {
    this.episodes.leave();
    if (this.episodes.ended.length > 0) this.report.exercise('episode-history');
    this.checkHistory();
  }

  private onLeaderLost(at: Micros): void {
    const { episodes } = this;
    const before = episodes.since;
    const unreported = episodes.ended[this.reportedEpisodes];
    if (unreported !== undefined) {
      this.violate(
        'episode-history',
        'has not reported an ended episode',
        this.formatEpisode(unreported),
        'nothing',
      );
    }
    episodes.onLeaderLost(at);
    if (episodes.since !== before) {
      this.overdue.reset();
      this.episodeStart = this.view.now;
    }
    this.overdue.onLeaderLost(at);
    this.checkHistory();
    this.scheduleCheck();
  }

  private scheduleCheck(): void {
    const due = this.overdue.dueAt;
    if (due < 0 || (this.wakeAt >= 0 && this.wakeAt <= due)) return;
    this.wakeAt = due;
    this.report.wakeAt(due);
  }

  /**
   * Checks that a leaderless warning is not early, not repeated, and states the correct time, and that the
   * controller knew no leader. Also measures its delay. `at` is the local time of the step that reported it.
   */
  private checkWarning(level: 'warning' | 'critical', timeSinceLeader: Micros, at: Micros): void {
    const { episodes } = this;
    const rank = LEVELS.indexOf(level);
    const threshold = this.thresholds[rank - 1] ?? missing('threshold');
    this.report.exercise('never-warns-under-a-leader');
    if (!episodes.isLeaderless) {
      const known = this.isInCluster ? 'it knows a leader' : 'it belongs to no cluster';
      this.violate(
        'never-warns-under-a-leader',
        `logs ${formatLevel(level)}, although ${known}`,
        'no warning',
        level,
      );
      return;
    }
    const age = at - episodes.since;
    this.report.exercise('never-warns-early');
    if (age <= threshold) {
      this.violate(
        'never-warns-early',
        `logs ${formatLevel(level)} too early`,
        `more than ${threshold} µs`,
        `${age} µs`,
      );
    }
    this.report.exercise('warns-once');
    if (episodes.reportedLevels !== rank - 1) {
      const previous = LEVELS[episodes.reportedLevels] ?? 'none';
      const fault =
        episodes.reportedLevels >= rank
          ? 'a second time in one episode'
          : 'without an ordinary warning before it';
      this.violate('warns-once', `logs ${formatLevel(level)} ${fault}`, `the level after ${previous}`, level);
    }
    this.report.exercise('time-since-leader');
    if (Math.abs(timeSinceLeader - age) > PRECISION) {
      const seen = `${timeSinceLeader} µs`;
      this.violate('time-since-leader', 'reports a wrong time without a leader', `${age} µs`, seen);
    }
    this.report.exercise('warns-when-leaderless');
    if (episodes.hasFlapped) this.report.exercise('flapping-does-not-silence');
    if (episodes.ended.length > 0) this.report.exercise('rearms');
    const late = Math.round(this.overdue.timePast(rank - 1) / 1000);
    if (level === 'warning') {
      this.report.measure('leaderlessWarningDelayMs', late);
      this.report.measure('leaderlessWarningMs', Math.round(age / 1000));
    }
    episodes.reportedLevels = rank;
  }

  private checkEndedEpisode(
    { episode }: Extract<LeaderlessNote, { readonly kind: 'leaderless-ended' }>,
    at: Micros,
  ): void {
    const { episodes } = this;
    episodes.settle(at);
    const expected = episodes.ended[this.reportedEpisodes];
    this.report.exercise('episode-history');
    if (
      expected?.since !== episode.since ||
      expected.length !== episode.length ||
      expected.level !== episode.level
    ) {
      const due = expected === undefined ? 'no ended episode' : this.formatEpisode(expected);
      this.violate(
        'episode-history',
        'reports an episode that differs from the real one',
        due,
        this.formatEpisode(episode),
      );
    }
    this.reportedEpisodes += 1;
    this.checkHistory();
  }

  /** Compares the controller's history with the episodes that have ended. */
  private checkHistory(): void {
    const { episodes, view, node } = this;
    const history = asController(view.state(node))?.leaderless.history;
    if (history === undefined) return;
    const due = episodes.ended.slice(-HISTORY_LENGTH);
    const isCorrect =
      history.length === due.length &&
      due.every((each, i) => {
        const seen = history[i];
        return seen?.since === each.since && seen.length === each.length && seen.level === each.level;
      });
    if (isCorrect) return;
    const problem = 'has a wrong history of leaderless episodes';
    this.violate(
      'episode-history',
      problem,
      due.map((each) => this.formatEpisode(each)).join('; ') || 'none',
      history.map((each) => this.formatEpisode(each)).join('; ') || 'none',
    );
  }

  private reportMissingWarning(): void {
    const { episodes } = this;
    const level = LEVELS[episodes.reportedLevels + 1] ?? missing('level');
    const threshold = this.thresholds[episodes.reportedLevels] ?? missing('threshold');
    const id = episodes.hasFlapped
      ? 'flapping-does-not-silence'
      : episodes.ended.length > 0
        ? 'rearms'
        : 'warns-when-leaderless';
    const expected = `${level} after ${threshold} µs without a leader that stayed`;
    const age = this.view.localClock(this.node) - episodes.since;
    const past = this.overdue.timePast(episodes.reportedLevels);
    const seen = `nothing after ${age} µs, ${past} µs of them running past the threshold`;
    const message = `${this.view.name(this.node)} does not log ${formatLevel(level)}, although it is running and knows no leader.`;
    this.report.violate(id, { node: this.node, message, expected, seen, since: this.episodeStart });
  }

  /** Formats an episode, with its start converted from the controller's clock to the time of the run. */
  private formatEpisode({ since, length, level }: LeaderlessEpisode): string {
    const start = Math.max(0, Math.round(this.view.now + since - this.view.localClock(this.node)));
    return `from ${moment(start)} for ${length} µs, level ${level}`;
  }

  private violate(property: string, what: string, expected: string, seen: string): void {
    const message = `${this.view.name(this.node)} ${what}.`;
    this.report.violate(property, { node: this.node, message, expected, seen });
  }
}

function formatLevel(level: string): string {
  return level === 'critical' ? 'a critical leaderless warning' : 'a leaderless warning';
}

/** Returns whether a member has a configuration and does not know that it was removed. */
function belongsToCluster(state: MemberState): boolean {
  return state.configuration.members.length > 0 && !state.durable.removed;
}
