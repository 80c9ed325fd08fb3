import { durationOfMicros, percentage } from '../../../sim/format/text/number-format.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import type { ClusterContext } from '../cluster.ts';
import { DOCUMENTED_LATENCY } from '../bounds.ts';

/** Names everything in a run that rules out the documented 3 s. `maxLoss` is the highest acceptable loss rate. */
export function statusExemptions(
  context: ClusterContext,
  controller: ControllerLayerSettings,
  maxLoss: number,
): string[] {
  return [...undocumentedSettings(controller), ...undocumentedConditions(context, maxLoss)];
}

/** Returns whether the base timeout, its adjustment and the sync interval have their documented values. */
export function hasDocumentedSettings(controller: ControllerLayerSettings): boolean {
  return undocumentedSettings(controller).length === 0;
}

/** Names the conditions of the network and the disks that exceed those of the documented 3 s (requirement S1.6). */
function undocumentedConditions({ profile: { network, disk } }: ClusterContext, maxLoss: number): string[] {
  return [
    ...(network.latency[1] > DOCUMENTED_LATENCY
      ? [`latency up to ${durationOfMicros(network.latency[1])}`]
      : []),
    ...(network.loss > maxLoss ? [`loss ${percentage(network.loss)}`] : []),
    ...(network.bandwidth === undefined ? [] : ['limited bandwidth']),
    ...(disk.latency[1] > 10_000 ? [`disk latency up to ${durationOfMicros(disk.latency[1])}`] : []),
  ];
}

/** Names the settings that differ from those of the documented 3 s (requirement S1.7). */
export function undocumentedSettings({ heartbeat, stateSyncInterval }: ControllerLayerSettings): string[] {
  return [
    ...(heartbeat.baseTimeout === 2_000_000
      ? []
      : [`base_timeout ${durationOfMicros(heartbeat.baseTimeout)}`]),
    ...(heartbeat.dynamicAdjustment ? [] : ['dynamic_adjustment false']),
    ...(stateSyncInterval === 5_000_000
      ? []
      : [`state_sync_interval ${durationOfMicros(stateSyncInterval)}`]),
  ];
}
