import { effectOf, stoppedNode } from '../../faults/fault-table.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { FaultModel } from '../spec/fault-limits.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';

/**
 * Whether the fault model allows a fault on this node now. An armed crash and a full disk count from the time
 * of their injection.
 */
export function isWithinModel<T extends ProcessTypes>(
  world: WorldState<T>,
  fault: Fault,
  machine: SimulatedNode<T>,
): boolean {
  const { faultModel: model } = world.system;
  if (model === undefined || stoppedNode(fault) === null) return true;
  const { kind } = effectOf(fault);
  const crashes = (world.counts.faults.get('crash') ?? 0) + world.machines.filter(waitsForCrash).length;
  if (kind === 'crash' && crashes >= (model.crashes ?? Infinity)) return false;
  if (kind === 'loseDisk' && world.lostDisks >= (model.lostDisks ?? Infinity)) return false;
  const isDown = (each: SimulatedNode<T>): boolean =>
    each.host === machine.host ||
    (each.up ? waitsForCrash(each) || each.diskFull > 0 || isRecovering(model, each) : each.starts > 0);
  const limit = limitOf(machine);
  if (limit === null) return true;
  const down = world.machines.filter((each) => limitOf(each) === limit && isDown(each));
  return down.length <= (model[limit] ?? Infinity);
}

/** Returns the limit that a node counts towards while it is down, or null for a service. */
function limitOf<T extends ProcessTypes>({
  asks,
  program,
  member,
}: SimulatedNode<T>): 'down' | 'clientsDown' | null {
  if (asks || program?.isClient === true) return 'clientsDown';
  return member ? 'down' : null;
}

function waitsForCrash<T extends ProcessTypes>({ armed }: SimulatedNode<T>): boolean {
  return armed.some(({ fault }) => fault.kind === 'crash');
}

/**
 * Whether a member is still recovering. A restarted node has no released state until its first save is
 * durable, and counts as recovering until then.
 */
function isRecovering<T extends ProcessTypes>(
  model: FaultModel<T['State']>,
  machine: SimulatedNode<T>,
): boolean {
  if (model.isRecovering === undefined || !machine.member) return false;
  return machine.released === undefined ? machine.starts > 1 : model.isRecovering(machine.released);
}
