import { familyOf } from '../checker.ts';
import { always, declared, eventually } from '../declaration.ts';
import { JoinAtomicity } from './join-atomicity.ts';
import { JoinChecks } from './join-checks.ts';
import { JoinCompletion } from './join-completion.ts';
import { JoinDeadlines } from './join-deadlines.ts';
import { JoinFindings } from './join-findings.ts';
import { MemberChanges } from './member-changes.ts';

const JOINS = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  always(
    'join-order',
    'Every join passes the checks of network, state and consistency, in this order; no check is made before the earlier ones have passed or after one has failed; and a node enters a configuration only by a join that has passed all three.',
    ['C4', 'S2.1', 'S2.2', 'S2.3', 'S2.4'],
  ),
  always(
    'join-rejects-unreachable',
    "A check passes only with a response that has arrived during the same join, and the network check only if the node's API is up. A node enters a configuration only after it has responded to all checks.",
    ['S2.1', 'S2.8'],
  ),
  always(
    'join-rejects-misfits',
    "A node fails the consistency check if it is requested under an address that is not its own or is a member's, if its id is a member's, if its version or deployment is not the leader's, if it is about to bootstrap a cluster, or if it sees a cluster other than the leader's.",
    ['S2.3', 'S2.8'],
  ),
  always(
    'join-atomic',
    'A blank node is reserved for one cluster at a time, and confirms the reservation only once it is durable. It is bound once, under the reservation that the committed entry names. A reservation ends only when it is released, is replaced by a later join, or expires, and it binds no node after that. Success is reported only for a bound node, and a definitely refused join never adds a member. Only a node that has never voted unbinds, and only after its removal. No node votes in two clusters, and no member is removed as a side effect.',
    ['S0.3', 'S2.5', 'S2.8'],
  ),
  eventually(
    'join-settles',
    'While leader and node can exchange messages, a join ends within its bound with the node either fully joined or unchanged: the member is bound and recorded, or removed and unbound; and no reservation outlives its timeout or its refusal.',
    ['S2.5', 'S2.7'],
  ),
  eventually(
    'join-bounded',
    'A running controller responds to a join request within the timeout, with or without a leader; and no step of a join before the binding takes longer than its own timeout.',
    ['S2.7'],
  ),
  always('join-enters-as-learner', 'A node never enters a configuration as a voter.', ['S0.3', 'S2.8']),
  always(
    'joins-as-asked',
    "A node joins as a learner or as a voter exactly as its own settings or an operator's request specify.",
    ['S0.3'],
  ),
  always(
    'join-refusals-explained',
    'Every refusal of a join is logged before the response, with the check, the finding and the hint.',
    ['S2.6'],
  ),
]);

/** The properties that support join-rejects-initialised (requirement S2). Each checker states its rules and exemptions. */
export const joins = familyOf(
  'joins',
  JOINS,
  JoinChecks,
  MemberChanges,
  JoinFindings,
  JoinAtomicity,
  JoinCompletion,
  JoinDeadlines,
);
