import type { ClusterEvent, ControllerState } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { NodeState, Note } from '../../cluster.ts';
import { always, declared } from '../../declaration.ts';
import { memberOf, settledConfiguration } from '../../tracking/log-reading.ts';
import { ListedFields, isConnected, isNewMember, mayChangeReports } from './fields.ts';

const OPERATORS_VIEW = declared({ tier: 'guarantee', subject: 'reporting' }, [
  {
    id: 'peer-events',
    subject: 'status-convergence',
    sentence:
      'After every step, the peers that a controller has reported as connected are exactly those that it is connected with; a node that connects with the leader and is not a member a minute later is reported once as peer.not_member, and no other node is.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'leader-events',
    subject: 'leaderless-warning',
    sentence:
      'After every step, a controller has reported with state.has_leader or state.is_leaderless whether it follows a leader, also at its start, and named that leader.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  always(
    'events-are-changes',
    'The events for a connected and a disconnected peer alternate, and so do the events for having and not having a leader.',
    ['S0.6'],
  ),
  always(
    'mode-events',
    'The events state.ro and state.rw alternate, and the cluster is reported as read-only exactly when a controller is connected to one with a different version.',
    ['S0.6'],
  ),
  always(
    'listed-fields',
    "Each line of the member list correctly shows a controller's address (once it is known), its version (or <not connected>), its number of Raft connections, and whether it is the leader, is connected, is a preferred leader (once it has announced that), and is the controller that produced the list. The controller list agrees with it, and shows the local and the replicated status.",
    ['S0.3', 'S0.6'],
  ),
]);

/** The time for which a node may be connected to the leader before it is reported as a non-member, as in OpenZiti. */
const GRACE: Micros = 60_000_000;

/** The events that one controller has reported since its start, and those that it must still report. Times are local. */
class Reported {
  /** By node that is reported as connected: the time of that event. */
  readonly connected = new Map<number, Micros>();
  /** The leader that the last leader event named, or -1. It is null before the first. */
  leader: number | null = null;
  readOnly = false;
  /** By node: since when it has been connected to this leader without being a member, until that is reported. */
  readonly nonMembers = new Map<number, Micros>();
  /** By node: whether it was really connected in the previous step. */
  readonly wasConnected: boolean[] = [];
  /** The times at which the step before the last one, and the last one, were completed. */
  earlier: Micros = -1;
  latest: Micros = -1;
  /** Whether something may have been reported that has not been checked yet. */
  needsCheck = false;
}

/**
 * Checks peer-events, leader-events, events-are-changes and mode-events, as declared above: a controller's events about
 * its peers, its leader and its mode alternate, and agree with its state after every step. Events that a crash
 * prevents are exempt, and a controller that is removed or has no configuration reports no non-member. The monitor sees
 * a step's new state before its events, so it checks them at the next step. {@link ListedFields} checks listed-fields.
 */
class StateEvents extends Checker {
  readonly stepsOf = ['raft', 'peers', 'rumours', 'view'];
  private readonly fields = this.shared(ListedFields);
  private readonly reported = new Map<number, Reported>();

  onStop(node: number): void {
    this.reported.delete(node);
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asController(before), asController(after)];
    if (is === undefined) return;
    const reported = this.of(node);
    if (was !== undefined) {
      this.checkLastStep(node, reported, was);
      [reported.earlier, reported.latest] = [reported.latest, this.view.localClock(node)];
      if (!mayChangeReports(was, is)) return;
    }
    reported.needsCheck = true;
    this.findNonMembers(node, reported, is);
    this.fields.checkMembers(node, is);
  }

  onNote(node: number, note: Note): void {
    const state = note.kind === 'cluster-event' ? asController(this.view.state(node)) : undefined;
    if (note.kind !== 'cluster-event' || state === undefined) return;
    const [{ event }, reported] = [note, this.of(node)];
    const type = event.eventType;
    // Check every event, even if the step gave no reason for one.
    reported.needsCheck = true;
    if (type.startsWith('peer.'))
      for (const { id } of event.peers ?? []) this.checkPeerEvent(node, id, event, state);
    else if (type === 'state.has_leader' || type === 'state.is_leaderless')
      this.checkLeaderEvent(node, event, state);
    else if (type === 'state.ro' || type === 'state.rw') {
      if (reported.readOnly === (type === 'state.ro')) this.fail('mode-events', node, 'the other mode', type);
      reported.readOnly = type === 'state.ro';
    }
  }

  onEnd(): void {
    for (const [node, reported] of this.reported) {
      const state = asController(this.view.state(node));
      if (state !== undefined) this.checkLastStep(node, reported, state);
    }
  }

  private checkPeerEvent(
    node: number,
    id: number,
    { eventType, at }: ClusterEvent,
    state: ControllerState,
  ): void {
    const { connected, nonMembers } = this.of(node);
    const seen = `${eventType} ${this.name(id)}`;
    if (eventType === 'peer.not_member') {
      this.report.exercise('peer-events');
      const isDue = nonMembers.delete(id) && at - (connected.get(id) ?? at) >= GRACE;
      if (!isDue) this.fail('peer-events', node, 'no such event', seen);
      return;
    }
    const connects = eventType === 'peer.connected';
    this.checkChange(node, connected.has(id) !== connects, 'reports a peer state that has not changed', seen);
    if (connects) connected.set(id, at);
    else connected.delete(id);
    // A node is not disconnected just because it has become a member.
    if (!connects && isNewMember(state, id, at)) this.fail('peer-events', node, 'no such event', seen);
  }

  private checkLeaderEvent(
    node: number,
    { eventType, leader }: ClusterEvent,
    { raft }: ControllerState,
  ): void {
    const [reported, named, hasLeader] = [this.of(node), leader ?? -1, eventType === 'state.has_leader'];
    const isRepeated = reported.leader !== null && reported.leader >= 0 === hasLeader;
    const deed = 'reports a leader state that has not changed, or that contradicts the leader that it names';
    this.checkChange(node, !isRepeated && hasLeader === named >= 0, deed, eventType);
    reported.leader = named;
    const expected = this.formatLeader(raft.leader);
    if (named !== raft.leader) this.fail('leader-events', node, expected, this.formatLeader(named));
    else if (hasLeader !== named >= 0) this.fail('leader-events', node, expected, eventType);
  }

  private checkChange(node: number, isChange: boolean, deed: string, seen: string): void {
    this.report.exercise('events-are-changes');
    if (!isChange) this.blame('events-are-changes', node, deed, { expected: 'a change', seen });
  }

  /** Checks what a controller has reported, after all events of its last step. */
  private checkLastStep(node: number, reported: Reported, state: ControllerState): void {
    if (reported.needsCheck) this.checkState(node, reported, state);
    reported.needsCheck = false;
    // The grace must have ended before the previous step completed, so that the last step certainly began after it.
    for (const [id, since] of reported.nonMembers)
      if (since + GRACE <= reported.earlier && reported.nonMembers.delete(id))
        this.fail('peer-events', node, `peer.not_member ${this.name(id)}`, 'no such event');
  }

  private checkState(node: number, { connected, readOnly, leader }: Reported, state: ControllerState): void {
    for (const property of ['peer-events', 'leader-events', 'mode-events']) this.report.exercise(property);
    let isMixed = false;
    for (let id = 0; id < this.view.nodeCount; id += 1) {
      const is = isConnected(state, id);
      isMixed ||= is && this.fields.settings[id]?.version !== state.fixed.settings.version;
      const format = (value: boolean): string => `${this.name(id)} ${value ? '' : 'dis'}connected`;
      if (is !== connected.has(id)) this.fail('peer-events', node, format(is), format(!is));
    }
    const formatMode = (value: boolean): string => (value ? 'state.ro' : 'state.rw');
    if (readOnly !== isMixed) this.fail('mode-events', node, formatMode(isMixed), formatMode(readOnly));
    if (leader === null || leader >= 0 !== state.raft.leader >= 0)
      this.fail('leader-events', node, this.formatLeader(state.raft.leader), this.formatLeader(leader));
  }

  private findNonMembers(node: number, { nonMembers, wasConnected }: Reported, state: ControllerState): void {
    const configuration = settledConfiguration(state);
    // A controller without a configuration cannot know that another node is not a member.
    const knowsMembers = configuration.members.length > 0 && !state.raft.durable.removed;
    for (let id = 0; id < this.view.nodeCount; id += 1) {
      const is = isConnected(state, id);
      if (!is || !knowsMembers || memberOf(configuration, id) !== undefined) nonMembers.delete(id);
      else if (wasConnected[id] !== true && state.raft.role.kind === 'leader')
        nonMembers.set(id, this.view.localClock(node));
      wasConnected[id] = is;
    }
  }

  private of(node: number): Reported {
    return this.reported.getOrInsertComputed(node, () => new Reported());
  }

  private formatLeader(leader: number | null): string {
    return leader === null ? 'no such event' : leader < 0 ? 'no leader' : `${this.name(leader)} as leader`;
  }

  private fail(property: string, node: number, expected: string, seen: string): void {
    this.blame(property, node, 'has reported something other than the actual state', { expected, seen });
  }
}

/** The properties that ensure that the events and lists for operators are correct (requirement S0.6). */
export const operatorsView = familyOf('operators-view', OPERATORS_VIEW, StateEvents);
