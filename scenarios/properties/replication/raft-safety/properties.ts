import { always, declared } from '../../declaration.ts';

/** By id: the lemmas from which it follows that there is a single leader. */
const ELECTION_LEMMAS = {
  'vote-sound':
    'A voter votes for at most one candidate per term, and only on request; the vote is durable before the response leaves, and no other candidate counts it. Otherwise, a term could have two leaders.',
  'elected-by-majority': 'A leader has durable votes from a majority of the voters in its own configuration.',
  'term-vote-monotonic':
    'The term on a disk never decreases, and a vote is never withdrawn within its term, restarts included.',
  'votes-for-up-to-date':
    'A voter grants votes and pre-votes only to a candidate whose log is at least as up to date as its own, and a candidate states correctly where its log ends (Raft 5.4.1).',
  'waits-after-vote':
    'A member that has voted for another candidate starts no election before a heartbeat timeout has passed by its own clock, except after TimeoutNow.',
  'counts-only-members':
    'A node counts votes and acknowledgements only from voters in its own active configuration; a majority of them backs every commit index of a leader, every quorum contact, and every read that a round of heartbeats confirms.',
  'leader-belief':
    'The leader that a member knows is the actual leader of its term, and a member names itself exactly while it leads.',
  'leader-completeness': "A leader's log contains every entry that was committed in a lower term.",
  'durable-quorum':
    'An entry that a leader commits is on the disks of a majority of its voters, and stays on the disk of at least one member of every quorum that can still form.',
  'configuration-discipline':
    'The active configuration is the latest in the log or snapshot; a log has at most one uncommitted configuration; consecutive configurations differ by at most one voter; and a leader appends one only after it has committed an entry in its own term.',
  'vote-kept-until-committed':
    "A log contains a configuration that takes its own member's vote away only once that configuration is committed.",
  'lease-sound': 'While a lease is valid, no node has committed in a higher term.',
  'message-term':
    "The term of a message never exceeds its sender's durable term, except the prospective term of a pre-vote.",
  'durable-before-send':
    "A request for votes leaves only after the candidate's term and own vote are durable, and an acknowledgement only after its entries are.",
};

/** By id: the lemmas from which it follows that all members have the same log and state. */
const REPLICATION_LEMMAS = {
  'log-matching':
    'If two logs, at any times, have the same term at an index, they are equal up to that index.',
  'terms-monotone-along-log':
    'Terms never decrease along a log and never exceed the current term on its disk.',
  'leader-append-only': 'A leader never overwrites or deletes entries in its log.',
  'truncation-discipline':
    'Only a follower or learner removes entries from the end of its log, and never at or below its commit index.',
  'match-index-sound':
    "If a leader's match index for a peer is k, the peer's durable log equals the leader's up to k, while the peer is in the leader's term and still has the disk that was matched.",
  'match-monotonic': 'A match index never decreases within one leadership and one incarnation of the peer.',
  'index-order':
    "A member's snapshot, applied, commit and last indexes are in non-decreasing order, and a leader's match index for a peer is below its next index.",
  'bounded-resends':
    'A leader sends the same entries or the same snapshot to the same peer only a limited number of times within a short period.',
  'state-machine-safety':
    'Different entries are never committed at the same index, on any node and at any time.',
  'commit-own-term':
    "A leader's commit index advances only to an entry of its own term: a later leader can still replace an older one that a majority has.",
  'commit-applied-monotonic': 'The commit index and the applied index never decrease between restarts.',
  'state-digest':
    'The replicated state at an applied index is the result of applying the committed log up to that index, so it is the same on all nodes.',
  'snapshot-fold':
    'A snapshot at index k is the result of applying the committed log up to k, and is never older than the snapshot that it replaces.',
  'snapshot-sessions': 'A snapshot contains the client sessions as of its index.',
  'snapshot-configuration': 'A snapshot contains the configuration in force at its index.',
};

const FOR_CLIENTS = ['S0.7', 'S3.3'];

/** The safety properties of Raft, which no fault exempts, except that lease-sound needs clocks that can be trusted. */
export const RAFT_SAFETY = [
  ...declared({ tier: 'lemma', subject: 'single-leader' }, [
    ...Object.entries(ELECTION_LEMMAS).map(([id, text]) => always(id as keyof typeof ELECTION_LEMMAS, text)),
    always(
      'reads-by-lease',
      "A read that no round of heartbeats has confirmed is served only while the leader's lease is valid by its own clock.",
      FOR_CLIENTS,
    ),
  ]),
  ...declared({ tier: 'lemma', subject: 'replication' }, [
    ...Object.entries(REPLICATION_LEMMAS).map(([id, text]) =>
      always(id as keyof typeof REPLICATION_LEMMAS, text),
    ),
    always(
      'read-index-sound',
      'A read reflects everything that any node had committed before the read reached the member that serves it.',
      FOR_CLIENTS,
    ),
  ]),
  ...declared({ tier: 'guarantee', subject: 'replication' }, [
    always('exactly-once', 'A command takes effect at most once, however often it is sent.', FOR_CLIENTS),
    always(
      'acknowledged-is-durable',
      'An acknowledged command is committed unchanged, with the acknowledged result, and a quorum can still serve it when the run is over.',
      FOR_CLIENTS,
    ),
    always(
      'refused-has-no-effect',
      'The entry that a member appended for a request is never committed, or takes no effect, if the request was definitely refused.',
      FOR_CLIENTS,
    ),
    always(
      'reads-return-the-state',
      'A read returns the value that its key has in the committed log at the index that the response names.',
      FOR_CLIENTS,
    ),
  ]),
  ...declared({ tier: 'lemma', subject: 'replication' }, [
    always(
      'bounded-windows',
      'Pending proposals, pending reads and appends in flight to a peer stay within their limits, acknowledged ones no longer take up space, and a client’s retry of a pending request appends no second entry.',
    ),
  ]),
  ...declared({ tier: 'lemma', subject: 'single-leader' }, [
    always(
      'answers-its-leader',
      'An append response that echoes the time of its request goes only to the leader of the term that the response names.',
    ),
  ]),
];

/** The id of one of Raft's safety properties. */
export type SafetyId = (typeof RAFT_SAFETY)[number]['id'];
