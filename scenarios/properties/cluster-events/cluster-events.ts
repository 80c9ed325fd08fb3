import { listMembers } from '../../../core/controller/index.ts';
import type { ClusterEvent, ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { memberOf, settledConfiguration } from '../log-reading.ts';
import { expectedOf, idsOf } from './expected-events.ts';
import type { Expected } from './expected-events.ts';
import { Remembered } from './remembered.ts';
import type { PropertyInfo } from '../../../sim/index.ts';

/** What {@link ClusterEvents} checks. */
const CLUSTER_EVENTS: readonly PropertyInfo[] = [
  {
    id: 'membership-events',
    sentence:
      'Every change of the committed configuration causes exactly one members.changed event on every member that learns of it, with its index and its members, and never with an empty list (OpenZiti #2692).',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'leadership-events',
    sentence:
      'A controller that becomes leader reports it exactly once per term, and reports exactly once that it no longer leads (OpenZiti #2684).',
    requirements: ['S0.6'],
    kind: 'always',
  },
  {
    id: 'events-are-changes',
    sentence:
      'A peer is reported as connected and as disconnected alternately, and so are a leader and its absence.',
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
];

/** Whether every change is reported to operators, and each once (S0.6). */
export function clusterEventsFamily(): ClusterFamily {
  return {
    name: 'cluster-events',
    properties: CLUSTER_EVENTS,
    monitor: (view, report) => new ClusterEvents(view, report),
  };
}

/** What a node has reported since it started. */
interface Reported {
  /** What its last step has to be followed by, and has not been yet. */
  owed: Expected[];
  /** The event in which that was released: what follows from it is told in the same. */
  owedIn: number;
  readonly connected: Set<number>;
  /** Null before the first report. */
  hasLeader: boolean | null;
}

class ClusterEvents implements ClusterMonitor {
  readonly stepsOf = ['raft', 'view'];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly remembered: Remembered;
  private readonly reported: Reported[] = [];
  /** By node: the last term in which it has said that it leads; a term is led once, restarts included. */
  private readonly gained: number[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.remembered = new Remembered(view, report);
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.reported.push({ owed: [], owedIn: -1, connected: new Set(), hasLeader: null });
      this.gained.push(-1);
    }
  }

  onStop(node: number): void {
    // What a crash has cut off is not owed any more.
    this.reported[node] = { owed: [], owedIn: -1, connected: new Set(), hasLeader: null };
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    const reported = this.reported[node];
    if (now === undefined || reported === undefined) return;
    if (reported.owed.length > 0) this.unpaid(node, reported);
    const was = asController(before);
    if (was !== undefined) this.remembered.look(node, was);
    if (was === undefined || was.raft !== now.raft) {
      const expected = expectedOf(was, now);
      if (expected.length > 0) {
        reported.owed = [...expected];
        reported.owedIn = this.view.events;
      }
    }
    if (was?.view !== now.view) this.look(node, now);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'cluster-event') return;
    const reported = this.reported[node];
    if (reported === undefined) return;
    const { event } = note;
    switch (event.eventType) {
      case 'members.changed':
        this.report.exercise('membership-events');
        this.remembered.heard(node, event);
        this.paid(node, reported, 'membership-events', event);
        return;
      case 'leadership.gained':
        this.report.exercise('leadership-events');
        this.paid(node, reported, 'leadership-events', event);
        this.once(node);
        return;
      case 'leadership.lost':
        this.report.exercise('leadership-events');
        this.paid(node, reported, 'leadership-events', event);
        return;
      case 'peer.connected':
      case 'peer.disconnected':
        this.turned(node, reported, event);
        return;
      case 'state.has_leader':
      case 'state.is_leaderless':
        this.led(node, reported, event);
        return;
      case 'peer.not_member':
      case 'state.ro':
      case 'state.rw':
        return;
    }
  }

  onEnd(): void {
    this.reported.forEach((reported, node) => {
      if (reported.owed.length > 0) this.unpaid(node, reported);
      const state = asController(this.view.state(node));
      if (state !== undefined) this.remembered.look(node, state);
    });
  }

  private paid(
    node: number,
    reported: Reported,
    property: 'membership-events' | 'leadership-events',
    event: ClusterEvent,
  ): void {
    if (reported.owed.length > 0 && reported.owedIn !== this.view.events) this.unpaid(node, reported);
    const { owed } = reported;
    const ids = idsOf(event.peers ?? []);
    const at = owed.findIndex(
      (each) =>
        each.kind === event.eventType &&
        (each.kind !== 'members.changed' || (each.index === event.index && each.ids === ids)),
    );
    if (at >= 0) {
      owed.splice(at, 1);
      return;
    }
    const due = owed.map(wordOf).join(', ');
    this.wrong(
      property,
      node,
      'reports an event that has not happened',
      due === '' ? 'no event' : due,
      toldOf(event),
    );
  }

  private unpaid(node: number, reported: Reported): void {
    const [first] = reported.owed;
    reported.owed = [];
    if (first === undefined) return;
    const property = first.kind === 'members.changed' ? 'membership-events' : 'leadership-events';
    this.wrong(property, node, 'does not report what has happened', wordOf(first), 'no event');
  }

  private once(node: number): void {
    const term = asController(this.view.state(node))?.raft.durable.term ?? -1;
    if ((this.gained[node] ?? -1) >= term) {
      this.wrong('leadership-events', node, 'reports its leadership twice', 'once', `again in term ${term}`);
    }
    this.gained[node] = term;
  }

  private turned(node: number, { connected }: Reported, event: ClusterEvent): void {
    const comes = event.eventType === 'peer.connected';
    for (const { id } of event.peers ?? []) {
      this.report.exercise('events-are-changes');
      if (connected.has(id) === comes) {
        const name = this.view.name(id);
        this.wrong(
          'events-are-changes',
          node,
          'reports a peer state that has not changed',
          'a change',
          `${event.eventType} ${name}`,
        );
      }
      if (comes) connected.add(id);
      else connected.delete(id);
    }
  }

  private led(node: number, reported: Reported, event: ClusterEvent): void {
    const hasLeader = event.eventType === 'state.has_leader';
    this.report.exercise('events-are-changes');
    if (hasLeader === reported.hasLeader || hasLeader !== (event.leader ?? -1) >= 0) {
      this.wrong(
        'events-are-changes',
        node,
        'reports again that there is a leader, or none',
        'a change',
        event.eventType,
      );
    }
    reported.hasLeader = hasLeader;
  }

  private look(node: number, state: ControllerState): void {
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
      this.wrong(
        'listed-members',
        node,
        'lists a node that is neither a member nor connected',
        'members and connected nodes',
        name,
      );
    }
    if (isRight && inside === members.length) return;
    const word = (id: number, votes: boolean): string =>
      `${this.view.name(id)}${votes ? '' : ' (non-voter)'}`;
    const expected = members
      .toSorted((a, b) => a.id - b.id)
      .map(({ id, suffrage }) => word(id, suffrage === 'voter'));
    const seen = listed
      .filter(({ id }) => memberOf(configuration, id) !== undefined)
      .map(({ id, isVoter }) => word(id, isVoter));
    this.wrong('listed-members', node, 'lists the wrong members', expected.join(' '), seen.join(' '));
  }

  private wrong(property: string, node: number, what: string, expected: string, seen: string): void {
    this.report.violate(property, { node, message: `${this.view.name(node)} ${what}.`, expected, seen });
  }
}

function wordOf(expected: Expected): string {
  return expected.kind === 'members.changed'
    ? `members.changed at ${expected.index}: ${expected.ids}`
    : expected.kind;
}

function toldOf({ eventType, index, peers }: ClusterEvent): string {
  return index === undefined ? eventType : `${eventType} at ${index}: ${idsOf(peers ?? [])}`;
}
