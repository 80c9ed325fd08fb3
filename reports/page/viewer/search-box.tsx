import { useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { count } from '../../../sim/format/text/number-format.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { eventsWith } from '../event-search.ts';

/**
 * A search field for events by their descriptions. Enter selects the next match, and Shift+Enter the previous
 * one.
 */
export function SearchBox({
  run,
  event,
  select,
}: {
  readonly run: DecodedRun;
  readonly event: number;
  readonly select: (event: number) => void;
}): JSX.Element {
  const [query, setQuery] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const found = useMemo(() => eventsWith(run, query), [run, query]);
  const position = found.indexOf(event);
  const go = (forward: boolean): void => {
    const next = forward ? found.find((n) => n > event) : found.findLast((n) => n < event);
    const around = forward ? found[0] : found.at(-1);
    if (next !== undefined || around !== undefined) select(next ?? around ?? 0);
  };
  return (
    <form
      class="search"
      role="search"
      onSubmit={(submitted) => {
        submitted.preventDefault();
        go(true);
      }}
    >
      <input
        ref={input}
        type="search"
        placeholder="Search events"
        aria-label="Search events"
        value={query}
        onInput={({ currentTarget }) => {
          setQuery(currentTarget.value);
        }}
        onKeyDown={(pressed) => {
          if (pressed.key === 'Escape') input.current?.blur();
          if (pressed.key !== 'Enter' || !pressed.shiftKey) return;
          pressed.preventDefault();
          go(false);
        }}
      />
      {query.trim() !== '' && (
        <output>
          {position < 0 ? '' : `${count(position + 1)} of `}
          {count(found.length)}
        </output>
      )}
    </form>
  );
}
