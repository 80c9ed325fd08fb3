import type { ClusterEvent, ControllerState } from '../../../../core/controller/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../../cluster.ts';
import { MemberListCheck, isConnected, isNewMember, mayChangeReports } from './fields.ts';
import { settledConfiguration } from '../../tracking/log-reading.ts';
import { declared } from '../../declaration.ts';

/** The properties that {@link operatorsView} checks. */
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
  {
    id: 'mode-events',
    sentence:
      'The events state.ro and state.rw alternate, and the cluster is reported as read-only exactly when a controller is connected to one with a different version.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'listed-fields',
    sentence:
      "Each line of the member list correctly shows a controller's address (once it is known), its version (or <not connected>), its number of Raft connections, and whether it is the leader, is connected, is a preferred leader (once it has announced that), and is the controller that produced the list. The controller list agrees with it, and shows the local and the replicated status.",
    requirements: ['S0.3', 'S0.6'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];

/**
 * Returns the family of properties that ensure that the events and lists for operators are correct
 * (requirement S0.6).
 */
export function operatorsView(): ClusterFamily {
  return {
    name: 'operators-view',
    properties: OPERATORS_VIEW,
    monitor: (view, report) => new OperatorsViewMonitor(view, report),
  };
}

/**
 * Compares the cluster events that each controller reports with its state. The monitor sees a step's new
 * state before its events, so it checks them at the controller's next step.
 */
class OperatorsViewMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft', 'peers', 'rumours', 'view'];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly fields: MemberListCheck;
  /** By node: the events that it has reported since its start. */
  private readonly reported: (ReportedEvents | undefined)[] = [];
  /** By node: whether it may have reported something that has not been checked yet. */
  private readonly needsCheck: boolean[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.fields = new MemberListCheck(view);
  }

  onStop(node: number): void {
    // Events that a crash has prevented are no longer expected.
    this.reported[node] = undefined;
    this.needsCheck[node] = false;
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    if (was === undefined) {
      this.reported[node] = new ReportedEvents();
      this.fields.onStart(node, now);
    } else {
      if (this.needsCheck[node] === true) this.checkEvents(node, was);
      this.needsCheck[node] = false;
      this.checkOverdue(node);
      this.reported[node]?.onStep(this.view.localClock(node));
      if (!mayChangeReports(was, now)) return;
    }
    this.needsCheck[node] = true;
    this.reported[node]?.updateNonMembers(now, this.view.nodeCount, this.view.localClock(node));
    this.checkList(node, now);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'cluster-event') return;
    const reported = this.reported[node];
    if (reported !== undefined) this.onEvent(node, reported, note.event);
    // Check every event, even if the step gave no reason for one.
    this.needsCheck[node] = true;
  }

  onRespond(node: number, _id: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'controllers') return;
    const state = asController(this.view.state(node));
    if (state === undefined) return;
    this.report.exercise('listed-fields');
    const wrong = this.fields.findWrongController(state, body.controllers);
    if (wrong !== undefined) this.violate('listed-fields', node, wrong.expected, wrong.seen, 'lists');
  }

  onEnd(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asController(this.view.state(node));
      if (state !== undefined && this.needsCheck[node] === true) this.checkEvents(node, state);
      this.checkOverdue(node);
    }
  }

  private onEvent(node: number, reported: ReportedEvents, event: ClusterEvent): void {
    const { eventType, peers, leader } = event;
    switch (eventType) {
      case 'peer.connected':
      case 'peer.disconnected':
        for (const { id } of peers ?? []) {
          reported.connected[id] = eventType === 'peer.connected' ? event.at : undefined;
          if (eventType === 'peer.disconnected') this.checkDisconnect(node, id, event);
        }
        return;
      case 'peer.not_member':
        for (const { id } of peers ?? []) this.checkNonMemberEvent(node, reported, id, event);
        return;
      case 'state.has_leader':
      case 'state.is_leaderless':
        reported.hasLeader = eventType === 'state.has_leader';
        reported.leader = leader ?? -1;
        this.checkNamedLeader(node, reported);
        return;
      case 'state.ro':
      case 'state.rw': {
        const isReadOnly = eventType === 'state.ro';
        if (reported.readOnly === isReadOnly) this.violate('mode-events', node, 'the other mode', eventType);
        reported.readOnly = isReadOnly;
        return;
      }
      case 'members.changed':
      case 'leadership.gained':
      case 'leadership.lost':
        return;
    }
  }

  /** Checks that a node is not reported as disconnected just because it has become a member. */
  private checkDisconnect(node: number, id: number, { at }: ClusterEvent): void {
    const state = asController(this.view.state(node));
    if (state === undefined || !isNewMember(state, id, at)) return;
    this.violate('peer-events', node, 'no such event', `peer.disconnected ${this.view.name(id)}`);
  }

  private checkNonMemberEvent(node: number, reported: ReportedEvents, id: number, event: ClusterEvent): void {
    this.report.exercise('peer-events');
    if (reported.isDue(id, event)) return;
    this.violate('peer-events', node, 'no such event', `peer.not_member ${this.view.name(id)}`);
  }

  /** Checks that a leader event names the leader that the controller knows. */
  private checkNamedLeader(node: number, { leader }: ReportedEvents): void {
    const follows = asController(this.view.state(node))?.raft.leader ?? -1;
    if (leader !== follows)
      this.violate('leader-events', node, this.formatLeader(follows), this.formatLeader(leader));
  }

  private formatLeader(leader: number): string {
    return leader < 0 ? 'no leader' : `${this.view.name(leader)} as leader`;
  }

  /** Checks that a non-member has been reported a minute after it connected. */
  private checkOverdue(node: number): void {
    const reported = this.reported[node];
    const nonMember = reported?.findOverdue();
    if (reported === undefined || nonMember === undefined) return;
    reported.nonMembers.delete(nonMember);
    this.violate('peer-events', node, `peer.not_member ${this.view.name(nonMember)}`, 'no such event');
  }

  /**
   * Compares a controller's reported connections, mode and leader with its state, after all events of a step.
   */
  private checkEvents(node: number, state: ControllerState): void {
    const reported = this.reported[node];
    if (reported === undefined) return;
    const { view } = this;
    this.report.exercise('peer-events');
    this.report.exercise('leader-events');
    this.report.exercise('mode-events');
    const version = state.fixed.settings.version;
    let isMixed = false;
    for (let id = 0; id < view.nodeCount; id += 1) {
      const is = isConnected(state, id);
      if (is && this.fields.versionOf(id) !== version) isMixed = true;
      if (is === (reported.connected[id] !== undefined)) continue;
      const formatConnection = (connected: boolean): string =>
        `${view.name(id)} ${connected ? '' : 'dis'}connected`;
      this.violate('peer-events', node, formatConnection(is), formatConnection(!is));
    }
    if (reported.readOnly !== isMixed) {
      this.violate('mode-events', node, isMixed ? 'state.ro' : 'state.rw', isMixed ? 'state.rw' : 'state.ro');
    }
    const hasLeader = state.raft.leader >= 0;
    if (reported.hasLeader === hasLeader) return;
    const seen = reported.hasLeader === null ? 'no such event' : this.formatLeader(reported.leader);
    this.violate('leader-events', node, this.formatLeader(state.raft.leader), seen);
  }

  private checkList(node: number, state: ControllerState): void {
    const wrong = this.fields.findWrongField(state);
    if (wrong !== null) this.report.exercise('listed-fields');
    if (wrong !== null && wrong !== undefined) {
      this.violate('listed-fields', node, wrong.expected, wrong.seen, 'lists');
    }
  }

  private violate(
    property: string,
    node: number,
    expected: string,
    seen: string,
    verb = 'has reported',
  ): void {
    const message = `${this.view.name(node)} ${verb} something other than the actual state.`;
    this.report.violate(property, { node, message, expected, seen });
  }
}

/**
 * The time for which a node may be connected to the leader before it is reported as a non-member. OpenZiti
 * uses one minute.
 */
const GRACE = 60_000_000;

/** The events that one controller has reported since its start, and those that it must still report. */
class ReportedEvents {
  /**
   * By node: the local time at which it was reported as connected, or undefined while it is reported as
   * disconnected.
   */
  readonly connected: (number | undefined)[] = [];
  /** Whether the last leader event was `state.has_leader`, or null before the first. */
  hasLeader: boolean | null = null;
  /** The leader that the last leader event named, or -1. */
  leader = -1;
  readOnly = false;
  /**
   * By node: the local time since which it has been connected to this leader without being a member. The
   * entry is deleted when the node is reported, and returns only with a new connection.
   */
  readonly nonMembers = new Map<number, number>();
  /** By node: whether it was connected in the previous step. */
  private readonly before: boolean[] = [];
  /** The local time of the controller's step before the last one. `latest` is that of its last step. */
  private earlier = -1;
  private latest = -1;

  /** Records the local time at which a step of the controller has completed. */
  onStep(now: number): void {
    this.earlier = this.latest;
    this.latest = now;
  }

  /** Updates the connected non-members after a step that may have changed them. */
  updateNonMembers(state: ControllerState, nodeCount: number, now: number): void {
    const { raft } = state;
    const { members } = settledConfiguration(state);
    // A controller without a configuration cannot know that another node is not a member.
    const knowsMembers = members.length > 0 && !raft.durable.removed;
    for (let id = 0; id < nodeCount; id += 1) {
      const is = isConnected(state, id);
      const isNonMember = is && knowsMembers && !members.some((member) => member.id === id);
      if (!isNonMember) this.nonMembers.delete(id);
      else if (this.before[id] !== true && raft.role.kind === 'leader') this.nonMembers.set(id, now);
      this.before[id] = is;
    }
  }

  /**
   * Returns whether a `peer.not_member` event is justified: the node has been connected to this leader for a
   * minute without being a member. It also marks the node as reported.
   */
  isDue(id: number, { at }: ClusterEvent): boolean {
    return this.nonMembers.delete(id) && at - (this.connected[id] ?? at) >= GRACE;
  }

  /**
   * Returns a connected non-member that should have been reported with `peer.not_member`, or undefined. Its
   * minute of grace must have ended before the previous step completed, so that the last step certainly began
   * after it.
   */
  findOverdue(): number | undefined {
    if (this.nonMembers.size === 0) return undefined;
    for (const [id, since] of this.nonMembers) if (since + GRACE <= this.earlier) return id;
    return undefined;
  }
}
