import type { Micros } from '../../clock/micros.ts';
import { SECOND } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { ViolationDetail } from '../../property/property.ts';
import type { WorldState } from '../state/world-state.ts';
import { EventRateRecorder } from './event-rate-recorder.ts';

/** However small a system is, a second of virtual time may hold this many events. */
const EVENTS_PER_SECOND = 100_000;
/** Additional events for each node. */
const EVENTS_PER_SECOND_AND_NODE = 2_000;
/** The last part of a block, in which it is written down who is busy. */
const RECORDED_SHARE = 0.1;

/** The limit of {@link RunSpan.eventsPerSecond} where a run states none. */
export function defaultEventsPerSecond(nodes: number): number {
  return EVENTS_PER_SECOND + EVENTS_PER_SECOND_AND_NODE * nodes;
}

/**
 * Watches that virtual time goes on: every `limit` events in a row must take a second at least. That finds whatever
 * puts twice the limit into a second, and nothing that stays below it, and costs a run one comparison an event.
 */
export class StormWatch<T extends ProcessTypes> {
  /** Number of the event after which to look. */
  dueAt: number;
  private readonly world: WorldState<T>;
  private readonly limit: number;
  private blockStart: Micros = 0;
  private blockEnd: number;
  private recorder: EventRateRecorder<T> | null = null;

  constructor(world: WorldState<T>, limit: number) {
    this.world = world;
    this.limit = limit;
    this.blockEnd = limit;
    this.dueAt = this.recordFrom();
  }

  /** Looks, when it is due. Returns what is wrong if there is a storm. */
  look(): ViolationDetail | null {
    const { world } = this;
    const calm = world.now - this.blockStart >= SECOND;
    if (calm) {
      this.blockStart = world.now;
      this.blockEnd = world.events + this.limit;
      this.dueAt = this.recordFrom();
      return null;
    }
    if (world.events < this.blockEnd) {
      this.recorder ??= new EventRateRecorder<T>(world);
      this.recorder.begin();
      this.dueAt = this.blockEnd;
      return null;
    }
    this.dueAt = Infinity;
    return this.describeStorm();
  }

  private recordFrom(): number {
    return this.blockEnd - Math.ceil(this.limit * RECORDED_SHARE);
  }

  private describeStorm(): ViolationDetail {
    const { world, limit, recorder } = this;
    const busiest = recorder?.busiest() ?? [];
    const [first] = busiest;
    const most = first === undefined ? '' : ` Most frequent: ${first.words}.`;
    const doings = busiest.map(({ words, times }) => `${words} (${times} times)`);
    const last = `of the last ${recorder?.events ?? 0} events, within ${world.now - (recorder?.since ?? 0)} µs`;
    const protects =
      first?.subject === undefined ? undefined : world.system.propertyServedBy?.(first.subject);
    return {
      ...(protects !== undefined && { protects }),
      node: first?.nodes[0] ?? null,
      others: first?.nodes.slice(1) ?? [],
      message: `Event storm: ${limit} events within ${world.now - this.blockStart} µs.${most}`,
      expected: `at most ${limit} events in a second of virtual time`,
      seen: `${last}: ${doings.length === 0 ? 'no activity of any node' : doings.join(', ')}`,
    };
  }
}
