import type { Micros } from '../../../sim/index.ts';
import { controllerRule } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** The step rule about the deadlines of the controller layer. */
export const DEADLINE_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'deadlines-as-configured',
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
