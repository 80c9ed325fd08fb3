import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { differenceOf } from '../../failure/nearest-pass.ts';
import type { NearestPass } from '../../failure/nearest-pass.ts';
import type { FieldChange } from '../../failure/subsystem-history.ts';
import type { PageStep } from '../page-data.ts';
import type { Story, StoryStep } from '../story.ts';
import { paletteOf } from './colours.ts';
import type { Linking } from './linked-text.tsx';
import { SequenceLines } from './sequence-lines.tsx';
import type { RowBounds } from './sequence-lines.tsx';

/** The estimated width of one letter of a node's name, in pixels. Names that are wider than a lane stand upright. */
const NAME_LETTER_WIDTH = 7.8;

/**
 * A sequence diagram of the steps to the violation. Time runs downwards, each node has a lifeline, and each
 * step is a row with its description.
 */
export function Sequence({
  run,
  story,
  selected,
  select,
}: Linking & {
  readonly story: Story;
  /** The heading that names the run, or null if the page has only one. */
  readonly selected: number;
}): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const names = useRef<HTMLDivElement>(null);
  const [rows, setRows] = useState<readonly RowBounds[]>([]);
  const [lane, setLane] = useState(0);
  useLayoutEffect(() => {
    const element = list.current;
    if (element === null) return undefined;
    // A description may wrap, so the arrows are positioned from the measured rows.
    const measure = (): void => {
      setRows([...element.children].map((row) => placeOf(row as HTMLElement)));
      setLane(names.current?.firstElementChild?.getBoundingClientRect().width ?? 0);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [story]);
  const palette = paletteOf(run);
  const { nearestPass } = run.run;
  const diverging = story.steps.find(({ event, began }) =>
    [event.n, began?.n].includes(nearestPass?.event.n ?? 0),
  );
  const longestName = Math.max(...story.nodes.map((node) => run.nodes[node]?.name.length ?? 0));
  return (
    <section
      class="sequence"
      aria-label="Steps to the violation"
      style={{ '--nodes': String(story.nodes.length) }}
    >
      <div
        class={longestName * NAME_LETTER_WIDTH > lane ? 'lanes upright' : 'lanes'}
        ref={names}
        aria-hidden="true"
      >
        {story.nodes.map((node) => (
          <b key={node}>{run.nodes[node]?.name}</b>
        ))}
      </div>
      <div class="diagram">
        <SequenceLines run={run} story={story} rows={rows} lane={lane} palette={palette} />
        <ol ref={list}>
          {story.steps.map((step, row) => (
            <li key={row}>
              <button
                type="button"
                class={classOf(step)}
                aria-current={step.described.event === selected ? 'step' : undefined}
                onClick={() => select(step.event.n)}
              >
                <time>{moment(step.described.at)}</time>
                <span class="gap" />
                <span>
                  <Sentence step={step.described} />
                  <Changes changes={step.described.changes} />
                  {nearestPass !== undefined && step === diverging && (
                    <PassingAlternative nearest={nearestPass} />
                  )}
                </span>
              </button>
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}

/** Shows the step that the nearest passing run takes at the point where it diverges. */
function PassingAlternative({ nearest }: { readonly nearest: NearestPass }): JSX.Element | null {
  const { event, instead } = nearest;
  const difference = differenceOf(nearest);
  if (difference === null) return null;
  // The next step of another node is no alternative to this one.
  if (difference.passing === null || (instead.node !== null && instead.node !== event.node))
    return <small class="instead">A similar run that passes does not have this step at this time.</small>;
  return (
    <small class="instead">
      A similar run that passes has this step instead: <time>{moment(instead.at)}</time> <b>{instead.node}</b>{' '}
      {instead.node === null ? `fault: ${difference.passing}` : difference.passing}
    </small>
  );
}

/** The fields that a step changed, each with its value before and after. */
function Changes({ changes }: { readonly changes: readonly FieldChange[] }): JSX.Element | null {
  return changes.length === 0 ? null : (
    <span class="field-changes">
      {changes.map(({ name, before, after }) => (
        <span key={name}>
          {name}: {before} → <b>{after}</b>
        </span>
      ))}
    </span>
  );
}

function placeOf(row: HTMLElement): RowBounds {
  return { top: row.offsetTop, height: row.offsetHeight };
}

function classOf({ described, isViolation }: StoryStep): string {
  return isViolation ? 'violation' : described.isFault ? 'fault' : '';
}

function Sentence({ step: { isFault, node, words } }: { readonly step: PageStep }): JSX.Element {
  return (
    <span class="sentence">
      {isFault && <em>Fault</em>} {node !== null && <b>{node}</b>} {words}
    </span>
  );
}
