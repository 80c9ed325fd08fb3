/** The measures that the cluster's monitors record, with their descriptions. An objective can limit each of them. */
export const MEASURES: Readonly<Record<string, string>> = {
  statusConvergenceMs:
    "Time from a fault or a recovery until a controller's list is correct, or the next change comes. A row that turns wrong again counts from then",
  checkedConvergenceMs: 'The same time, for a member that goes down or comes up, without an exemption',
  lostLeaderMs: 'The same time, for a peer that goes offline while the controller loses its leader',
  statusAccuracy: 'Share of the listed statuses that are correct once their limit has passed',
  statusAccuracyAtAnyTime: 'Share of all listed statuses that are correct, also right after a change',
  statusPromised:
    'Share of the up/down changes that outlast the limit to which it then applies without an exemption',
  falselyOffline: 'Times in a run that a controller listed a healthy peer as offline',
  leaderlessMs: 'Time for which a running member knows no leader, also at the start',
  leaderlessWarnings: 'Warnings in a run that there is no leader',
  leaderlessWarningMs: 'Time without a leader until the warning',
  leaderlessThresholdMs: 'The threshold of that warning',
  leaderlessWarningDelayMs: 'Delay of the warning after its threshold',
  electionsWithoutFault: 'Elections in a run that no fault or operator has caused',
  writeMs: 'Time from the arrival of a write at a member until its result leaves that member',
  failoverMs: "Time from the old leader's last chance to commit until the next leader's first commit",
  loadBalancerFailoverMs: 'Time from the same moment until the balancer has marked the next leader up',
  balancerSwitchMs: 'Time from the same moment until the balancer has also marked all other servers down',
  majorityLostMs:
    'Time for which no member that can lead is connected to a majority, after the first election',
  failoverWithMajorityMs: 'The part of failoverMs in which there was a majority',
  balancerFailoverWithMajorityMs: 'The part of loadBalancerFailoverMs in which there was a majority',
  followerLag: "The most committed entries in a run that a running follower's log lacked",
  repeatedSnapshots:
    'Snapshots in a run that a follower installed without having caught up since its last one',
  leaderReturnsMs: 'Time until a connected majority has a leader',
  leadershipShare: 'Share of the time in which a leader holds a lease',
  requestsSent: "Share of the clients' reads and writes that have left their clients",
  longestClientWaitMs: 'The longest time in a run that a client waited',
  handoverClientWaitMs:
    'The longest time that a client waited during or after a handover without other faults',
  crashClientWaitMs: 'The same after a crash of the leader',
  acceptanceStepsDone: 'Share of the steps of the acceptance phase that were not skipped',
  acceptanceWriteMs: 'Time for a write in the acceptance phase',
  acceptanceReadMs: 'Time for a read in the acceptance phase',
  acceptanceTransferMs: 'Time for a transfer of leadership in the acceptance phase',
  acceptanceJoinMs: 'Time for a join in the acceptance phase',
  acceptanceRemovalMs: 'Time for a removal in the acceptance phase',
  acceptanceFailoverMs: "Time from the leader's crash in the acceptance phase until the others have settled",
  acceptanceBalancerMs: 'Time for a write through the balancer while the acceptance phase changes the leader',
  recoveryMs: 'Time from the end of all faults until the cluster has recovered',
  joinMs: 'Time until a join succeeds',
  joinToVoterMs: 'Time until a joining node is a voter',
  joinRejectionMs: 'Time until a join of a node with cluster data is rejected',
  evictionMs: 'Time until a silent member is evicted',
  foundedMs: 'Time until a cluster has bootstrapped',
};

const CATCHING_UP = ['followerLag', 'repeatedSnapshots'];

/** By the path of a scenario's key: the measures that show its effect, apart from those that `--vary` always compares. */
export const EFFECTS: Readonly<Record<string, readonly string[]>> = {
  'cluster.config.raft.trailingLogs': CATCHING_UP,
  'cluster.config.raft.snapshotThreshold': CATCHING_UP,
};
