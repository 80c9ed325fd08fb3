import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { plainAt, valueAt } from '../decoded-state.ts';
import type { Story, StoryStep } from '../story.ts';
import { roleAt } from './colours.ts';

/** The position and height of a diagram row, in pixels from the first row. */
export interface RowBounds {
  readonly top: number;
  readonly height: number;
}

/** The estimated width of one letter of a label beside a lifeline, in pixels. */
const LETTER_WIDTH = 7;

/** The width of a label without its letters, less the gap between the last lifeline and the descriptions. */
const LABEL_MARGIN = 21 - 44;

/** The gap between an arrow's tip and its event, in pixels. `TIP` is the length of the arrowhead. */
const DISTANCE = 7;
const TIP = 8;

/** The inputs of the sequence diagram. `lane` is the width per node in pixels. */
interface Drawing {
  readonly run: DecodedRun;
  readonly story: Story;
  readonly rows: readonly RowBounds[];
  readonly lane: number;
  readonly palette: ReadonlyMap<string, string>;
}

/** The lines of the nodes, in the colours of their roles, and the messages between them. */
export function SequenceLines(drawing: Drawing): JSX.Element | null {
  const { story, rows, lane } = drawing;
  const last = rows.at(-1);
  if (last === undefined) return null;
  return (
    <div class="lines" aria-hidden="true">
      <svg width={lane * story.nodes.length} height={last.top + last.height}>
        {story.nodes.map((node, position) => (
          <Lifeline key={node} {...drawing} node={node} x={(position + 0.5) * lane} />
        ))}
        {story.steps.map((step, row) => (
          <Arrow key={row} {...drawing} step={step} row={row} />
        ))}
      </svg>
      {story.steps.map((step, row) => (
        <Mark key={row} {...drawing} step={step} row={row} />
      ))}
    </div>
  );
}

/** Returns the y coordinate of the middle of a diagram row, in pixels. */
function middle(rows: readonly RowBounds[], row: number): number {
  const place = rows[row];
  return place === undefined ? 0 : place.top + place.height / 2;
}

function Lifeline({
  run,
  story,
  rows,
  palette,
  node,
  x,
}: Drawing & { readonly node: number; readonly x: number }): JSX.Element {
  const parts: JSX.Element[] = [];
  const state = run.states[node];
  const bottom = (rows.at(-1)?.top ?? 0) + (rows.at(-1)?.height ?? 0);
  for (let row = -1; row < rows.length; row += 1) {
    const event = row < 0 ? (story.steps[0]?.event.n ?? 1) - 1 : (story.steps[row]?.event.n ?? 0);
    const from = row < 0 ? 0 : middle(rows, row);
    const to = row + 1 < rows.length ? middle(rows, row + 1) : bottom;
    const condition = state === undefined ? null : plainAt(valueAt(state, ['is']), event);
    const role = roleAt(run, node, event);
    const colour = condition === 'up' ? (palette.get(role ?? '') ?? 'plain') : (condition ?? 'absent');
    parts.push(<path key={row} class={`life ${colour}`} d={`M${x} ${from}V${to}`} />);
  }
  return <>{parts}</>;
}

function Arrow({
  story,
  rows,
  lane,
  step,
  row,
}: Drawing & { readonly step: StoryStep; readonly row: number }): JSX.Element | null {
  const { sentBy, event, isViolation } = step;
  if (sentBy === null) return null;
  const [from, to] = [story.nodes.indexOf(sentBy.node), story.nodes.indexOf(event.node)];
  if (from === -1 || to === -1 || from === to) return null;
  const start = story.steps.findIndex(({ event: other, began }) => [other.n, began?.n].includes(sentBy.n));
  const before = story.steps.findLastIndex(({ event: other }) => other.n < sentBy.n);
  // If the sending is not a step of the diagram, the arrow starts between the neighbouring steps.
  const y = start >= 0 ? middle(rows, start) : before < 0 ? 4 : middle(rows, before) + 10;
  const [x1, x2, y2] = [(from + 0.5) * lane, (to + 0.5) * lane, middle(rows, row)];
  const y1 = Math.min(y, y2);
  const length = Math.hypot(x2 - x1, y2 - y1);
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [x, end] = [x2 - dx * DISTANCE, y2 - dy * DISTANCE];
  const [backX, backY] = [x - dx * TIP, end - dy * TIP];
  const half = TIP / 2.2;
  return (
    <g class={isViolation ? 'message violation' : 'message'}>
      <path d={`M${x1} ${y1}L${backX} ${backY}`} />
      <path
        class="tip"
        d={`M${x} ${end}L${backX - dy * half} ${backY + dx * half}L${backX + dy * half} ${backY - dx * half}Z`}
      />
    </g>
  );
}

/** An event's marker on its node's lifeline, labelled with the node's new role if there is room for all of it. */
function Mark({
  story,
  rows,
  lane,
  step,
  row,
}: Drawing & { readonly step: StoryStep; readonly row: number }): JSX.Element | null {
  const position = story.nodes.indexOf(step.node);
  if (position === -1) return null;
  const { becomes } = step;
  const room = (story.nodes.length - position - 0.5) * lane;
  const fits = becomes !== null && becomes.length * LETTER_WIDTH + LABEL_MARGIN <= room;
  return (
    <span
      class={step.isViolation ? 'mark violation' : 'mark'}
      style={{ left: `${(position + 0.5) * lane}px`, top: `${middle(rows, row)}px` }}
    >
      {fits && <small>{becomes}</small>}
    </span>
  );
}
