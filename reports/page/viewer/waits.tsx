import type { JSX } from 'preact';
import { minuteAndSecond } from '../../../sim/format/text/number-format.ts';
import type { PageWait } from '../page-data.ts';
import type { Linking } from './linked-text.tsx';

/**
 * Lists the explanations of clients' waits. Each cause is a button that selects its fault in the timeline.
 */
export function Waits({
  run,
  waits,
  select,
}: Linking & {
  readonly waits: readonly PageWait[];
}): JSX.Element {
  return (
    <dl class="waits">
      {waits.map(({ from, words, causes }) => (
        <div key={from}>
          <dt>{minuteAndSecond(from)}</dt>
          <dd>
            {words}
            {causes.map((cause) => {
              const event = run.faultSpans.find(({ plannedIn }) => run.times[plannedIn] === cause.at)?.event;
              return (
                <button
                  key={`${cause.at} ${cause.words}`}
                  type="button"
                  disabled={event === undefined}
                  onClick={() => event !== undefined && select(event)}
                >
                  {minuteAndSecond(cause.at)} {cause.words}
                </button>
              );
            })}
          </dd>
        </div>
      ))}
    </dl>
  );
}
