import { isOnline } from '../../core/controller/index.ts';
import type { ControllerState } from '../../core/controller/index.ts';
import type { View, ClusterContext } from '../properties/cluster.ts';
import { StatusTruth } from '../properties/guarantees/status-convergence/truth.ts';
import type { Fault, Reporter } from '../../sim/index.ts';

/** Tracks the true status that each controller's list should show, from the events of a monitor. */
export class ListTruth {
  private readonly view: View;
  private readonly truth: StatusTruth;

  constructor(context: ClusterContext, view: View, report: Pick<Reporter, 'wakeAt'>) {
    this.view = view;
    this.truth = new StatusTruth(context, view, report);
  }

  onFault(fault: Fault, ended: boolean): void {
    this.truth.onFault(fault, ended);
  }

  refresh(): boolean {
    return this.truth.refresh();
  }

  onStop(node: number): void {
    const wasSaving = this.truth.onSaveEnd(node);
    if (this.truth.updateLease(node) || wasSaving) this.refresh();
  }

  /** Updates the true statuses after a node has completed a save. Returns whether they may have changed. */
  onDurable(node: number): boolean {
    return this.truth.onSaveEnd(node) && this.refresh();
  }

  /** Updates the true statuses after a controller's step. Returns whether they may have changed. */
  onStep(node: number, was: ControllerState | undefined, now: ControllerState): boolean {
    if (was === undefined) {
      this.truth.updateLease(node);
      return this.refresh();
    }
    const before = was.raft;
    const after = now.raft;
    if (before.role !== after.role && this.truth.onRoleChange(node)) return this.refresh();
    if (before.configuration === after.configuration && before.commit === after.commit) return false;
    const { index } = after.configuration;
    const settled = index > before.commit && index <= after.commit;
    return (settled || before.configuration.members !== after.configuration.members) && this.refresh();
  }

  /** Updates the true statuses after leases may have expired. Returns whether they may have changed. */
  onWake(): boolean {
    return this.truth.wake() && this.refresh();
  }

  /** Whether controller `a` should list `b` as online, or undefined if that cannot be checked. */
  of(a: number, b: number): boolean | undefined {
    return this.truth.of(a, b)?.online;
  }

  /**
   * Counts the list entries of the given controllers that differ from the true status. Entries that cannot be
   * checked are ignored.
   */
  wrongEntries(states: readonly (ControllerState | undefined)[]): number {
    const { view } = this;
    let wrong = 0;
    for (let a = 0; a < view.nodeCount; a += 1) {
      const state = states[a];
      if (state === undefined) continue;
      for (let b = 0; b < view.nodeCount; b += 1) {
        const online = view.isMember(b) ? this.of(a, b) : undefined;
        if (online !== undefined && isOnline(state.status, a, b) !== online) wrong += 1;
      }
    }
    return wrong;
  }
}
