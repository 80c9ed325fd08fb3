import type { JSX } from 'preact';
import { minuteAndSecond } from '../../../sim/format/text/number-format.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { PageWait } from '../page-data.ts';

/**
 * Lists the explanations of clients' waits. Each cause is a button that selects its fault in the timeline.
 */
export function Waits({
  run,
  waits,
  select,
}: {
  readonly run: DecodedRun;
  readonly waits: readonly PageWait[];
  readonly select: (event: number) => void;
}): JSX.Element {
  return (
    <dl class="waits">
      {waits.map(({ from, words, causes }) => (
        <div key={from}>
          <dt>{minuteAndSecond(from)}</dt>
          <dd>
            {words}
            {causes.map((cause) => {
              const event = run.faults.find((fault) => fault.from === cause.at)?.event;
              return (
                <button
                  key={`${cause.at} ${cause.words}`}
                  type="button"
                  disabled={event === undefined}
                  onClick={() => {
                    if (event !== undefined) select(event);
                  }}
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
