import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Network } from '../network/network.ts';
import type { EffectListPool } from '../state/effects.ts';
import type { OpenRequest, SimulatedNode } from '../state/simulated-node.ts';
import type { WorldState } from '../state/world-state.ts';
import { CLIENT_REQUEST, START, STOP, TIMER } from '../state/world-event.ts';

/** Powers nodes off, and schedules their starts. */
export class NodePower<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly lists: EffectListPool<T>;
  private readonly network: Network<T>;

  constructor(world: WorldState<T>, lists: EffectListPool<T>, network: Network<T>) {
    this.world = world;
    this.network = network;
    this.lists = lists;
  }

  /**
   * Powers off a node and all others on its host. Their unsaved state is lost. `reason` is null for a fault
   * of the plan.
   */
  off(machine: SimulatedNode<T>, reason: string | null): void {
    machine.host.powerLosses += 1;
    this.stop(machine, reason);
    for (const cohosted of machine.host.nodes) {
      if (cohosted.up) this.stop(cohosted, reason);
      // Cancel the scheduled start of a node that is already down.
      else if (cohosted !== machine && cohosted.starts > 0) cohosted.run += 1;
    }
  }

  private stop(machine: SimulatedNode<T>, reason: string | null): void {
    const { world } = this;
    machine.up = false;
    machine.run += 1;
    // A crash ends a suspension, so the clock resumes.
    if (machine.clock.isStopped(world.now)) machine.clock.stop(world.now, world.now);
    machine.paused = false;
    machine.pausedUntil = 0;
    machine.resumesAtReading = -Infinity;
    machine.heldUntil = 0;
    machine.pause = null;
    machine.saving = null;
    machine.savingSince = -1;
    machine.busy = false;
    machine.groupLeft = -1;
    machine.state = undefined;
    machine.released = undefined;
    machine.pendingSave = undefined;
    machine.heldInput = null;
    machine.armed = [];
    if (machine.held !== null) this.lists.release(machine.held);
    machine.held = null;
    for (const slot of machine.timers) {
      slot.armed = false;
      slot.queued = null;
      slot.generation += 1;
    }
    for (let event = machine.dequeue(); event !== null; event = machine.dequeue()) {
      if (event.kind !== TIMER) world.counts.dropped += 1;
      world.pool.release(event);
    }
    for (const [id, { origin }] of machine.requests) world.orphans.set(id, { node: machine.index, origin });
    machine.requests.clear();
    this.network.onStop(machine.index);
    world.mark(STOP, machine.index, 0, machine.run);
    if (world.recorder !== null) world.recorder.effect({ down: machine.name, reason });
    world.hooks.stop(machine.index, reason);
    world.conditionsChanged();
  }

  /**
   * Crashes a node for a fault of the plan, and schedules its restart if a delay is given. With a signal, its host
   * refuses requests, if the system says how.
   */
  crash(machine: SimulatedNode<T>, restartAfter: Micros | undefined, signal?: string): void {
    this.world.counts.crashes += 1;
    machine.isKilled = signal !== undefined && this.world.system.refusalOf !== undefined;
    if (machine.isKilled) this.resetConnections(machine);
    this.off(machine, null);
    if (restartAfter !== undefined) this.scheduleStart(machine, this.world.now + restartAfter);
  }

  /** Makes the clients' requests that a killed process leaves behind arrive again, so that its host refuses them. */
  private resetConnections(machine: SimulatedNode<T>): void {
    const { world } = this;
    const open: OpenRequest<T>[] = [...machine.requests.values()];
    for (let event = machine.inboxHead; event !== null; event = event.next)
      if (event.kind === CLIENT_REQUEST)
        open.push({ origin: event.from, body: event.payload, stamp: event.stamp });
    for (const { origin, body, stamp } of open) {
      if (origin < 0) continue;
      const event = world.pool.take(world.now, CLIENT_REQUEST, machine.index);
      event.from = origin;
      event.payload = body;
      event.stamp = stamp;
      event.sentAt = world.now;
      world.queue.push(event);
    }
  }

  /**
   * Schedules the start of a node that is down. It is cancelled if the node starts or stops before then.
   * Other nodes of its host that have run before start too.
   */
  scheduleStart(machine: SimulatedNode<T>, at: Micros): void {
    for (const each of machine.host.nodes) {
      if (each !== machine && (each.up || each.starts === 0)) continue;
      const event = this.world.pool.take(at, START, each.index);
      event.number = each.run;
      this.world.queue.push(event);
    }
  }
}
