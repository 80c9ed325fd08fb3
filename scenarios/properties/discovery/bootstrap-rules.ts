import { controllerRule, sentTo } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** The step rules about the agreement on an initial configuration. */
export const BOOTSTRAP_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'founders-are-blank',
    subject: 'discovery',
    sentence:
      'A controller promises or accepts in a bootstrap only while it knows no chosen initial configuration, belongs to no cluster and is reserved for none, and only for its current disk.',
    requirements: ['S0.5', 'S2.8'],
    on: ['founding-prepare', 'founding-accept'],
    check(step) {
      const { from, message, now, was } = step;
      if ((sentTo(step, from, 'founding-promise') ?? sentTo(step, from, 'founding-accepted')) === undefined)
        return null;
      const { joining, bootstrap } = was.membership;
      const { incarnation, reservation } = joining.target.durable;
      if (message.to !== incarnation) return 'takes part in a bootstrap in place of an earlier disk';
      const isTaken =
        was.cluster !== 0 || bootstrap.durable.decided !== null || now < (reservation?.expiresAt ?? 0);
      return isTaken ? 'takes part in a bootstrap, although it already has a cluster' : null;
    },
    expected: 'neither a promise nor an acceptance',
  }),
  controllerRule({
    id: 'proposer-reports-to-itself',
    subject: 'discovery',
    sentence:
      'An attempt to bootstrap a cluster starts with the initial configuration that its proposer has accepted last, if there is one.',
    requirements: ['S0.5'],
    on: ['founding timer'],
    when: ({ was, is }) =>
      was.membership.bootstrap.durable.accepted !== null &&
      is.membership.bootstrap.attempt !== null &&
      is.membership.bootstrap.attempt.ballot !== was.membership.bootstrap.attempt?.ballot,
    check: ({ was, is }) =>
      is.membership.bootstrap.attempt?.highestAccepted === was.membership.bootstrap.durable.accepted
        ? null
        : 'starts a bootstrap attempt without the initial configuration that it has accepted',
    expected: 'its own acceptance among the reports',
  }),
];
