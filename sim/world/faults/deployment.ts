import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Version } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { TimerSlot } from '../state/simulated-node.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { sendSignal } from '../nodes/timer-slot.ts';
import type { WorldState } from '../state/world-state.ts';

/**
 * The interval at which a postponed upgrade or downgrade checks again whether the earlier steps of the
 * deployment are complete.
 */
export const DEPLOY_RETRY_INTERVAL: Micros = 100 * MILLISECOND;

/**
 * Changes the versions of nodes, one at a time and in the order of the system's steps. The world enforces
 * that order, so that neither faults nor shrinking can produce a deployment that the system rules out.
 */
export class Deployment<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly power: NodePower<T>;

  constructor(world: WorldState<T>, power: NodePower<T>) {
    this.world = world;
    this.power = power;
  }

  /** Whether the node can change to this version, but must wait for other nodes first. */
  mustWait(machine: SimulatedNode<T>, to: Version): boolean {
    if (!canChange(machine, to)) return false;
    const steps = this.world.system.deployment ?? [];
    const stepOf = ({ name }: SimulatedNode<T>): number => steps.findIndex((names) => names.includes(name));
    const own = stepOf(machine);
    return this.world.machines.some((other) => {
      const { version } = other;
      if (other === machine || version === null) return false;
      if (version.isChanging) return true;
      const step = stepOf(other);
      // Upgrades go through the steps from the first, and downgrades from the last.
      return own >= 0 && step >= 0 && version.installed !== to && (to === 'next' ? step < own : step > own);
    });
  }

  /**
   * Restarts the node with this version, or installs it for the next start if the node is down. Returns false
   * if nothing changes.
   */
  change(machine: SimulatedNode<T>, to: Version): boolean {
    const { version } = machine;
    if (version === null || !canChange(machine, to) || this.mustWait(machine, to)) return false;
    version.installed = to;
    version.isChanging = machine.starts > 0 || version.isMigration;
    if (machine.program !== null) {
      if (machine.up) sendSignal(this.world, machine, 'SIGTERM');
      return true;
    }
    if (machine.up) {
      this.power.off(machine, null);
      this.power.scheduleStart(machine, this.world.now);
    }
    const { process, next = process } = machine.spec;
    machine.process = to === 'next' ? next : process;
    machine.timers = machine.process.timers.map(
      (timer) => new TimerSlot<T>(this.world.streams.stream(`timers/${machine.name}/${timer}`)),
    );
    return true;
  }
}

/** Whether a node can change to a version. A migration is never rolled back. */
function canChange<T extends ProcessTypes>({ version }: SimulatedNode<T>, to: Version): boolean {
  return version !== null && version.installed !== to && !(version.isMigration && to === 'old');
}
