import type { NodeIndex, ProcessTypes, SystemWords, TraceEvent, Violation, Watch } from '../../sim/index.ts';
import { DuplicateDetector } from './duplicates.ts';
import { effectsOf } from './trace-fields.ts';
import type { Effect } from './trace-fields.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';

interface Step {
  readonly node: string;
  readonly before: unknown;
  readonly after: unknown;
}

/**
 * The events of a run as reports take them: with what a node's state is called from then on, where that is something else than
 * before, with messages whole that were sent in pieces, and with duplicated messages marked.
 */
export class ReportedEvents<T extends ProcessTypes> {
  /** To be given to the world. */
  readonly watch: Watch<T>;
  private readonly words: SystemWords;
  private labels: string[] = [];
  /** By event, in order: the state of its node before it, and after it. */
  private readonly states = new Map<number, Step>();
  /** By event: what its node has answered. */
  private readonly answers = new Map<number, object>();
  private readonly duplicates = new DuplicateDetector();
  private readonly whole = new WeakMap<object, unknown>();

  constructor(words: SystemWords = {}) {
    this.words = words;
    this.watch = (view) => ({
      onStep: (node: NodeIndex, before: unknown, after: unknown) => {
        if (before === after) return;
        this.states.set(view.events, { node: view.name(node), before, after });
        // The start of a node is shown anyway.
        if (before === undefined) return;
        const next = words.label?.(after);
        if (next !== undefined && next !== words.label?.(before)) this.labels.push(next);
      },
    });
  }

  /** The next event of the run, after it has been handled. */
  reported(traced: TraceEvent): TraceEvent {
    const { labels } = this;
    const duplicateOf = this.duplicates.firstCopyOf(traced);
    const event = duplicateOf === null ? traced : { ...traced, duplicateOf };
    for (const { respond, body } of effectsOf(event))
      if (respond !== undefined && typeof body === 'object' && body !== null) this.answers.set(event.n, body);
    const sent = this.joined(effectsOf(event));
    const message = this.wholeOf(event['message']);
    if (labels.length === 0 && sent === null && message === event['message']) return event;
    this.labels = [];
    const effects = [...(sent ?? effectsOf(event)), ...labels.map((becomes) => ({ becomes }))];
    return { ...event, ...(effects.length === 0 ? {} : { effects }), ...('message' in event && { message }) };
  }

  /** What an event has changed about the state of its node, in words; null: nothing that has words. */
  stateChange(event: number): string | null {
    const { words } = this;
    const states = this.states.get(event);
    if (states === undefined || words.label !== undefined) return null;
    const { before, after } = states;
    // A client that only keeps its last answer tells nothing more than that.
    const answer = this.answers.get(event);
    if (answer !== undefined && JSON.stringify(after).includes(JSON.stringify(answer))) return null;
    if (words.state === undefined) return formatChange(before, after);
    // That a node starts says what its state is then.
    const was = before === undefined ? undefined : words.state(before);
    if (was === undefined) return null;
    const changed = Object.entries(words.state(after) ?? {}).filter(([name, value]) => was[name] !== value);
    return changed.length === 0
      ? null
      : changed.map(([name, value]) => `${name} becomes ${value}`).join(', ');
  }

  /**
   * The events that made the nodes of a violation what it says they are: where it speaks of a log that ends at 38, the one in which
   * the log of its node came to end there. Only states that have words are known by them.
   */
  makersOf({ node, others, expected, seen }: Violation): readonly number[] {
    const { words } = this;
    if (words.state === undefined) return [];
    const named = new Set(`${expected} ${seen}`.match(/[\p{L}\p{N}_-]+/gu));
    const found: number[] = [];
    for (const name of new Set([node, ...others])) {
      const own = [...this.states].filter(([, step]) => step.node === name);
      const last = words.state(own.at(-1)?.[1].after) ?? {};
      for (const [column, value] of Object.entries(last)) {
        if (!named.has(value)) continue;
        const maker = own.findLast(
          ([, { before }]) => before === undefined || words.state?.(before)?.[column] !== value,
        );
        if (maker?.[1].before !== undefined) found.push(maker[0]);
      }
    }
    return found;
  }

  /** The effects with whole messages; null where none was sent in pieces. */
  private joined(effects: readonly Effect[]): readonly Effect[] | null {
    if (this.words.joined === undefined) return null;
    const sent = effects.filter((effect) => 'send' in effect);
    if (sent.length < 2) return null;
    const messages = sent.map(({ message }) => message);
    const whole = this.words.joined(messages);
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

/** Most parts of a state that are named. */
const PARTS = 3;

/** Longest value that is shown. */
const MAX_LENGTH = 40;

/** What has changed between two states, in words: `job becomes 1`. Null: nothing that JSON shows. */
export function formatChange(before: unknown, after: unknown): string | null {
  const parts = changedParts(before, after, '');
  if (parts.length === 0) return null;
  const more = parts.length > PARTS ? ` and ${parts.length - PARTS} more` : '';
  return withRunTimes(`${parts.slice(0, PARTS).join(', ')}${more}`);
}

function changedParts(before: unknown, after: unknown, path: string): readonly string[] {
  const [was, is] = [JSON.stringify(before), JSON.stringify(after)];
  if (was === is) return [];
  if (isRecord(after)) {
    const known = isRecord(before) ? before : {};
    const names = [...new Set([...Object.keys(known), ...Object.keys(after)])];
    return names.flatMap((name) =>
      changedParts(known[name], after[name], path === '' ? name : `${path}.${name}`),
    );
  }
  if (is === undefined) return [`${path} is removed`];
  const value = is;
  const shown = value.length > MAX_LENGTH ? `${value.slice(0, MAX_LENGTH)}…` : value;
  return [`${path === '' ? 'the state' : path} becomes ${shown}`];
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
