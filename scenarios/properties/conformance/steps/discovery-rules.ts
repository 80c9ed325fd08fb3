import { limitOf } from '../../../../core/controller/index.ts';
import { controllerRule, sentTo } from './step.ts';
import type { ControllerStep, Rule } from './step.ts';

/** The step rules about the search for other controllers. */
export const DISCOVERY_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'seeds-are-remembered',
    subject: 'discovery',
    sentence:
      'A controller that searches for the others sends a hello to each of its seeds, however long a seed has been silent.',
    requirements: ['S0.2'],
    on: ['discovery timer'],
    when: ({ was, is }) => is.membership.discovery.rounds > was.membership.discovery.rounds,
    check(step) {
      const forgotten = step.is.fixed.settings.discovery.seeds.find(
        (seed) => seed !== step.node && sentTo(step, seed, 'hello') === undefined,
      );
      return forgotten === undefined ? null : `sends no hello to its seed ${step.name(forgotten)}`;
    },
    expected: 'a hello to every seed',
  }),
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
    id: 'searching-stops',
    subject: 'discovery',
    sentence: 'A member that knows a leader does not search for peers. It only renews its registrations.',
    requirements: ['S0.2', 'S4.4'],
    on: ['discovery timer'],
    when: ({ was, before }) => was.cluster !== 0 && before.leader >= 0,
    check(step) {
      if (step.sent.some(({ message }) => message.kind !== 'register'))
        return 'searches, although it knows a leader';
      const { services } = step.is.fixed.settings.discovery;
      const forgotten = services.find((service) => sentTo(step, service, 'register') === undefined);
      return forgotten === undefined ? null : `does not renew its registration with ${step.name(forgotten)}`;
    },
    expected: 'only a registration with each service',
  }),
  controllerRule({
    id: 'contacts-are-shared',
    subject: 'discovery',
    sentence:
      'A controller responds to a hello with all its other contacts. A node of another deployment gets none, and does not become a contact.',
    requirements: ['S0.2'],
    on: ['hello'],
    when: ({ node, from, is }) =>
      from !== node && is.membership.discovery.known.length < limitOf('knownNodes', is.fixed.settings),
    check(step) {
      const { from, message, was, is } = step;
      const isOutsider = message.deployment !== was.fixed.settings.discovery.deployment;
      if (isOutsider === contactsOf(is).includes(from))
        return isOutsider ? 'accepts a node of another deployment' : `does not record ${step.name(from)}`;
      const expected = isOutsider ? [] : contactsOf(was).filter((node) => node !== from);
      const listed = sentTo(step, from, 'hello-answer')?.contacts.map(({ node }) => node) ?? [];
      return listed.join() === expected.slice(0, limitOf('hints', is.fixed.settings)).join()
        ? null
        : `lists ${listed.length} contacts to ${step.name(from)}, instead of ${expected.length}`;
    },
    expected: 'its contacts, for its own deployment only',
  }),
  controllerRule({
    id: 'hints-are-followed',
    subject: 'discovery',
    sentence: 'A controller that searches sends a hello at once to each new node that a contact names.',
    requirements: ['S0.2'],
    on: ['hello-answer'],
    when: ({ message, was, is }) =>
      message.contacts.length > 0 &&
      (was.cluster === 0 || was.membership.discovery.repairing) &&
      is.membership.discovery.known.length < limitOf('knownNodes', is.fixed.settings),
    check(step) {
      const { known } = step.was.membership.discovery;
      const ignored = step.message.contacts.find(
        ({ node }) => !known.some((each) => each.node === node) && sentTo(step, node, 'hello') === undefined,
      );
      return ignored === undefined ? null : `sends no hello to ${step.name(ignored.node)}`;
    },
    expected: 'a hello to each new node',
  }),
];

function contactsOf({ membership }: ControllerStep['is']): readonly number[] {
  return membership.discovery.known.filter(({ contact }) => contact !== null).map(({ node }) => node);
}
