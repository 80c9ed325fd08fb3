import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SimulatedNode, TimerSlot } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';
import { TIMER } from '../state/world-event.ts';

/**
 * Starts or restarts a timer, with a delay that is drawn from the range and measured by the node's clock.
 * Returns the true time at which it is due.
 *
 * If an event for the timer is already queued no later than that, it stays, and is requeued for the deadline
 * when it comes up. Restarting a timer on every heartbeat therefore costs no queue operation.
 */
export function armTimer<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  timer: number,
  min: Micros,
  max: Micros,
): Micros {
  const slot = slotOf(machine, timer);
  const delay = min === max ? min : slot.stream.int(min, max);
  const { clock } = machine;
  slot.armed = true;
  slot.cause = world.events;
  slot.generation += 1;
  slot.localDeadline = clock.read(world.now) + delay;
  // Clock readings are rounded to microseconds, so the true time of the current reading may be slightly in
  // the past.
  slot.deadline =
    clock.ppm === 0 ? world.now + delay : Math.max(world.now, clock.trueTimeOf(slot.localDeadline));
  schedule(world, machine, timer, slot);
  return slot.deadline;
}

/** Cancels a timer. An expiry that is waiting in the inbox becomes stale. */
export function disarmTimer<T extends ProcessTypes>(machine: SimulatedNode<T>, timer: number): void {
  const slot = slotOf(machine, timer);
  slot.armed = false;
  slot.generation += 1;
}

/**
 * Sends a signal to a process by firing its timer of that name. Returns false if it has no such timer, in
 * which case the caller crashes the node.
 */
export function sendSignal<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  signal: string | undefined,
): boolean {
  const timer = signal === undefined ? -1 : machine.process.timers.indexOf(signal);
  if (timer < 0) return false;
  armTimer(world, machine, timer, 0, 0);
  return true;
}

/** Changes the rate of a node's clock, and with it the true time of every deadline. */
export function setDrift<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  ppm: number,
): void {
  machine.clock.setPpm(world.now, ppm);
  for (const each of machine.host.nodes) reschedule(world, each);
}

/**
 * Stops a node's clock until a true time, or resumes it if that time is now, and reschedules the timers of
 * its host.
 */
export function stopClock<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  until: Micros,
): void {
  machine.clock.stop(world.now, until);
  for (const each of machine.host.nodes) reschedule(world, each);
}

/** Moves the clocks of all nodes ahead. The timers that this passes are due at once. */
export function advanceClocks<T extends ProcessTypes>(world: WorldState<T>, by: Micros): void {
  // The nodes of one machine share a clock.
  for (const clock of new Set(world.machines.map((machine) => machine.clock))) clock.advance(by);
  for (const machine of world.machines) reschedule(world, machine);
}

/** Recomputes the true deadline of each of a node's timers. */
function reschedule<T extends ProcessTypes>(world: WorldState<T>, machine: SimulatedNode<T>): void {
  machine.timers.forEach((slot, timer) => {
    if (!slot.armed) return;
    slot.deadline = Math.max(world.now, machine.clock.trueTimeOf(slot.localDeadline));
    schedule(world, machine, timer, slot);
  });
}

function schedule<T extends ProcessTypes>(
  world: WorldState<T>,
  machine: SimulatedNode<T>,
  timer: number,
  slot: TimerSlot<T>,
): void {
  if (slot.queued !== null && slot.queued.time <= slot.deadline) return;
  const event = world.pool.take(slot.deadline, TIMER, machine.index);
  event.number = timer;
  slot.queued = event;
  world.queue.push(event);
}

function slotOf<T extends ProcessTypes>(machine: SimulatedNode<T>, timer: number): TimerSlot<T> {
  const slot = machine.timers[timer];
  if (slot === undefined) throw new Error(`${machine.name} has no timer ${timer}`);
  return slot;
}
