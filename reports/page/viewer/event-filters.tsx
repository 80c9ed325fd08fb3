import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { microsIn } from '../event-filter.ts';
import type { EventFilter } from '../event-filter.ts';
import { EVENT_KINDS } from '../page-data.ts';

interface Filters {
  readonly run: DecodedRun;
  readonly filter: EventFilter;
  readonly setFilter: (filter: EventFilter, gesture?: string) => void;
  /** Selects the next listed event, or the previous one. */
  readonly go: (forward: boolean) => void;
}

/** The fields that narrow the list of events. Enter selects the next listed event, and Shift+Enter the previous one. */
export function EventFilters({ run, filter, setFilter, go }: Filters): JSX.Element {
  const kinds = useMemo(() => {
    const present = new Set(run.kinds.subarray(1));
    return EVENT_KINDS.filter((_, index) => present.has(index));
  }, [run]);
  const choice = (key: keyof EventFilter, label: string, names: readonly string[]): JSX.Element => (
    <select
      aria-label={label}
      value={filter[key]}
      onChange={({ currentTarget }) => setFilter({ ...filter, [key]: currentTarget.value })}
    >
      <option value="">{label}: any</option>
      {names.map((name) => (
        <option key={name} value={name}>
          {name}
        </option>
      ))}
    </select>
  );
  const text = (key: keyof EventFilter, label: string, placeholder: string): JSX.Element => (
    <input
      type="search"
      name={key}
      aria-label={label}
      placeholder={placeholder}
      value={filter[key]}
      onInput={({ currentTarget }) => setFilter({ ...filter, [key]: currentTarget.value }, key)}
      onKeyDown={(pressed) => {
        if (pressed.key !== 'Enter' && pressed.key !== 'Escape') return;
        pressed.preventDefault();
        if (pressed.key === 'Enter') go(!pressed.shiftKey);
        else pressed.currentTarget.blur();
      }}
    />
  );
  const unreadable = [filter.from, filter.to].find((time) => time.trim() !== '' && microsIn(time) === null);
  return (
    <div class="filters" role="search">
      {text('words', 'Search events', 'Search events')}
      {choice(
        'node',
        'Node',
        run.nodes.map(({ name }) => name),
      )}
      {choice('kind', 'Event', kinds)}
      {text('from', 'From time', 'from m:ss')}
      {text('to', 'To time', 'to m:ss')}
      {unreadable !== undefined && (
        <span
          class="problem"
          role="status"
        >{`"${unreadable}" is ignored. Write a time as 1:30, 90 or 1m30s.`}</span>
      )}
    </div>
  );
}
