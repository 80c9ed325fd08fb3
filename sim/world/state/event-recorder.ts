import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldState } from './world-state.ts';
import type { TraceEvent, TraceSink } from '../spec/run-spec.ts';

/** Collects the effects of one event into a record for the trace. It exists only in traced runs. */
export class EventRecorder<T extends ProcessTypes> {
  private readonly sink: TraceSink;
  private world: WorldState<T> | null = null;
  private kind = '';
  private fields: Readonly<Record<string, unknown>> = {};
  private effects: Readonly<Record<string, unknown>>[] = [];

  constructor(sink: TraceSink) {
    this.sink = sink;
  }

  attach(world: WorldState<T>): void {
    this.world = world;
  }

  name(node: NodeIndex): string {
    return this.world?.machine(node).name ?? String(node);
  }

  /** Starts the record of an event. */
  begin(kind: string, fields: Readonly<Record<string, unknown>>): void {
    this.kind = kind;
    this.fields = fields;
    this.effects = [];
  }

  /** Appends an effect to the current event's record. */
  effect(effect: Readonly<Record<string, unknown>>): void {
    this.effects.push(effect);
  }

  /** Passes the completed record to the sink. Returns false if the run must stop. */
  end(): boolean {
    const { world } = this;
    if (world === null) return true;
    const record: TraceEvent = {
      n: world.events,
      t: world.now,
      e: this.kind,
      ...this.fields,
      ...(this.effects.length === 0 ? {} : { effects: this.effects }),
    };
    return this.sink.event(record);
  }
}
