import { limitOf } from '../../../core/controller/index.ts';
import { controllerRule, sentTo } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** The step rules about the search for other controllers. */
export const DISCOVERY_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'repairs-when-warned',
    subject: 'leaderless-warning',
    sentence:
      'A controller that warns of having no leader contacts every other member of its configuration at once.',
    requirements: ['S4.5'],
    when: ({ was, is }) =>
      was.leaderless !== is.leaderless &&
      is.leaderless.level !== was.leaderless.level &&
      is.leaderless.level !== 'none',
    check(step) {
      const forgotten = step.after.configuration.members.find(
        ({ id }) => id !== step.node && sentTo(step, id, 'hello') === undefined,
      );
      return forgotten === undefined
        ? null
        : `raises its leaderless level to ${step.is.leaderless.level}, but does not contact ${step.name(forgotten.id)}`;
    },
    expected: 'a hello to every other member at once',
  }),
  controllerRule({
    id: 'contacts-are-shared',
    subject: 'discovery',
    sentence:
      'A controller responds to a hello with some of its other contacts. A node of another deployment gets none, and does not become a contact.',
    requirements: ['S0.2'],
    on: ['hello'],
    when: ({ node, from, is }) =>
      from !== node && is.membership.discovery.known.length < limitOf('knownNodes', is.fixed.settings),
    check(step) {
      const { from, message, was, is } = step;
      const listed = sentTo(step, from, 'hello-answer')?.contacts.length ?? 0;
      if (message.deployment === was.fixed.settings.discovery.deployment)
        return listed === 0 && contactsOf(was).some((node) => node !== from)
          ? `lists none of its contacts to ${step.name(from)}`
          : null;
      if (contactsOf(is).includes(from)) return 'accepts a node of another deployment';
      return listed === 0
        ? null
        : `lists ${listed} contacts to ${step.name(from)}, a node of another deployment`;
    },
    expected: 'contacts for its own deployment only',
  }),
];

function contactsOf({ membership }: ControllerStep['is']): readonly number[] {
  return membership.discovery.known.filter(({ contact }) => contact !== null).map(({ node }) => node);
}
