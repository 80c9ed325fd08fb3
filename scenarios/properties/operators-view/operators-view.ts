import type { ClusterEvent, ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { TrueFields, isConnected, isNewMember, mayTell } from './fields.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import { settledConfiguration } from '../log-reading.ts';

/** What {@link operatorsView} checks. */
const OPERATORS_VIEW: readonly PropertyInfo[] = [
  {
    id: 'peer-events',
    sentence:
      'After every step, the peers that a controller has reported as connected are exactly those that it is connected with; a node that connects with the leader and is not a member a minute later is reported once as peer.not_member, and no other node is.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'leader-events',
    sentence:
      'After every step, a controller has reported with state.has_leader or state.is_leaderless whether it follows a leader, also at its start, and named that leader.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'mode-events',
    sentence:
      'state.ro and state.rw are reported alternately, and the cluster is read-only exactly where a controller is connected with one of another version.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'listed-fields',
    sentence:
      "Each line of the member list shows the controller's address once it is known, whether it is the leader, whether it is connected, its version, or <not connected>, whether it is preferred, once it has said so, whether it is the controller that was asked, and how many Raft connections lead to it.",
    requirements: ['S0.3', 'S0.6'],
    kind: 'always',
  },
];

type State = ClusterTypes['State'];

/** Whether the events and lists for operators are true (S0.6). */
export function operatorsView(): ClusterFamily {
  return {
    name: 'operators-view',
    properties: OPERATORS_VIEW,
    monitor: (view, report) => new OperatorsView(view, report),
  };
}

/** A controller's events follow its step: what it has told is compared with what was so when its next one comes. */
class OperatorsView implements ClusterMonitor {
  readonly stepsOf = ['raft', 'peers', 'rumours', 'view'];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly fields: TrueFields;
  /** By node. */
  private readonly told: (ReportedEvents | undefined)[] = [];
  /** By node: something may have been told, which has not been looked at. */
  private readonly fresh: boolean[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.fields = new TrueFields(view);
  }

  onStop(node: number): void {
    // What a crash has cut off is not owed any more.
    this.told[node] = undefined;
    this.fresh[node] = false;
  }

  onStep(node: number, before: State | undefined, after: State): void {
    const now = asController(after);
    if (now === undefined) return;
    const was = asController(before);
    if (was === undefined) {
      this.told[node] = new ReportedEvents();
      this.fields.started(node, now);
    } else {
      if (this.fresh[node] === true) this.look(node, was);
      this.fresh[node] = false;
      this.overdue(node);
      this.told[node]?.stepped(this.view.localClock(node));
      if (!mayTell(was, now)) return;
    }
    this.fresh[node] = true;
    this.told[node]?.moved(now, this.view.nodeCount, this.view.localClock(node));
    this.lookAtList(node, now);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'cluster-event') return;
    const told = this.told[node];
    if (told !== undefined) this.heard(node, told, note.event);
    // Whatever is told is looked at, whether there was a reason for it or not.
    this.fresh[node] = true;
  }

  onEnd(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asController(this.view.state(node));
      if (state !== undefined && this.fresh[node] === true) this.look(node, state);
      this.overdue(node);
    }
  }

  private heard(node: number, told: ReportedEvents, event: ClusterEvent): void {
    const { eventType, peers, leader } = event;
    switch (eventType) {
      case 'peer.connected':
      case 'peer.disconnected':
        for (const { id } of peers ?? []) {
          told.connected[id] = eventType === 'peer.connected' ? event.at : undefined;
          if (eventType === 'peer.disconnected') this.left(node, id, event);
        }
        return;
      case 'peer.not_member':
        for (const { id } of peers ?? []) this.strange(node, told, id, event);
        return;
      case 'state.has_leader':
      case 'state.is_leaderless':
        told.hasLeader = eventType === 'state.has_leader';
        told.leader = leader ?? -1;
        this.names(node, told);
        return;
      case 'state.ro':
      case 'state.rw': {
        const isReadOnly = eventType === 'state.ro';
        if (told.readOnly === isReadOnly) this.wrong('mode-events', node, 'the other mode', eventType);
        told.readOnly = isReadOnly;
        return;
      }
      case 'members.changed':
      case 'leadership.gained':
      case 'leadership.lost':
        return;
    }
  }

  /** To become a member is no reason for being reported as disconnected. */
  private left(node: number, id: number, { at }: ClusterEvent): void {
    const state = asController(this.view.state(node));
    if (state === undefined || !isNewMember(state, id, at)) return;
    this.wrong('peer-events', node, 'no such event', `peer.disconnected ${this.view.name(id)}`);
  }

  private strange(node: number, told: ReportedEvents, id: number, event: ClusterEvent): void {
    this.report.exercise('peer-events');
    if (told.isDue(id, event)) return;
    this.wrong('peer-events', node, 'no such event', `peer.not_member ${this.view.name(id)}`);
  }

  /** The report of a leader names the one that the controller follows. */
  private names(node: number, { leader }: ReportedEvents): void {
    const follows = asController(this.view.state(node))?.raft.leader ?? -1;
    if (leader !== follows)
      this.wrong('leader-events', node, this.leaderWord(follows), this.leaderWord(leader));
  }

  private leaderWord(leader: number): string {
    return leader < 0 ? 'no leader' : `${this.view.name(leader)} as leader`;
  }

  /** A minute after it connected, a node that is no member is reported. */
  private overdue(node: number): void {
    const told = this.told[node];
    const stranger = told?.overdue();
    if (told === undefined || stranger === undefined) return;
    told.strangers.delete(stranger);
    this.wrong('peer-events', node, `peer.not_member ${this.view.name(stranger)}`, 'no such event');
  }

  /** All events of a step are reported. */
  private look(node: number, state: ControllerState): void {
    const told = this.told[node];
    if (told === undefined) return;
    const { view } = this;
    this.report.exercise('peer-events');
    this.report.exercise('leader-events');
    this.report.exercise('mode-events');
    const version = state.fixed.settings.version;
    let isMixed = false;
    for (let id = 0; id < view.nodeCount; id += 1) {
      const is = isConnected(state, id);
      if (is && this.fields.versionOf(id) !== version) isMixed = true;
      if (is === (told.connected[id] !== undefined)) continue;
      const word = (connected: boolean): string => `${view.name(id)} ${connected ? '' : 'dis'}connected`;
      this.wrong('peer-events', node, word(is), word(!is));
    }
    if (told.readOnly !== isMixed) {
      this.wrong('mode-events', node, isMixed ? 'state.ro' : 'state.rw', isMixed ? 'state.rw' : 'state.ro');
    }
    const hasLeader = state.raft.leader >= 0;
    if (told.hasLeader === hasLeader) return;
    const seen = told.hasLeader === null ? 'no such event' : this.leaderWord(told.leader);
    this.wrong('leader-events', node, this.leaderWord(state.raft.leader), seen);
  }

  private lookAtList(node: number, state: ControllerState): void {
    const wrong = this.fields.wrongIn(state);
    if (wrong !== null) this.report.exercise('listed-fields');
    if (wrong !== null && wrong !== undefined) {
      this.wrong('listed-fields', node, wrong.expected, wrong.seen, 'lists');
    }
  }

  private wrong(property: string, node: number, expected: string, seen: string, verb = 'has reported'): void {
    const message = `${this.view.name(node)} ${verb} something other than the actual state.`;
    this.report.violate(property, { node, message, expected, seen });
  }
}

/** So long a node may be connected with the leader before it is reported as no member: OpenZiti's minute. */
const GRACE = 60_000_000;

/** What one controller has reported since it started, and what it still has to. */
class ReportedEvents {
  /** By node, as reported: own clock when it connected; undefined while it is not connected. */
  readonly connected: (number | undefined)[] = [];
  hasLeader: boolean | null = null;
  /** Whom the last report of a leader named. */
  leader = -1;
  readOnly = false;
  /** By node: since when it has been connected with this leader without being a member. */
  readonly strangers = new Map<number, number>();
  /** By node: the connections of the step before. */
  private readonly before: boolean[] = [];
  /** Own clock at the last two steps. */
  private earlier = -1;
  private latest = -1;

  /** A step, released at that time of the own clock. */
  stepped(now: number): void {
    this.earlier = this.latest;
    this.latest = now;
  }

  /** It may have changed what is to be reported. */
  moved(state: ControllerState, nodeCount: number, now: number): void {
    const { raft } = state;
    const { members } = settledConfiguration(state);
    // Without members of its own a node cannot say of another that it is none.
    const knows = members.length > 0 && !raft.durable.removed;
    for (let id = 0; id < nodeCount; id += 1) {
      const is = isConnected(state, id);
      const isStranger = is && knows && !members.some((member) => member.id === id);
      if (!isStranger) this.strangers.delete(id);
      else if (this.before[id] !== true && raft.role.kind === 'leader') this.strangers.set(id, now);
      this.before[id] = is;
    }
  }

  /** Whether the event about a node that is no member has a reason, and the minute is over. */
  isDue(id: number, { at }: ClusterEvent): boolean {
    return this.strangers.delete(id) && at - (this.connected[id] ?? at) >= GRACE;
  }

  /**
   * A node that ought to have been reported: the last step was taken after the one before was released, and the minute was
   * over then.
   */
  overdue(): number | undefined {
    if (this.strangers.size === 0) return undefined;
    for (const [id, since] of this.strangers) if (since + GRACE <= this.earlier) return id;
    return undefined;
  }
}
