import type { FeatureName } from './scenario-keywords.ts';

/** What each feature of `chaos.features` does, for the reference and for editors. */
export const FEATURE_DOCS: Readonly<Record<FeatureName, string>> = {
  bootstrap: 'All nodes start blank, and bootstrap the cluster together under faults and a competing `init`.',
  init: 'All nodes start blank, and the operator bootstraps one of them. Not with `bootstrap`.',
  eviction:
    'Some members fall silent, and the leader removes them after a few seconds. Not with `bootstrap`.',
  preferredLeaders: 'One or two voters are preferred as leaders, and one of them is isolated for a while.',
  joinTimeouts: 'The timeouts of joins and the backoff of discovery are short.',
  heartbeats: 'The intervals of heartbeats and `leaderlessEndsAfter` differ from their defaults.',
  leases: 'The lease is short, and clocks drift by up to a large `clockDriftBound`.',
  voteGuard: '`voteGuard` is `timeout`.',
  readIndex: '`reads` is `read-index`.',
  compaction: 'Snapshots are frequent, and few entries stay behind them.',
  smallBatches: 'An append has few entries, and few appends are in flight.',
  slowApply: 'Entries are applied in small batches, with a delay.',
  backPressure: '`maxPending` is low.',
  fewSessions: '`maxSessions` is low, and clients send few requests.',
  perNode: 'One node has settings of its own.',
  discovery: 'Nodes find each other through a registry or DNS, which sometimes respond wrongly.',
  balancer: 'A load balancer checks the leader endpoint. In half of these seeds, clients go through it.',
  drift: 'Clocks drift within the default `clockDriftBound`.',
  overloadedClients:
    'Clients get more requests than they can send, so that some expire in their queues. Not with `fewSessions`.',
  pacedClients:
    'Lowers the rate of requests that other features draw to what the clients can sustain during faults. Not with `overloadedClients`.',
  unfitNodes:
    'An operator tries to join blank nodes of an older version, a newer version and another deployment, and mistypes addresses.',
  faultsByRole:
    'The links of a follower, a learner, a joining node and a removed one are cut, clogged or lose everything.',
  busyClients: 'Clients send bursts of requests for few keys. Not with `fewSessions`.',
  idleClients:
    'Clients send few requests, and sometimes none for a while. Not with the features that make them send many.',
  frequentFaults: 'A fault begins every few seconds. Not with `eviction`.',
  lostDisks: 'A minority of the voters can lose their disks, and the operator replaces them.',
  fallingLeaders:
    'Successive leaders fail with entries that few others have, as in figure 8 of the Raft paper.',
  interruptedJoins:
    'Spares are removed and join again, and a fault interrupts each join at one of its steps.',
  quorumLoss: 'A majority is unreachable until the other controllers warn.',
  longOutages: "A minority is unreachable for longer than one of the controllers' timeouts.",
  missedReplacement:
    'A member is replaced by a blank node, while a voter is isolated. The voter returns as the leader crashes.',
  secondCluster: 'An operator sends `init` to a blank node, and then joins nodes through either cluster.',
  hastyOperators:
    'Operators send concurrent, repeated and contradictory requests of every kind, some of them during elections.',
  lateMessages: 'Some messages arrive many seconds late, or twice.',
  outdatedVoter:
    'Before the episodes, a member is replaced while one voter receives nothing. The leader then crashes, and that voter requests votes from the member that is gone. It needs four voters, no bootstrap and no eviction, and a `--duration`, if given, of at least 90 s.',
  absentVoter:
    'Before the episodes, a voter goes away, and the operator makes a request that needs it, such as a transfer of leadership. It needs three voters, no bootstrap and no eviction, and a `--duration`, if given, of at least 90 s. Not with `outdatedVoter`.',
  conflictingLogs:
    'With `acceptance: drawn`: the acceptance phase ends with the step `conflictingLogs`. Without a balancer, that step replaces `crashLeader`.',
  checkTimeout:
    'With `balancer`: its health checks have their own timeout, so that frequent ones pass on a slow network.',
  documentedWarnings:
    'The leaderless warning keeps its default thresholds, so the leader is isolated for over a minute. Not with a `--duration`.',
  earlyWarnings:
    'Controllers warn after 10 to 12 s without a leader, and are critical after 13 to 25 s. Not with `documentedWarnings`, or a stated threshold.',
  otherSettings:
    'Further settings get unusual values, each in a share of these seeds. For example, `maxItems` is one to four.',
  lateCopies:
    'The first message of each kind arrives again after its receiver has compacted its log, changed its term or restarted.',
  steadyLatency:
    'For the first minute, all messages take the same time, give or take a microsecond, so that they arrive together and at deadlines. Not with `drift`.',
  everyJoiner:
    'The operator asks blank, voting, learning, removed, wiped, reinitialized, replaced and reserved nodes to join, with and without a leader.',
};
