import { familyOf } from '../checker.ts';
import { declared } from '../declaration.ts';
import { Promotions } from './promotions.ts';
import { Removals } from './removals.ts';

const MEMBERSHIP = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  {
    id: 'promoted-when-caught-up',
    tier: 'lemma',
    sentence:
      'A member becomes a voter only if it has everything that was committed an election timeout before the leader last heard from a peer.',
    requirements: ['S0.3', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'removal-is-final',
    subject: 'membership-changes',
    sentence:
      "A member considers itself removed, or is told that it was, only after a committed configuration has removed it; nodes that have committed the removal report it in response to the member's pre-vote requests; a member that learns of its removal, from a message or from its log, records it on its disk and keeps the record over restarts; and a removed incarnation is never committed as a member again.",
    requirements: ['S0.4', 'S0.7'],
    kind: 'always',
  },
]);

/** The properties about promoting and removing members (requirements S0.3 and S0.4). */
export const membership = familyOf('membership', MEMBERSHIP, Removals, Promotions);
