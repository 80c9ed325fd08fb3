import { advertisementOf, reasonToHandOver } from '../../../../core/controller/index.ts';
import type { ControllerState, OperatorVerb } from '../../../../core/controller/index.ts';
import { holdsLease } from '../../../../core/raft/index.ts';
import type { Configuration, MemberState } from '../../cluster.ts';
import { majorityOf, memberOf } from '../../tracking/log-reading.ts';
import { BIT, controllerRule, raftRule, sentTo } from './step.ts';
import type { ControllerStep, RaftStep, Rule } from './step.ts';

/*
 * Timers and retries repair most omissions, so a component that is not told of a change still meets every
 * deadline. These rules say that work is done in the step that makes it possible, and stops once it is needless.
 */

/** What the rules read of a join or an operator's request that a controller has forwarded to a leader. */
interface ForwardedRequest {
  readonly forwardId: number;
  readonly cluster: number;
  /** The index of the configuration in which the request has succeeded, or -1. */
  readonly succeededAt: number;
}

/** The step rules about the progress of Raft. */
export const RAFT_PROGRESS_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'ready-reads-are-served',
    subject: 'replication',
    sentence:
      'A leader serves a read in the step in which a majority has confirmed its round and its index is applied.',
    requirements: ['S3.3'],
    only: 'leader',
    // A new configuration has another majority, which the next response counts.
    when: ({ before, after }) =>
      before.role.kind === 'leader' &&
      before.role.reads.length > 0 &&
      before.configuration === after.configuration,
    check: ({ before, after }) =>
      hasReadyRead(after) && !hasReadyRead(before) ? 'keeps a read waiting that it could serve' : null,
    expected: 'a response in this step',
  }),
];

/** The step rules about the progress of the controller's components. */
export const CONTROLLER_PROGRESS_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'finished-requests-end',
    subject: 'membership-changes',
    sentence:
      "A leader ends an operator's request, or a step of a join, in the step that commits it. The controller that has forwarded a request responds as soon as it shows the leader's result.",
    requirements: ['S0.3', 'S2.7'],
    when: ({ was, before, after }) => before.commit !== after.commit && hasOpenRequest(was),
    check: ({ is }) => finishedRequestOf(is),
    expected: 'the next action in this step',
  }),
  controllerRule({
    id: 'successes-are-kept',
    subject: 'membership-changes',
    sentence:
      'A controller that learns of the success of a request that it has forwarded responds, or keeps the result until it can.',
    requirements: ['S0.3', 'S2.7'],
    on: ['join-done', 'operate-done'],
    check({ cause, message, is: { membership } }) {
      const pending: readonly ForwardedRequest[] =
        membership[cause === 'join-done' ? 'joining' : 'operating'].forwarding.pending;
      const isLost = pending.some(
        ({ forwardId, succeededAt }) => forwardId === message.ask && succeededAt < message.index,
      );
      return isLost ? "ignores the leader's report of a success" : null;
    },
    expected: 'a response, or a recorded success',
  }),
  controllerRule({
    id: 'views-leave-at-once',
    subject: 'status-convergence',
    sentence:
      'A leader with a lease sends its view to every peer in the step in which it marks a peer offline.',
    requirements: ['S1.6'],
    on: ['expiry timer'],
    when: ({ was, is }) =>
      is.status.view?.online.some(
        (online, id) => online === false && was.status.view?.online[id] === true,
      ) === true,
    check(step) {
      const uninformed = step.is.status.peers.findIndex(
        (peer, id) => peer !== undefined && sentTo(step, id, 'heartbeat') === undefined,
      );
      return uninformed < 0 ? null : `does not send its new view to ${step.name(uninformed)}`;
    },
    expected: 'a heartbeat to every peer',
  }),
  controllerRule({
    id: 'preferred-voters-are-watched',
    subject: 'preference',
    sentence:
      'A leader with a lease has a timer running for its handover while a voter is online that should lead instead.',
    requirements: ['S0.3'],
    on: ['beat timer'],
    only: 'leader',
    when: ({ now, after, is }) =>
      after.role.kind === 'leader' &&
      after.role.transfer === null &&
      holdsLease(after, now) &&
      after.configuration.members.some(({ id, suffrage }) => {
        const peer = is.status.peers[id];
        return (
          suffrage === 'voter' &&
          peer?.online === true &&
          reasonToHandOver(advertisementOf(is.fixed.settings), peer.advertised) !== null
        );
      }),
    check: ({ armed }) => ((armed & BIT.preference) === 0 ? 'has no timer for its handover' : null),
    expected: 'a timer for the handover',
  }),
];

function hasReadyRead({ role, configuration, replica, fixed }: MemberState): boolean {
  if (role.kind !== 'leader') return false;
  // A read that the lease covers has round 0, and one that waits for the first commit of the term has -1.
  return role.reads.some(({ round, index }) => {
    const confirmations = configuration.members.filter(
      ({ id, suffrage }) =>
        suffrage === 'voter' && (id === fixed.self || (role.progress[id]?.ackedRound ?? -1) >= round),
    );
    return (
      round >= 0 && index <= replica.applied && confirmations.length >= majorityOf(configuration.members)
    );
  });
}

function hasOpenRequest({ membership: { operating, joining } }: ControllerState): boolean {
  return (
    operating.serving.operations.length +
      operating.forwarding.pending.length +
      joining.forwarding.pending.length >
      0 || joining.leading.job !== null
  );
}

/** Describes a request that a controller still holds although it could end or advance, or returns null. */
function finishedRequestOf({
  raft,
  cluster,
  membership: { operating, joining },
}: ControllerState): string | null {
  const { configuration, commit, role, durable, replica } = raft;
  if (configuration.index > commit || durable.removed) return null;
  const isShown = (request: ForwardedRequest): boolean =>
    request.cluster === cluster && request.succeededAt >= 0 && request.succeededAt <= configuration.index;
  if (operating.forwarding.pending.some(isShown) || joining.forwarding.pending.some(isShown))
    return 'does not respond to a request whose result it has committed';
  if (role.kind !== 'leader') return null;
  if (operating.serving.operations.some(({ operation }) => isInEffect(operation, configuration)))
    return "does not end an operator's request that is committed";
  const { job } = joining.leading;
  if (job === null) return null;
  const { node } = job.params;
  if (job.step === 'entry' && memberOf(configuration, node)?.incarnation === job.ticket)
    return 'does not start to bind a node whose entry is committed';
  return job.step === 'binding' && replica.machine.bound[node]?.incarnation === job.ticket
    ? 'does not end a join whose node is recorded as bound'
    : null;
}

function isInEffect(operation: OperatorVerb, configuration: Configuration): boolean {
  if (operation.verb === 'transfer-leadership') return false;
  const member = memberOf(configuration, operation.node);
  return operation.verb === 'remove' ? member === undefined : member?.suffrage === operation.suffrage;
}
