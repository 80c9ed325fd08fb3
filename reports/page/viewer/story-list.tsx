import type { JSX } from 'preact';
import { formatCount } from '../../../sim/format/text/number-format.ts';
import { storyLabels } from '../../text/story-texts.ts';
import type { DecodedRun } from '../decoded-run.ts';

/** The story of a run. Each line is a button that selects its event. */
export function StoryList({
  run: { story, run },
  selected,
  select,
}: {
  readonly run: DecodedRun;
  readonly selected: number;
  readonly select: (event: number) => void;
}): JSX.Element | null {
  const { lines, omitted } = story;
  if (lines.length === 0) return null;
  // A failed run has its own explanation above the timeline.
  return (
    <details class="run-story" open={run.violation === null}>
      <summary>
        Story of the run
        {omitted > 0 && `, without ${formatCount(omitted, 'detail')} that the list of events has`}
      </summary>
      <ol>
        {lines.map((line) => {
          const { time, who } = storyLabels(line);
          return (
            <li key={`${line.event} ${line.text}`} class={line.isFault ? 'fault' : undefined}>
              <button
                type="button"
                class={line.event === selected ? 'selected' : undefined}
                onClick={() => select(line.event)}
              >
                <time>{time}</time>
                <b title={line.nodes.join(', ')}>{who}</b>
                <span>{line.text}</span>
              </button>
            </li>
          );
        })}
      </ol>
    </details>
  );
}
