import { useLayoutEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { count, moment } from '../../../sim/format/text/number-format.ts';
import type { Linking } from './linked-text.tsx';

/** The number of lines that are rendered on each side of the selected event. */
const LINES_AROUND = 150;

/** The log lines of all programs, merged by time. The pane scrolls to the last line up to the selected event. */
export function LogPane({
  run: { logs, nodes, nodeOf, times },
  event,
  select,
}: Linking & {
  readonly event: number;
}): JSX.Element | null {
  const list = useRef<HTMLOListElement>(null);
  const { lines, omitted } = logs;
  const current = lines.findLastIndex((line) => line.event <= event);
  useLayoutEffect(() => {
    const row = list.current?.querySelector<HTMLElement>('.current');
    // `scrollIntoView` would also move the page.
    if (list.current) list.current.scrollTop = (row?.offsetTop ?? 0) - list.current.clientHeight / 2;
  }, [logs, current]);
  if (lines.length === 0) return null;
  const first = Math.max(0, current - LINES_AROUND);
  return (
    <section class="logs" aria-label="Logs">
      <h2>Logs{omitted > 0 && <small>{` without the first ${count(omitted)} lines`}</small>}</h2>
      <ol ref={list}>
        {lines.slice(first, current + LINES_AROUND).map((line, at) => (
          <li key={first + at} class={first + at === current ? 'current' : line.event > event ? 'later' : ''}>
            <button type="button" onClick={() => select(line.event)}>
              <time>{moment(times[line.event] ?? 0)}</time>
              <b>{nodes[nodeOf[line.event] ?? -1]?.name}</b>
              <span>{line.text}</span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
