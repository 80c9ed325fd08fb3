import type { ControllerNote } from '../../../core/controller/index.ts';
import { memberWithId } from '../../../core/raft/index.ts';
import type { Finding, Micros, NodeIndex } from '../../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { DIFFERENCES, describeDifference } from '../../input/settings/openziti-differences.ts';
import type { DifferenceId } from '../../input/settings/openziti-differences.ts';
import { addressIn } from '../../nodes/raft-cluster/system.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';

const KIND_PREFIX = 'openziti-';

/** Whether a finding reports a difference from OpenZiti. */
export function isDifference({ kind }: Finding): boolean {
  return kind.startsWith(KIND_PREFIX);
}

/** Names the differences among a run's findings. The summary has a row for them, because it cuts its warnings short. */
export function differenceLines(findings: readonly Finding[]): readonly (readonly string[])[] {
  const subjects = findings
    .filter(isDifference)
    .map(({ kind }) =>
      DIFFERENCES[kind.slice(KIND_PREFIX.length) as DifferenceId].subject.replaceAll('`', ''),
    );
  return subjects.length === 0 ? [] : [[`behaves differently (--verbose says how): ${subjects.join('; ')}`]];
}

/**
 * Reports each difference from OpenZiti that a run of controllers has touched, because the run's result does not
 * carry over to OpenZiti there.
 */
export function watchDifferences({ view, generated }: FindingContext): FindingWatcher {
  const { options, controller } = generated;
  if (controller === undefined) return { findings: () => [] };
  /** When the run first touched each difference. A setting does so from the start. */
  const touched = new Map<DifferenceId, Micros>(
    options.voteGuard === 'known-leader' ? [] : [['vote-guard', 0]],
  );
  const touch = (id: DifferenceId): void => void touched.set(id, touched.get(id) ?? view.now);
  /** The local time at which each controller last learned of a leader, which may be itself. */
  const leaderKnownAt = new Map<NodeIndex, Micros>();
  const knewLeaderWithin = (node: NodeIndex, time: Micros): boolean =>
    view.localClock(node) - (leaderKnownAt.get(node) ?? -Infinity) < time;
  const { preferredLeaderDelay } = controller.preference;
  const leads = (node: NodeIndex): boolean => asMember(view.state(node))?.role.kind === 'leader';

  /** Whether a leader has waited for its disk until its followers have timed out. */
  function hasHungLeader(): boolean {
    for (let node = 0; node < view.nodeCount; node += 1) {
      const since = view.savingSince(node);
      if (since >= 0 && view.now - since >= options.heartbeatTimeout && leads(node)) return true;
    }
    return false;
  }

  /** Whether some running node has the node of this name in its configuration. */
  function isListed(name: string): boolean {
    for (let node = 0; node < view.nodeCount; node += 1) {
      const member = asMember(view.state(node));
      if (member?.durable.removed !== false) continue;
      if (member.configuration.members.some(({ id }) => view.name(id) === name)) return true;
    }
    return false;
  }

  /** Whether a node has the disk of a former member of a leader's cluster. */
  function wasRemoved(node: NodeIndex, leader: NodeIndex): boolean {
    const state = asController(view.state(leader));
    if (state === undefined || state.cluster !== asController(view.state(node))?.cluster) return false;
    return memberWithId(state.raft.configuration, node) === undefined;
  }

  function differenceIn(node: NodeIndex, note: ControllerNote): DifferenceId | null {
    if (note.kind === 'leadership-gained' && hasHungLeader()) return 'hung-disk';
    if (note.kind === 'cluster-event' && note.event.eventType === 'peer.not_member') return 'non-members';
    if (note.kind === 'local-status' && !note.online && note.age >= 0 && view.isUp(note.node))
      return 'silent-peer';
    if (
      note.kind === 'leaderless' &&
      note.level === 'warning' &&
      knewLeaderWithin(node, note.timeSinceLeader)
    )
      return 'brief-leader';
    if (note.kind === 'join-ended' && note.outcome === 'ALREADY_INITIALIZED' && wasRemoved(note.node, node))
      return 'rejoin';
    // The first attempt is due one delay after the election, and a second one at least two delays later.
    if (note.kind === 'preferred-handover' && !knewLeaderWithin(node, 2 * preferredLeaderDelay))
      return 'repeated-handover';
    if (note.kind === 'operator-wish' && note.wish.verb === 'remove' && note.outcome.kind === 'refused')
      return note.outcome.refusal.code === 'NOT_CAUGHT_UP' ? 'unsafe-removal' : null;
    return null;
  }

  return {
    onFault(fault, ended) {
      if (!ended && fault.kind === 'diskWipe' && isListed(fault.node)) touch('lost-disk');
    },
    onNote(node, note) {
      if (note.kind === 'leader-known' && note.leader >= 0) leaderKnownAt.set(node, view.localClock(node));
      const id = differenceIn(node, note);
      if (id !== null) touch(id);
    },
    onRequest(node, _id, body) {
      if (body.kind !== 'join') return;
      if (body.address !== addressIn(generated, body.node)) touch('join-address');
      const configuration = asMember(view.state(node))?.configuration;
      const member = configuration && memberWithId(configuration, body.node);
      if (member !== undefined && (member.suffrage === 'learner') !== (body.suffrage === 'learner'))
        touch('join-suffrage');
    },
    onRespond(node, _id, body) {
      if (body.kind === 'http-response' && body.status === 429 && leads(node)) touch('endpoint-lease');
    },
    findings: () =>
      [...touched].map(([id, atMicros]) => ({
        kind: KIND_PREFIX + id,
        text: describeDifference(id),
        atMicros,
      })),
  };
}
