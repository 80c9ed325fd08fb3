import { leaderlessLine, printLogLine } from '../../../core/controller/index.ts';
import type { ControllerNote, ControllerState, StatusAudit } from '../../../core/controller/index.ts';
import { formatFault } from '../../../sim/format/text/fault.ts';
import type { Fault, Reporter, PropertyResult, RunResult, Watch } from '../../../sim/index.ts';
import type { ClusterMonitor, View, ClusterContext } from '../../properties/cluster.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { contextOf } from '../../system/prepare.ts';
import { statusLimitsIn } from '../../properties/bounds.ts';
import type { AuditedChange, LoggedLine, OperatorView, MeasureBound } from './operator-view.ts';
import { EpisodeRecorder } from './episode-recorder.ts';
import { LastConnected, listMoment, snapshotOf, wrongEntries } from './list-moment.ts';
import type { ListSnapshot } from './list-moment.ts';
import { StatusRows } from '../../properties/documented/status-rows.ts';
import { Observer } from '../../properties/observer/observer.ts';
import { GRACE } from '../../properties/documented/leaderless-episodes.ts';

type Warning = Extract<ControllerNote, { readonly kind: 'leaderless' }>;

/** The maximum numbers of warnings and audit records that are shown. The memory for them is bounded too. */
const MAX_SHOWN = { warnings: 6, audit: 12 } as const;
const AUDIT_KEPT = 2_000;

/**
 * Observes a run as its operators would. It samples `list controllers` in the steady state, at its worst
 * after the first relevant fault, after it has converged, and at the end. It also collects the logs and the
 * audit trail.
 */
class OperatorWatch implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly observer: Observer;
  private readonly truth: StatusRows;
  /** Whether a true status has changed since the lists were last sampled. */
  private isStale = false;
  private readonly taken: { readonly snapshot: ListSnapshot; readonly title: string }[] = [];
  private readonly warnings: LoggedLine[] = [];
  private warned = 0;
  private readonly audit: AuditedChange[] = [];
  /** The highest number of an audit record so far. `audit` has only the last {@link AUDIT_KEPT} records. */
  private audited = 0;
  private readonly causes: Record<string, number> = {};
  private readonly events: Record<string, number> = {};
  private readonly episodes: EpisodeRecorder;
  private readonly connections: LastConnected;
  /**
   * The phase only advances, so only the first period with wrong lists is sampled. It is `steady` until the
   * first fault other than a start, `waiting` until a list is wrong, `wrong` until the lists have converged,
   * and then `over`.
   */
  private phase: 'steady' | 'waiting' | 'wrong' | 'over' = 'steady';
  /** The description of the last fault that was reported before the phase `wrong`. */
  private lastFault = '';
  /** The snapshot with the most wrong entries. It enters `taken` when the phase `wrong` or the run ends. */
  private worst: ListSnapshot | null = null;
  /**
   * The state of each node that is running and not paused. It is cached here, because a fault is reported
   * only after it has taken effect.
   */
  private readonly states: (ControllerState | undefined)[] = [];
  /**
   * The controllers' states from just before the last node went down. It is kept until the first fault is
   * reported, because a fault is reported only after it has taken effect.
   */
  private beforeStop: ListSnapshot | null = null;

  constructor(context: ClusterContext, view: View, report: Pick<Reporter, 'wakeAt'>) {
    this.view = view;
    this.observer = Observer.of(context, view, report);
    this.parts = [this.observer];
    this.truth = StatusRows.of(this.observer);
    this.truth.listen({ onDisturbance: () => void (this.isStale = true) });
    this.episodes = new EpisodeRecorder(view);
    this.connections = new LastConnected(view.nodeCount);
    for (let node = 0; node < view.nodeCount; node += 1) this.states.push(undefined);
  }

  onFault(fault: Fault, ended: boolean): void {
    if (!ended && this.phase === 'steady' && fault.kind !== 'start') {
      const { beforeStop } = this;
      const snapshot = beforeStop?.at === this.view.now ? beforeStop : this.snapshot();
      if (snapshot.observers > 0) this.taken.push({ snapshot, title: 'before the first fault' });
      this.phase = 'waiting';
    }
    if (!ended && this.phase === 'waiting') this.lastFault = formatFault(fault);
  }

  onConditions(): void {
    const { view, states } = this;
    for (let node = 0; node < view.nodeCount; node += 1)
      states[node] = view.isMember(node) && !view.isPaused(node) ? asController(view.state(node)) : undefined;
    this.sampleLists();
  }

  onStop(node: number): void {
    if (this.phase === 'steady') this.beforeStop = this.snapshot();
    this.episodes.onStop(node, this.states[node]);
    this.states[node] = undefined;
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    if (now === undefined) return;
    this.states[node] = now;
    const was = asController(before);
    if (was === undefined) this.connections.onStart(node, this.view.now);
    this.episodes.onStep(node, was, now);
    if (this.isStale || (this.phase === 'wrong' && was?.status !== now.status)) this.sampleLists();
  }

  onDurable(): void {
    if (this.isStale) this.sampleLists();
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leaderless') this.recordWarning(node, note);
    else if (note.kind === 'leaderless-ended') this.episodes.onEnded(node, note.episode);
    else if (note.kind === 'audit') this.recordAudit(note.audit);
    else if (note.kind === 'cluster-event') {
      this.connections.onEvent(node, note.event, this.view.now);
      const { eventType } = note.event;
      this.events[eventType] = (this.events[eventType] ?? 0) + 1;
    }
  }

  /** Returns the operator view. It is called once, after the run. */
  result(bounds: OperatorView['bounds']): OperatorView {
    const last = this.snapshot();
    if (this.phase === 'wrong' && this.worst !== null)
      this.taken.push({ snapshot: this.worst, title: this.worstTitle() });
    const moments = [...this.taken, { snapshot: last, title: 'in the end' }];
    return {
      moments: moments.map(({ snapshot, title }) => listMoment(snapshot, title, this.view)),
      warnings: { shown: this.warnings, total: this.warned },
      audit: { shown: this.selectAudit(), total: this.audited },
      causes: this.causes,
      events: this.events,
      episodes: this.episodes.excerpt(),
      bounds,
    };
  }

  private recordWarning(node: number, { level, timeSinceLeader }: Warning): void {
    const { view } = this;
    this.warned += 1;
    if (this.warnings.length >= MAX_SHOWN.warnings) return;
    const line = printLogLine(leaderlessLine(level, timeSinceLeader), view.localClock(node));
    this.warnings.push({ at: view.now, node: view.name(node), line });
  }

  /** Records an audit record when the first controller applies it. All the others apply the same one. */
  private recordAudit({ number, node, before, after, cause, evidenceAge }: StatusAudit): void {
    if (number <= this.audited) return;
    this.audited = number;
    this.causes[cause] = (this.causes[cause] ?? 0) + 1;
    const { now } = this.view;
    if (this.audit.length >= AUDIT_KEPT) this.audit.shift();
    this.audit.push({ at: now, number, node: this.view.name(node), before, after, cause, evidenceAge });
  }

  /**
   * Selects the status changes that the report shows: the first ones from the second sampled list onwards,
   * and the newest ones.
   */
  private selectAudit(): AuditedChange[] {
    const half = MAX_SHOWN.audit / 2;
    const from = this.taken[1]?.snapshot.at ?? Infinity;
    const after = this.audit.filter(({ at }) => at >= from).slice(0, half);
    const newest = this.audit
      .filter((change) => !after.includes(change))
      .slice(-(MAX_SHOWN.audit - after.length));
    return [...after, ...newest].sort((a, b) => a.number - b.number);
  }

  private worstTitle(): string {
    return `at its worst, after: ${this.lastFault}`;
  }

  private snapshot(): ListSnapshot {
    return snapshotOf(this.states, this.view, this.truth, this.connections.now);
  }

  private sampleLists(): void {
    this.isStale = false;
    if (this.phase === 'steady' || this.phase === 'over') return;
    const wrong = wrongEntries(this.states, this.truth);
    if (this.phase === 'waiting') {
      if (wrong === 0) return;
      this.phase = 'wrong';
    }
    if (wrong > 0) {
      // Keep the last of equally bad snapshots, because it shows how long the lists were wrong.
      if (wrong >= (this.worst?.wrong ?? 0)) this.worst = this.snapshot();
      return;
    }
    const converged = this.snapshot();
    // Without a running controller or a checkable entry, it is unknown whether the lists have converged.
    if (converged.checkable === 0) return;
    this.phase = 'over';
    if (this.worst !== null) this.taken.push({ snapshot: this.worst, title: this.worstTitle() });
    this.taken.push({ snapshot: converged, title: 'all lists have converged' });
  }
}

/** A watch that records the operator view of a run. */
interface OperatorWatchHandle {
  /** The watch to attach to the run. */
  readonly watch: Watch<ClusterTypes>;
  /** Returns the operator view after the run, or null if the run never started. */
  result(result: RunResult): OperatorView | null;
}

/** Creates the watch that records the operator view of a generated run. */
export function operatorWatch(generated: GeneratedRun): OperatorWatchHandle {
  let monitor: OperatorWatch | null = null;
  return {
    watch: (view, report) => {
      monitor = new OperatorWatch(contextOf(generated), view, report);
      return monitor;
    },
    result: (result) => monitor?.result(measureBounds(generated, result.properties)) ?? null,
  };
}

/**
 * Returns the bounds of a run's measures. A bound applies only if its property was checked and exercised in
 * this run; otherwise the measure is only reported.
 */
export function measureBounds(
  generated: GeneratedRun,
  results: readonly PropertyResult[],
): readonly MeasureBound[] {
  const tested = (id: string): boolean =>
    results.some((result) => result.id === id && result.status !== 'not-exercised');
  const when = (id: string, bound: number): number | null => (tested(id) ? bound : null);
  return [
    {
      measure: 'checkedConvergenceMs',
      bound: when('converges-in-3s', statusLimitsIn(generated).change / 1000),
    },
    // These two include the changes to which the limit does not apply, so no bound applies to them.
    { measure: 'statusConvergenceMs', bound: null },
    { measure: 'statusAccuracy', bound: null },
    { measure: 'failoverMs', bound: null },
    { measure: 'longestClientWaitMs', bound: null },
    { measure: 'loadBalancerFailoverMs', bound: null },
    { measure: 'leaderlessWarningDelayMs', bound: when('warns-when-leaderless', GRACE / 1000) },
    { measure: 'joinMs', bound: null },
    { measure: 'foundedMs', bound: null },
  ];
}
