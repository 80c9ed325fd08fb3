import type { PropertyInfo } from '../../../../sim/index.ts';
import { declared } from '../../declaration.ts';

const always = <Id extends string>(
  id: Id,
  sentence: string,
  requirements: readonly string[] = ['C4', 'S0.7'],
): PropertyInfo & { readonly id: Id } => ({
  id,
  sentence,
  requirements,
  kind: 'always',
});

/**
 * The safety properties of Raft, which `raft-safety.ts` checks against the members' disks and their states
 * after each completed step.
 */
export const RAFT_SAFETY = [
  ...declared({ tier: 'lemma', subject: 'single-leader' }, [
    always(
      'vote-sound',
      'A voter votes for at most one candidate per term, and only on request; the vote is durable before the response leaves, and no other candidate counts it. Otherwise, a term could have two leaders.',
    ),
    always(
      'elected-by-majority',
      'A leader has durable votes from a majority of the voters in its own configuration.',
    ),
    always(
      'term-vote-monotonic',
      'The term on a disk never decreases, and a vote is never withdrawn within its term, restarts included.',
    ),
    always(
      'votes-for-up-to-date',
      'A voter grants votes and pre-votes only to a candidate whose log is at least as up to date as its own, and a candidate states correctly where its log ends (Raft 5.4.1).',
    ),
    always(
      'waits-after-vote',
      'A member that has voted for another candidate starts no election before a heartbeat timeout has passed by its own clock, except after TimeoutNow.',
    ),
    always(
      'counts-only-members',
      'A node counts votes and acknowledgements only from voters in its own active configuration; a majority of them backs every commit index of a leader, every quorum contact, and every read that a round of heartbeats confirms.',
    ),
    always(
      'leader-belief',
      'The leader that a member knows is the actual leader of its term, and a member names itself exactly while it leads.',
    ),
    always('leader-completeness', "A leader's log contains every entry that was committed in a lower term."),
    always(
      'durable-quorum',
      'An entry that a leader commits is on the disks of a majority of its voters, and stays on the disk of at least one member of every quorum that can still form.',
    ),
    always(
      'configuration-discipline',
      'The active configuration is the latest in the log or snapshot; a log has at most one uncommitted configuration; consecutive configurations differ by at most one voter; and a leader appends one only after it has committed an entry in its own term.',
    ),
    always(
      'vote-kept-until-committed',
      "A log contains a configuration that takes its own member's vote away only once that configuration is committed.",
    ),
    always('lease-sound', 'While a lease is valid, no node has committed in a higher term.'),
    always(
      'message-term',
      "The term of a message never exceeds its sender's durable term, except the prospective term of a pre-vote.",
    ),
    always('durable-before-send', 'A message leaves only after the state that it reports is durable.'),
    always(
      'reads-by-lease',
      "A read that no round of heartbeats has confirmed is served only while the leader's lease is valid by its own clock.",
      ['S0.7', 'S3.3'],
    ),
  ]),
  ...declared({ tier: 'lemma', subject: 'replication' }, [
    always(
      'log-matching',
      'If two logs, at any times, have the same term at an index, they are equal up to that index.',
    ),
    always(
      'terms-monotone-along-log',
      'Terms never decrease along a log and never exceed the current term on its disk.',
    ),
    always('leader-append-only', 'A leader never overwrites or deletes entries in its log.'),
    always(
      'truncation-discipline',
      'Only a follower or learner removes entries from the end of its log, and never at or below its commit index.',
    ),
    always(
      'match-index-sound',
      "If a leader's match index for a peer is k, the peer's durable log equals the leader's up to k, while the peer is in the leader's term and still has the disk that was matched.",
    ),
    always(
      'match-monotonic',
      'A match index never decreases within one leadership and one incarnation of the peer.',
    ),
    always(
      'index-order',
      "A member's snapshot, applied, commit and last indexes are in non-decreasing order, and a leader's match index for a peer is below its next index.",
    ),
    always(
      'bounded-resends',
      'A leader sends the same entries or the same snapshot to the same peer only a limited number of times within a short period.',
    ),
    always(
      'state-machine-safety',
      'Different entries are never committed at the same index, on any node and at any time.',
    ),
    always(
      'commit-own-term',
      "A leader's commit index advances only to an entry of its own term: a later leader can still replace an older one that a majority has.",
    ),
    always(
      'commit-applied-monotonic',
      'The commit index and the applied index never decrease between restarts.',
    ),
    always(
      'state-digest',
      'The replicated state at an applied index is the result of applying the committed log up to that index, so it is the same on all nodes.',
    ),
    always(
      'snapshot-fold',
      'A snapshot at index k is the result of applying the committed log up to k, and is never older than the snapshot that it replaces.',
    ),
    always('snapshot-sessions', 'A snapshot contains the client sessions as of its index.'),
    always('snapshot-configuration', 'A snapshot contains the configuration in force at its index.'),
    always(
      'read-index-sound',
      'A read reflects everything that any node had committed before the read reached the member that serves it.',
      ['S0.7', 'S3.3'],
    ),
  ]),
  ...declared({ tier: 'guarantee', subject: 'replication' }, [
    always('exactly-once', 'A command takes effect at most once, however often it is sent.', [
      'S0.7',
      'S3.3',
    ]),
    always(
      'acknowledged-is-durable',
      'An acknowledged command is committed unchanged, with the acknowledged result, and a quorum can still serve it when the run is over.',
      ['S0.7', 'S3.3'],
    ),
    always(
      'refused-has-no-effect',
      'The entry that a member appended for a request is never committed, or takes no effect, if the request was definitely refused.',
      ['S0.7', 'S3.3'],
    ),
    always(
      'reads-return-the-state',
      'A read returns the value that its key has in the committed log at the index that the response names.',
      ['S0.7', 'S3.3'],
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
