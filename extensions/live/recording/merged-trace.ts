import { controller } from '../../../core/controller/index.ts';
import type { ControllerSettings } from '../../../core/controller/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros, NodeIndex, TraceEvent } from '../../../sim/index.ts';
import { toExactJson } from '../encoding/exact-json.ts';
import type { RecordedEffect, RecordedStep } from './recorded-step.ts';
import type { NumberedStep } from './read-recording.ts';

/** The largest clock skew between machines for which a message's send is still ordered before its receipt. */
const LARGEST_SKEW = SECOND;

/** The maximum number of messages from one controller to another that are tracked as in flight. */
const MAX_IN_FLIGHT = 1_000;

/** A trace event without its sequence number and time. */
interface EventContent {
  readonly e: string;
  readonly [field: string]: unknown;
}

/** A sent message, as JSON, with its send time. */
interface Sent {
  readonly text: string;
  readonly at: Micros;
}

/** The read position in one controller's recording. */
interface Reader {
  readonly steps: AsyncIterator<NumberedStep>;
  name: string;
  self: NodeIndex;
  timers: readonly string[];
  epoch: Micros;
  /** The next step with its wall-clock time, or undefined at the end of the recording. */
  next: { readonly step: RecordedStep; readonly at: Micros } | undefined;
}

/**
 * Merges the recordings of several controllers into one trace, in time order, in the format of
 * `reports/trace-format.md`. The skew between the controllers' clocks is unknown, so steps are reordered
 * where needed to keep a message from being received before it was sent.
 */
export class MergedTrace {
  private readonly readers: readonly Reader[];
  private readonly nameOf: (node: NodeIndex) => string;
  private readonly inFlight = new Map<string, Sent[]>();

  constructor(recordings: readonly AsyncIterator<NumberedStep>[], nameOf: (node: NodeIndex) => string) {
    this.nameOf = nameOf;
    this.readers = recordings.map((steps) => {
      return { steps, name: '', self: 0, timers: [], epoch: 0, next: undefined };
    });
  }

  async *events(): AsyncGenerator<TraceEvent> {
    for (const reader of this.readers) await advance(reader);
    const zero = Math.min(...this.readers.map(({ next }) => next?.at ?? Infinity));
    let t = 0;
    let n = 0;
    for (let reader = this.earliest(); reader !== undefined; reader = this.earliest()) {
      const { next } = reader;
      if (next === undefined) return;
      t = Math.max(t, next.at - zero);
      n += 1;
      const effects = next.step.did.flatMap((effect) => this.effectOf(effect, reader, t) ?? []);
      const event = this.eventOf(next.step, reader, t);
      yield { n, t, ...event, ...(effects.length === 0 ? {} : { effects }) };
      await advance(reader);
    }
  }

  /**
   * Returns the recording whose step comes next. If that step receives a message that has not been sent yet,
   * the sender's recording goes first.
   */
  private earliest(): Reader | undefined {
    const left = this.readers.filter(({ next }) => next !== undefined);
    let first = left.toSorted((a, b) => timeOf(a) - timeOf(b))[0];
    const passed = new Set<Reader>();
    while (first !== undefined && !passed.has(first)) {
      passed.add(first);
      const { self } = first;
      const receive = first.next?.step.receive;
      if (receive === undefined || this.sentBy(receive, self) !== undefined) return first;
      const sender = left.find((each) => each.self === receive.from);
      if (sender === undefined || timeOf(sender) - timeOf(first) > LARGEST_SKEW) return first;
      first = sender;
    }
    return first;
  }

  private eventOf(step: RecordedStep, { name, self, timers }: Reader, t: Micros): EventContent {
    const { start, receive, request, timer } = step;
    if (start !== undefined) {
      const { incarnation, disk } = start;
      return { e: 'start', node: name, disk: disk === null ? 'blank' : 'durable', incarnation };
    }
    if (receive !== undefined) {
      const sent = this.sentBy(receive, self);
      const all = this.inFlight.get(`${receive.from} ${self}`);
      if (sent !== undefined) all?.splice(all.indexOf(sent), 1);
      const from = this.nameOf(receive.from);
      return { e: 'deliver', node: name, from, sentAt: sent?.at ?? t, message: receive.message };
    }
    if (request !== undefined) return { e: 'request', node: name, from: null, ...request };
    return { e: 'timer', node: name, timer: timers[timer ?? 0] ?? '' };
  }

  /**
   * Converts a recorded effect to a trace effect. Returns null for effects that a trace omits, such as
   * setting a timer.
   */
  private effectOf(effect: RecordedEffect, { name, self }: Reader, t: Micros): object | null {
    if ('send' in effect) {
      const { send: to, message } = effect;
      const way = `${self} ${to}`;
      const sent = [...(this.inFlight.get(way) ?? []), { text: toExactJson(message), at: t }];
      this.inFlight.set(way, sent.slice(-MAX_IN_FLIGHT));
      return { send: this.nameOf(to), message, fate: 'sent' };
    }
    if ('save' in effect) return { save: 0 };
    if ('respond' in effect) return effect;
    if ('note' in effect) return effect;
    return 'halt' in effect ? { down: name, reason: effect.halt } : null;
  }

  private sentBy({ from, message }: NonNullable<RecordedStep['receive']>, to: NodeIndex): Sent | undefined {
    const text = toExactJson(message);
    return this.inFlight.get(`${from} ${to}`)?.find((sent) => sent.text === text);
  }
}

function timeOf({ next }: Reader): Micros {
  return next?.at ?? Infinity;
}

async function advance(reader: Reader): Promise<void> {
  const found = await reader.steps.next();
  reader.next = undefined;
  if (found.done === true) return;
  const { step } = found.value;
  if (step.start !== undefined) {
    const { name, self, epoch, settings } = step.start;
    Object.assign(reader, { name, self, epoch, timers: controller(settings as ControllerSettings).timers });
  }
  reader.next = { step, at: reader.epoch + step.now };
}
