/**
 * What can keep a request from being served without excusing it. Each has the words that follow a number of requests,
 * and the setting that decides how many there are, unless faults or an operator decide that.
 */
export const FAILURE_CAUSES = {
  backlog: { cause: "behind their client's backlog", setting: 'workload.rate' },
  operator: { cause: "behind an operator's request" },
  election: { cause: 'in changes of leader', setting: 'electionTimeout' },
  search: { cause: 'in search of the leader', setting: 'attemptTimeout' },
  cutOff: { cause: 'cut off from the leader' },
  degraded: { cause: 'on degraded links or nodes' },
  backPressure: { cause: 'refused by a busy leader', setting: 'maxPending' },
  balancer: { cause: 'with the leader marked down', setting: "the balancer's checks" },
  stranded: { cause: 'kept from the leader by the balancer', setting: 'shutdownSessions' },
  sessionLimit: { cause: 'with an evicted session', setting: 'maxSessions' },
  otherCluster: { cause: "with another cluster's session" },
  noCluster: { cause: 'without a cluster' },
} as const;

/** A key of {@link FAILURE_CAUSES}. */
export type FailureCause = keyof typeof FAILURE_CAUSES;
