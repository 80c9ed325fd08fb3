import { declared } from '../../declaration.ts';

/** The guarantees that a cluster is as fast as its network and disks allow, wastes nothing, and finishes its work. */
export const PACE_PROPERTIES = declared({ tier: 'guarantee', subject: 'cluster' }, [
  {
    id: 'writes-are-prompt',
    subject: 'replication',
    sentence:
      'A write takes one round trip from the leader to the fastest majority, and one save. Through a follower, it takes one more round trip, and no less than that follower needs to store the entry. It waits for no timer other than `applyDelay`.',
    requirements: ['S3.3'],
    kind: 'always',
  },
  {
    id: 'reads-are-prompt',
    subject: 'replication',
    sentence:
      'A read takes no round trip while the responses of a majority give the leader a lease, and otherwise one to the fastest majority. Through a follower, it takes one more.',
    requirements: ['S3.3'],
    kind: 'always',
  },
  {
    id: 'catch-up-is-prompt',
    subject: 'replication',
    sentence:
      'A lagging member needs one round trip for each conflicting term, one for a snapshot, and one for each window of full appends. What was lost is sent again as soon as a response shows the loss.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'transfers-are-prompt',
    sentence:
      'Once its target has the whole log, a leadership transfer takes one message and one round trip for the votes. A leader hands over only for an operator or a preference, chooses the voter that lags least, and does not give up before its timeout.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'elections-are-prompt',
    sentence:
      'An election takes two round trips to the fastest majority that may vote for the candidate. No member gives up its leadership, its leader or its candidacy before its timeout without a reason.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'controllers-are-prompt',
    sentence:
      "A controller responds at once to a query, a probe or a step of a join. It starts a join, an operator's request or a status change, and each next step, without waiting for a timer.",
    requirements: ['S0.3', 'S1.6', 'S2.7'],
    kind: 'always',
  },
  {
    id: 'no-needless-messages',
    sentence:
      'Every message has a reason: a request gets one response, a peer gets each entry once unless it was rejected or lost, a retry waits for its interval, and an idle member sends only its heartbeats and probes.',
    requirements: [],
    kind: 'always',
  },
  {
    id: 'no-needless-saves',
    sentence:
      'Every save changes the disk, a follower saves once for each message, every log entry has a reason, and snapshots are taken as often as the settings say.',
    requirements: [],
    kind: 'always',
  },
  {
    id: 'no-needless-timers',
    sentence: 'No timer fires more often than its setting says, and none polls while there is nothing to do.',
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
