import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { NodeClock } from '../../primitives/clock/node-clock.ts';
import { FIRST_READING } from '../../primitives/plan/event-order.ts';
import type { EventOrder, OrderedStep } from '../../primitives/plan/event-order.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { kindOfPayload } from '../../primitives/values/payloads.ts';
import type { Agenda } from './agenda.ts';
import { isWithinModel } from '../faults/fault-model.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import type { NodePower } from '../nodes/node-power.ts';
import type { WorldProfile } from '../spec/system.ts';
import { CLIENT_REQUEST, MESSAGE, TIMER } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/**
 * The world profile for an explicit order of events. Nothing is random: no message is lost or duplicated, and
 * saves take no time.
 */
export const FIXED_PROFILE: WorldProfile = {
  network: { latency: [0, 0], loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: [0, 0] },
  clocks: { driftPpm: 0 },
};

/**
 * The true time between two steps, so that reports can distinguish them. The nodes' clocks do not advance by
 * it.
 */
const STEP_INTERVAL = MILLISECOND;

/** A clock that advances only when its reading is set. */
class SteppedClock extends NodeClock {
  reading: Micros = FIRST_READING;

  override read(): Micros {
    return this.reading;
  }
}

/** The dependencies of a {@link GivenOrder}. */
interface OrderParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  readonly view: WorldView<T>;
  readonly power: NodePower<T>;
  readonly agenda: Agenda<T>;
}

/**
 * Replaces the event queue in a run with an explicit order. It holds all messages and timers, and releases
 * the events that the order names.
 */
export class GivenOrder<T extends ProcessTypes> {
  /** The clock that all nodes share. Only a timer step advances it, by that timer's maximum delay. */
  readonly clock = new SteppedClock(0, 0);
  /** The numbers, from 1, of the steps that could not occur. */
  readonly skipped: number[] = [];
  private readonly order: EventOrder;
  /** Null until `attach`, because the world needs its queue before these parts exist. */
  private parts: OrderParts<T> | null = null;
  /** The events that `pop` returns before it begins the next step, whatever times they were pushed with. */
  private readonly due: WorldEvent<T>[] = [];
  /** Every message so far, with the value of `taken` when it was sent. A delivery does not remove it. */
  private readonly sent: { readonly step: number; readonly event: WorldEvent<T> }[] = [];
  /** The maximum delay with which each timer was last set, keyed by node and timer. */
  private readonly delays = new Map<string, Micros>();
  /** The number of steps begun, including skipped ones. It is 0 during the automatic starts. */
  private taken = 0;
  private time: Micros = 0;

  constructor(order: EventOrder) {
    this.order = order;
  }

  /** Connects the order to its world, and returns the monitor that records the timers' delays. */
  attach(parts: OrderParts<T>): Monitor<T> {
    this.parts = parts;
    return { onTimerSet: (node, timer, _min, max) => this.delays.set(`${node} ${timer}`, max) };
  }

  /** Whether a node's first step in the order is its start. The node then does not start by itself. */
  startsExplicitly(name: string): boolean {
    return this.order.find(({ node }) => node === name)?.kind === 'start';
  }

  /** Takes an event from the world. A timer's event is not stored, because `fire` finds it in its slot. */
  push(event: WorldEvent<T>): void {
    if (event.kind === MESSAGE || event.kind === CLIENT_REQUEST) this.sent.push({ step: this.taken, event });
    else if (event.kind !== TIMER) this.due.push(event);
  }

  /** Returns the next event, or null at the end of the order. */
  pop(): WorldEvent<T> | null {
    while (this.due.length === 0 && this.parts !== null) {
      const step = this.order[this.taken];
      if (step === undefined) break;
      this.taken += 1;
      this.time += STEP_INTERVAL;
      if (!this.begin(step, this.parts)) this.skipped.push(this.taken);
    }
    const event = this.due.shift();
    if (event !== undefined) event.time = this.time;
    return event ?? null;
  }

  /** Makes a step's event due. Returns false if the step cannot occur now. */
  private begin(step: OrderedStep, parts: OrderParts<T>): boolean {
    const { world } = parts;
    for (const each of world.machines) each.armed = [];
    const machine = world.machines.find(({ name }) => name === step.node);
    if (machine === undefined || machine.up === (step.kind === 'start')) return false;
    if (step.kind !== 'crash' && step.crashAtSave !== undefined) {
      const fault = { kind: 'crash', node: step.node, when: { on: 'save', n: step.crashAtSave } } as const;
      if (!isWithinModel(world, fault, machine)) return false;
      machine.armed.push({ fault, on: 'save', messageKind: -1, left: step.crashAtSave });
    }
    switch (step.kind) {
      case 'deliver':
        return this.deliver(step, machine, world);
      case 'timer':
        return this.fire(machine.process.timers.indexOf(step.timer), machine);
      case 'request':
        return this.sendRequest(step, parts);
      case 'start':
        parts.power.scheduleStart(machine, world.now);
        return true;
      case 'crash':
        parts.agenda.add({ kind: 'crash', node: step.node });
        return true;
    }
  }

  private deliver(
    { from, message, sent, n = 1 }: OrderedStep & { readonly kind: 'deliver' },
    machine: SimulatedNode<T>,
    world: WorldState<T>,
  ): boolean {
    const matching = this.sent.filter(
      ({ event }) =>
        event.node === machine.index &&
        world.machine(event.from).name === from &&
        kindOfPayload(event.payload) === message,
    );
    const found = sent === undefined ? matching.at(-1) : matching.filter(({ step }) => step === sent)[n - 1];
    if (found === undefined) return false;
    // Copy the event, because the message may be delivered again.
    this.due.push(Object.assign(world.pool.take(0, 0, 0), found.event));
    return true;
  }

  private fire(timer: number, machine: SimulatedNode<T>): boolean {
    const slot = machine.timers[timer];
    if (slot?.armed !== true || slot.queued === null) return false;
    const delay = this.delays.get(`${machine.index} ${timer}`) ?? 0;
    this.time += delay;
    this.clock.reading += delay;
    this.due.push(slot.queued);
    return true;
  }

  private sendRequest(
    step: OrderedStep & { readonly kind: 'request' },
    { world, view }: OrderParts<T>,
  ): boolean {
    const request = world.system.translate(step.node, step.body, view);
    if (request === null) return false;
    const event = world.pool.take(0, CLIENT_REQUEST, request.node);
    this.due.push(Object.assign(event, { from: -1, sentAt: this.time, payload: request.body }));
    return true;
  }
}
