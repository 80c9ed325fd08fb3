import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { count, formatCount, moment } from '../../../sim/format/text/number-format.ts';
import { simulatedEvents } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { filteredEvents, searchIndexOf } from '../event-filter.ts';
import type { EventFilter } from '../event-filter.ts';
import { EventFilters } from './event-filters.tsx';
import type { ChangeView } from './use-view.ts';

/** The height of a row in pixels, which the style sheet repeats. */
const ROW = 24;

/** The number of rows that are rendered from just above the visible ones. */
const RENDERED = 60;
const ABOVE = 10;

/** The number of rows by which Page Up and Page Down move. */
const PAGE = 10;

interface List {
  readonly run: DecodedRun;
  readonly filter: EventFilter;
  readonly selected: number;
  readonly change: ChangeView;
}

/** The events that meet the filter. Only the visible rows exist, so that a run of any length stays quick. */
export function EventList({ run, filter, selected, change }: List): JSX.Element {
  const found = useMemo(() => filteredEvents(run, filter), [run, filter]);
  const box = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  // The position of the selected event, or of the first listed one after it.
  const later = useMemo(() => found.findIndex((n) => n >= selected), [found, selected]);
  const position = later < 0 ? found.length : later;
  const isListed = found[position] === selected;

  // The first key press should not have to wait for this.
  useLayoutEffect(() => {
    const timer = setTimeout(() => searchIndexOf(run));
    return () => clearTimeout(timer);
  }, [run]);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const y = position * ROW;
    // `scrollIntoView` would also move the page.
    if (y < element.scrollTop || y + ROW > element.scrollTop + element.clientHeight)
      element.scrollTop = Math.max(0, y - element.clientHeight / 2);
    setTop(element.scrollTop);
  }, [found, position]);

  const selectAt = (index: number): void => {
    const event = found[Math.max(0, Math.min(index, found.length - 1))];
    if (event !== undefined) change({ event, inspected: null }, 'keys');
  };
  const next = isListed ? position + 1 : position;
  const targets: Readonly<Partial<Record<string, number>>> = {
    ArrowDown: next,
    ArrowUp: position - 1,
    PageDown: position + PAGE,
    PageUp: position - PAGE,
    Home: 0,
    End: found.length - 1,
  };
  // The entry of a missed deadline is listed, but is no event.
  const total = found.length - Number((found.at(-1) ?? 0) > simulatedEvents(run));
  const first = Math.max(0, Math.min(Math.floor(top / ROW), found.length) - ABOVE);
  return (
    <section class="events" aria-labelledby="events-title">
      <header>
        <h2 id="events-title">Events</h2>
        <output>
          {isListed && position < total && `${count(position + 1)} of `}
          {formatCount(total, 'event')}
        </output>
        <EventFilters
          run={run}
          filter={filter}
          setFilter={(changed, gesture) => change({ filter: changed }, gesture)}
          go={(forward) => selectAt(((forward ? next : position - 1) + found.length) % found.length)}
        />
      </header>
      <div
        ref={box}
        class="rows"
        role="listbox"
        tabIndex={0}
        aria-label="Events"
        aria-activedescendant={isListed ? `event-${selected}` : undefined}
        onScroll={({ currentTarget }) => setTop(currentTarget.scrollTop)}
        onKeyDown={(pressed) => {
          const target = targets[pressed.key];
          if (target === undefined) return;
          pressed.preventDefault();
          pressed.stopPropagation();
          selectAt(target);
        }}
      >
        <div style={{ height: `${found.length * ROW}px`, paddingTop: `${first * ROW}px` }}>
          {[...found.subarray(first, first + RENDERED)].map((n) => {
            const { at, node, kind, text, effects } = run.event(n);
            return (
              <p
                key={n}
                id={`event-${n}`}
                role="option"
                aria-selected={n === selected}
                onClick={() => change({ event: n, inspected: null })}
              >
                <time>{moment(at)}</time>
                {kind === 'fault' ? <em>Fault</em> : <b>{run.nodes[node]?.name}</b>}
                <span>{[text, ...effects].join('; ')}</span>
              </p>
            );
          })}
        </div>
      </div>
    </section>
  );
}
