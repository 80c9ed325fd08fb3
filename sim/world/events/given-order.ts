import { MILLISECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import { NodeClock } from '../../clock/node-clock.ts';
import { FIRST_READING } from '../../plan/event-order.ts';
import type { EventOrder, OrderedStep } from '../../plan/event-order.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { Monitor } from '../../property/property.ts';
import { kindOfPayload } from '../../values/payloads.ts';
import type { Agenda } from './agenda.ts';
import { isWithinModel } from '../faults/fault-model.ts';
import type { Machine } from '../state/machine.ts';
import type { NodePower } from '../nodes/node-power.ts';
import type { WorldProfile } from '../spec/system.ts';
import { CLIENT_REQUEST, MESSAGE, TIMER } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { WorldView } from '../../property/world-view.ts';

/** In a given order, chance has no say: nothing is lost or repeated by itself, and saves take no time. */
export const NO_CHANCE: WorldProfile = {
  network: { latency: [0, 0], loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: [0, 0] },
  clocks: { driftPpm: 0 },
};

/** The true time from one step to the next, so that reports can tell them apart. The nodes' clocks do not show it. */
const STEP = MILLISECOND;

/** A clock that moves only when it is moved. */
class SteppedClock extends NodeClock {
  reading: Micros = FIRST_READING;

  override read(): Micros {
    return this.reading;
  }
}

/** What a {@link GivenOrder} works with. */
interface OrderParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  readonly view: WorldView<T>;
  readonly power: NodePower<T>;
  readonly agenda: Agenda<T>;
}

/** Takes the place of the event queue: it holds back messages and timers, and hands out the events that an order names. */
export class GivenOrder<T extends ProcessTypes> {
  readonly clock = new SteppedClock(0, 0);
  /** The numbers of the steps that could not happen, from 1. */
  readonly skipped: number[] = [];
  private readonly order: EventOrder;
  private parts: OrderParts<T> | null = null;
  private readonly due: WorldEvent<T>[] = [];
  private readonly sent: { readonly step: number; readonly event: WorldEvent<T> }[] = [];
  /** The longest delay that each timer was last set to, by node and timer. */
  private readonly delays = new Map<string, Micros>();
  private taken = 0;
  private time: Micros = 0;

  constructor(order: EventOrder) {
    this.order = order;
  }

  /** Returns the monitor by which it learns of timers. */
  attach(parts: OrderParts<T>): Monitor<T> {
    this.parts = parts;
    return { onTimerSet: (node, timer, _min, max) => this.delays.set(`${node} ${timer}`, max) };
  }

  /** Whether the first thing that happens to a node is its start: then it does not start by itself. */
  starts(name: string): boolean {
    return this.order.find(({ node }) => node === name)?.kind === 'start';
  }

  push(event: WorldEvent<T>): void {
    if (event.kind === MESSAGE || event.kind === CLIENT_REQUEST) this.sent.push({ step: this.taken, event });
    else if (event.kind !== TIMER) this.due.push(event);
  }

  /** The next event; null when the order is over. */
  pop(): WorldEvent<T> | null {
    while (this.due.length === 0 && this.parts !== null) {
      const step = this.order[this.taken];
      if (step === undefined) break;
      this.taken += 1;
      this.time += STEP;
      if (!this.begin(step, this.parts)) this.skipped.push(this.taken);
    }
    const event = this.due.shift();
    if (event !== undefined) event.time = this.time;
    return event ?? null;
  }

  /** Makes the event of a step due. False if the step cannot happen now. */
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
        return this.ask(step, parts);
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
    machine: Machine<T>,
    world: WorldState<T>,
  ): boolean {
    const fitting = this.sent.filter(
      ({ event }) =>
        event.node === machine.index &&
        world.machine(event.from).name === from &&
        kindOfPayload(event.payload) === message,
    );
    const found = sent === undefined ? fitting.at(-1) : fitting.filter(({ step }) => step === sent)[n - 1];
    if (found === undefined) return false;
    // A copy, for the message may arrive again.
    this.due.push(Object.assign(world.pool.take(0, 0, 0), found.event));
    return true;
  }

  private fire(timer: number, machine: Machine<T>): boolean {
    const slot = machine.timers[timer];
    if (slot?.armed !== true || slot.queued === null) return false;
    const delay = this.delays.get(`${machine.index} ${timer}`) ?? 0;
    this.time += delay;
    this.clock.reading += delay;
    this.due.push(slot.queued);
    return true;
  }

  private ask(step: OrderedStep & { readonly kind: 'request' }, { world, view }: OrderParts<T>): boolean {
    const asked = world.system.translate(step.node, step.body, view);
    if (asked === null) return false;
    const event = world.pool.take(0, CLIENT_REQUEST, asked.node);
    this.due.push(Object.assign(event, { from: -1, sentAt: this.time, payload: asked.body }));
    return true;
  }
}
