import { formatApproximate } from '../../../sim/format/text/number-format.ts';
import { eventAt } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { changeAt, valueAt } from '../decoded-state.ts';
import type { ValueHistory } from '../decoded-state.ts';
import { effectsOfEvent } from '../event-effects.ts';
import { EVENT_KINDS } from '../page-data.ts';
import type { FaultSpan, PageWait } from '../page-data.ts';
import { roleHistoryOf } from '../story.ts';
import type { Lanes } from './lanes.ts';
import { ticksIn } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** The height of the time axis above the lanes, in pixels. `LANE` is the height of each node's lane. */
export const AXIS = 26;
export const LANE = 44;

/** Height of the line below the lanes that gives the scale of the event rate. */
const FOOTER = 16;

/**
 * The maximum number of visible events for which messages are drawn. Above it, the lanes show the event rate
 * instead.
 */
const MAX_ARROWS = 3_000;

/**
 * The number of events after the visible time range that are searched for deliveries of messages which were
 * sent within it, so that their arrows can be drawn.
 */
const BEYOND = 300;

/** The width of one bar of the event rate, in pixels. */
const BAR = 6;

/** The approximate number of events that are sampled to estimate the event rate. */
const SAMPLED = 20_000;

const DROP = EVENT_KINDS.indexOf('drop');

/** The inputs for drawing the timeline: the run, the visible window, the selection and the colours. */
export interface TimelineDrawing {
  readonly run: DecodedRun;
  /** The explained waits of clients. The faults that caused them are highlighted. */
  readonly waits: readonly PageWait[];
  readonly window: TimeWindow;
  readonly lanes: Lanes;
  readonly selected: number;
  readonly palette: ReadonlyMap<string, string>;
  readonly width: number;
  /** Resolves one of the page's CSS colour names to its value. */
  readonly ink: (name: string) => string;
}

/** Draws the part of a run that is in the window. */
export function drawTimeline(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, width, window } = drawing;
  context.clearRect(0, 0, width, heightOf(drawing.lanes));
  drawTicks(context, drawing);
  drawFaults(context, drawing);
  const first = Math.max(1, eventAt(run, window.from));
  const last = eventAt(run, window.to);
  const isDense = last - first > MAX_ARROWS;
  if (isDense) drawActivity(context, drawing, first, last);
  else drawMessages(context, drawing, first, last);
  run.nodes.forEach((_, node) => drawLane(context, drawing, node));
  if (!isDense) drawLosses(context, drawing, first, last);
  drawViolation(context, drawing);
  drawSelection(context, drawing);
}

/** Returns the height of the timeline in pixels. */
export function heightOf({ count }: Lanes): number {
  return AXIS + LANE * count + FOOTER;
}

/** The lanes in which a fault is drawn. */
export function lanesOf({ count, ofNode }: Lanes, { nodes }: FaultSpan): readonly number[] {
  return nodes.length === 0
    ? Array.from({ length: count }, (_, lane) => lane)
    : nodes.map((node) => ofNode[node] ?? 0);
}

/** Returns the x coordinate of a virtual time, in pixels. */
export function xOf(
  { window: { from, to }, width }: Pick<TimelineDrawing, 'window' | 'width'>,
  at: number,
): number {
  return ((at - from) / (to - from)) * width;
}

/** Returns the y coordinate of the middle of a node's lane, in pixels. */
export function yOf({ ofNode }: Lanes, node: number): number {
  return middleOf(ofNode[node] ?? node);
}

/** Returns the y coordinate of the middle of a lane, in pixels. */
export function middleOf(lane: number): number {
  return AXIS + (lane + 0.5) * LANE;
}

function drawTicks(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { window, width, ink } = drawing;
  context.fillStyle = ink('line');
  for (const at of ticksIn(window, width / 110))
    context.fillRect(Math.round(xOf(drawing, at)), AXIS - 6, 1, 6 + LANE * drawing.lanes.count);
}

function drawFaults(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, waits, width, ink } = drawing;
  const causes = new Set(waits.flatMap((wait) => wait.causes.map(({ at }) => at)));
  // One path for each colour, so that overlapping faults are no darker than single ones.
  const [areas, causeAreas, starts] = [new Path2D(), new Path2D(), new Path2D()];
  for (const span of run.faultSpans) {
    const start = xOf(drawing, span.from);
    const [left, right] = [Math.max(0, start), Math.min(width, xOf(drawing, span.until))];
    if (right < left) continue;
    const path = causes.has(run.times[span.plannedIn] ?? -1) ? causeAreas : areas;
    for (const lane of lanesOf(drawing.lanes, span)) {
      const top = middleOf(lane) - LANE / 2 + 2;
      path.rect(left, top, right - left, LANE - 4);
      if (start >= 0) starts.rect(Math.round(start), middleOf(lane) - 7, 1, 14);
    }
  }
  for (const [path, colour] of [
    [areas, 'fault-area'],
    [causeAreas, 'cause-area'],
    [starts, 'fault'],
  ] as const) {
    context.fillStyle = ink(colour);
    context.fill(path);
  }
}

/** Draws each node's event rate as a bar chart over time. */
function drawActivity(
  context: CanvasRenderingContext2D,
  drawing: TimelineDrawing,
  first: number,
  last: number,
): void {
  const { run, width, window, ink } = drawing;
  const columns = Math.ceil(width / BAR);
  const counts = new Uint32Array(columns * drawing.lanes.count);
  const scale = columns / (window.to - window.from);
  let maxCount = 1;
  // Always sample the same events, so that the bars do not flicker while the timeline moves.
  const step = Math.ceil((last - first) / SAMPLED);
  for (let n = Math.ceil(first / step) * step; n <= last; n += step) {
    const lane = drawing.lanes.ofNode[run.nodeOf[n] ?? -1] ?? -1;
    const column = Math.floor(((run.times[n] ?? 0) - window.from) * scale);
    if (lane < 0 || column < 0 || column >= columns) continue;
    const count = (counts[lane * columns + column] ?? 0) + 1;
    counts[lane * columns + column] = count;
    if (count > maxCount) maxCount = count;
  }
  context.fillStyle = ink('activity');
  for (let at = 0; at < counts.length; at += 1) {
    const count = counts[at] ?? 0;
    if (count === 0) continue;
    // Edges between two pixels take several times as long to draw.
    const height = Math.ceil((13 * count) / maxCount);
    context.fillRect((at % columns) * BAR, middleOf(Math.floor(at / columns)) + 6, BAR, height);
  }
  const perSecond = maxCount * step * scale * 1e6;
  context.fillRect(0, heightOf(drawing.lanes) - 13, BAR, 13);
  context.fillStyle = ink('soft');
  context.font = '12px system-ui, sans-serif';
  context.fillText(
    `= ${formatApproximate(perSecond)} events/s. Zoom in to see messages.`,
    BAR + 4,
    heightOf(drawing.lanes) - 3,
  );
}

function drawMessages(
  context: CanvasRenderingContext2D,
  drawing: TimelineDrawing,
  first: number,
  last: number,
): void {
  const { run, ink, window } = drawing;
  context.lineWidth = 1;
  context.strokeStyle = context.fillStyle = ink('message');
  context.beginPath();
  for (let n = first; n <= Math.min(run.eventCount, last + BEYOND); n += 1) {
    if ((run.fromOf[n] ?? -1) >= 0 && (run.times[run.causes[n] ?? 0] ?? 0) <= window.to)
      arrow(context, drawing, n);
  }
  context.stroke();
}

function drawLosses(
  context: CanvasRenderingContext2D,
  drawing: TimelineDrawing,
  first: number,
  last: number,
): void {
  const { run, ink } = drawing;
  context.strokeStyle = ink('lost');
  context.beginPath();
  for (let n = first; n <= last; n += 1) {
    for (const target of run.lostOf(n)) traceLostMessage(context, drawing, n, target);
    if (run.kinds[n] === DROP)
      cross(context, xOf(drawing, run.times[n] ?? 0), yOf(drawing.lanes, run.nodeOf[n] ?? 0));
  }
  context.stroke();
}

function arrow(context: CanvasRenderingContext2D, drawing: TimelineDrawing, n: number): void {
  const { run } = drawing;
  const cause = run.causes[n] ?? 0;
  const [from, to] = [run.fromOf[n] ?? -1, run.nodeOf[n] ?? -1];
  if (cause === 0 || from < 0 || to < 0 || yOf(drawing.lanes, from) === yOf(drawing.lanes, to)) return;
  const [x1, y1] = [xOf(drawing, run.times[cause] ?? 0), yOf(drawing.lanes, from)];
  const [x2, y2] = [xOf(drawing, run.times[n] ?? 0), yOf(drawing.lanes, to)];
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  const length = Math.hypot(x2 - x1, y2 - y1);
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  // The tip ends at the edge of the lane's bar.
  const [x, y] = [x2 - dx * 4, y2 - dy * 4];
  context.moveTo(x - dx * 6 - dy * 3, y - dy * 6 + dx * 3);
  context.lineTo(x, y);
  context.lineTo(x - dx * 6 + dy * 3, y - dy * 6 - dx * 3);
}

function traceLostMessage(
  context: CanvasRenderingContext2D,
  drawing: TimelineDrawing,
  n: number,
  target: number,
): void {
  const { run } = drawing;
  const [x, y] = [xOf(drawing, run.times[n] ?? 0), yOf(drawing.lanes, run.nodeOf[n] ?? 0)];
  const down = yOf(drawing.lanes, target) > y ? 1 : -1;
  context.moveTo(x, y);
  context.lineTo(x + 5, y + down * 13);
  cross(context, x + 5, y + down * 13);
}

function cross(context: CanvasRenderingContext2D, x: number, y: number): void {
  context.moveTo(x - 3, y - 3);
  context.lineTo(x + 3, y + 3);
  context.moveTo(x + 3, y - 3);
  context.lineTo(x - 3, y + 3);
}

/** Draws a node's line in the colour of its role. The line is grey for a node without a role among nodes with roles, such as a client, and thin while the node is down. */
function drawLane(context: CanvasRenderingContext2D, drawing: TimelineDrawing, node: number): void {
  const { run, palette, ink } = drawing;
  const state = run.states[node];
  if (state === undefined) return;
  const y = yOf(drawing.lanes, node);
  const up = palette.size === 0 ? 'calm' : 'activity';
  forEachSpan(drawing, valueAt(state, ['is']), (left, right, condition) => {
    context.fillStyle = ink(condition === 'paused' ? 'fault' : condition === 'up' ? up : 'line');
    const height = condition === 'up' ? 4 : 2;
    context.fillRect(left, y - height / 2, right - left, height);
  });
  forEachSpan(drawing, roleHistoryOf(run, node), (left, right, label) => {
    const colour = palette.get(label ?? '');
    if (label === null || colour === undefined) return;
    const height = colour === 'lead' ? 9 : 5;
    context.fillStyle = ink(colour);
    context.fillRect(left, y - height / 2, Math.max(1, right - left), height);
  });
}

/** Calls `each` for every visible period in which a value is constant, with null if the value is absent. */
function forEachSpan(
  drawing: TimelineDrawing,
  value: ValueHistory | null,
  each: (left: number, right: number, label: string | null) => void,
): void {
  if (value === null) return;
  const { run, window, width } = drawing;
  const end = xOf(drawing, run.times[run.eventCount] ?? 0);
  for (let at = Math.max(0, changeAt(value, eventAt(run, window.from))); at < value.events.length; at += 1) {
    const left = xOf(drawing, run.times[value.events[at] ?? 0] ?? 0);
    if (left > width) return;
    const next = value.events[at + 1];
    const right = next === undefined ? end : xOf(drawing, run.times[next] ?? 0);
    const label = value.shapes[at] === 0 ? String(value.plain[at]) : null;
    each(Math.max(0, left), Math.min(width, right), label);
  }
}

/** Draws a vertical line at the violation, if there is one. */
function drawViolation(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, ink } = drawing;
  const violation = run.run.violation?.event;
  if (violation === undefined) return;
  context.fillStyle = ink('violation');
  context.fillRect(xOf(drawing, run.times[violation] ?? 0) - 1, AXIS - 6, 2, 6 + LANE * drawing.lanes.count);
}

/** Highlights the selected event, the message that caused it, and the messages that it sent. */
function drawSelection(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, selected, ink } = drawing;
  const x = xOf(drawing, run.times[selected] ?? 0);
  context.fillStyle = ink('accent-soft');
  context.fillRect(x - 1, AXIS - 6, 2, 6 + LANE * drawing.lanes.count);
  context.strokeStyle = ink('accent');
  context.lineWidth = 2;
  context.beginPath();
  arrow(context, drawing, selected);
  for (const effect of effectsOfEvent(run, selected)) arrow(context, drawing, effect);
  context.stroke();
  const node = run.nodeOf[selected] ?? -1;
  if (node < 0) return;
  context.fillStyle = ink('accent');
  context.strokeStyle = ink('ground');
  context.beginPath();
  context.arc(x, yOf(drawing.lanes, node), 6, 0, 2 * Math.PI);
  context.fill();
  context.stroke();
}
