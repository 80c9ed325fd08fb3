import type { Micros } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { EffectListPool } from '../state/effects.ts';
import type { Machine } from '../state/machine.ts';
import type { WorldState } from '../state/world-state.ts';
import { START, STOP, TIMER } from '../state/world-event.ts';

/** Takes nodes down, and has them started again. */
export class NodePower<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly lists: EffectListPool<T>;

  constructor(world: WorldState<T>, lists: EffectListPool<T>) {
    this.world = world;
    this.lists = lists;
  }

  /** Takes a node down, with all others of its host: what they did not save is lost. `reason` is null when the plan did it. */
  off(machine: Machine<T>, reason: string | null): void {
    machine.host.powerLosses += 1;
    this.stop(machine, reason);
    for (const mate of machine.host.nodes) {
      if (mate.up) this.stop(mate, reason);
      // One that was about to start does not.
      else if (mate !== machine && mate.starts > 0) mate.run += 1;
    }
  }

  private stop(machine: Machine<T>, reason: string | null): void {
    const { world } = this;
    machine.up = false;
    machine.run += 1;
    // A machine that is reset runs again, and its clock with it.
    if (machine.clock.isStopped(world.now)) machine.clock.stop(world.now, world.now);
    machine.paused = false;
    machine.pausedUntil = 0;
    machine.pause = null;
    machine.saving = null;
    machine.savingSince = -1;
    machine.busy = false;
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
    for (const [id, origin] of machine.requests) world.orphans.set(id, { node: machine.index, origin });
    machine.requests.clear();
    world.mark(STOP, machine.index, 0, machine.run);
    if (world.recorder !== null) world.recorder.effect({ down: machine.name, reason });
    world.hooks.stop(machine.index, reason);
    world.conditionsChanged();
  }

  /** Crashes a node by the plan and has it restarted after a while, if one is given. */
  crash(machine: Machine<T>, restartAfter: Micros | undefined): void {
    this.world.counts.crashes += 1;
    this.off(machine, null);
    if (restartAfter !== undefined) this.scheduleStart(machine, this.world.now + restartAfter);
  }

  /** Has a node that is down started at a time, unless something else starts or stops it first. Those of its host that have run start, too. */
  scheduleStart(machine: Machine<T>, at: Micros): void {
    for (const each of machine.host.nodes) {
      if (each !== machine && (each.up || each.starts === 0)) continue;
      const event = this.world.pool.take(at, START, each.index);
      event.number = each.run;
      this.world.queue.push(event);
    }
  }
}
