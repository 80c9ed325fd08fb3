import type { Fault } from '../plan/fault-plan.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { Machine } from './machine.ts';
import type { WorldState } from './world-state.ts';

/**
 * The most failures that a system is meant to bear. What is left out has no limit.
 *
 * ```ts
 * const oneOfThree: FaultLimits = { down: 1 };
 * ```
 */
export interface FaultLimits {
  /** Members that are down, or still recover, at the same time. */
  readonly down?: number;
  /** Clients that are down at the same time. With more than 0, seeds and the search crash clients, too. */
  readonly clientsDown?: number;
  /** Crashes in a run. */
  readonly crashes?: number;
  /** Disks that are wiped or corrupted in a run. */
  readonly lostDisks?: number;
}

/** The limits of a system, and how it is known that a node has not recovered yet. */
export interface FaultModel<State = unknown> extends FaultLimits {
  isRecovering?(this: void, state: State): boolean;
}

/** Whether a fault may strike a node now. A crash that waits for its moment, and a full disk, count from the start. */
export function isWithinModel<T extends ProcessTypes>(
  world: WorldState<T>,
  fault: Fault,
  machine: Machine<T>,
): boolean {
  const { faultModel: model } = world.system;
  if (model === undefined || !canStop(fault)) return true;
  const struck = (kind: string): number => world.counts.faults.get(kind) ?? 0;
  const waiting = world.machines.filter(waitsForCrash).length;
  if (fault.kind === 'crash' && struck('crash') + waiting >= (model.crashes ?? Infinity)) return false;
  const losesDisk = fault.kind === 'diskWipe' || fault.kind === 'diskCorrupt';
  if (losesDisk && struck('diskWipe') + struck('diskCorrupt') >= (model.lostDisks ?? Infinity)) return false;
  const isDown = (each: Machine<T>): boolean =>
    each.host === machine.host ||
    (each.up ? waitsForCrash(each) || each.diskFull > 0 || isRecovering(model, each) : each.starts > 0);
  const limit = limitOf(machine);
  if (limit === null) return true;
  const down = world.machines.filter((each) => limitOf(each) === limit && isDown(each));
  return down.length <= (model[limit] ?? Infinity);
}

/** The limit that a node counts for when it is down; none for a service. */
function limitOf<T extends ProcessTypes>({
  asks,
  program,
  member,
}: Machine<T>): 'down' | 'clientsDown' | null {
  if (asks || program?.isClient === true) return 'clientsDown';
  return member ? 'down' : null;
}

/** Whether a fault takes its node down, now or later. */
export function canStop(fault: Fault): fault is Extract<Fault, { readonly kind: (typeof STOPPING)[number] }> {
  return (STOPPING as readonly string[]).includes(fault.kind);
}

const STOPPING = ['crash', 'diskFull', 'diskWipe', 'diskCorrupt'] as const;

function waitsForCrash<T extends ProcessTypes>({ armed }: Machine<T>): boolean {
  return armed.some(({ fault }) => fault.kind === 'crash');
}

/** A node that has started again, and whose first save is still under way, has no released state yet. */
function isRecovering<T extends ProcessTypes>(model: FaultModel<T['State']>, machine: Machine<T>): boolean {
  if (model.isRecovering === undefined || !machine.member) return false;
  return machine.released === undefined ? machine.starts > 1 : model.isRecovering(machine.released);
}
