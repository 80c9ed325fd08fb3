import { BEAT } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { hasSameStatuses } from '../../nodes/raft-cluster/state-parts.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../checker.ts';
import type { NodeState, StepInput } from '../cluster.ts';
import { always, declared, eventually } from '../declaration.ts';
import { AgreedRecords } from './agreed-records.ts';
import { StatusAudits } from './audit.ts';
import { NewestUpdate } from './newest-update.ts';
import { SlowNetwork } from './slow-network.ts';
import { ActiveSync } from './sync.ts';
import { DynamicThreshold } from './threshold.ts';

const STATUSES = declared({ tier: 'guarantee', subject: 'status-convergence' }, [
  eventually(
    'record-converges',
    "Within the limit of converges-in-3s and one commit round, while nothing changes and no message is lost or queued, the agreed record of each controller equals the leader's view on every member that can exchange messages with the leader. After earlier message loss, the bound also includes the time until Raft resends and the commit rounds that this takes.",
    ['S1.1', 'S1.4'],
  ),
  always(
    'dynamic-threshold',
    'A controller goes offline only when there has been no proof of life for the base timeout plus twice the moving average of the observed one-way delay, and a timer that nothing has delayed marks it offline no later. The average exceeds 300 ms only while a link stays slow.',
    ['S1.3'],
  ),
  always(
    'nobody-offline-when-slow',
    'In a network without loss and with delays of up to 1.5 s, once the averages have adapted, no controller sees, lists or records another as offline. A wrong record counts once a leader has had 10 s to correct it.',
    ['S1.3', 'S1.5'],
  ),
  always(
    'nobody-offline-when-calm',
    'With the documented delays, no loss, and settings under which no proof of life can become as old as the timeout, every running controller is seen and listed as online from 10 s after the last fault and its delayed effects.',
    ['S1.3', 'S1.5'],
  ),
  {
    id: 'newest-word',
    tier: 'lemma',
    sentence:
      'Of all status updates that have arrived from a leader, a controller uses the one that was sent last, regardless of the order of arrival.',
    requirements: ['S1.6'],
    kind: 'always',
  },
  always(
    'active-sync',
    'A controller that knows a leader, and whose view of another controller differs from the agreed record, requests a comparison from the leader at once.',
    ['S1.2'],
  ),
  always(
    'status-audit',
    'Every change of an agreed record has exactly one audit record, with the values before and after.',
    ['S1.4'],
  ),
  always(
    'audit-reasons',
    "A change of a record names what triggered the leader's check (its own observation, its election, a synchronisation request, the repair task) and how old the newest proof of life was then; its audit record names the same.",
    ['S1.4'],
  ),
]);

/** Finds out what a step has changed, and calls the checkers concerned. Most steps are heartbeats that change no status. */
class StatusSteps extends Checker {
  readonly stepsOf = ['raft', 'contact', 'status'];
  private readonly threshold = this.shared(DynamicThreshold);
  private readonly slow = this.shared(SlowNetwork);
  private readonly updates = this.shared(NewestUpdate);
  private readonly sync = this.shared(ActiveSync);

  onStep(node: number, before: NodeState | undefined, after: NodeState, input: StepInput): void {
    const [was, is] = [asController(before), asController(after)];
    if (is === undefined) return;
    this.sync.checkOverdue();
    if (was === undefined) return this.sync.compare(node, is);
    if (was === is) return;
    if (input?.kind === 'timer' && input.timer === BEAT) this.slow.checkPeriodically(node);
    const hasNewRecords = was.raft.replica.machine.status !== is.raft.replica.machine.status;
    if (hasNewRecords) this.slow.check(node);
    if (hasNewRecords || was.raft.leader !== is.raft.leader) this.sync.compare(node, is);
    if (was.status !== is.status) this.onStatusChange(node, was, is, input);
  }

  private onStatusChange(node: number, was: ControllerState, is: ControllerState, input: StepInput): void {
    const [before, after] = [was.status, is.status];
    const hasSameView = before.view === after.view;
    // The statuses that a controller sees and lists depend only on these three fields.
    if (hasSameView && before.peers === after.peers && before.leaderReport === after.leaderReport) return;
    if (input?.kind === 'receive' && input.message.kind === 'heartbeat') {
      const { from, message } = input;
      this.threshold.checkAverage(node, from, after);
      // The clock of a successor that is not in the log yet cannot be compared with that of the peer.
      if (message.incarnation === after.peers[from]?.incarnation)
        this.updates.check(node, from, message, after);
      // A heartbeat that repeats the leader's statuses can change only the status of its sender.
      const hasSamePeers =
        before.peers[from]?.online === after.peers[from]?.online &&
        before.peers.length === after.peers.length;
      if (hasSameView && hasSamePeers && hasSameStatuses(before.leaderReport, after.leaderReport)) return;
    } else if (input?.kind === 'receive' && input.message.kind === 'sync-response')
      this.updates.check(node, input.from, input.message, after);
    this.threshold.checkTimeouts(node, before, after, input?.kind === 'timer');
    if (!hasSameView) this.threshold.checkLeaderView(node, after);
    this.slow.check(node);
    this.sync.compare(node, is);
  }
}

/** The properties that support converges-in-3s (requirement S1). */
export const statuses = familyOf('statuses', STATUSES, StatusAudits, AgreedRecords, StatusSteps);
