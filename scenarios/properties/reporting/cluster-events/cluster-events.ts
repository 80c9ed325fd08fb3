import type { ClusterEvent } from '../../../../core/controller/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { NodeState, Note } from '../../cluster.ts';
import { always, declared } from '../../declaration.ts';
import { expectedEventsOf, idsOf } from './expected-events.ts';
import type { ExpectedEvent } from './expected-events.ts';
import { MemberLists } from './member-lists.ts';

const CLUSTER_EVENTS = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  always(
    'membership-events',
    'Every change of the committed configuration causes exactly one members.changed event on every member that learns of it, with its index and its members, and never with an empty list (OpenZiti #2692).',
    ['S0.6'],
  ),
  {
    id: 'leadership-events',
    subject: 'single-leader',
    sentence:
      'A controller that becomes leader reports it exactly once per term, and reports exactly once that it no longer leads (OpenZiti #2684).',
    requirements: ['S0.6'],
    kind: 'always',
  },
  always(
    'membership-remembered',
    'The members that a controller reports are never older than those it reported before, restarts included, and a controller that knows of its removal lists none (OpenZiti #2906, #3501, #2683).',
    ['S0.3', 'S0.6'],
  ),
  always(
    'listed-members',
    'The member list contains each member of the latest configuration known to be committed exactly once, with its suffrage, and otherwise only connected nodes that do not vote (OpenZiti #2906).',
    ['S0.3', 'S0.6'],
  ),
]);

/**
 * Checks membership-events and leadership-events: a controller reports each change of its committed members, and each
 * gain or loss of its leadership, exactly once and in the step that causes it. Only events that a crash prevents are
 * exempt.
 */
class ClusterEvents extends Checker {
  readonly stepsOf = ['raft', 'view'];
  /** By node: the events that its last step requires and that it has not reported yet, and the number of that step's event. */
  private readonly pending = new Map<number, { readonly events: ExpectedEvent[]; readonly dueIn: number }>();
  /** By `node/cluster`: the last term in which it reported gaining leadership. It leads a term once, even across restarts. */
  private readonly lastLedTerm = new Map<string, number>();

  onStop(node: number): void {
    this.pending.delete(node);
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asController(before), asController(after)];
    this.checkNoneMissing(node);
    if (is === undefined || was?.raft === is.raft) return;
    const events = expectedEventsOf(was, is);
    if (events.length > 0) this.pending.set(node, { events: [...events], dueIn: this.view.events });
  }

  onNote(node: number, note: Note): void {
    if (note.kind !== 'cluster-event') return;
    const { eventType } = note.event;
    if (eventType === 'members.changed' || eventType.startsWith('leadership.'))
      this.checkExpected(node, note.event);
    if (eventType === 'leadership.gained') this.checkOncePerTerm(node);
  }

  onEnd(): void {
    for (const node of this.pending.keys()) this.checkNoneMissing(node);
  }

  private checkExpected(node: number, { eventType, index, peers = [] }: ClusterEvent): void {
    this.report.exercise(propertyOf(eventType));
    if (this.pending.get(node)?.dueIn !== this.view.events) this.checkNoneMissing(node);
    const events = this.pending.get(node)?.events ?? [];
    const seen = eventType === 'members.changed' ? `${eventType} at ${index}: ${idsOf(peers)}` : eventType;
    const at = events.map(formatExpected).indexOf(seen);
    if (at >= 0) return void events.splice(at, 1);
    const expected = events.map(formatExpected).join(', ') || 'no event';
    this.blame(propertyOf(eventType), node, 'reports an event that has not happened', { expected, seen });
  }

  private checkNoneMissing(node: number): void {
    const first = this.pending.get(node)?.events[0];
    this.pending.delete(node);
    if (first === undefined) return;
    const detail = { expected: formatExpected(first), seen: 'no event' };
    this.blame(propertyOf(first.kind), node, 'does not report an event that has happened', detail);
  }

  private checkOncePerTerm(node: number): void {
    const state = asController(this.view.state(node));
    const [key, term] = [`${node}/${state?.cluster ?? 0}`, state?.raft.durable.term ?? -1];
    const detail = { expected: 'once', seen: `again in term ${term}` };
    if ((this.lastLedTerm.get(key) ?? -1) >= term)
      this.blame('leadership-events', node, 'reports its leadership twice', detail);
    this.lastLedTerm.set(key, term);
  }
}

/** The properties that ensure that every change is reported to operators exactly once (requirement S0.6). */
export const clusterEventsFamily = familyOf('cluster-events', CLUSTER_EVENTS, MemberLists, ClusterEvents);

function propertyOf(eventType: string): string {
  return eventType === 'members.changed' ? 'membership-events' : 'leadership-events';
}

function formatExpected(expected: ExpectedEvent): string {
  return expected.kind === 'members.changed'
    ? `members.changed at ${expected.index}: ${expected.ids}`
    : expected.kind;
}
