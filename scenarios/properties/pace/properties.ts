import { declared } from '../declaration.ts';

/** The guarantees that bound the round trips, messages and waits of a cluster, however it batches and retries. */
export const PACE_PROPERTIES = declared({ tier: 'guarantee', subject: 'cluster', onlyIfNamed: true }, [
  {
    id: 'writes-are-prompt',
    subject: 'replication',
    sentence:
      'A write waits only for responses and saves: a leader sends it to each peer that has acknowledged all earlier entries, commits it once a majority has stored it, and tells a waiting follower at once.',
    requirements: ['S3.3'],
    kind: 'always',
  },
  {
    id: 'reads-are-prompt',
    subject: 'replication',
    sentence:
      "A read takes no round trip during the first half of the leader's lease, and is otherwise served as soon as a majority has confirmed it. Through a follower, it takes one more round trip.",
    requirements: ['S3.3'],
    kind: 'always',
  },
  {
    id: 'catch-up-is-prompt',
    subject: 'replication',
    sentence:
      "A leader finds where a lagging member's log matches in one round trip for each conflicting term, and at most logarithmically many more. It sends further entries as soon as the earlier ones are acknowledged.",
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'transfers-are-prompt',
    sentence:
      'Once its target has the whole log, a leadership transfer takes one message and one round trip for the votes. A leader hands over only for an operator or a preference.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'elections-are-prompt',
    sentence:
      'An election takes two round trips to the fastest majority that may vote for the candidate. No member gives up its leadership or its leader before its timeout without a reason.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'controllers-are-prompt',
    sentence:
      "A controller responds at once to a query, a probe or a step of a join. It starts a join or an operator's request, and each next step, without waiting for a timer.",
    requirements: ['S0.3', 'S1.6', 'S2.7'],
    kind: 'always',
  },
  {
    id: 'no-needless-messages',
    sentence:
      'A member sends nothing twice in one step, no entry that the peer has acknowledged, and no append or snapshot in response to a response that shows nothing new. A retry waits for at least a quarter of its interval, and a member that follows a leader does not search for one.',
    requirements: [],
    kind: 'always',
  },
  {
    id: 'no-needless-saves',
    sentence:
      'Every save changes the disk. A leader appends no second entry for a pending write, and a snapshot leaves the trailing entries in the log.',
    requirements: [],
    kind: 'always',
  },
  {
    id: 'no-needless-timers',
    sentence: 'No timer keeps firing over three times as often as its setting says.',
    requirements: [],
    kind: 'always',
  },
  {
    id: 'work-gets-done',
    sentence:
      'Whenever a member, and the members that it needs, are undisturbed for long enough, it makes progress with each piece of its work: heartbeats, probes, elections, replication, applying entries, status changes, promotions, joins and forwarded requests.',
    requirements: ['C4', 'S0.7'],
    kind: 'eventually',
  },
]);

/** The id of one of the {@link PACE_PROPERTIES}. */
export type PaceProperty = (typeof PACE_PROPERTIES)[number]['id'];
