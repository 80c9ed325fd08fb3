import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { PageMark } from '../page-data.ts';
import { xOf, yOf } from './draw-timeline.ts';
import type { Lanes } from './lanes.ts';
import type { Linking } from './linked-text.tsx';
import type { TimeWindow } from './time-window.ts';

/** The name of each kind of mark in the legend. */
export const MARK_NAMES: Readonly<Record<PageMark['kind'], string>> = {
  warning: 'warning or worse',
  offline: 'peer offline',
  online: 'peer online',
  join: 'join',
  'failed-join': 'failed join',
};

/** Marks of one kind in one lane are merged if they fall within the same column of this many pixels. */
const COLUMN = 8;

/** The maximum number of merged marks that a tooltip describes. */
const MAX_DESCRIBED = 8;

/** The visible marks, each on the line of the node that logged it. A click selects its event. */
export function Marks({
  run,
  lanes,
  window,
  width,
  select,
}: Linking & {
  readonly lanes: Lanes;
  readonly window: TimeWindow;
  readonly width: number;
}): JSX.Element {
  const groups = groupBy(
    run.marks.filter(({ at }) => at >= window.from && at <= window.to),
    ({ node, kind, at }) => `${node} ${kind} ${Math.floor(xOf({ window, width }, at) / COLUMN)}`,
  );
  return (
    <div class="lane-marks">
      {groups.map((group) => {
        const [{ kind, event, at, node }] = group;
        return (
          <button
            key={`${event} ${kind}`}
            type="button"
            class={`lane-mark mark-${kind}`}
            tabIndex={-1}
            title={tooltipOf(group)}
            style={{ left: `${xOf({ window, width }, at)}px`, top: `${yOf(lanes, node)}px` }}
            onClick={() => select(event)}
          />
        );
      })}
    </div>
  );
}

function tooltipOf(marks: readonly PageMark[]): string {
  const lines = marks.slice(0, MAX_DESCRIBED).map(({ at, description }) => `${moment(at)} ${description}`);
  const more = marks.length - lines.length;
  return [...lines, ...(more > 0 ? [`and ${more} more`] : [])].join('\n');
}
