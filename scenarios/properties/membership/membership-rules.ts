import { controllerRule } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** The step rules about operators' requests and evictions. */
export const MEMBERSHIP_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'changes-are-not-forgotten',
    subject: 'membership-changes',
    sentence:
      "A leader that has changed the configuration for an operator's request remembers that until it responds, and so never reports a definite refusal.",
    requirements: ['S0.3'],
    when: ({ was, is }) =>
      was.membership.operating !== is.membership.operating &&
      was.membership.operating.serving.operations.some(
        ({ hasChangedConfiguration }) => hasChangedConfiguration,
      ),
    check: ({ was, is }) =>
      was.membership.operating.serving.operations.some(
        ({ token, hasChangedConfiguration }) =>
          hasChangedConfiguration &&
          is.membership.operating.serving.operations.some(
            (work) => work.token === token && !work.hasChangedConfiguration,
          ),
      )
        ? 'forgets that a request has changed the configuration'
        : null,
    expected: 'a request that still counts as started',
  }),
  controllerRule({
    id: 'evictions-count-voters',
    subject: 'membership-changes',
    sentence: 'A leader that evicts a member counts the voters of its configuration, and no other members.',
    requirements: ['S0.4'],
    on: ['eviction timer'],
    when: ({ was, is }) =>
      is.membership.eviction.requested !== null &&
      is.membership.eviction.requested !== was.membership.eviction.requested,
    opportunity: { on: ['eviction timer'], when: ({ before }) => before.role.kind === 'leader' },
    check({ before, is }) {
      const voters = before.configuration.members.filter(({ suffrage }) => suffrage === 'voter').length;
      const counted = is.membership.eviction.requested?.voters;
      return counted === voters ? null : `counts ${counted} voters for an eviction, but has ${voters}`;
    },
    expected: 'the number of voters',
  }),
];
