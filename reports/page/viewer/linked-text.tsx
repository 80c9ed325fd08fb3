import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { eventFrom } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { microsIn } from '../event-filter.ts';
import { WithCode } from './with-code.tsx';

/** Matches a time of a run, such as `1:02.5`, but not a part of an address, a date or a source location. */
const TIME = /(?<![\w:./])(\d+:[0-5]\d(?:\.\d+)?)(?!\w|[:.]\d)/;

/** A run, and a function that selects one of its events. */
export interface Linking {
  readonly run: DecodedRun;
  readonly select: (event: number) => void;
}

/** A text in which each time of the run is a link to its event. */
export function LinkedText({ text, ...linking }: Linking & { readonly text: string }): JSX.Element {
  const parts = text
    .split(TIME)
    .map((part, at) =>
      at % 2 === 0 ? (
        <WithCode key={at} text={part} />
      ) : (
        <TimeLink key={at} at={microsIn(part) ?? 0} text={part} {...linking} />
      ),
    );
  return <>{parts}</>;
}

/** A link to the first event at or after a time. After the end of the run, it is plain text. */
export function TimeLink({
  run,
  select,
  at,
  text = moment(at),
}: Linking & { readonly at: number; readonly text?: string }): JSX.Element {
  const event = eventFrom(run, at);
  return event > run.eventCount ? (
    <>{text}</>
  ) : (
    <button type="button" class="peak" onClick={() => select(event)}>
      {text}
    </button>
  );
}
