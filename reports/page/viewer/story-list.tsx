import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { formatCount } from '../../../sim/format/text/number-format.ts';
import { storyLabels } from '../../text/story-texts.ts';
import type { Linking } from './linked-text.tsx';

/** The story of a run. Each line is a button that selects its event. */
export function StoryList({
  run: { story, run },
  selected,
  select,
}: Linking & {
  readonly selected: number;
}): JSX.Element | null {
  const [hasDetails, setHasDetails] = useState(false);
  const { omitted } = story;
  const lines = hasDetails ? [...story.lines, ...omitted].sort((a, b) => a.event - b.event) : story.lines;
  if (lines.length === 0) return null;
  // A failed run has its own explanation above the timeline.
  return (
    <details class="run-story" open={run.violation === null}>
      <summary>Story of the run</summary>
      {omitted.length > 0 && (
        <label>
          <input type="checkbox" checked={hasDetails} onChange={() => setHasDetails(!hasDetails)} /> Show{' '}
          {formatCount(omitted.length, 'detail')}, such as the ends of faults
        </label>
      )}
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
