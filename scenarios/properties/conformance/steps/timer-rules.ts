import type { ControllerState } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { propertyServedBy } from '../../../nodes/raft-cluster/property-served-by.ts';
import type { MemberState } from '../../cluster.ts';
import { isCampaigning, startsCandidacy } from './election-rules.ts';
import { BIT, controllerRule, raftRule, sentTo, TIMERS } from './step.ts';
import type { ControllerStep, Rule, RaftStep } from './step.ts';

/**
 * The step rules about Raft's timers. Without them, a lost or wrong timer would show only when no other event
 * happened to do its work.
 */
export const RAFT_TIMER_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'timers-keep-running',
    subject: 'single-leader',
    sentence:
      'After every step, the heartbeat timer of a leader or the election timer of any other member is running. A timer also runs for a transfer and for entries that wait to be applied.',
    check: (step) => findMissingTimer(step, neededByRaft(step.after)),
    expected: 'a timer for everything that it waits for',
  }),
  raftRule({
    id: 'timers-as-configured',
    subject: 'single-leader',
    sentence:
      "Raft's timers run for the times in its settings. A follower's election timer starts again only when it has fired, or the follower hears from its leader or grants a vote, and a transfer's never does.",
    only: 'sets a timer',
    when: ({ set }) => (set & (BIT.election | BIT.heartbeat | BIT.transfer | BIT.apply)) !== 0,
    check(step) {
      const { cause, from, set, before, after } = step;
      const { heartbeatInterval, heartbeatTimeout, electionTimeout, applyDelay } = after.fixed.options;
      if ((set & BIT.election) !== 0 && before.role.kind === 'follower' && after.role.kind === 'follower') {
        // Figure 2 of the Raft paper allows both: contact with the current leader, and a granted vote.
        const hasReason =
          cause === 'start' ||
          cause === 'election timer' ||
          ((cause === 'append' || cause === 'snapshot') && after.heardAt === step.now) ||
          sentTo(step, from, 'vote-response')?.granted === true;
        if (!hasReason) return 'postpones its election without a reason';
      }
      if ((set & BIT.transfer) !== 0 && cause !== 'transfer timer' && hasTransfer(before))
        return 'postpones the end of a transfer';
      const wait = startsCandidacy(step) ? electionTimeout : heartbeatTimeout;
      return (
        findWrongDelay(step, BIT.election, wait, 2 * wait) ??
        (isCampaigning(after) ? null : findWrongDelay(step, BIT.heartbeat, heartbeatInterval)) ??
        findWrongDelay(step, BIT.transfer, electionTimeout) ??
        findWrongDelay(step, BIT.apply, applyDelay)
      );
    },
    expected: 'the time in its settings, counted once',
  }),
];

/** The step rules about the timers and deadlines of the controller layer. */
export const CONTROLLER_TIMER_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'controller-timers-keep-running',
    subject: 'several',
    sentence:
      'After every step, a controller’s timers for heartbeats, repair and gossip are running, the first two at the configured intervals. A timer also runs for each search, leaderless episode, reservation, pending request and online peer.',
    requirements: ['S0.2', 'S1.3', 'S1.4', 'S2.7', 'S4.2'],
    check(step) {
      const { heartbeat, stateSyncInterval } = step.is.fixed.settings;
      return (
        findMissingTimer(step, neededByController(step.is, step.armed)) ??
        findWrongDelay(step, BIT.beat, step.cause === 'start' ? 0 : heartbeat.interval) ??
        findWrongDelay(step, BIT.repair, stateSyncInterval)
      );
    },
    protects(step) {
      const lacking = neededByController(step.is, step.armed) & ~step.armed;
      // If no timer is missing, the interval of the heartbeats or of the repair task is wrong.
      return propertyServedBy(lacking === 0 ? 'beat' : nameOf(lacking));
    },
    expected: 'a timer for everything that it waits for, as its settings say',
  }),
  controllerRule({
    id: 'timers-meet-deadlines',
    subject: 'join-validation',
    sentence:
      "The timers for joins and for operators' requests are set for no later than the earliest deadline or retry that is pending.",
    requirements: ['S0.3', 'S2.5', 'S2.7'],
    when: ({ was: { membership: was }, is: { membership: is } }) =>
      was.joining !== is.joining || was.operating !== is.operating,
    check(step) {
      const { joining, operating } = step.is.membership;
      return (
        findLateTimer(step, BIT.joining, joining.wakeAt, joinDeadline(joining)) ??
        findLateTimer(step, BIT.operating, operating.wakeAt, operatorDeadline(operating))
      );
    },
    expected: 'a timer for the earliest deadline',
  }),
  controllerRule({
    id: 'deadlines-as-configured',
    tier: 'lemma',
    subject: 'join-validation',
    sentence:
      "A reservation, a step of a join, the wait for a binding and an operator's request each end after the time in the settings, counted from when they started.",
    requirements: ['S0.3', 'S2.5', 'S2.7'],
    when: ({ was: { membership: was }, is: { membership: is } }) =>
      was.joining !== is.joining || was.operating !== is.operating,
    check({ now, was, is }) {
      const { join, operate } = is.fixed.settings;
      const { joining, operating } = is.membership;
      const earlier = was.membership;
      const { reservation } = joining.target.durable;
      if (reservation !== null) {
        const held = earlier.joining.target.durable.reservation;
        if (
          reservation.expiresAt !==
          (held?.ticket === reservation.ticket ? held.expiresAt : now + join.reservationTime)
        )
          return 'gives a reservation the wrong deadline';
      }
      const { job, unbound } = joining.leading;
      if (job !== null && job.step !== 'binding') {
        const last = earlier.joining.leading.job;
        if (
          job.deadline !==
          (last?.join === job.join && last.step === job.step ? last.deadline : now + join.stepTimeout)
        )
          return 'gives a step of a join the wrong deadline';
      }
      // A wait that has expired may start again.
      const waiting = earlier.joining.leading.unbound.filter(({ deadline }) => now < deadline);
      const running = unbound.filter(({ deadline }) => now < deadline);
      if (!haveCorrectDeadlines(waiting, running, 'ticket', now + join.bindTimeout))
        return 'gives the wait for a binding the wrong deadline';
      return haveCorrectDeadlines(
        earlier.joining.forwarding.pending,
        joining.forwarding.pending,
        'forwardId',
        now + join.timeout,
      ) &&
        haveCorrectDeadlines(
          earlier.operating.forwarding.pending,
          operating.forwarding.pending,
          'forwardId',
          now + operate.timeout,
        ) &&
        haveCorrectDeadlines(
          earlier.operating.serving.operations,
          operating.serving.operations,
          'token',
          now + operate.leaderTimeout,
        )
        ? null
        : 'gives a request the wrong deadline';
    },
    expected: 'the time in its settings, counted once',
  }),
];

/**
 * Returns whether a step has kept the deadlines of all requests or joins that were already pending, and has
 * given each new one the expected `deadline`.
 */
function haveCorrectDeadlines<K extends string>(
  before: readonly Record<K | 'deadline', number>[],
  after: readonly Record<K | 'deadline', number>[],
  key: K,
  deadline: Micros,
): boolean {
  if (before === after) return true;
  return after.every(
    (each) => each.deadline === (before.find((old) => old[key] === each[key])?.deadline ?? deadline),
  );
}

type Membership = ControllerState['membership'];

function joinDeadline({ forwarding, leading: { job, unbound }, target }: Membership['joining']): Micros {
  let earliest = Math.min(
    forwardingDeadline(forwarding.pending),
    target.durable.reservation?.expiresAt ?? Infinity,
  );
  if (job !== null) earliest = Math.min(earliest, job.deadline, job.retryAt);
  for (const { deadline, retryAt, address, failure } of unbound)
    earliest = Math.min(earliest, retryAt, address === null && failure === null ? deadline : Infinity);
  return earliest;
}

function operatorDeadline({ forwarding, serving }: Membership['operating']): Micros {
  let earliest = forwardingDeadline(forwarding.pending);
  for (const { deadline, retryAt, waiting } of serving.operations)
    earliest = Math.min(earliest, deadline, waiting ? Infinity : retryAt);
  return earliest;
}

function forwardingDeadline(
  pending: readonly Readonly<Record<'deadline' | 'retryAt' | 'succeededAt', number>>[],
): Micros {
  let earliest = Infinity;
  for (const { deadline, retryAt, succeededAt } of pending)
    earliest = Math.min(earliest, deadline, succeededAt < 0 ? retryAt : Infinity);
  return earliest;
}

/** `wakeAt` is the local time for which the component believes that it has set the timer. */
function findLateTimer(step: RaftStep, timer: number, wakeAt: Micros, earliest: Micros): string | null {
  if (wakeAt > earliest) return `sets its ${nameOf(timer)} timer for later than a pending deadline`;
  if (earliest === Infinity) return null;
  return findMissingTimer(step, timer) ?? findWrongDelay(step, timer, Math.max(0, wakeAt - step.now));
}

function hasTransfer({ role }: MemberState): boolean {
  return (role.kind === 'leader' || role.kind === 'follower') && role.transfer !== null;
}

function neededByRaft(state: MemberState): number {
  if (state.durable.removed) return 0;
  let needed = state.role.kind === 'leader' ? BIT.heartbeat : BIT.election;
  if (hasTransfer(state)) needed |= BIT.transfer;
  return state.replica.applied < state.commit ? needed | BIT.apply : needed;
}

function neededByController(
  { cluster, status, leaderless, membership, forwarded }: ControllerState,
  armed: number,
): number {
  const { discovery, joining, operating } = membership;
  let needed = BIT.beat | BIT.repair | BIT.gossip;
  if ((armed & BIT.expiry) === 0 && status.peers.some((peer) => peer?.online === true)) needed |= BIT.expiry;
  if (leaderless.since >= 0 && (leaderless.leaderSeenAt >= 0 || leaderless.level !== 'critical'))
    needed |= BIT.leaderless;
  if (cluster === 0 || discovery.repairing) needed |= BIT.discovery;
  if (joining.forwarding.pending.length > 0 || joining.target.durable.reservation !== null)
    needed |= BIT.joining;
  if (operating.forwarding.pending.length > 0 || operating.serving.operations.length > 0)
    needed |= BIT.operating;
  if (forwarded !== undefined && forwarded.pending.length > 0) needed |= BIT.forwarding;
  return needed;
}

function findMissingTimer({ armed }: RaftStep, needed: number): string | null {
  const lacking = needed & ~armed;
  return lacking === 0 ? null : `has no ${nameOf(lacking)} timer running`;
}

function findWrongDelay(step: RaftStep, timer: number, min: Micros, max = min): string | null {
  if ((step.set & timer) === 0 || (step.min(timer) === min && step.max(timer) === max)) return null;
  return `sets its ${nameOf(timer)} timer to ${step.min(timer)}..${step.max(timer)} µs instead of ${min}..${max}`;
}

/** Returns the name of the timer with the highest bit in the mask. */
function nameOf(timers: number): string {
  return TIMERS[31 - Math.clz32(timers)] ?? '';
}
