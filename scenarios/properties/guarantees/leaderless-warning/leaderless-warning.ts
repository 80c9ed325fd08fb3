/*
 * Leaderless warning.
 *
 * RULE
 * An episode starts when a member of a cluster stops knowing a leader, or starts or joins without knowing one. It
 * ends when the controller has known a leader without interruption for `settledAfter`; a leader that disappears
 * sooner does not end it. There are two levels, each with a threshold that counts from the start of the episode,
 * by the controller's own clock: warning (`warnAfter`) and critical (`criticalAfter`).
 * 1. The controller reports each level before it has run for 1 s past that level's threshold without a leader.
 *    A missing report violates flapping-does-not-silence if a leader came and went during the episode, otherwise
 *    rearms if an earlier episode has ended, and otherwise warns-when-leaderless.
 * 2. It reports no level until the threshold is exceeded (never-warns-early), and none while it knows a leader or
 *    belongs to no cluster (never-warns-under-a-leader).
 * 3. It reports each level at most once per episode, warning before critical (warns-once), with the age of the
 *    episode correct to 1 ms (time-since-leader).
 * 4. It reports each ended episode once, and keeps the last 16 in its history (episode-history).
 *
 * EXEMPTIONS
 * The rule holds under all settings and network conditions. The 1 s of rule 1 does not include the time:
 * a. in which the controller knows a leader, because it must not warn then;
 * b. in which it is paused, has a slow disk, or waits for a save that has taken more than 100 ms, because it
 *    cannot process its timers then;
 * c. in which its clock is beyond the drift bound, because its timers then fire at the wrong time;
 * d. by which a save delayed the step in which it lost the leader, because the timer for the next level starts
 *    only after that save.
 * No report is required:
 * e. for an episode that a crash or restart interrupts. Episodes and their history are kept in memory only, so a
 *    restarted controller begins a new episode;
 * f. from a node that is blank or knows that it was removed, because it has no leader to miss. A removal discards
 *    the current episode, but not the history.
 *
 * ALGORITHM
 * episode.ts derives each controller's episodes from its Raft state alone, independently of the controller's own
 * bookkeeping. overdue-timer.ts accumulates the time past each threshold, without a to d. warning-tracker.ts
 * compares each report with the derived episode (rules 2 to 4), and schedules a wake-up for the moment at which
 * the 1 s would be used up (rule 1). This file dates each step and report: the monitor sees a step only after its
 * saves, but the controller read its clock before them, so the time at which the step began is used.
 */

import type { PropertyInfo, PropertyKind } from '../../../../sim/index.ts';
import { asController } from '../../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../../raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../../raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../../cluster.ts';
import { Connectivity } from '../../tracking/connectivity.ts';
import { WarningTracker } from './warning-tracker.ts';
import { declared } from '../../declaration.ts';

const info = (
  id: string,
  kind: PropertyKind,
  requirements: readonly string[],
  sentence: string,
): PropertyInfo => ({ id, sentence, requirements, kind });

/** The properties that {@link leaderlessWarning} checks. */
const LEADERLESS_WARNING = declared({ tier: 'guarantee', subject: 'leaderless-warning' }, [
  {
    ...info(
      'warns-when-leaderless',
      'eventually',
      ['C4', 'S4.1', 'S4.2'],
      'A controller reports each warning level before it has run for 1 s past the threshold of that level without a leader.',
    ),
    tier: 'documented',
    bounds: { leaderlessWarningDelayMs: 1_000 },
    measureDescriptions: { leaderlessWarningDelayMs: 'Delay of the warning after its threshold' },
  },
  info(
    'rearms',
    'eventually',
    ['C4', 'S4.3'],
    'A controller also warns in a new episode after an earlier one has ended.',
  ),
  info(
    'flapping-does-not-silence',
    'eventually',
    ['S4.5'],
    'A controller also warns in an episode in which leaders appeared but did not stay.',
  ),
  info(
    'time-since-leader',
    'always',
    ['S4.2'],
    "The warning states the time since the episode began, by the controller's own clock, exact to the millisecond.",
  ),
  info(
    'never-warns-early',
    'always',
    ['C4', 'S4.3'],
    'No level is reported before the episode has lasted for longer than its threshold.',
  ),
  info(
    'never-warns-under-a-leader',
    'always',
    ['S4.2', 'S4.3'],
    'A controller that knows a leader, or belongs to no cluster, does not warn that there is none.',
  ),
  info(
    'warns-once',
    'always',
    ['S4.3', 'S4.5'],
    'Each level is reported at most once per episode, WARNING before CRITICAL.',
  ),
  info(
    'episode-history',
    'always',
    ['S4.5'],
    'Every ended episode is reported and recorded exactly once, with its start, its duration and the level that it reached.',
  ),
]);

type State = ClusterTypes['State'];

/**
 * Returns the family of properties that ensure that controllers without a leader warn once and in time, and
 * that no others warn (requirement S4).
 */
export function leaderlessWarning(
  context: ClusterContext,
  controller: ControllerLayerSettings,
): ClusterFamily {
  return {
    name: 'leaderless-warning',
    properties: LEADERLESS_WARNING,
    monitor: (view, report) => new LeaderlessWarningMonitor(context, controller, view, report),
  };
}

/** The monitor's record of one controller. */
interface ControllerRecord {
  readonly tracker: WarningTracker;
  /** The local time at which the step that is waiting for a save began, or -1 if no step is waiting. */
  savingSince: number;
  /** The last step that saved: the number of the event that released it, and the local time at which it began. */
  lastSavingStep: { readonly releasedIn: number; readonly beganAt: number } | undefined;
}

/**
 * Passes each controller's changes of leader and its reports to its tracker, dated to the start of their
 * steps.
 */
class LeaderlessWarningMonitor implements ClusterMonitor {
  /**
   * The parts of a controller's state whose changes this monitor observes. It needs every step that saves,
   * even if Raft's state is unchanged, because a warning is dated to the start of its step.
   */
  readonly stepsOf = ['raft', 'saved'];
  readonly sendsOf = [];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  /** One record per controller, indexed by node. Controllers have the lowest node indices. */
  private readonly controllers: ControllerRecord[] = [];

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (!view.isMember(node)) continue;
      const tracker = new WarningTracker(view, report, this.connectivity, node, controller.leaderless);
      this.controllers.push({ tracker, savingSince: -1, lastSavingStep: undefined });
    }
  }

  onSaving(node: number): void {
    const record = this.controllers[node];
    // A step can save several times; only its first save marks its beginning.
    if (record?.savingSince === -1) record.savingSince = this.view.localClock(node);
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const record = this.controllers[node];
    if (record === undefined) return;
    const { tracker, savingSince } = record;
    const hasSaved = savingSince >= 0;
    if (hasSaved) {
      record.savingSince = -1;
      record.lastSavingStep = { releasedIn: this.view.events, beganAt: savingSince };
    }
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    if (was !== undefined && was.raft === now.raft && !tracker.hasPendingReports) return;
    const beganAt = hasSaved ? savingSince : this.view.localClock(node);
    // If this step did not save, pending reports belong to earlier steps, and are checked against the earlier state.
    if (!hasSaved) tracker.checkReports();
    if (was === undefined) tracker.onStart(now.raft, beganAt);
    else if (hasLeaderOrMembershipChanged(was.raft, now.raft))
      tracker.onRaftChange(was.raft, now.raft, beganAt);
    tracker.checkReports();
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'leaderless' && note.kind !== 'leaderless-ended') return;
    const record = this.controllers[node];
    record?.tracker.onReport(note, this.stepStartOf(node, record), record.savingSince >= 0);
    // The report may belong to a step that is released later in this event, so check it again after the event.
    this.report.wakeAt(this.view.now);
  }

  onStop(node: number): void {
    const record = this.controllers[node];
    if (record === undefined) return;
    if (record.savingSince === -1) record.tracker.checkReports();
    record.savingSince = -1;
    record.tracker.onStop();
  }

  onConditions(): void {
    for (const { tracker } of this.controllers) tracker.onConditions();
  }

  onWake(): void {
    for (const { tracker, savingSince } of this.controllers) {
      if (savingSince === -1) tracker.checkReports();
      tracker.wake();
    }
  }

  /** Returns the local time at which the step began that is emitting a report now. */
  private stepStartOf(node: number, { savingSince, lastSavingStep }: ControllerRecord): number {
    if (savingSince >= 0) return savingSince;
    // Effects that follow a step's last save are emitted after the step's release, in the same event.
    if (lastSavingStep?.releasedIn === this.view.events) return lastSavingStep.beganAt;
    return this.view.localClock(node);
  }
}

function hasLeaderOrMembershipChanged(was: MemberState, now: MemberState): boolean {
  return (
    was.leader !== now.leader ||
    was.configuration.members !== now.configuration.members ||
    was.durable.removed !== now.durable.removed
  );
}
