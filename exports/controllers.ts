/**
 * The built-in cluster of controllers, for properties of your own. See docs/cluster/own-properties.md.
 *
 * ```ts
 * import { always } from 'lockstep';
 * import { controllerCluster, controllersOf } from 'lockstep/controllers';
 *
 * const fewTerms = always('no term exceeds 100', (world) =>
 *   controllersOf(world).every(({ state }) => state.raft.durable.term <= 100),
 * );
 *
 * export default controllerCluster({ properties: [fewTerms] });
 * ```
 */

// The cluster.
export { controllerCluster } from './controller-cluster.ts';
export type { ControllerClusterOptions } from './controller-cluster.ts';
export type { ClusterProperty, ControllerCluster, PlannedRun } from '../scenarios/system/own-properties.ts';
export type { OperatorAction } from '../scenarios/nodes/raft-cluster/operator-action.ts';

// The states of controllers.
export { controllersOf } from '../scenarios/system/own-properties.ts';
export type { RunningController } from '../scenarios/system/own-properties.ts';
export { listControllers, listMembers } from '../core/controller/index.ts';
export type { ControllerState, ListedController, ListedMember } from '../core/controller/index.ts';

// Monitors.
export { asController } from '../scenarios/nodes/raft-cluster/types.ts';
export type { ClusterTypes } from '../scenarios/nodes/raft-cluster/types.ts';
export type { ControllerNote } from '../core/controller/index.ts';
