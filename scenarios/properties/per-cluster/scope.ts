import { Hooks } from '../../../sim/world/state/hooks.ts';
import { payloadKinds } from '../../nodes/raft-cluster/digest.ts';
import { stateParts } from '../../nodes/raft-cluster/state-parts.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { View } from '../cluster.ts';
import { ScopedView } from './scoped-view.ts';

/**
 * The part of a run that one cluster's monitors observe: the cluster's own nodes, the blank controllers, and
 * all nodes that are not controllers. To these monitors, a controller that joins another cluster has crashed,
 * and one that leaves another cluster has started.
 */
export class Scope {
  readonly view: ScopedView;
  /** Notifies the scope's monitors. */
  readonly hooks = new Hooks<ClusterTypes>(payloadKinds, stateParts);
  /** The cluster's initial members. Empty for the run's first scope, which exists before any cluster. */
  readonly initialMembers: readonly number[];
  private readonly world: View;

  constructor(world: View, initialMembers: readonly number[]) {
    this.world = world;
    this.initialMembers = initialMembers;
    this.view = new ScopedView(world, this.isFirst ? 'visible' : 'hidden');
  }

  get isFirst(): boolean {
    return this.initialMembers.length === 0;
  }

  /**
   * Shows a hidden node to the monitors, as if it started now. Unless `isStateKnown`, its current state belongs
   * to another cluster, and they see none until its next step.
   */
  admit(node: number, isStateKnown: boolean): void {
    const { view, hooks, world } = this;
    const state = isStateKnown ? world.state(node) : undefined;
    view.show(node, 'starting');
    if (!world.isUp(node)) return;
    const durable = world.durable(node);
    hooks.start(node, durable === undefined ? { kind: 'blank' } : { kind: 'durable', durable });
    hooks.conditions();
    if (state === undefined) return;
    view.show(node, 'visible');
    hooks.step(node, undefined, state, null);
  }

  /** Hides a running node from the monitors, as if it crashed now with this disk. */
  dismiss(node: number, lastDisk: ClusterTypes['Durable'] | undefined): void {
    this.view.hide(node, lastDisk);
    this.hooks.stop(node, null);
    this.hooks.conditions();
  }
}
