import type {
  ProcessTypes,
  StateFields,
  ReportFormatters,
  StoryEntry,
  TraceEvent,
  Watch,
  WorldView,
} from '../../sim/index.ts';
import type { Peak } from '../../sim/checks/property/measure.ts';
import { describeEffects, describeWithEffects } from '../failure/described-event.ts';
import type { SubsystemStates } from '../failure/subsystem-history.ts';
import { causeOf, effectsOf, isLost } from '../failure/trace-fields.ts';
import type { Effect } from '../failure/trace-fields.ts';
import { vocabularyOf } from '../text/vocabulary.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { ByteWriter } from './encoding/byte-writer.ts';
import { StringTable } from './encoding/string-table.ts';
import { textCode } from './encoding/text-codes.ts';
import { FaultSpans } from './fault-spans.ts';
import { LogRecorder } from './log-recorder.ts';
import { MessageRecorder } from './message-recorder.ts';
import { COLUMNS, EVENT_KINDS } from './page-data.ts';
import type { Column, EventKind, PageHead, PageMark, PageNode } from './page-data.ts';
import { StateHistory } from './state-history.ts';
import { Storyteller } from '../run/run-story.ts';

/**
 * The maximum number of state changes that are recorded for the HTML report. Later states are omitted,
 * because a larger page would not open.
 */
const MAX_CHANGES = 4_000_000;

/** A run's events and states, ready to be written into a page. */
export interface RecordedRun {
  readonly head: Omit<PageHead, 'run'>;
  readonly columns: readonly Uint8Array[];
}

/**
 * Records a run's events and every state of its nodes for the HTML report, without affecting the run. It can
 * also be fed the events of a trace without a world, and then records no states.
 *
 * Pass every event to `event`, numbered from 1 without gaps, and then call `finish` once. `decoded-run.ts`
 * reads the columns, so a change of their encoding needs the same change there.
 */
export class RunRecorder<T extends ProcessTypes> {
  /** The observer to pass to the simulated world. */
  readonly watch: Watch<T>;
  /** Whether the fields of messages are recorded. Those of programs are raw bytes, in which secrets cannot be replaced. */
  hasMessageFields = false;
  /** Whether each node's whole state is recorded, and not only the facts that give it its role. */
  hasWholeStates = true;
  private readonly formatters: ReportFormatters;
  private readonly vocabulary: Vocabulary;
  private readonly states: SubsystemStates | null;
  /** The distinct texts that describe events. `values` has those that occur in states. */
  private readonly texts = new StringTable();
  private readonly values = new StringTable();
  private readonly logs = new LogRecorder();
  private readonly messages = new MessageRecorder(this.values);
  private readonly columns = Object.fromEntries(COLUMNS.map((name) => [name, new ByteWriter()])) as Readonly<
    Record<Column, ByteWriter>
  >;
  private readonly faultSpans = new FaultSpans();
  private readonly marks: PageMark[] = [];
  private readonly storyteller: Storyteller;
  private readonly histories: StateHistory[] = [];
  private readonly positions = new Map<string, number>();
  /** The nodes that have taken a step since the last event. */
  private readonly stepped = new Set<number>();
  /** Set when the world attaches `watch`. It stays null for a trace without a world. */
  private view: WorldView<T> | null = null;
  private conditionVersion = -1;
  /** The time of each event, by event number. `nodeOf` has the index of its node. */
  private readonly times = [0];
  private readonly nodeOf = [-1];
  /** The event at which {@link MAX_CHANGES} was exceeded, or null while states are still recorded. */
  private statesUntil: number | null = null;

  /**
   * If `states` is given, the page shows that subsystem's fields instead of those from the `state` formatter.
   */
  constructor(
    formatters: ReportFormatters = {},
    vocabulary = vocabularyOf(formatters),
    states: SubsystemStates | null = null,
  ) {
    this.states = states;
    this.formatters = formatters;
    this.vocabulary = vocabulary;
    this.storyteller = new Storyteller(vocabulary);
    this.watch = (view) => {
      this.view = view;
      return {
        onStep: (node) => {
          this.stepped.add(node);
        },
      };
    };
  }

  /** Records the next event of the run. Call it after the event has been handled. */
  event(event: TraceEvent): void {
    const { columns, times, nodeOf } = this;
    const effects = effectsOf(event);
    const node = typeof event['node'] === 'string' ? event['node'] : null;
    columns.kind.number(EVENT_KINDS.indexOf(event.e as EventKind));
    columns.time.number(event.t - (times[event.n - 1] ?? 0));
    times.push(event.t);
    nodeOf.push(this.positionOf(event['node']));
    const origin = causeOf(event);
    columns.cause.number(origin === null ? 0 : event.n - origin);
    // Timers fire at the node of their cause, and messages come from it, so that node gets the shortest code.
    const near = nodeOf[origin ?? 0] ?? -1;
    for (const name of ['node', 'from'] as const) {
      const position = this.positionOf(event[name]);
      columns[name].number(position === near ? 0 : position + 2);
    }
    const shownEffects = effects.filter((effect) => isLost(effect) || !this.isRoutine(effect['message']));
    const followed = describeEffects(shownEffects, node, this.vocabulary);
    const [opening, ...lines] = describeWithEffects(event, followed, this.vocabulary);
    this.writeText(columns.text, opening.replace(/^FAULT /, ''));
    columns.effects.number(lines.length);
    for (const line of lines) this.writeText(columns.effects, line);
    const lost = effects.filter(isLost);
    columns.lost.number(lost.length);
    for (const effect of lost) columns.lost.number(this.positionOf(effect['send']) + 1);
    const withFields = this.hasMessageFields && this.statesUntil === null;
    columns.message.number(
      this.messages.add(event, this.positionOf(event['from']), this.positionOf(node), withFields),
    );
    this.faultSpans.add(event);
    for (const { note } of effects)
      if (note !== undefined) this.logs.add(event.n, this.vocabulary.logLine?.(note));
    this.addMarks(event, effects, this.storyteller.add(event));
    this.recordStates(event.n);
  }

  /** Returns the recorded events and states, encoded for the page. */
  finish(peaks: readonly Peak[] = []): RecordedRun {
    const { columns } = this;
    const nodes = this.nodes();
    const eventCount = this.times.length - 1;
    for (const node of nodes.keys()) {
      const history = this.histories[node] ?? new StateHistory(this.values);
      columns.recorded.number(history.events.length);
      history.events.forEach((event, at, all) => columns.recorded.number(event - (all[at - 1] ?? 0)));
      history.write(columns, this.times);
    }
    this.messages.write(columns, this.times);
    return {
      head: {
        nodes,
        faultSpans: this.faultSpans.finish((name) => this.positionOf(name)),
        marks: this.marks,
        story: this.storyteller.story(),
        texts: this.texts.texts,
        values: this.values.texts,
        logs: this.logs.finish(),
        peaks,
        eventCount,
        statesUntil: this.view === null ? 0 : (this.statesUntil ?? eventCount),
      },
      columns: COLUMNS.map((name) => this.columns[name].finish()),
    };
  }

  /** Whether a message is routine traffic, such as an acknowledgement. False for `undefined`. */
  private isRoutine(message: unknown): boolean {
    return message !== undefined && this.vocabulary.isRoutine?.(message) === true;
  }

  private writeText(column: ByteWriter, text: string): void {
    const known = this.texts.texts.length;
    column.number(textCode(this.texts.numberOf(text), known));
  }

  private nodes(): PageNode[] {
    const { view } = this;
    if (view === null) return Array.from(this.positions.keys(), (name) => ({ name, isMember: true }));
    return Array.from({ length: view.nodeCount }, (_, node) => {
      return { name: view.name(node), isMember: view.isMember(node) };
    });
  }

  /** Returns a node's index, or -1 if `name` names none. Without a world, a new name gets the next index. */
  private positionOf(name: unknown): number {
    const { view, positions } = this;
    if (typeof name !== 'string') return -1;
    if (view === null && !positions.has(name)) positions.set(name, positions.size);
    // Scripts add nodes while they run.
    if (view !== null)
      for (let node = positions.size; node < view.nodeCount; node += 1) positions.set(view.name(node), node);
    return positions.get(name) ?? -1;
  }

  /** Adds the marks of an event's notes, and of its entries in the story. */
  private addMarks(event: TraceEvent, effects: readonly Effect[], entries: readonly StoryEntry[]): void {
    const add = (kind: StoryEntry['mark'], node: unknown, describe: () => string): void => {
      if (kind !== undefined)
        this.marks.push({
          kind,
          event: event.n,
          at: event.t,
          node: this.positionOf(node),
          description: describe(),
        });
    };
    for (const { note } of effects)
      if (note !== undefined)
        add(this.formatters.mark?.(note), event['node'], () => this.vocabulary.note(note));
    for (const { mark, node, text } of entries) add(mark, node ?? event['node'], () => text);
  }

  private recordStates(event: number): void {
    const { view, stepped } = this;
    if (view === null || this.statesUntil !== null) return;
    if (view.conditionVersion !== this.conditionVersion || this.histories.length < view.nodeCount) {
      this.conditionVersion = view.conditionVersion;
      for (let node = 0; node < view.nodeCount; node += 1) stepped.add(node);
    }
    if (stepped.size === 0) return;
    let { changes } = this.messages;
    for (const node of stepped) this.recordNode(view, node, event);
    for (const history of this.histories) changes += history.changes;
    if (changes > MAX_CHANGES) this.statesUntil = event;
    stepped.clear();
  }

  /**
   * Returns a node's fields for the table. The first of the system's own fields is always kept, because it
   * determines the node's colour.
   */
  private factsOf(node: string, state: unknown): StateFields | undefined {
    const own = this.formatters.state?.(state);
    const fields = this.states?.latest(node)?.state;
    return fields === undefined
      ? own
      : { ...Object.fromEntries(Object.entries(own ?? {}).slice(0, 1)), ...fields };
  }

  private recordNode(view: WorldView<T>, node: number, event: number): void {
    while (this.histories.length <= node) this.histories.push(new StateHistory(this.values));
    const state: unknown = view.state(node);
    const label = state === undefined ? undefined : this.formatters.label?.(state);
    const facts = state === undefined ? undefined : this.factsOf(view.name(node), state);
    const whole = this.hasWholeStates ? state : undefined;
    const operator =
      whole === undefined || !view.isUp(node)
        ? undefined
        : this.formatters.operator?.(whole, view.localClock(node));
    this.histories[node]?.record(event, {
      is: view.isUp(node) ? (view.isPaused(node) ? 'paused' : 'up') : 'down',
      facts: { ...(label === undefined ? {} : { state: label }), ...facts },
      state: whole,
      operator,
    });
  }
}
