import { always, declared, eventually } from '../declaration.ts';

/** The guarantees that bound the round trips, messages and waits of a cluster, however it batches and retries. */
export const PACE_PROPERTIES = [
  ...declared({ tier: 'guarantee', subject: 'replication', onlyIfNamed: true }, [
    always(
      'writes-are-prompt',
      'A write waits only for responses and saves: a leader sends it to each peer that has acknowledged all earlier entries, commits it once a majority has stored it, and tells a waiting follower at once.',
      ['S3.3'],
    ),
    always(
      'reads-are-prompt',
      "A read takes no round trip during the first half of the leader's lease, and is otherwise served as soon as a majority has confirmed it. Through a follower, it takes one more round trip.",
      ['S3.3'],
    ),
    always(
      'catch-up-is-prompt',
      "A leader finds where a lagging member's log matches in one round trip for each conflicting term, and at most logarithmically many more. It sends further entries as soon as the earlier ones are acknowledged.",
      ['S0.7'],
    ),
  ]),
  ...declared({ tier: 'guarantee', subject: 'cluster', onlyIfNamed: true }, [
    always(
      'transfers-are-prompt',
      'Once its target has the whole log, a leadership transfer takes one message and one round trip for the votes. A leader hands over only for an operator or a preference.',
      ['S0.7'],
    ),
    always(
      'elections-are-prompt',
      'An election takes two round trips to the fastest majority that may vote for the candidate. No member gives up its leadership or its leader before its timeout without a reason.',
      ['S0.7'],
    ),
    always(
      'controllers-are-prompt',
      "A controller responds at once to a query, a probe or a step of a join. It starts a join or an operator's request, and each next step, without waiting for a timer.",
      ['S0.3', 'S1.6', 'S2.7'],
    ),
    always(
      'no-needless-messages',
      'A member sends nothing twice in one step, no entry that the peer has acknowledged, and no append or snapshot in response to a response that shows nothing new. A retry waits for at least a quarter of its interval, and a member that follows a leader does not search for one.',
      [],
    ),
    always(
      'no-needless-saves',
      'Every save changes the disk. A leader appends no second entry for a pending write, and a snapshot leaves the trailing entries in the log.',
      [],
    ),
    always('no-needless-timers', 'No timer keeps firing over three times as often as its setting says.', []),
    eventually(
      'work-gets-done',
      'Whenever a member, and the members that it needs, are undisturbed for long enough, it makes progress with each piece of its work: heartbeats, probes, elections, replication, applying entries, status changes, promotions, joins and forwarded requests.',
    ),
  ]),
];

/** The id of one of the {@link PACE_PROPERTIES}. */
export type PaceProperty = (typeof PACE_PROPERTIES)[number]['id'];
