import { BEAT } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Fault, Input } from '../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { hasSameStatuses } from '../../nodes/raft-cluster/state-parts.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import { StatusAudits } from './audit.ts';
import { AgreedRecords } from './agreed-records.ts';
import { NewestUpdate } from './newest-update.ts';
import { StatusProposals } from './proposals.ts';
import { SlowNetwork } from './slow-network.ts';
import { ActiveSync } from './sync.ts';
import { DynamicThreshold } from './threshold.ts';
import { declared } from '../declaration.ts';
import { StatusRows } from '../documented/status-rows.ts';
import { Observer } from '../observer/observer.ts';
import { ScopedView } from '../per-cluster/scoped-view.ts';
import { Connectivity } from '../availability/connectivity.ts';

/** The properties that {@link statuses} checks. */
const STATUSES = declared({ tier: 'guarantee', subject: 'status-convergence' }, [
  {
    id: 'record-converges',
    sentence:
      "Within the limit of converges-in-3s and one commit round, while nothing changes and no message is lost or queued, the agreed record of each controller equals the leader's view on every member that can exchange messages with the leader. After earlier message loss, the bound also includes the time until Raft resends and the commit rounds that this takes.",
    requirements: ['S1.1', 'S1.4'],
    kind: 'eventually',
  },
  {
    id: 'dynamic-threshold',
    sentence:
      'A controller goes offline exactly when there has been no proof of life for the base timeout plus twice the moving average of the observed one-way delay. The average exceeds 300 ms only while a link stays slow.',
    requirements: ['S1.3'],
    kind: 'always',
  },
  {
    id: 'nobody-offline-when-slow',
    sentence:
      'In a slow network without loss, once the averages have adapted, no controller sees, lists or records another as offline. A wrong record counts once a leader has had 10 s to correct it.',
    requirements: ['S1.3', 'S1.5'],
    kind: 'always',
  },
  {
    id: 'nobody-offline-when-calm',
    sentence:
      'With the documented delays, no loss, and settings under which no proof of life can become as old as the timeout, every running controller is seen and listed as online from 10 s after the last fault and its delayed effects.',
    requirements: ['S1.3', 'S1.5'],
    kind: 'always',
  },
  {
    id: 'newest-word',
    tier: 'lemma',
    sentence:
      'Of all status updates that have arrived from a leader, a controller uses the one that was sent last, regardless of the order of arrival.',
    requirements: ['S1.6'],
    kind: 'always',
  },
  {
    id: 'active-sync',
    sentence:
      'A controller that knows a leader, and whose view of another controller differs from the agreed record, requests a comparison from the leader at once.',
    requirements: ['S1.2'],
    kind: 'always',
  },
  {
    id: 'status-audit',
    sentence:
      'Every change of an agreed record has exactly one audit record, with the values before and after.',
    requirements: ['S1.4'],
    kind: 'always',
  },
  {
    id: 'audit-reasons',
    sentence:
      "A change of a record names what triggered the leader's check (its own observation, its election, a synchronisation request, the repair task) and how old the newest proof of life was then; its audit record names the same.",
    requirements: ['S1.4'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];

/** Returns the family of properties that support converges-in-3s (requirement S1). */
export function statuses(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'statuses',
    properties: STATUSES,
    monitor: (view, report) => new StatusesMonitor(context, controller, view, report),
  };
}

/**
 * Routes the simulator's events to the checkers of the status properties. A checker gets only the events that pass
 * the filters (see `Monitor` in sim/checks/property/property.ts) and are forwarded here.
 */
class StatusesMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft', 'contact', 'status'];
  readonly sendsOf = ['sync-request'];
  readonly deliversOf = ['heartbeat'];
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly observer: Observer;
  private readonly records: AgreedRecords;
  private readonly threshold: DynamicThreshold;
  private readonly slow: SlowNetwork;
  private readonly updates: NewestUpdate;
  private readonly sync: ActiveSync;
  private readonly audits: StatusAudits;
  private readonly proposals: StatusProposals;
  /**
   * By node: the last true time at which a save or a change of the conditions may have delayed its timers.
   */
  private readonly delayedAt: number[] = [];

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    // All clusters share the observer of the whole run, which the family of converges-in-3s has attached there.
    const whole = view instanceof ScopedView ? view.world : view;
    this.observer = Observer.of(context, whole, report);
    this.parts = [Connectivity.of(context, view), ...(whole === view ? [this.observer] : [])];
    this.records = new AgreedRecords(context, view, report, this.observer);
    this.threshold = new DynamicThreshold(controller.heartbeat, view, report);
    this.slow = new SlowNetwork(context, controller, view, report, StatusRows.of(this.observer));
    this.updates = new NewestUpdate(view, report);
    this.sync = new ActiveSync(view, report);
    this.audits = new StatusAudits(view, report);
    this.proposals = new StatusProposals(view, report);
    for (let node = 0; node < view.nodeCount; node += 1) this.delayedAt.push(0);
  }

  onStart(node: number): void {
    this.threshold.onStart(node);
    this.slow.updateWarmPairs(this.threshold.warmPairs);
    this.updates.reset(node);
    this.sync.reset(node);
  }

  onStop(node: number): void {
    this.records.onTransfer(node, false);
    this.sync.reset(node);
  }

  onFault(_fault: Fault, ended: boolean): void {
    // A resumed node first releases the step that the pause delayed, before the change of conditions is reported.
    if (ended) this.delayedAt.fill(this.view.now);
  }

  onConditions(): void {
    // A node that was paused until now processes the inputs that it has missed.
    this.delayedAt.fill(this.view.now);
    this.slow.refresh();
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    this.sync.checkOverdue();
    if (was === undefined) {
      this.sync.onStep(node, now);
      return;
    }
    if (was === now) return;
    if (input?.kind === 'timer' && input.timer === BEAT) this.slow.checkPeriodically(node);
    if (was.raft !== now.raft) {
      this.proposals.onStep(node, was, now, input);
      this.onRaftChange(node, was, now);
    }
    if (was.status !== now.status) this.onStatusChange(node, was, now, input);
  }

  onTimer(node: number, timer: number): void {
    // Record the timer now and not with its step, which is released only after all of its saves.
    if (timer === BEAT && asController(this.view.state(node)) !== undefined)
      this.threshold.onHeartbeatTimer(node);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (payload.kind !== 'heartbeat') return;
    const state = asController(this.view.state(to));
    if (state?.raft.durable.incarnation === payload.to)
      this.threshold.onDeliver(to, from, payload, state.status);
    this.slow.updateWarmPairs(this.threshold.warmPairs);
  }

  onDurable(node: number): void {
    this.delayedAt[node] = this.view.now;
  }

  onSend(from: number, to: number, payload: Payload): void {
    this.sync.onSend(from, to, payload);
  }

  /** Follows transfers and changes of the voters, and checks newly applied records. */
  private onRaftChange(node: number, was: ControllerState, now: ControllerState): void {
    const before = was.raft;
    const after = now.raft;
    const isTransferring = hasTransfer(after);
    if (hasTransfer(before) !== isTransferring) this.records.onTransfer(node, isTransferring);
    if (before.configuration !== after.configuration) this.records.refresh();
    if (before.replica.machine !== after.replica.machine) {
      this.audits.onApply(node, before, after);
      if (before.replica.machine.status !== after.replica.machine.status) {
        this.records.onRecordsApplied(node);
        this.slow.check(node);
      }
    }
    if (before.replica.machine.status !== after.replica.machine.status || before.leader !== after.leader) {
      this.sync.onStep(node, now);
    }
  }

  /**
   * Checks a controller's timeouts and status updates after a step that has changed its status state.
   */
  private onStatusChange(
    node: number,
    was: ControllerState,
    now: ControllerState,
    input: Input<ClusterTypes> | null,
  ): void {
    const before = was.status;
    const after = now.status;
    // The statuses that a controller sees and lists depend only on these three fields.
    if (
      before.peers === after.peers &&
      before.leaderReport === after.leaderReport &&
      before.view === after.view
    )
      return;
    if (input?.kind === 'receive') {
      const { from, message } = input;
      if (message.kind === 'heartbeat') {
        this.threshold.checkAverage(node, from, after);
        // The clock of a successor that is not in the log yet cannot be compared with that of the peer.
        if (message.incarnation === after.peers[from]?.incarnation)
          this.updates.onUpdate(node, from, message.sentAt, message.view, after);
        // A heartbeat that repeats the leader's statuses can change only the status of its sender.
        if (
          hasSameStatuses(before.leaderReport, after.leaderReport) &&
          before.view === after.view &&
          isPeerUnchanged(before, after, from)
        )
          return;
      } else if (message.kind === 'sync-response') {
        this.updates.onUpdate(node, from, message.sentAt, message.view, after);
      }
    }
    const isPunctual = input?.kind === 'timer' && this.view.now > (this.delayedAt[node] ?? 0);
    this.threshold.checkTimeouts(node, before, after, isPunctual);
    if (before.view !== after.view) this.threshold.checkLeaderView(node, after);
    this.slow.check(node);
    this.sync.onStep(node, now);
  }
}

function hasTransfer({ role }: ControllerState['raft']): boolean {
  return role.kind === 'leader' && role.transfer !== null;
}

function isPeerUnchanged(
  before: ControllerState['status'],
  after: ControllerState['status'],
  from: number,
): boolean {
  return (
    before.peers[from]?.online === after.peers[from]?.online && before.peers.length === after.peers.length
  );
}
