/*
 * Status convergence.
 *
 * RULE (converges-in-3s)
 * For every ordered pair of members, an observer A and a subject B: once the inputs of B's true status have been
 * constant for 3 s, A's list of controllers shows that status, and keeps showing it until an input changes.
 *
 * The true status depends on A's reference node. That is the leader, if one holds a lease and A can exchange
 * messages with it in both directions; otherwise it is A itself. B is online if it is up, is not paused, and can
 * exchange messages with the reference in both directions. A node that has lost its disk is a different member,
 * so the old member is offline.
 *
 * The 3 s restart whenever an input changes, even if the true status stays the same. The inputs are: which node
 * is the reference; the condition of A, B and the reference, and of the reference's links to A and B; the link
 * between A and a leader that it cannot reach; a restart of A; and the incarnations of A and B. On links that
 * preserve order, the 3 s start only when no message that a fault has delayed holds up the link any more.
 *
 * EXEMPTIONS
 * 1. The whole run is exempt unless it has the conditions for which the 3 s are documented: latency of at most
 *    200 ms, no message loss, no bandwidth limit, saves of at most 10 ms, a base timeout of 2 s with dynamic
 *    adjustment, and a state sync interval of 5 s. Otherwise, detecting a failure can take longer. With up to
 *    5 % loss, lists-are-right requires instead that 99.9 % of the listed statuses are correct.
 * A single pair is exempt while:
 * 2. A is down or paused, because it cannot update its list.
 * 3. A, B or the leader has a slow disk or a clock beyond the drift bound, or the link from A to the leader or
 *    from the reference to B is degraded but not cut (clogged, more than 5 % loss, or slower than the profile).
 *    Heartbeats may or may not arrive in time then, so both statuses are acceptable.
 * 4. The membership of A or B is not settled: one of them is not in the configuration that A knows to be
 *    committed, or knows that it was removed; A's log already has a new incarnation of B; or the leader that is
 *    A's reference has removed B. A's list need not show such a member.
 * 5. The node that A depends on (the leader if it is the reference, otherwise B) does not have A in its
 *    configuration, because a controller sends no heartbeats to non-members.
 * 6. Earlier slow messages have raised a relevant average delay above the profile's maximum latency: that of A
 *    for B, of the reference for B, or of A for the reference or for the leader whose status update it uses. The
 *    timeout grows with the average by design (dynamic-threshold), and can then exceed the bound. The measure
 *    `statusPromised` is the share of deadlines to which this exemption did not apply.
 *
 * ALGORITHM
 * truth.ts recomputes the true status of each pair from the simulator's state whenever the conditions, a lease
 * or a configuration change, and applies exemptions 2 to 5. convergence.ts keeps one record per pair, and applies
 * exemption 6. A list changes only in a step of its controller, so it is compared with the true status after each
 * such step and at each deadline. A difference at or after the deadline is a violation. This file applies
 * exemption 1, and routes the simulator's events to those two and to the checkers of the supporting properties.
 */

import { BEAT } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import type { Fault, Input } from '../../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../../raft-cluster/system.ts';
import { asController } from '../../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../../raft-cluster/types.ts';
import { WORKING_LOSS } from '../../bounds.ts';
import type {
  ClusterContext,
  ClusterFamily,
  ClusterMonitor,
  Payload,
  Reporter,
  View,
} from '../../cluster.ts';
import { Connectivity } from '../../tracking/connectivity.ts';
import { StatusAudits } from './audit.ts';
import { Convergence } from './convergence.ts';
import { undocumentedConditions, undocumentedSettings } from './exemptions.ts';
import { NewestUpdate } from './newest-update.ts';
import { OneWayLeader } from './one-way-leader.ts';
import { StatusProposals } from './proposals.ts';
import { SlowNetwork } from './slow-network.ts';
import { ActiveSync } from './sync.ts';
import { DynamicThreshold } from './threshold.ts';
import { StatusTruth } from './truth.ts';
import { declared } from '../../declaration.ts';

/** The properties that {@link statusConvergence} checks. */
const STATUS_CONVERGENCE = declared({ tier: 'guarantee', subject: 'status-convergence' }, [
  {
    id: 'converges-in-3s',
    tier: 'documented',
    sentence:
      "When everything that determines whether one controller is online for another has been constant for 3 s, the other's list shows the correct status. A case is exempt while unusually slow messages still inflate an average delay on which the timeout depends.",
    requirements: ['C4', 'S1.5', 'S1.6', 'S1.7'],
    kind: 'eventually',
    bounds: { checkedConvergenceMs: 3_000 },
    measureDescriptions: {
      checkedConvergenceMs: 'Time from a status change until a controller lists it',
      statusConvergenceMs:
        'Also counts changes under settings or delays for which no limit is promised. The limit applies to checkedConvergenceMs.',
    },
  },
  {
    id: 'lists-are-right',
    sentence:
      'With the documented settings and delays, and at most 5 % of the messages lost, at least 99.9 % of the statuses in all lists are correct, among those whose causes have been constant for 3 s.',
    requirements: ['S1.6'],
    kind: 'always',
  },
  {
    id: 'record-converges',
    sentence:
      "Within 3 s and one commit round, while nothing changes, the agreed record of each controller equals the leader's view on every member that can exchange messages with the leader. After earlier message loss, the bound also includes the time until Raft resends and the commit rounds that this takes. If unusually slow messages have raised the leader's timeout, the bound starts when that expires.",
    requirements: ['S1.1', 'S1.4'],
    kind: 'eventually',
  },
  {
    id: 'dynamic-threshold',
    tier: 'conformance',
    ruleFile: 'scenarios/properties/guarantees/status-convergence/threshold.ts',
    sentence:
      'A controller goes offline exactly when there has been no proof of life for the base timeout plus twice the moving average of the observed one-way delay.',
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
    tier: 'conformance',
    ruleFile: 'scenarios/properties/guarantees/status-convergence/newest-update.ts',
    sentence:
      'Of all status updates that have arrived from a leader, a controller uses the one that was sent last, regardless of the order of arrival.',
    requirements: ['S1.6'],
    kind: 'always',
  },
  {
    id: 'heard-leader-counts',
    tier: 'conformance',
    ruleFile: 'scenarios/properties/guarantees/status-convergence/one-way-leader.ts',
    sentence:
      "A controller that receives a leader's updates, but is offline in the leader's view, lists itself as online and the others as it sees them.",
    requirements: ['S1.5', 'S1.6'],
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
    tier: 'conformance',
    ruleFile: 'scenarios/properties/guarantees/status-convergence/proposals.ts',
    sentence:
      "A change of a record names what triggered the leader's check (its own observation, its election, a synchronisation request, the repair task) and how old the newest proof of life was then; its audit record names the same.",
    requirements: ['S1.4'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];

/** Returns the family of properties that ensure correct and timely lists of controllers (requirement S1). */
export function statusConvergence(
  context: ClusterContext,
  controller: ControllerLayerSettings,
): ClusterFamily {
  return {
    name: 'status-convergence',
    properties: STATUS_CONVERGENCE,
    monitor: (view, report) => new StatusConvergenceMonitor(context, controller, view, report),
  };
}

/**
 * Returns whether the base timeout, the dynamic adjustment and the state sync interval have their documented
 * values (requirement S1.7).
 */
export function hasDocumentedSettings(controller: ControllerLayerSettings): boolean {
  return undocumentedSettings(controller).length === 0;
}

/**
 * Keeps the true statuses up to date, and routes the simulator's events to the checkers of the status
 * properties.
 *
 * A checker gets only the events that pass the filters (see `Monitor` in sim/property/property.ts) and are
 * forwarded here. `convergence` and `slow` read `truth`, so a hook refreshes it before their checks. For that
 * reason, `onStep` handles a change of Raft's state before one of the statuses.
 */
class StatusConvergenceMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft', 'contact', 'status'];
  readonly sendsOf = ['sync-request'];
  readonly deliversOf = ['heartbeat'];
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly truth: StatusTruth;
  private readonly convergence: Convergence;
  private readonly threshold: DynamicThreshold;
  private readonly slow: SlowNetwork;
  private readonly updates: NewestUpdate;
  private readonly sync: ActiveSync;
  private readonly audits: StatusAudits;
  private readonly proposals: StatusProposals;
  private readonly oneWayLeader: OneWayLeader;
  /**
   * By node: the last true time at which a save or a change of the conditions may have delayed its timers.
   */
  private readonly delayedAt: number[] = [];

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.parts = [Connectivity.of(context, view)];
    this.truth = new StatusTruth(context, view, report);
    const exemptions = [...undocumentedSettings(controller), ...undocumentedConditions(context, 0)];
    if (exemptions.length > 0) report.exempt?.('converges-in-3s', exemptions.join(', '));
    const isAccuracyChecked =
      hasDocumentedSettings(controller) && undocumentedConditions(context, WORKING_LOSS).length === 0;
    this.convergence = new Convergence(
      context,
      view,
      report,
      this.truth,
      exemptions.length === 0,
      isAccuracyChecked,
    );
    this.threshold = new DynamicThreshold(controller.heartbeat, view, report);
    this.slow = new SlowNetwork(context, controller, view, report, this.truth);
    this.updates = new NewestUpdate(view, report);
    this.sync = new ActiveSync(view, report);
    this.audits = new StatusAudits(view, report);
    this.proposals = new StatusProposals(view, report);
    this.oneWayLeader = new OneWayLeader(view, report);
    for (let node = 0; node < view.nodeCount; node += 1) this.delayedAt.push(0);
  }

  onStart(node: number): void {
    this.threshold.onStart(node);
    this.slow.updateWarmPairs(this.threshold.warmPairs);
    this.updates.reset(node);
    this.sync.reset(node);
  }

  onStop(node: number): void {
    this.convergence.onTransfer(node, false);
    this.sync.reset(node);
    const saved = this.truth.onSaveEnd(node);
    if (this.truth.updateLease(node) || saved) this.refresh();
  }

  onFault(fault: Fault, ended: boolean): void {
    this.truth.onFault(fault, ended);
    // A resumed node first releases the step that the pause delayed, before the change of conditions is reported.
    if (ended) this.delayedAt.fill(this.view.now);
  }

  onConditions(): void {
    // A node that was paused until now processes the inputs that it has missed.
    this.delayedAt.fill(this.view.now);
    this.slow.refresh();
    // A change of a clock's rate moves the true time at which a lease ends.
    for (let node = 0; node < this.view.nodeCount; node += 1) this.truth.updateLease(node);
    this.refresh();
    this.convergence.flushMeasures();
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    this.sync.checkOverdue();
    if (was === undefined) {
      this.onFirstStep(node, now);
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
    if (this.truth.onSaveEnd(node)) this.refresh();
  }

  onSend(from: number, to: number, payload: Payload): void {
    this.sync.onSend(from, to, payload);
  }

  onWake(): void {
    if (this.truth.wake()) this.refresh();
    this.convergence.wake();
  }

  onEnd(): void {
    this.convergence.end();
  }

  private onFirstStep(node: number, now: ControllerState): void {
    this.sync.onStep(node, now);
    this.truth.updateLease(node);
    this.refresh();
  }

  /**
   * Refreshes the true statuses if a lease, the membership or an incarnation has changed, and checks newly
   * applied records.
   */
  private onRaftChange(node: number, was: ControllerState, now: ControllerState): void {
    const before = was.raft;
    const after = now.raft;
    const hasLogChanged = before.configuration !== after.configuration || before.commit !== after.commit;
    const isTransferring = hasTransfer(after);
    if (hasTransfer(before) !== isTransferring) this.convergence.onTransfer(node, isTransferring);
    if (before.role !== after.role && this.truth.onRoleChange(node)) {
      this.refresh();
    } else if (hasLogChanged && before.configuration.members !== after.configuration.members) {
      this.refresh();
    } else if (before.durable.incarnation !== after.durable.incarnation) {
      // The node has been bound, so it is now the member that the others already list.
      this.refresh();
    } else if (
      hasLogChanged &&
      after.configuration.index > before.commit &&
      after.configuration.index <= after.commit
    ) {
      this.refresh();
    }
    if (before.replica.machine !== after.replica.machine) {
      this.audits.onApply(node, before, after);
      if (before.replica.machine.status !== after.replica.machine.status) {
        this.convergence.onRecordsApplied(node);
        this.slow.check(node);
      }
    }
    if (before.replica.machine.status !== after.replica.machine.status || before.leader !== after.leader) {
      this.sync.onStep(node, now);
    }
  }

  /**
   * Checks a controller's timeouts, status updates and list after a step that has changed its status state.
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
        this.updates.onUpdate(node, from, message.sentAt, message.view, after);
        // A heartbeat without a leader's status update can change only the status of its sender.
        if (
          before.leaderReport === after.leaderReport &&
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
    this.oneWayLeader.check(node, after);
    this.sync.onStep(node, now);
    for (let about = 0; about < this.view.nodeCount; about += 1) {
      if (this.view.isMember(about)) this.convergence.check(node, about);
    }
  }

  /** Use this instead of `truth.refresh()`, which reports a change only once: `convergence` must get it. */
  private refresh(): void {
    if (this.truth.refresh()) this.convergence.onTruthChange();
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
