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

  /** Starts the record of an event. `cause` is the number of the event that has scheduled it, or 0 for the plan. */
  begin(kind: string, fields: Readonly<Record<string, unknown>>, cause = 0): void {
    this.kind = kind;
    this.fields = cause === 0 ? fields : { ...fields, cause };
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
