import type { Micros } from '../../primitives/clock/micros.ts';
import type { Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Payload } from '../state/world-event.ts';

/** The number of activities that the report of an event storm names. */
const MAX_ACTIVITIES = 3;

/** A recurring activity, with its number of occurrences. */
interface Activity {
  /** A description such as `ctrl1 sends ctrl2 append`. */
  readonly description: string;
  /** The acting node, followed by any other node involved. */
  readonly nodes: readonly NodeIndex[];
  /** The kind of the message, or the name of the timer. Absent for other activities. */
  readonly subject?: string;
  times: number;
}

/**
 * Counts the activities of all nodes, to find the most frequent. It is attached to a run only once the event
 * rate is suspicious.
 */
export class EventRateRecorder<T extends ProcessTypes> implements Monitor<T> {
  /** The true time at which the recording began. `from` is the number of events handled by then. */
  since: Micros = 0;
  private from = 0;
  private readonly world: WorldState<T>;
  private readonly counted = new Map<string, Activity>();

  constructor(world: WorldState<T>) {
    this.world = world;
    world.hooks.attach(this);
  }

  /** Restarts the recording. */
  begin(): void {
    this.since = this.world.now;
    this.from = this.world.events;
    this.counted.clear();
  }

  /** The number of events since the recording began. */
  get events(): number {
    return this.world.events - this.from;
  }

  /** Returns the most frequent activities in descending order, with ties in order of first occurrence. */
  busiest(): readonly Activity[] {
    return [...this.counted.values()].sort((a, b) => b.times - a.times).slice(0, MAX_ACTIVITIES);
  }

  /** Returns the timer that has fired most often, if any has. */
  busiestTimer(): Activity | undefined {
    // A message involves two nodes, and the other activities have no subject.
    const timers = [...this.counted.values()].filter(
      ({ nodes, subject }) => nodes.length === 1 && subject !== undefined,
    );
    return timers.sort((a, b) => b.times - a.times)[0];
  }

  onSend(from: NodeIndex, to: NodeIndex, payload: Payload<T>): void {
    const { system } = this.world;
    const kind = system.messageKinds[system.kindOf(payload)] ?? 'messages';
    this.count(`${this.name(from)} sends ${this.name(to)} ${kind}`, [from, to], kind);
  }

  onStep(node: NodeIndex, _before: T['State'] | undefined, _after: T['State'], input: Input<T> | null): void {
    if (input?.kind !== 'timer') return;
    const timer = this.world.machine(node).process.timers[input.timer] ?? '';
    this.count(`timer ${timer} of ${this.name(node)} fires`, [node], timer);
  }

  onStart(node: NodeIndex): void {
    this.count(`${this.name(node)} starts`, [node]);
  }

  onConditions(): void {
    this.count('faults come and go', []);
  }

  private count(description: string, nodes: readonly NodeIndex[], subject?: string): void {
    const present = this.counted.get(description);
    if (present === undefined)
      this.counted.set(description, {
        description,
        nodes,
        ...(subject !== undefined && { subject }),
        times: 1,
      });
    else present.times += 1;
  }

  private name(node: NodeIndex): string {
    return this.world.machine(node).name;
  }
}
