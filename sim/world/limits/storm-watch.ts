import type { Micros } from '../../primitives/clock/micros.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ViolationDetail } from '../../checks/property/property.ts';
import type { WorldState } from '../state/world-state.ts';
import { EventRateRecorder } from './event-rate-recorder.ts';

/** The base limit of events per second of virtual time, for a system of any size. */
const EVENTS_PER_SECOND = 100_000;
/** Additional events for each node. */
const EVENTS_PER_SECOND_AND_NODE = 2_000;
/**
 * The fraction of each block of events, at its end, during which the nodes' activities are recorded for the
 * report of an event storm. The event rate is checked once per block.
 */
const RECORDED_SHARE = 0.1;

/** Returns the default for {@link RunSpan.eventsPerSecond}. */
export function defaultEventsPerSecond(nodes: number): number {
  return EVENTS_PER_SECOND + EVENTS_PER_SECOND_AND_NODE * nodes;
}

/**
 * Checks that virtual time advances: each block of `limit` consecutive events must span at least a second.
 * This detects any second with twice the limit, never reports a rate below the limit, and costs one
 * comparison per event.
 */
export class StormWatch<T extends ProcessTypes> {
  /** The number of the event after which the next check is due. */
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

  /** Performs the check that is due. Returns the violation if there is an event storm, or else null. */
  check(): ViolationDetail | null {
    const { world } = this;
    const isWithinLimit = world.now - this.blockStart >= SECOND;
    if (isWithinLimit) {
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
    const mostFrequent = first === undefined ? '' : ` Most frequent: ${first.description}.`;
    const activities = busiest.map(({ description, times }) => `${description} (${times} times)`);
    const last = `of the last ${recorder?.events ?? 0} events, within ${world.now - (recorder?.since ?? 0)} µs`;
    const protects =
      first?.subject === undefined ? undefined : world.system.propertyServedBy?.(first.subject);
    return {
      ...(protects !== undefined && { protects }),
      node: first?.nodes[0] ?? null,
      others: first?.nodes.slice(1) ?? [],
      message: `Event storm: ${limit} events within ${world.now - this.blockStart} µs.${mostFrequent}`,
      expected: `at most ${limit} events in a second of virtual time`,
      seen: `${last}: ${activities.length === 0 ? 'no activity of any node' : activities.join(', ')}`,
    };
  }
}
