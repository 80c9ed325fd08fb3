import type { Micros } from '../../clock/micros.ts';
import type { Input, NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { Monitor } from '../../property/property.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Payload } from '../state/world-event.ts';

/** The number of activities in a report. */
const NAMED = 3;

/** Something that happens again and again. */
interface Busy {
  /** `ctrl1 sends ctrl2 append`. */
  readonly words: string;
  /** Whose doing it is first, then who else has to do with it. */
  readonly nodes: readonly NodeIndex[];
  /** The kind of the message, or the name of the timer. Absent for other activities. */
  readonly subject?: string;
  times: number;
}

/** Counts which node does what most often. Attached to a run only once its event rate is suspicious. */
export class EventRateRecorder<T extends ProcessTypes> implements Monitor<T> {
  /** True time at which it began, and the number of events handled by then. */
  since: Micros = 0;
  private from = 0;
  private readonly world: WorldState<T>;
  private readonly counted = new Map<string, Busy>();

  constructor(world: WorldState<T>) {
    this.world = world;
    world.hooks.attach(this);
  }

  /** Begins anew. */
  begin(): void {
    this.since = this.world.now;
    this.from = this.world.events;
    this.counted.clear();
  }

  /** Events since it began. */
  get events(): number {
    return this.world.events - this.from;
  }

  /** What has happened most often, the most frequent first; among equals, what happened first. */
  busiest(): readonly Busy[] {
    return [...this.counted.values()].sort((a, b) => b.times - a.times).slice(0, NAMED);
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

  private count(words: string, nodes: readonly NodeIndex[], subject?: string): void {
    const present = this.counted.get(words);
    if (present === undefined)
      this.counted.set(words, { words, nodes, ...(subject !== undefined && { subject }), times: 1 });
    else present.times += 1;
  }

  private name(node: NodeIndex): string {
    return this.world.machine(node).name;
  }
}
