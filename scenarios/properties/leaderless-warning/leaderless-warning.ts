import type { PropertyInfo, PropertyKind } from '../../../sim/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { Watched } from './watched.ts';

const info = (
  id: string,
  kind: PropertyKind,
  requirements: readonly string[],
  sentence: string,
): PropertyInfo => ({ id, sentence, requirements, kind });

/** What {@link leaderlessWarning} checks. */
const LEADERLESS_WARNING: readonly PropertyInfo[] = [
  {
    ...info(
      'warns-when-leaderless',
      'eventually',
      ['C4', 'S4.1', 'S4.2'],
      'A controller warns, at each level, before 1 s of running time without a leader has accumulated past the threshold within the episode.',
    ),
    bounds: { leaderlessWarningDelayMs: 1_000 },
    measureDescriptions: { leaderlessWarningDelayMs: 'Delay of the warning after its threshold' },
  },
  info(
    'rearms',
    'eventually',
    ['C4', 'S4.3'],
    'A controller also warns in an episode that follows an earlier, ended one.',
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
];

type State = ClusterTypes['State'];

/** Whether controllers that know no leader warn, once and in time, and no others do (S4). */
export function leaderlessWarning(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'leaderless-warning',
    properties: LEADERLESS_WARNING,
    monitor: (view, report) => new LeaderlessWarning(context, controller, view, report),
  };
}

/** Tells each controller's own checker when it came to know a leader or knew none, and what it said. */
class LeaderlessWarning implements ClusterMonitor {
  /** The latter two, because a step that saves anything is dated to its beginning. */
  readonly stepsOf = ['raft', 'saved'];
  readonly sendsOf = [];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly watched: Watched[] = [];
  /** Own clock at which the step began that is not released yet, by node; -1 for none. */
  private readonly steppedAt: number[] = [];
  /** The event in which the last step that saved was released, and when it had begun, by its own clock; by node. */
  private readonly releasedIn: number[] = [];
  private readonly begunAt: number[] = [];

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.steppedAt.push(-1);
      this.releasedIn.push(-1);
      this.begunAt.push(-1);
      if (!view.isMember(node)) continue;
      this.watched.push(new Watched(view, report, this.connectivity, node, controller.leaderless));
    }
  }

  onSaving(node: number): void {
    // Only the first save of a step begins with it.
    if (this.steppedAt[node] === -1) this.steppedAt[node] = this.view.localClock(node);
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const began = this.steppedAt[node] ?? -1;
    if (began >= 0) {
      this.steppedAt[node] = -1;
      this.releasedIn[node] = this.view.events;
      this.begunAt[node] = began;
    }
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    const watched = this.watched[node];
    if (watched === undefined || (was !== undefined && was.raft === now.raft && !watched.waiting)) return;
    const at = began < 0 ? this.view.localClock(node) : began;
    // What was said before this step began belongs to the steps before it.
    if (began < 0) watched.judge();
    if (was === undefined) watched.started(now.raft, at);
    else if (knowledgeChanged(was.raft, now.raft)) watched.changed(was.raft, now.raft, at);
    watched.judge();
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'leaderless' && note.kind !== 'leaderless-ended') return;
    const began = this.steppedAt[node] ?? -1;
    const held = began >= 0;
    // What follows the last save of a step comes after its release, in the same event.
    const since = this.releasedIn[node] === this.view.events ? this.begunAt[node] : undefined;
    this.watched[node]?.said(note, held ? began : (since ?? this.view.localClock(node)), held);
    // What makes no sense as yet may be part of a step that is released only now.
    this.report.wakeAt(this.view.now);
  }

  onStop(node: number): void {
    if (this.steppedAt[node] === -1) this.watched[node]?.judge();
    this.steppedAt[node] = -1;
    this.watched[node]?.stopped();
  }

  onConditions(): void {
    for (const watched of this.watched) watched.conditionsChanged();
  }

  onWake(): void {
    for (let node = 0; node < this.watched.length; node += 1) {
      if (this.steppedAt[node] === -1) this.watched[node]?.judge();
      this.watched[node]?.wake();
    }
  }
}

function knowledgeChanged(was: MemberState, now: MemberState): boolean {
  return (
    was.leader !== now.leader ||
    was.configuration.members !== now.configuration.members ||
    was.durable.removed !== now.durable.removed
  );
}
