import { moment } from '../../sim/index.ts';
import type { ClockFormat, Micros, NodeIndex, ProcessTypes, StateFields } from '../../sim/index.ts';
import type { Subsystem, Watch, WorldView } from '../../sim/index.ts';

/** A field of a node's state, before and after a step. */
export interface FieldChange {
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

/** What one step changed in {@link Subsystem.state} and in {@link Subsystem.details}. */
export interface StepChanges {
  readonly state: readonly FieldChange[];
  readonly details: readonly FieldChange[];
}

/** The state of a subsystem over a whole run. */
export interface SubsystemStates {
  readonly subsystem: Subsystem;
  /**
   * Returns how the subsystem's fields changed in the step whose state became visible in this event, which is
   * once its saves were durable.
   */
  changesIn(event: number): StepChanges;
  /** The latest fields of a node, or undefined if it has none. A node that is down keeps its last ones. */
  latest(node: string): NodeFields | undefined;
}

/** The values of {@link Subsystem.state} and {@link Subsystem.details} for one node. */
interface NodeFields {
  readonly state: StateFields;
  readonly details: StateFields;
}

const UNCHANGED: StepChanges = { state: [], details: [] };

/** The value of a field that a state does not have. */
const ABSENT = 'none';

/** Observes a run, and records how each step changes the state of one subsystem. */
export class SubsystemHistory<T extends ProcessTypes> implements SubsystemStates {
  readonly subsystem: Subsystem;
  /** The observer to pass to the simulated world. */
  readonly watch: Watch<T>;
  private readonly changes = new Map<number, StepChanges>();
  private readonly fields = new Map<string, NodeFields>();

  constructor(subsystem: Subsystem) {
    this.subsystem = subsystem;
    this.watch = (view) => {
      const clocks: ClockFormat[] = [];
      return {
        onStep: (node, before, after) => {
          if (before === after) return;
          this.record(view.name(node), view.events, after, (clocks[node] ??= clockFormat(view, node)));
        },
      };
    };
  }

  changesIn(event: number): StepChanges {
    return this.changes.get(event) ?? UNCHANGED;
  }

  latest(node: string): NodeFields | undefined {
    return this.fields.get(node);
  }

  private record(node: string, event: number, nodeState: unknown, time: ClockFormat): void {
    const state = this.subsystem.state?.(nodeState, time);
    if (state === undefined) return;
    const details = this.subsystem.details?.(nodeState, time) ?? {};
    const earlier = this.fields.get(node);
    this.fields.set(node, { state, details });
    this.changes.set(event, {
      state: differences(earlier?.state ?? {}, state),
      // A detail that no longer applies, such as a follower's after its election, is not worth a line.
      details: differences(earlier?.details ?? details, details).filter(({ name }) => name in details),
    });
  }
}

/**
 * Returns a formatter for readings of a node's local clock. It caches each text, because clock drift would
 * otherwise make an unchanged field appear to change.
 */
function clockFormat<T extends ProcessTypes>(view: WorldView<T>, node: NodeIndex): ClockFormat {
  const texts = new Map<Micros, string>();
  return (local) => {
    const known = texts.get(local);
    if (known !== undefined) return known;
    // Milliseconds are enough, and hide most of the drift.
    const text = moment(Math.max(0, Math.round(view.now + local - view.localClock(node)))).slice(0, -3);
    texts.set(local, text);
    return text;
  };
}

function differences(before: StateFields, after: StateFields): readonly FieldChange[] {
  return Object.keys({ ...after, ...before })
    .map((name) => ({ name, before: before[name] ?? ABSENT, after: after[name] ?? ABSENT }))
    .filter((change) => change.before !== change.after);
}

/** Formats a change: `term: 2 → 3`. */
export function formatFieldChange({ name, before, after }: FieldChange): string {
  return `${name}: ${before} → ${after}`;
}
