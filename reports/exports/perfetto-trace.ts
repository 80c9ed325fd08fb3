import type { DecodedRun } from '../page/decoded-run.ts';
import { roleHistoryOf } from '../page/story.ts';

/** One entry of a trace in Chrome's JSON format, which Perfetto reads. Times are microseconds. */
type ChromeEvent = Readonly<Record<string, unknown>>;

const FAULTS = 0;
const EVENTS = 1;
const ROLES = 2;

/** The duration of an event's slice, in microseconds. Events take no time, but a flow needs a slice at both ends. */
const MIN_DURATION = 1;

/**
 * Formats a run as a trace for ui.perfetto.dev. Each node is a process with tracks for its events and roles,
 * each message is a flow from the sending event to the receiving one, and each fault is a slice.
 */
export function perfettoTrace(run: DecodedRun): string {
  const traceEvents = [...nameEvents(run), ...faults(run), ...roleSlices(run), ...events(run)];
  return `${JSON.stringify({ displayTimeUnit: 'ms', traceEvents })}\n`;
}

/**
 * Yields the metadata events that name processes and threads. Process 0 holds the faults, and the node at
 * index i is process i + 1.
 */
function* nameEvents({ nodes }: DecodedRun): Generator<ChromeEvent> {
  const named = (what: string, pid: number, tid: number, name: string): ChromeEvent => ({
    ph: 'M',
    name: what,
    pid,
    tid,
    args: { name },
  });
  yield named('process_name', 0, FAULTS, 'faults');
  for (const [node, { name }] of nodes.entries()) {
    yield named('process_name', node + 1, 0, name);
    yield named('thread_name', node + 1, EVENTS, 'events');
    yield named('thread_name', node + 1, ROLES, 'state');
  }
}

/**
 * Yields the faults as asynchronous slices, because faults can overlap and the ordinary slices of a thread
 * cannot.
 */
function* faults({ faultSpans }: DecodedRun): Generator<ChromeEvent> {
  for (const { plannedIn, from, until, description } of faultSpans) {
    const common = { cat: 'fault', name: description, id: plannedIn, pid: 0, tid: FAULTS };
    yield { ...common, ph: 'b', ts: from };
    yield { ...common, ph: 'e', ts: Math.max(from + MIN_DURATION, until) };
  }
}

function* roleSlices(run: DecodedRun): Generator<ChromeEvent> {
  const { nodes, times, eventCount } = run;
  for (const node of nodes.keys()) {
    const value = roleHistoryOf(run, node);
    if (value === null) continue;
    for (const [at, event] of value.events.entries()) {
      if (value.shapes[at] !== 0) continue;
      const ts = times[event] ?? 0;
      const dur = (times[value.events[at + 1] ?? eventCount] ?? 0) - ts;
      if (dur > 0) yield { ph: 'X', name: String(value.plain[at]), pid: node + 1, tid: ROLES, ts, dur };
    }
  }
}

function* events(run: DecodedRun): Generator<ChromeEvent> {
  for (let n = 1; n <= run.eventCount; n += 1) {
    const { at, node, from, cause, kind, text, effects } = run.event(n);
    if (node < 0) continue;
    const args = { event: n, ...(effects.length === 0 ? {} : { effects: effects.join('; ') }) };
    yield { ph: 'X', cat: kind, name: text, pid: node + 1, tid: EVENTS, ts: at, dur: MIN_DURATION, args };
    if (from < 0 || cause === 0 || run.nodeOf[cause] !== from) continue;
    // The number of the receiving event is a unique id for the flow.
    const flow = { cat: 'message', name: 'message', id: n };
    yield { ...flow, ph: 's', pid: from + 1, tid: EVENTS, ts: run.times[cause] ?? 0 };
    yield { ...flow, ph: 'f', bp: 'e', pid: node + 1, tid: EVENTS, ts: at };
  }
}
