import { eventTimeOf, measureTime } from '../../../sim/index.ts';
import type { MembershipNote } from '../../../core/controller/index.ts';
import type { EventTime } from '../../../sim/index.ts';
import type { ClusterMonitor, Member, Reporter, View } from '../cluster.ts';

/**
 * Measures the time from the first request for a join, by an operator or by the node itself, until the join
 * succeeds, until the node votes, or until it is rejected as initialized.
 */
export function measureJoinTimes(view: View, report: Reporter): ClusterMonitor {
  /** By node: the first request for its current join. */
  const requestedAt = new Map<number, EventTime>();
  /** By node: the latest request for any join. */
  const lastRequestedAt = new Map<number, EventTime>();
  /** By node: the first request for the join that made it a member, until it becomes a voter. */
  const joinedSince = new Map<number, EventTime>();
  /** The incarnations that have been committed as voters. */
  const voters = new Set<number>();

  function begin(node: number): void {
    if (!requestedAt.has(node)) requestedAt.set(node, eventTimeOf(view));
    lastRequestedAt.set(node, eventTimeOf(view));
  }

  function measure(name: string, since: EventTime | undefined): void {
    if (since !== undefined) measureTime(report, name, since, eventTimeOf(view));
  }

  function end({ node, outcome }: Extract<MembershipNote, { kind: 'join-ended' }>): void {
    // Another join of the node may have ended since the request for this one, which still counts.
    const since = requestedAt.get(node) ?? lastRequestedAt.get(node);
    requestedAt.delete(node);
    if (outcome === 'ALREADY_INITIALIZED') measure('joinRejectionMs', since);
    if (outcome !== 'joined' || since === undefined) return;
    joinedSince.set(node, since);
    measure('joinMs', since);
  }

  function onCommitted({ id, incarnation, suffrage }: Member): void {
    if (suffrage !== 'voter' || voters.has(incarnation)) return;
    voters.add(incarnation);
    // The promotion can be committed before the end of the join is logged.
    measure('joinToVoterMs', joinedSince.get(id) ?? requestedAt.get(id));
    joinedSince.delete(id);
  }

  return {
    sendsOf: ['join-ask'],
    onSend(_from, _to, payload) {
      if (payload.kind === 'join-ask') begin(payload.question.node);
    },
    onRequest(_node, _id, body) {
      if (body.kind === 'join') begin(body.node);
    },
    onNote(_node, note) {
      if (note.kind === 'join-ended') end(note);
      else if (note.kind === 'configuration' && note.committed)
        note.configuration.members.forEach(onCommitted);
    },
  };
}
