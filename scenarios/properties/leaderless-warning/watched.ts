import type {
  ControllerNote,
  LeaderlessEpisode,
  LeaderlessSettings,
} from '../../../core/controller/index.ts';
import { moment } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { MemberState, Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../connectivity.ts';
import { EpisodeAccount, LEVELS } from './episode.ts';
import { Overdue } from './overdue.ts';

/** What the watch for a missing leader says. */
type Saying = Extract<ControllerNote, { readonly kind: 'leaderless' | 'leaderless-ended' }>;

interface Said {
  readonly saying: Saying;
  /** Own clock at which the step began. */
  readonly at: Micros;
}

/** The most by which the reported time may be wrong. */
const PRECISION: Micros = 1_000;

/** As many episodes are remembered. */
const REMEMBERED = 16;

/** Compares one controller's warnings with the periods in which it knew no leader. */
export class Watched {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly node: number;
  private readonly thresholds: readonly Micros[];
  private readonly account: EpisodeAccount;
  private readonly overdue: Overdue;
  private readonly told: Said[] = [];
  private belongs = false;
  /** Ended episodes that have been reported. */
  private recorded = 0;
  private wakeAt = -1;
  /** True time at which the current episode began. */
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
    this.account = new EpisodeAccount(settings.settledAfter);
    this.overdue = new Overdue(view, connectivity, node, this.account, this.thresholds);
  }

  /** Whether something was said that has not been judged yet. */
  get waiting(): boolean {
    return this.told.length > 0;
  }

  /** A restart starts a new account: what came before is forgotten. */
  started(state: MemberState, at: Micros): void {
    this.account.reset();
    this.recorded = 0;
    this.belongs = belongsToCluster(state);
    if (this.belongs && state.leader < 0) this.lost(at);
    else if (!this.belongs) this.report.exercise('never-warns-under-a-leader');
  }

  stopped(): void {
    this.overdue.count();
    this.account.reset();
    this.told.length = 0;
    this.recorded = 0;
    this.belongs = false;
  }

  /** Whom it knows as leader, or whether it belongs to a cluster at all, has changed. */
  changed(was: MemberState, now: MemberState, at: Micros): void {
    this.overdue.count();
    const belonged = this.belongs;
    this.belongs = belongsToCluster(now);
    if (!this.belongs) {
      if (belonged) this.left();
      return;
    }
    if (now.leader < 0 && (was.leader >= 0 || !belonged)) {
      this.lost(at);
    } else if (now.leader >= 0 && was.leader < 0) {
      this.account.sighted(at);
      this.report.exercise('never-warns-under-a-leader');
      if (this.account.said < this.thresholds.length) this.report.exercise('never-warns-early');
    }
  }

  /** It says something, in a step of which nothing is `held` up by a save. */
  said(saying: Saying, at: Micros, held: boolean): void {
    this.told.push({ saying, at });
    if (!held && (saying.kind === 'leaderless-ended' || this.account.leaderless)) this.judge();
  }

  /** Judges what was said in steps that are released by now. */
  judge(): void {
    if (this.told.length === 0) return;
    this.overdue.count();
    for (const { saying, at } of this.told) {
      if (saying.kind === 'leaderless') this.reported(saying.level, saying.timeSinceLeader, at);
      else this.hasEnded(saying, at);
    }
    this.told.length = 0;
    this.arm();
  }

  conditionsChanged(): void {
    this.overdue.count();
    this.overdue.refresh();
    this.arm();
  }

  wake(): void {
    if (this.wakeAt < 0 || this.wakeAt > this.view.now) return;
    this.wakeAt = -1;
    this.overdue.count();
    if (this.overdue.late) this.silent();
    else this.arm();
  }

  /** It belongs to no cluster any more: the present episode ends untold, and those that have ended stay remembered. */
  private left(): void {
    this.account.leave();
    if (this.account.ended.length > 0) this.report.exercise('episode-history');
    this.remembers();
  }

  private lost(at: Micros): void {
    const { account } = this;
    const before = account.since;
    const untold = account.ended[this.recorded];
    if (untold !== undefined) {
      this.wrong(
        'episode-history',
        'has not reported an ended episode',
        this.formatEpisode(untold),
        'nothing',
      );
    }
    account.lost(at);
    if (account.since !== before) {
      this.overdue.reset();
      this.episodeStart = this.view.now;
    }
    this.overdue.lost(at);
    this.remembers();
    this.arm();
  }

  private arm(): void {
    const due = this.overdue.dueAt;
    if (due < 0 || (this.wakeAt >= 0 && this.wakeAt <= due)) return;
    this.wakeAt = due;
    this.report.wakeAt(due);
  }

  private reported(level: 'warning' | 'critical', timeSinceLeader: Micros, at: Micros): void {
    const { account } = this;
    const rank = LEVELS.indexOf(level);
    const threshold = this.thresholds[rank - 1] ?? 0;
    this.report.exercise('never-warns-under-a-leader');
    if (!account.leaderless) {
      const known = this.belongs ? 'it knows a leader' : 'it belongs to no cluster';
      this.wrong('never-warns-under-a-leader', `reports ${level}, although ${known}`, 'silence', level);
      return;
    }
    const age = at - account.since;
    this.report.exercise('never-warns-early');
    if (age <= threshold) {
      this.wrong('never-warns-early', `reports ${level} too early`, `more than ${threshold} µs`, `${age} µs`);
    }
    this.report.exercise('warns-once');
    if (account.said !== rank - 1) {
      const said = LEVELS[account.said] ?? 'none';
      const fault = account.said >= rank ? 'a second time in one episode' : 'without a warning before it';
      this.wrong('warns-once', `reports ${level} ${fault}`, `the level after ${said}`, level);
    }
    this.report.exercise('time-since-leader');
    if (Math.abs(timeSinceLeader - age) > PRECISION) {
      const seen = `${timeSinceLeader} µs`;
      this.wrong('time-since-leader', 'reports a wrong time without a leader', `${age} µs`, seen);
    }
    this.report.exercise('warns-when-leaderless');
    if (account.flapped) this.report.exercise('flapping-does-not-silence');
    if (account.ended.length > 0) this.report.exercise('rearms');
    const late = Math.round(this.overdue.past(rank - 1) / 1000);
    if (level === 'warning') {
      this.report.measure('leaderlessWarningDelayMs', late);
      this.report.measure('leaderlessWarningMs', Math.round(age / 1000));
    }
    account.said = rank;
  }

  private hasEnded({ episode }: Extract<Saying, { readonly kind: 'leaderless-ended' }>, at: Micros): void {
    const { account } = this;
    account.settle(at);
    const expected = account.ended[this.recorded];
    this.report.exercise('episode-history');
    if (
      expected?.since !== episode.since ||
      expected.length !== episode.length ||
      expected.level !== episode.level
    ) {
      const due = expected === undefined ? 'no ended episode' : this.formatEpisode(expected);
      this.wrong(
        'episode-history',
        'reports an episode that differs from the real one',
        due,
        this.formatEpisode(episode),
      );
    }
    this.recorded += 1;
    this.remembers();
  }

  /** What the controller remembers, against every episode that has ended by then. */
  private remembers(): void {
    const { account, view, node } = this;
    const history = asController(view.state(node))?.leaderless.history;
    if (history === undefined) return;
    const due = account.ended.slice(-REMEMBERED);
    const right =
      history.length === due.length &&
      due.every((each, i) => {
        const seen = history[i];
        return seen?.since === each.since && seen.length === each.length && seen.level === each.level;
      });
    if (right) return;
    const missing = 'remembers its leaderless episodes wrongly';
    this.wrong(
      'episode-history',
      missing,
      due.map((each) => this.formatEpisode(each)).join('; ') || 'none',
      history.map((each) => this.formatEpisode(each)).join('; ') || 'none',
    );
  }

  private silent(): void {
    const { account } = this;
    const level = LEVELS[account.said + 1] ?? '';
    const threshold = this.thresholds[account.said] ?? 0;
    const id = account.flapped
      ? 'flapping-does-not-silence'
      : account.ended.length > 0
        ? 'rearms'
        : 'warns-when-leaderless';
    const expected = `${level} after ${threshold} µs without a leader that stayed`;
    const age = this.view.localClock(this.node) - account.since;
    const past = this.overdue.past(account.said);
    const seen = `nothing after ${age} µs, ${past} µs of them running past the threshold`;
    const message = `${this.view.name(this.node)} does not report ${level}, although it runs and knows no leader.`;
    this.report.violate(id, { node: this.node, message, expected, seen, since: this.episodeStart });
  }

  /** The start is converted from the controller's own clock to the time of the run. */
  private formatEpisode({ since, length, level }: LeaderlessEpisode): string {
    const start = Math.max(0, Math.round(this.view.now + since - this.view.localClock(this.node)));
    return `from ${moment(start)} for ${length} µs, level ${level}`;
  }

  private wrong(property: string, what: string, expected: string, seen: string): void {
    const message = `${this.view.name(this.node)} ${what}.`;
    this.report.violate(property, { node: this.node, message, expected, seen });
  }
}

/** Whether it is initialised, and has not learnt that it was removed. */
function belongsToCluster(state: MemberState): boolean {
  return state.configuration.members.length > 0 && !state.durable.removed;
}
