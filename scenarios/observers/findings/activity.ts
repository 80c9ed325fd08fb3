import { isShare } from '../../../sim/index.ts';
import type { Activity, NodeIndex, RunResult } from '../../../sim/index.ts';
import type { ClusterMonitor } from '../../properties/cluster.ts';
import type { OperatorAction } from '../../nodes/raft-cluster/operator-action.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { RefusedRequest } from './attention.ts';

/** The noun for each kind of an operator's request. */
const REQUESTS: readonly (readonly [verb: OperatorAction['kind'], name: string])[] = [
  ['init', 'init'],
  ['join', 'join'],
  ['remove', 'removal'],
  ['promote', 'promotion'],
  ['demote', 'demotion'],
  ['transfer', 'transfer'],
];

const SLOWEST_REQUEST = 'for the slowest request';

/** Counts the snapshots that members have installed from a leader. */
export class SnapshotCounter implements ClusterMonitor {
  installed = 0;

  onNote(_node: NodeIndex, note: ClusterTypes['Note']): void {
    if (note.kind === 'snapshot-installed') this.installed += 1;
  }
}

/** What the watchers of a run have counted. */
interface Counted {
  readonly succeeded: (verb: OperatorAction['kind']) => number;
  readonly refused: readonly RefusedRequest[];
  readonly snapshots: SnapshotCounter;
}

/** Returns the operator's requests, the installed snapshots, the changes of leader and the outages without a majority of a run. */
export function activityOf(
  { succeeded, refused, snapshots }: Counted,
  { measures }: RunResult,
): readonly Activity[] {
  const failovers = measures['loadBalancerFailoverMs'];
  const partly = measures['majorityLostMs'] !== undefined && { remark: 'in the time with a majority' };
  const timed = (name: string, measure: string): Activity => ({
    name,
    times: measures[measure]?.n ?? 0,
    measure,
  });
  return [
    ...REQUESTS.map(([verb, name]) => {
      const failed = refused.reduce((sum, each) => sum + (each.verb === verb ? each.times : 0), 0);
      // The checklist counts other joins: each once, and also those that a node has requested itself.
      const remark = verb === 'join' && { remark: 'from operators, repeats included' };
      return { name, times: succeeded(verb) + failed, failed, ...remark };
    }),
    { name: 'snapshot installed', plural: 'snapshots installed', times: snapshots.installed },
    { ...timed('failover', 'failoverWithMajorityMs'), ...partly },
    {
      ...timed('balancer failover', 'balancerFailoverWithMajorityMs'),
      ...partly,
      ...(failovers !== undefined && !isShare(failovers) && { maxMs: failovers.max }),
    },
    { ...timed('handover', 'handoverClientWaitMs'), remark: SLOWEST_REQUEST },
    { ...timed('leader crash', 'crashClientWaitMs'), plural: 'leader crashes', remark: SLOWEST_REQUEST },
    {
      ...timed('outage without a majority', 'majorityLostMs'),
      plural: 'outages without a majority',
    },
  ];
}
