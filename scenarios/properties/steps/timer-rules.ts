import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { propertyServedBy } from '../../raft-cluster/property-served-by.ts';
import type { MemberState } from '../cluster.ts';
import { startsCandidacy } from './election-rules.ts';
import { BIT, controllerRule, raftRule, sentTo, TIMERS } from './step.ts';
import type { ControllerStep, Rule, Step } from './step.ts';

/** A timer that is lost or set wrongly shows only when nothing else happens to do its work. */
export const RAFT_TIMER_RULES: readonly Rule<Step>[] = [
  raftRule({
    id: 'timers-keep-running',
    sentence:
      'After every step a leader has its heartbeat timer running and any other member its election timer; so has a transfer, and what waits to be applied.',
    wrong: (step) => missing(step, neededByRaft(step.after)),
    expected: 'a timer for everything that it waits for',
  }),
  raftRule({
    id: 'timers-as-configured',
    sentence:
      "Raft's timers run for the times in its settings. A follower's election timer starts again only when it has fired or the follower grants a vote, and a transfer's never does.",
    only: 'sets a timer',
    when: ({ set }) => (set & (BIT.election | BIT.heartbeat | BIT.transfer | BIT.apply)) !== 0,
    wrong(step) {
      const { cause, from, set, before, after } = step;
      const { heartbeatInterval, heartbeatTimeout, electionTimeout, applyDelay } = after.fixed.options;
      if ((set & BIT.election) !== 0 && before.role.kind === 'follower' && after.role.kind === 'follower') {
        const hasReason =
          cause === 'start' ||
          cause === 'election timer' ||
          sentTo(step, from, 'vote-response')?.granted === true;
        if (!hasReason) return 'postpones its election without a reason';
      }
      if ((set & BIT.transfer) !== 0 && cause !== 'transfer timer' && hasTransfer(before))
        return 'postpones the end of a transfer';
      const wait = startsCandidacy(step) ? electionTimeout : heartbeatTimeout;
      return (
        otherRange(step, BIT.election, wait, 2 * wait) ??
        otherRange(step, BIT.heartbeat, heartbeatInterval) ??
        otherRange(step, BIT.transfer, electionTimeout) ??
        otherRange(step, BIT.apply, applyDelay)
      );
    },
    expected: 'the time in its settings, counted once',
  }),
];

/** The same for the timers above Raft. */
export const CONTROLLER_TIMER_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'controller-timers-keep-running',
    sentence:
      'After every step a controller has its timers for heartbeats, repair and gossip running, the first two at the intervals in its settings; so has each search, leaderless episode, reservation, waiting request and peer that is online.',
    requirements: ['S0.2', 'S1.3', 'S1.4', 'S2.7', 'S4.2'],
    wrong(step) {
      const { heartbeat, stateSyncInterval } = step.is.fixed.settings;
      return (
        missing(step, neededByController(step.is, step.armed)) ??
        otherRange(step, BIT.beat, step.cause === 'start' ? 0 : heartbeat.interval) ??
        otherRange(step, BIT.repair, stateSyncInterval)
      );
    },
    protects(step) {
      const lacking = neededByController(step.is, step.armed) & ~step.armed;
      // With none missing, the interval of the heartbeats or of the repair task is wrong.
      return propertyServedBy(lacking === 0 ? 'beat' : nameOf(lacking));
    },
    expected: 'a timer for everything that it waits for, as its settings say',
  }),
  controllerRule({
    id: 'deadlines-as-configured',
    sentence:
      "A reservation, a step of a join, the wait for a binding and an operator's request each end after the time in the settings, counted from when they started.",
    requirements: ['S0.3', 'S2.5', 'S2.7'],
    when: ({ was: { membership: was }, is: { membership: is } }) =>
      was.joining !== is.joining || was.operating !== is.operating,
    wrong({ now, was, is }) {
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
          return 'gives a reservation another deadline';
      }
      const { job, unbound } = joining.leading;
      if (job !== null && job.step !== 'binding') {
        const last = earlier.joining.leading.job;
        if (
          job.deadline !==
          (last?.join === job.join && last.step === job.step ? last.deadline : now + join.stepTimeout)
        )
          return 'gives a step of a join another deadline';
      }
      // A wait that has run out may begin again.
      const waiting = earlier.joining.leading.unbound.filter(({ deadline }) => now < deadline);
      const running = unbound.filter(({ deadline }) => now < deadline);
      if (!endInTime(waiting, running, 'ticket', now + join.bindTimeout))
        return 'gives the wait for a binding another deadline';
      return endInTime(
        earlier.joining.forwarding.pending,
        joining.forwarding.pending,
        'ask',
        now + join.timeout,
      ) &&
        endInTime(
          earlier.operating.forwarding.pending,
          operating.forwarding.pending,
          'ask',
          now + operate.timeout,
        ) &&
        endInTime(
          earlier.operating.serving.operations,
          operating.serving.operations,
          'token',
          now + operate.leaderTimeout,
        )
        ? null
        : 'gives a request another deadline';
    },
    expected: 'the time in its settings, counted once',
  }),
];

/** Whether what waited before has kept its deadline, and what is new has this one. */
function endInTime<K extends string>(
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
  { cluster, status, leaderless, membership }: ControllerState,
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
  return needed;
}

function missing({ armed }: Step, needed: number): string | null {
  const lacking = needed & ~armed;
  return lacking === 0 ? null : `has no ${nameOf(lacking)} timer running`;
}

function otherRange(step: Step, timer: number, min: Micros, max = min): string | null {
  if ((step.set & timer) === 0 || (step.min(timer) === min && step.max(timer) === max)) return null;
  return `sets its ${nameOf(timer)} timer to ${step.min(timer)}..${step.max(timer)} µs instead of ${min}..${max}`;
}

/** The timer of the highest of these bits. */
function nameOf(timers: number): string {
  return TIMERS[31 - Math.clz32(timers)] ?? '';
}
