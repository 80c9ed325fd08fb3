import { formatApproximate } from '../../../sim/format/text/number-format.ts';
import { eventAt } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { changeAt, valueAt } from '../decoded-state.ts';
import type { ValueHistory } from '../decoded-state.ts';
import { effectsOfEvent } from '../event-effects.ts';
import { EVENT_KINDS } from '../page-data.ts';
import type { FaultSpan, PageWait } from '../page-data.ts';
import { colourOf } from '../story.ts';
import { ticksIn } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** Height of the axis above the lanes, and of the lane of each node. */
export const AXIS = 26;
export const LANE = 44;

/** Height of the line below the lanes that gives the scale of the event rate. */
const FOOTER = 16;

/** With more messages in view, lanes show how much happens instead: so many lines could not be told apart. */
const ARROWS_MAX = 3_000;

/** Messages that leave within the window can arrive after it. */
const BEYOND = 300;

/** Width of a bar that says how much happens, in pixels. */
const BAR = 6;

/** About so many events are enough to see how much happens. */
const SAMPLED = 20_000;

const DROP = EVENT_KINDS.indexOf('drop');

/** Everything that the drawing depends on. */
export interface TimelineDrawing {
  readonly run: DecodedRun;
  /** Why clients waited: the faults that they waited for are marked. */
  readonly waits: readonly PageWait[];
  readonly window: TimeWindow;
  readonly selected: number | null;
  readonly palette: ReadonlyMap<string, string>;
  readonly width: number;
  /** The value of a colour of the page, by its name. */
  readonly ink: (name: string) => string;
}

/** Draws the part of a run that is in the window. */
export function drawTimeline(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, width, window } = drawing;
  context.clearRect(0, 0, width, heightOf(run));
  drawTicks(context, drawing);
  drawFaults(context, drawing);
  const first = Math.max(1, eventAt(run, window.from));
  const last = eventAt(run, window.to);
  const isDense = last - first > ARROWS_MAX;
  if (isDense) drawActivity(context, drawing, first, last);
  else drawMessages(context, drawing, first, last);
  run.nodes.forEach((_, node) => {
    drawLane(context, drawing, node);
  });
  if (!isDense) drawLosses(context, drawing, first, last);
  drawEnd(context, drawing);
  drawSelection(context, drawing);
}

/** Height of the whole drawing. */
export function heightOf({ nodes }: DecodedRun): number {
  return AXIS + LANE * nodes.length + FOOTER;
}

/** The lanes in which a fault is drawn. */
export function lanesOf(run: DecodedRun, { nodes }: FaultSpan): readonly number[] {
  return nodes.length === 0 ? [...run.nodes.keys()] : nodes;
}

/** The position of a moment. */
export function xOf(
  { window: { from, to }, width }: Pick<TimelineDrawing, 'window' | 'width'>,
  at: number,
): number {
  return ((at - from) / (to - from)) * width;
}

/** The middle of a node's lane. */
export function yOf(node: number): number {
  return AXIS + (node + 0.5) * LANE;
}

function drawTicks(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, window, width, ink } = drawing;
  context.fillStyle = ink('line');
  for (const at of ticksIn(window, width / 110))
    context.fillRect(Math.round(xOf(drawing, at)), AXIS - 6, 1, 6 + LANE * run.nodes.length);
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
    for (const lane of lanesOf(run, span)) {
      const top = yOf(lane) - LANE / 2 + 2;
      path.rect(left, top, right - left, LANE - 4);
      if (start >= 0) starts.rect(Math.round(start), yOf(lane) - 7, 1, 14);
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

/** How much happens at each node, in bars along time. */
function drawActivity(
  context: CanvasRenderingContext2D,
  drawing: TimelineDrawing,
  first: number,
  last: number,
): void {
  const { run, width, window, ink } = drawing;
  const columns = Math.ceil(width / BAR);
  const counts = new Uint32Array(columns * run.nodes.length);
  const scale = columns / (window.to - window.from);
  let most = 1;
  // Always the same ones, so that bars do not flicker while the timeline moves.
  const step = Math.ceil((last - first) / SAMPLED);
  for (let n = Math.ceil(first / step) * step; n <= last; n += step) {
    const node = run.nodeOf[n] ?? -1;
    const column = Math.floor(((run.times[n] ?? 0) - window.from) * scale);
    if (node < 0 || column < 0 || column >= columns) continue;
    const count = (counts[node * columns + column] ?? 0) + 1;
    counts[node * columns + column] = count;
    if (count > most) most = count;
  }
  context.fillStyle = ink('activity');
  for (let at = 0; at < counts.length; at += 1) {
    const count = counts[at] ?? 0;
    if (count === 0) continue;
    // Edges between two pixels take several times as long to draw.
    const height = Math.ceil((13 * count) / most);
    context.fillRect((at % columns) * BAR, yOf(Math.floor(at / columns)) + 6, BAR, height);
  }
  const perSecond = most * step * scale * 1e6;
  context.fillRect(0, heightOf(run) - 13, BAR, 13);
  context.fillStyle = ink('soft');
  context.font = '12px system-ui, sans-serif';
  context.fillText(
    `= ${formatApproximate(perSecond)} events/s. Zoom in to see messages.`,
    BAR + 4,
    heightOf(run) - 3,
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
    for (const target of run.lostOf(n)) lost(context, drawing, n, target);
    if (run.kinds[n] === DROP) cross(context, xOf(drawing, run.times[n] ?? 0), yOf(run.nodeOf[n] ?? 0));
  }
  context.stroke();
}

function arrow(context: CanvasRenderingContext2D, drawing: TimelineDrawing, n: number): void {
  const { run } = drawing;
  const cause = run.causes[n] ?? 0;
  const [from, to] = [run.fromOf[n] ?? -1, run.nodeOf[n] ?? -1];
  if (cause === 0 || from < 0 || to < 0 || from === to) return;
  const [x1, y1] = [xOf(drawing, run.times[cause] ?? 0), yOf(from)];
  const [x2, y2] = [xOf(drawing, run.times[n] ?? 0), yOf(to)];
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

function lost(context: CanvasRenderingContext2D, drawing: TimelineDrawing, n: number, target: number): void {
  const { run } = drawing;
  const [x, y] = [xOf(drawing, run.times[n] ?? 0), yOf(run.nodeOf[n] ?? 0)];
  const down = target > (run.nodeOf[n] ?? 0) ? 1 : -1;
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

/** The line of a node, in the colour of what it is; thin while it is down. */
function drawLane(context: CanvasRenderingContext2D, drawing: TimelineDrawing, node: number): void {
  const { run, palette, ink } = drawing;
  const state = run.states[node];
  if (state === undefined) return;
  const y = yOf(node);
  spans(drawing, valueAt(state, ['is']), (left, right, condition) => {
    context.fillStyle = ink(condition === 'paused' ? 'fault' : condition === 'up' ? 'calm' : 'line');
    const height = condition === 'up' ? 4 : 2;
    context.fillRect(left, y - height / 2, right - left, height);
  });
  spans(drawing, colourOf(run, node), (left, right, word) => {
    const colour = palette.get(word ?? '');
    if (word === null || colour === undefined) return;
    const height = colour === 'lead' ? 9 : 5;
    context.fillStyle = ink(colour);
    context.fillRect(left, y - height / 2, Math.max(1, right - left), height);
  });
}

/** Calls for each time within the window in which a value stays the same; null: there is none. */
function spans(
  drawing: TimelineDrawing,
  value: ValueHistory | null,
  each: (left: number, right: number, word: string | null) => void,
): void {
  if (value === null) return;
  const { run, window, width } = drawing;
  const end = xOf(drawing, run.times[run.eventCount] ?? 0);
  for (let at = Math.max(0, changeAt(value, eventAt(run, window.from))); at < value.events.length; at += 1) {
    const left = xOf(drawing, run.times[value.events[at] ?? 0] ?? 0);
    if (left > width) return;
    const next = value.events[at + 1];
    const right = next === undefined ? end : xOf(drawing, run.times[next] ?? 0);
    const word = value.shapes[at] === 0 ? String(value.plain[at]) : null;
    each(Math.max(0, left), Math.min(width, right), word);
  }
}

/** The violation, or the end of the run. */
function drawEnd(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, ink } = drawing;
  const violation = run.run.violation?.event;
  if (violation === undefined) return;
  context.fillStyle = ink('violation');
  context.fillRect(xOf(drawing, run.times[violation] ?? 0) - 1, AXIS - 6, 2, 6 + LANE * run.nodes.length);
}

/** The selected event, with the message that led to it and those that it sent. */
function drawSelection(context: CanvasRenderingContext2D, drawing: TimelineDrawing): void {
  const { run, selected, ink } = drawing;
  if (selected === null) return;
  const x = xOf(drawing, run.times[selected] ?? 0);
  context.fillStyle = ink('accent-soft');
  context.fillRect(x - 1, AXIS - 6, 2, 6 + LANE * run.nodes.length);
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
  context.arc(x, yOf(node), 6, 0, 2 * Math.PI);
  context.fill();
  context.stroke();
}
