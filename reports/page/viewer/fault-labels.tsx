import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount, durationOfMicros, moment } from '../../../sim/format/text/number-format.ts';
import type { FaultSpan } from '../page-data.ts';
import { LANE, lanesOf, middleOf, xOf } from './draw-timeline.ts';
import type { Lanes } from './lanes.ts';
import type { Linking } from './linked-text.tsx';
import type { TimeWindow } from './time-window.ts';

/** The estimated width of one character of a fault's label, in pixels. */
const CHARACTER_WIDTH = 6.2;
const PADDING = 7;
const HEIGHT = 16;

/** The possible positions of a label at the start of its fault: above or below the node's line, to the right or left. */
const SLOTS = [
  { row: 'above', side: 'right' },
  { row: 'below', side: 'right' },
  { row: 'above', side: 'left' },
  { row: 'below', side: 'left' },
] as const;

type Label = (typeof SLOTS)[number] & {
  readonly span: FaultSpan;
  readonly lane: number;
  readonly left: number;
  readonly right: number;
};

/** The kind of each visible fault, in the lanes of its nodes. Where there is no room for all, longer faults come first. */
export function FaultLabels({
  run,
  lanes,
  window,
  width,
  select,
}: Linking & { readonly lanes: Lanes; readonly window: TimeWindow; readonly width: number }): JSX.Element {
  const visible = run.faultSpans
    .filter(({ from, until }) => until >= window.from && from <= window.to)
    .sort((a, b) => b.until - b.from - (a.until - a.from));
  const labels = Array.from({ length: lanes.count }, (): Label[] => []);
  for (const span of visible) {
    const size = span.label.length * CHARACTER_WIDTH + PADDING;
    const start = Math.max(0, Math.round(xOf({ window, width }, span.from)));
    for (const lane of lanesOf(lanes, span)) {
      const placed = labels[lane] ?? [];
      if (placed.some((other) => other.span.from === span.from && other.span.label === span.label)) continue;
      const free = SLOTS.map((slot) => {
        const left = slot.side === 'right' ? start : start + 1 - size;
        return { ...slot, span, lane, left, right: left + size };
      }).find(
        (label) => label.left >= 0 && label.right <= width && !placed.some((other) => overlap(label, other)),
      );
      if (free !== undefined) placed.push(free);
    }
  }
  return (
    <div class="fault-labels">
      {labels.flat().map(({ span, lane, row, side, left, right }) => (
        <button
          key={`${span.plannedIn} ${lane}`}
          type="button"
          class={side}
          tabIndex={-1}
          title={`${moment(span.from)} ${span.description}`}
          style={{
            left: `${left}px`,
            top: `${middleOf(lane) + (row === 'above' ? 2 - LANE / 2 : LANE / 2 - 2 - HEIGHT)}px`,
            width: `${right - left}px`,
          }}
          onClick={() => select(span.event)}
        >
          {span.label}
        </button>
      ))}
    </div>
  );
}

function overlap(a: Label, b: Label): boolean {
  return a.row === b.row && a.left < b.right && b.left < a.right;
}

/** All faults of a run in a collapsed list; each selects the event at which it took effect. */
export function FaultList({ run, select }: Linking): JSX.Element | null {
  // The list does not change while the timeline moves.
  return useMemo(
    () =>
      run.faultSpans.length === 0 ? null : (
        <details class="fault-list">
          <summary>{formatCount(run.faultSpans.length, 'fault')}</summary>
          <ol>
            {run.faultSpans.map(({ plannedIn, event, from, until, description }) => (
              <li key={plannedIn}>
                <button
                  type="button"
                  title={`In effect for ${durationOfMicros(until - from)}`}
                  onClick={() => select(event)}
                >
                  <time>{moment(from)}</time> {description}
                </button>
              </li>
            ))}
          </ol>
        </details>
      ),
    [run, select],
  );
}
