import { familyOf } from '../../checker.ts';
import { always, declared, eventually } from '../../declaration.ts';
import { Confirmations } from './confirmations.ts';
import { RequestedChanges } from './requested-changes.ts';

const OPERATING = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  always(
    'wish-is-committed',
    'A node confirms a removal or a change of suffrage to an operator only if a committed configuration that was in force at or after the request contains the change (OpenZiti #2221, #2532).',
    ['S0.3'],
  ),
  always(
    'wish-is-visible',
    'A node that confirms a membership change to an operator shows that configuration, or a later one (OpenZiti #2221).',
    ['S0.3'],
  ),
  {
    id: 'transfer-moves-leadership',
    subject: 'single-leader',
    sentence:
      'A node confirms a leadership transfer to an operator only if, since the request, a leader was elected (the requested target, if one was named), or if no transfer was needed.',
    requirements: ['S0.3', 'S0.7'],
    kind: 'always',
  },
  always(
    'suffrage-is-asked-for',
    'A leader promotes a learner or demotes a voter only if an operator has requested exactly that (OpenZiti #2532).',
    ['S0.3'],
  ),
  always(
    'refused-wish-changes-nothing',
    "A change that leaders made only for an operator's request is never committed after the request was definitely refused.",
    ['S0.3'],
  ),
  eventually(
    'wish-answered',
    "A running controller responds to an operator's request within the timeout, with or without a leader.",
    ['S0.3'],
  ),
]);

/** The properties that ensure that operators' requests are carried out and get truthful responses (requirement S0.3). */
export const operating = familyOf('operating', OPERATING, Confirmations, RequestedChanges);
