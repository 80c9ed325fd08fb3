import type { NodeIndex, ProcessTypes, ReportFormatters, TraceEvent, Watch } from '../../sim/index.ts';
import { DuplicateDetector } from './duplicates.ts';
import { effectsOf } from './trace-fields.ts';
import type { Effect } from './trace-fields.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';
import { isRecord } from '../../sim/primitives/values/is-record.ts';

interface StateTransition {
  readonly before: unknown;
  readonly after: unknown;
}

/**
 * Enriches the trace events of a run for reports: it adds changes of a node's state label, reassembles
 * fragmented messages, and marks duplicates.
 */
export class ReportedEvents<T extends ProcessTypes> {
  /** The observer to pass to the simulated world. */
  readonly watch: Watch<T>;
  private readonly formatters: ReportFormatters;
  private readonly keepsStates: boolean;
  private labels: string[] = [];
  /** The state of the node before and after each event, by event number. */
  private readonly states = new Map<number, StateTransition>();
  /** The response that the node returned in each event, by event number. */
  private readonly responses = new Map<number, object>();
  private readonly duplicates = new DuplicateDetector();
  private readonly whole = new WeakMap<object, unknown>();

  /** Only `stateChange` and `changesRole` need the state before and after each event. */
  constructor(formatters: ReportFormatters = {}, keepsStates = true) {
    this.formatters = formatters;
    this.keepsStates = keepsStates;
    this.watch = (view) => ({
      onStep: (_node: NodeIndex, before: unknown, after: unknown) => {
        if (before === after) return;
        if (keepsStates) this.states.set(view.events, { before, after });
        // The start of a node is shown anyway.
        if (before === undefined) return;
        const next = formatters.label?.(after);
        if (next !== undefined && next !== formatters.label?.(before)) this.labels.push(next);
      },
    });
  }

  /** Returns the enriched form of the run's next event. Call it after the event has been handled. */
  enrich(traced: TraceEvent): TraceEvent {
    const { labels } = this;
    const duplicateOf = this.duplicates.firstCopyOf(traced);
    const event = duplicateOf === null ? traced : { ...traced, duplicateOf };
    for (const { respond, body } of effectsOf(event))
      if (this.keepsStates && respond !== undefined && typeof body === 'object' && body !== null)
        this.responses.set(event.n, body);
    const sent = this.reassemble(effectsOf(event));
    const message = this.wholeOf(event['message']);
    if (labels.length === 0 && sent === null && message === event['message']) return event;
    this.labels = [];
    const effects = [...(sent ?? effectsOf(event)), ...labels.map((becomes) => ({ becomes }))];
    return { ...event, ...(effects.length === 0 ? {} : { effects }), ...('message' in event && { message }) };
  }

  /** Describes how an event changed its node's state, or returns null if there is no visible change. */
  stateChange(event: number): string | null {
    const { formatters } = this;
    const states = this.states.get(event);
    if (states === undefined || formatters.label !== undefined) return null;
    const { before, after } = states;
    // A client's state that only stores its last response adds no information.
    const response = this.responses.get(event);
    if (response !== undefined && JSON.stringify(after).includes(JSON.stringify(response))) return null;
    if (formatters.state === undefined) return formatChange(before, after);
    // The initial state of a node is not a change.
    const was = before === undefined ? undefined : formatters.state(before);
    if (was === undefined) return null;
    const changed = Object.entries(formatters.state(after) ?? {}).filter(
      ([name, value]) => was[name] !== value,
    );
    return changed.length === 0
      ? null
      : changed.map(([name, value]) => `${name} becomes ${value}`).join(', ');
  }

  /** Whether an event changed its node's role: its label, or the field `role` of its formatted state. */
  changesRole(event: number): boolean {
    const { formatters } = this;
    const { before, after } = this.states.get(event) ?? {};
    const roleOf = (state: unknown): string | undefined =>
      formatters.label?.(state) ?? formatters.state?.(state)?.['role'];
    return before !== undefined && roleOf(before) !== roleOf(after);
  }

  /** Returns the effects with fragmented messages reassembled, or null if there are no fragments. */
  private reassemble(effects: readonly Effect[]): readonly Effect[] | null {
    if (this.formatters.joined === undefined) return null;
    const sent = effects.filter((effect) => 'send' in effect);
    if (sent.length < 2) return null;
    const messages = sent.map(({ message }) => message);
    const whole = this.formatters.joined(messages);
    whole.forEach((each, at) => {
      const piece = messages[at];
      if (each !== piece && typeof piece === 'object' && piece !== null) this.whole.set(piece, each);
    });
    return effects.map((effect) =>
      'send' in effect ? { ...effect, message: this.wholeOf(effect['message']) } : effect,
    );
  }

  private wholeOf(message: unknown): unknown {
    if (typeof message !== 'object' || message === null) return message;
    return this.whole.get(message) ?? message;
  }
}

/** The maximum number of changed fields that are named. */
const MAX_FIELDS = 3;

/** The maximum length of a displayed value. */
const MAX_LENGTH = 40;

/**
 * Describes the difference between two states, such as `job becomes 1`. Returns null if their JSON is equal.
 */
export function formatChange(before: unknown, after: unknown): string | null {
  const parts = changedParts(before, after, '');
  if (parts.length === 0) return null;
  const more = parts.length > MAX_FIELDS ? ` and ${parts.length - MAX_FIELDS} more` : '';
  return withRunTimes(`${parts.slice(0, MAX_FIELDS).join(', ')}${more}`);
}

function changedParts(before: unknown, after: unknown, path: string): readonly string[] {
  if (before === after) return [];
  if (isRecord(after)) {
    const known = isRecord(before) ? before : {};
    const names = [...new Set([...Object.keys(known), ...Object.keys(after)])];
    return names.flatMap((name) =>
      changedParts(known[name], after[name], path === '' ? name : `${path}.${name}`),
    );
  }
  const [name, was, is] = [path === '' ? 'the state' : path, JSON.stringify(before), JSON.stringify(after)];
  if (was === is) return [];
  if (is === undefined) return [`${name} is removed`];
  const items =
    is.length > MAX_LENGTH && Array.isArray(before) && Array.isArray(after)
      ? changedItems(before, after)
      : [];
  return (items.length > 0 ? items : [`becomes ${brief(is)}`]).map((change) => `${name} ${change}`);
}

/**
 * Describes the rows that have changed in a list, and the items that it has lost and gained. The start of a long list would
 * not show them. Each value stays beside its field's name in JSON, by which a credential is recognised.
 */
function changedItems(before: readonly unknown[], after: readonly unknown[]): readonly string[] {
  const [earlier, later] = [rowsByKey(before), rowsByKey(after)];
  const paired = new Set<unknown>();
  const changed = [...later].flatMap(([key, row]) => {
    const old = earlier.get(key);
    if (old === undefined) return [];
    const fields = Object.entries(row).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(old[name]),
    );
    if (fields.length === 0) return [];
    paired.add(old).add(row);
    return [`has ${brief(JSON.stringify(Object.fromEntries(fields)))} in ${brief(key)}`];
  });
  const only = (items: readonly unknown[], others: readonly unknown[]): string => {
    const known = new Set(others.map((item) => JSON.stringify(item)));
    const texts = items.filter((item) => !paired.has(item)).map((item) => JSON.stringify(item));
    return brief(texts.filter((text) => !known.has(text)).join(', '));
  };
  const [lost, gained] = [only(before, after), only(after, before)];
  if (lost !== '' && lost === gained) return [...changed, `changes the end of ${lost}`];
  return [
    ...changed,
    ...(lost === '' ? [] : [`loses ${lost}`]),
    ...(gained === '' ? [] : [`gains ${gained}`]),
  ];
}

/** Returns the records of a list by their first field, as JSON. It is empty unless that field identifies each item. */
function rowsByKey(items: readonly unknown[]): ReadonlyMap<string, Readonly<Record<string, unknown>>> {
  const keyOf = (row: object): string => JSON.stringify(Object.fromEntries(Object.entries(row).slice(0, 1)));
  const rows = new Map(items.filter(isRecord).map((row) => [keyOf(row), row]));
  return rows.size === items.length ? rows : new Map();
}

function brief(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
