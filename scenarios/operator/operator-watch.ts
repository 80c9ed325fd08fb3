import { leaderlessLine, printLogLine } from '../../core/controller/index.ts';
import type { ControllerNote, ControllerState, StatusAudit } from '../../core/controller/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import type { Fault, Reporter, PropertyResult, RunResult, Watch } from '../../sim/index.ts';
import type { ClusterMonitor, View, ClusterContext } from '../properties/cluster.ts';
import { asController } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { contextOf } from '../system/prepare.ts';
import { hasDocumentedSettings } from '../properties/status-convergence/status-convergence.ts';
import { WORKING_LOSS } from '../properties/bounds.ts';
import type { AuditedChange, LoggedLine, OperatorView, MeasureBound } from './operator-view.ts';
import { EpisodeBook } from './episode-book.ts';
import { LastConnected, listMoment, snapshotOf } from './list-moment.ts';
import type { Snapshot } from './list-moment.ts';
import { ListTruth } from './list-truth.ts';

type Warning = Extract<ControllerNote, { readonly kind: 'leaderless' }>;

/** Most lines of each sort that are shown; the memory for them is bounded, too. */
const SHOWN = { warnings: 6, audit: 12 } as const;
const AUDIT_KEPT = 2_000;

/**
 * Watches one run as its operators would: looks at `list controllers` in steady state, where it is wrong in most entries
 * after the first fault that matters, once all is right again, and in the end; and reads logs and audit.
 */
class OperatorWatch implements ClusterMonitor {
  private readonly view: View;
  private readonly truth: ListTruth;
  private readonly taken: { readonly snapshot: Snapshot; readonly title: string }[] = [];
  private readonly warnings: LoggedLine[] = [];
  private warned = 0;
  private readonly audit: AuditedChange[] = [];
  private audited = 0;
  private readonly causes: Record<string, number> = {};
  private readonly events: Record<string, number> = {};
  private readonly episodes: EpisodeBook;
  private readonly connections: LastConnected;
  private phase: 'steady' | 'waiting' | 'wrong' | 'over' = 'steady';
  private lastFault = '';
  private worst: Snapshot | null = null;
  /** By node: its state, if it runs and is not paused. Kept here, for a fault is told of when it has struck already. */
  private readonly states: (ControllerState | undefined)[] = [];
  /** The moment just before the node went down that did so last, as long as nothing has struck. */
  private beforeStop: Snapshot | null = null;

  constructor(context: ClusterContext, view: View, report: Pick<Reporter, 'wakeAt'>) {
    this.view = view;
    this.truth = new ListTruth(context, view, report);
    this.episodes = new EpisodeBook(view);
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
    this.truth.fault(fault, ended);
  }

  onConditions(): void {
    const { view, states } = this;
    for (let node = 0; node < view.nodeCount; node += 1)
      states[node] = view.isMember(node) && !view.isPaused(node) ? asController(view.state(node)) : undefined;
    this.truth.refresh();
    this.look();
  }

  onStop(node: number): void {
    if (this.phase === 'steady') this.beforeStop = this.snapshot();
    this.episodes.stopped(node, this.states[node]);
    this.states[node] = undefined;
    this.truth.stopped(node);
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    if (now === undefined) return;
    this.states[node] = now;
    const was = asController(before);
    if (was === undefined) this.connections.started(node, this.view.now);
    this.episodes.stepped(node, was, now);
    if (this.truth.stepped(node, was, now) || (this.phase === 'wrong' && was?.status !== now.status))
      this.look();
  }

  onWake(): void {
    if (this.truth.woken()) this.look();
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leaderless') this.warns(node, note);
    else if (note.kind === 'leaderless-ended') this.episodes.ended(node, note.episode);
    else if (note.kind === 'audit') this.changed(note.audit);
    else if (note.kind === 'cluster-event') {
      this.connections.heard(node, note.event, this.view.now);
      const { eventType } = note.event;
      this.events[eventType] = (this.events[eventType] ?? 0) + 1;
    }
  }

  /** What was seen; asked once, when the run is over. */
  seen(bounds: OperatorView['bounds']): OperatorView {
    const last = this.snapshot();
    if (this.phase === 'wrong' && this.worst !== null)
      this.taken.push({ snapshot: this.worst, title: this.worstTitle() });
    const moments = [...this.taken, { snapshot: last, title: 'in the end' }];
    return {
      moments: moments.map(({ snapshot, title }) => listMoment(snapshot, title, this.view)),
      warnings: { shown: this.warnings, total: this.warned },
      audit: { shown: this.tellingAudit(), total: this.audited },
      causes: this.causes,
      events: this.events,
      episodes: this.episodes.excerpt(),
      bounds,
    };
  }

  private warns(node: number, { level, timeSinceLeader }: Warning): void {
    const { view } = this;
    this.warned += 1;
    if (this.warnings.length >= SHOWN.warnings) return;
    const line = printLogLine(leaderlessLine(level, timeSinceLeader), view.localClock(node));
    this.warnings.push({ at: view.now, node: view.name(node), line });
  }

  /** Everybody applies the same audit: told is the first time. */
  private changed({ number, node, before, after, cause, evidenceAge }: StatusAudit): void {
    if (number <= this.audited) return;
    this.audited = number;
    this.causes[cause] = (this.causes[cause] ?? 0) + 1;
    const { now } = this.view;
    if (this.audit.length >= AUDIT_KEPT) this.audit.shift();
    this.audit.push({ at: now, number, node: this.view.name(node), before, after, cause, evidenceAge });
  }

  /** The changes between the moments that are shown, and the newest. */
  private tellingAudit(): AuditedChange[] {
    const half = SHOWN.audit / 2;
    const from = this.taken[1]?.snapshot.at ?? Infinity;
    const after = this.audit.filter(({ at }) => at >= from).slice(0, half);
    const newest = this.audit
      .filter((change) => !after.includes(change))
      .slice(-(SHOWN.audit - after.length));
    return [...after, ...newest].sort((a, b) => a.number - b.number);
  }

  private worstTitle(): string {
    return `at its worst, after: ${this.lastFault}`;
  }

  private snapshot(): Snapshot {
    return snapshotOf(this.states, this.view, this.truth, this.connections.now);
  }

  private look(): void {
    if (this.phase === 'steady' || this.phase === 'over') return;
    const wrong = this.truth.wrongEntries(this.states);
    if (this.phase === 'waiting') {
      if (wrong === 0) return;
      this.phase = 'wrong';
    }
    if (wrong > 0) {
      // Of equally bad moments the last: it shows how long it took.
      if (wrong >= (this.worst?.wrong ?? 0)) this.worst = this.snapshot();
      return;
    }
    const followed = this.snapshot();
    // Without a running controller, or a judged entry, it is unknown whether the lists have followed.
    if (followed.judged === 0) return;
    this.phase = 'over';
    if (this.worst !== null) this.taken.push({ snapshot: this.worst, title: this.worstTitle() });
    this.taken.push({ snapshot: followed, title: 'all lists have followed' });
  }
}

/** A watch of a run as its operators would see it. */
interface Watching {
  /** To be given to the run. */
  readonly watch: Watch<ClusterTypes>;
  /** What was seen, once the run is over; null if it never began. */
  seen(result: RunResult): OperatorView | null;
}

/** Watches a run that was generated like this. */
export function operatorWatch(generated: GeneratedRun): Watching {
  let made: OperatorWatch | null = null;
  return {
    watch: (view, report) => {
      made = new OperatorWatch(contextOf(generated), view, report);
      return made;
    },
    seen: (result) => made?.seen(measureBounds(generated, result.properties)) ?? null,
  };
}

/** The bound of requirement S1.6, and how far behind its threshold a leaderless warning may come. Milliseconds. */
const CONVERGED = 3_000;
const WARNED = 1_000;

/** With loss; without any, every single observation has to be right (S1.6). */
const ACCURATE = 0.999;

/**
 * What was promised of the measures of a run: a bound counts where the property that stands for it was checked and
 * exercised in this run; elsewhere its measure is reported only.
 */
export function measureBounds(
  generated: GeneratedRun,
  results: readonly PropertyResult[],
): readonly MeasureBound[] {
  const tested = (id: string): boolean =>
    results.some((result) => result.id === id && result.status !== 'not-exercised');
  const when = (id: string, bound: number): number | null => (tested(id) ? bound : null);
  const { loss } = generated.profile.network;
  const articles = generated.controller !== undefined && hasDocumentedSettings(generated.controller);
  const accurate = articles && loss <= WORKING_LOSS ? ACCURATE : null;
  // With other settings, a missing bound must not look like one that holds.
  const why = articles || generated.controller === undefined ? {} : { why: 'not the documented settings' };
  return [
    { measure: 'statusConvergenceMs', bound: when('converges-in-3s', CONVERGED), ...why },
    {
      measure: 'statusAccuracy',
      bound: loss === 0 ? when('converges-in-3s', 1) : accurate,
      ...why,
    },
    { measure: 'failoverMs', bound: null },
    { measure: 'longestClientWaitMs', bound: null },
    { measure: 'loadBalancerFailoverMs', bound: null },
    { measure: 'leaderlessWarningDelayMs', bound: when('warns-when-leaderless', WARNED) },
    { measure: 'joinMs', bound: null },
    { measure: 'foundedMs', bound: null },
  ];
}
