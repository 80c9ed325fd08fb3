import { listMembers } from '../../../../core/controller/index.ts';
import type { ClusterEvent, ControllerState } from '../../../../core/controller/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../../cluster.ts';
import { memberOf, settledConfiguration } from '../../tracking/log-reading.ts';
import { expectedEventsOf, idsOf } from './expected-events.ts';
import type { ExpectedEvent } from './expected-events.ts';
import { MembershipMemory } from './membership-memory.ts';
import { declared } from '../../declaration.ts';

/** The properties that {@link clusterEventsFamily} checks. */
const CLUSTER_EVENTS = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  {
    id: 'membership-events',
    sentence:
      'Every change of the committed configuration causes exactly one members.changed event on every member that learns of it, with its index and its members, and never with an empty list (OpenZiti #2692).',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'leadership-events',
    subject: 'single-leader',
    sentence:
      'A controller that becomes leader reports it exactly once per term, and reports exactly once that it no longer leads (OpenZiti #2684).',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'events-are-changes',
    subject: 'reporting',
    sentence:
      'The events for a connected and a disconnected peer alternate, and so do the events for having and not having a leader.',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'membership-remembered',
    sentence:
      'The members that a controller reports are never older than those it reported before, restarts included, and a controller that knows of its removal lists none (OpenZiti #2906, #3501, #2683).',
    requirements: ['S0.3', 'S0.6'],
    kind: 'always',
  },
  {
    id: 'listed-members',
    sentence:
      'The member list contains each member of the latest configuration known to be committed exactly once, with its suffrage, and otherwise only connected nodes that do not vote (OpenZiti #2906).',
    requirements: ['S0.3', 'S0.6'],
    kind: 'always',
  },
]);

/**
 * Returns the family of properties that ensure that every change is reported to operators exactly once
 * (requirement S0.6).
 */
export function clusterEventsFamily(): ClusterFamily {
  return {
    name: 'cluster-events',
    properties: CLUSTER_EVENTS,
    monitor: (view, report) => new ClusterEventsMonitor(view, report),
  };
}

/** The monitor's record of the events that a node has reported since its start. */
interface EventRecord {
  /** The events that must follow the node's last step and have not been reported yet. */
  pending: ExpectedEvent[];
  /**
   * The number of the simulator event in which the node's last step took effect. The cluster events that the
   * step requires must be reported in that same event.
   */
  pendingSince: number;
  readonly connected: Set<number>;
  /** Whether the node's last report was that it has a leader. Null before the first report. */
  hasLeader: boolean | null;
}

/**
 * Derives the events that each controller step requires, and matches them with the events that the controller
 * reports.
 */
class ClusterEventsMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft', 'view'];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly memory: MembershipMemory;
  private readonly reported: EventRecord[] = [];
  /**
   * By `node/cluster`: the last term in which the node reported gaining leadership. A node leads a term of a
   * cluster only once, even across restarts.
   */
  private readonly lastLedTerm = new Map<string, number>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.memory = new MembershipMemory(view, report);
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.reported.push({ pending: [], pendingSince: -1, connected: new Set(), hasLeader: null });
    }
  }

  onStop(node: number): void {
    // Events that a crash has prevented are no longer expected.
    this.reported[node] = { pending: [], pendingSince: -1, connected: new Set(), hasLeader: null };
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    const reported = this.reported[node];
    if (now === undefined || reported === undefined) return;
    if (reported.pending.length > 0) this.reportMissing(node, reported);
    const was = asController(before);
    if (was !== undefined) this.memory.checkLists(node, was);
    if (was === undefined || was.raft !== now.raft) {
      const expected = expectedEventsOf(was, now);
      if (expected.length > 0) {
        reported.pending = [...expected];
        reported.pendingSince = this.view.events;
      }
    }
    if (was?.view !== now.view) this.checkMemberList(node, now);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'cluster-event') return;
    const reported = this.reported[node];
    if (reported === undefined) return;
    const { event } = note;
    switch (event.eventType) {
      case 'members.changed':
        this.report.exercise('membership-events');
        this.memory.onMembersChanged(node, event);
        this.matchExpected(node, reported, 'membership-events', event);
        return;
      case 'leadership.gained':
        this.report.exercise('leadership-events');
        this.matchExpected(node, reported, 'leadership-events', event);
        this.checkOncePerTerm(node);
        return;
      case 'leadership.lost':
        this.report.exercise('leadership-events');
        this.matchExpected(node, reported, 'leadership-events', event);
        return;
      case 'peer.connected':
      case 'peer.disconnected':
        this.checkPeerEvent(node, reported, event);
        return;
      case 'state.has_leader':
      case 'state.is_leaderless':
        this.checkLeaderEvent(node, reported, event);
        return;
      case 'peer.not_member':
      case 'state.ro':
      case 'state.rw':
        return;
    }
  }

  onEnd(): void {
    this.reported.forEach((reported, node) => {
      if (reported.pending.length > 0) this.reportMissing(node, reported);
      const state = asController(this.view.state(node));
      if (state !== undefined) this.memory.checkLists(node, state);
    });
  }

  /** Removes a reported event from the pending ones, or reports a violation if no such event was expected. */
  private matchExpected(
    node: number,
    reported: EventRecord,
    property: 'membership-events' | 'leadership-events',
    event: ClusterEvent,
  ): void {
    if (reported.pending.length > 0 && reported.pendingSince !== this.view.events)
      this.reportMissing(node, reported);
    const { pending } = reported;
    const ids = idsOf(event.peers ?? []);
    const at = pending.findIndex(
      (each) =>
        each.kind === event.eventType &&
        (each.kind !== 'members.changed' || (each.index === event.index && each.ids === ids)),
    );
    if (at >= 0) {
      pending.splice(at, 1);
      return;
    }
    const due = pending.map(formatExpected).join(', ');
    this.violate(
      property,
      node,
      'reports an event that has not happened',
      due === '' ? 'no event' : due,
      formatEvent(event),
    );
  }

  private reportMissing(node: number, reported: EventRecord): void {
    const [first] = reported.pending;
    reported.pending = [];
    if (first === undefined) return;
    const property = first.kind === 'members.changed' ? 'membership-events' : 'leadership-events';
    this.violate(
      property,
      node,
      'does not report an event that has happened',
      formatExpected(first),
      'no event',
    );
  }

  private checkOncePerTerm(node: number): void {
    const state = asController(this.view.state(node));
    const term = state?.raft.durable.term ?? -1;
    const key = `${node}/${state?.cluster ?? 0}`;
    if ((this.lastLedTerm.get(key) ?? -1) >= term) {
      this.violate(
        'leadership-events',
        node,
        'reports its leadership twice',
        'once',
        `again in term ${term}`,
      );
    }
    this.lastLedTerm.set(key, term);
  }

  private checkPeerEvent(node: number, { connected }: EventRecord, event: ClusterEvent): void {
    const isConnecting = event.eventType === 'peer.connected';
    for (const { id } of event.peers ?? []) {
      this.report.exercise('events-are-changes');
      if (connected.has(id) === isConnecting) {
        const name = this.view.name(id);
        this.violate(
          'events-are-changes',
          node,
          'reports a peer state that has not changed',
          'a change',
          `${event.eventType} ${name}`,
        );
      }
      if (isConnecting) connected.add(id);
      else connected.delete(id);
    }
  }

  private checkLeaderEvent(node: number, reported: EventRecord, event: ClusterEvent): void {
    const hasLeader = event.eventType === 'state.has_leader';
    this.report.exercise('events-are-changes');
    if (hasLeader === reported.hasLeader || hasLeader !== (event.leader ?? -1) >= 0) {
      this.violate(
        'events-are-changes',
        node,
        'reports a leader state that has not changed, or that contradicts the leader that it names',
        'a change',
        event.eventType,
      );
    }
    reported.hasLeader = hasLeader;
  }

  /**
   * Checks listed-members: the list has each committed member once, in order of id, and otherwise only
   * connected non-voters.
   */
  private checkMemberList(node: number, state: ControllerState): void {
    const configuration = settledConfiguration(state);
    const { members } = configuration;
    if (members.length === 0 || state.raft.durable.removed) return;
    this.report.exercise('listed-members');
    const listed = listMembers(state);
    let inside = 0;
    let isRight = true;
    let last = -1;
    for (const { id, isVoter, isConnected } of listed) {
      const member = memberOf(configuration, id);
      if (member !== undefined) {
        isRight &&= id > last && isVoter === (member.suffrage === 'voter');
        inside += 1;
        last = id;
        continue;
      }
      if (!isVoter && isConnected) continue;
      const name = this.view.name(id);
      this.violate(
        'listed-members',
        node,
        'lists a node that is neither a member nor connected',
        'members and connected nodes',
        name,
      );
    }
    if (isRight && inside === members.length) return;
    const formatMember = (id: number, votes: boolean): string =>
      `${this.view.name(id)}${votes ? '' : ' (non-voter)'}`;
    const expected = members
      .toSorted((a, b) => a.id - b.id)
      .map(({ id, suffrage }) => formatMember(id, suffrage === 'voter'));
    const seen = listed
      .filter(({ id }) => memberOf(configuration, id) !== undefined)
      .map(({ id, isVoter }) => formatMember(id, isVoter));
    this.violate('listed-members', node, 'lists the wrong members', expected.join(' '), seen.join(' '));
  }

  private violate(property: string, node: number, what: string, expected: string, seen: string): void {
    this.report.violate(property, { node, message: `${this.view.name(node)} ${what}.`, expected, seen });
  }
}

function formatExpected(expected: ExpectedEvent): string {
  return expected.kind === 'members.changed'
    ? `members.changed at ${expected.index}: ${expected.ids}`
    : expected.kind;
}

function formatEvent({ eventType, index, peers }: ClusterEvent): string {
  return index === undefined ? eventType : `${eventType} at ${index}: ${idsOf(peers ?? [])}`;
}
