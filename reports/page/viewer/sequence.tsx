import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { differenceOf } from '../../failure/nearest-pass.ts';
import type { NearestPass } from '../../failure/nearest-pass.ts';
import type { FieldChange } from '../../failure/subsystem-history.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { Story, StoryStep } from '../story.ts';
import { paletteOf } from './colours.ts';
import { SequenceLines } from './sequence-lines.tsx';
import type { RowBounds } from './sequence-lines.tsx';

/**
 * A sequence diagram of the steps to the violation. Time runs downwards, each node has a lifeline, and each
 * step is a row with its description.
 */
export function Sequence({
  run,
  story,
  caption,
  selected,
  select,
}: {
  readonly run: DecodedRun;
  readonly story: Story;
  /** The heading that names the run, or null if the page has only one. */
  readonly caption: string | null;
  readonly selected: number | null;
  readonly select: (event: number) => void;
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
    return () => {
      observer.disconnect();
    };
  }, [story]);
  const palette = paletteOf(run);
  const { nearestPass } = run.run;
  return (
    <section
      class="sequence"
      aria-label="Steps to the violation"
      style={{ '--nodes': String(story.nodes.length) }}
    >
      {caption !== null && <h2>{caption}</h2>}
      <div class="lanes" ref={names} aria-hidden="true">
        {story.nodes.map((node) => (
          <b key={node} title={run.nodes[node]?.name}>
            {run.nodes[node]?.name}
          </b>
        ))}
      </div>
      <div class="diagram">
        <SequenceLines run={run} story={story} rows={rows} lane={lane} palette={palette} />
        <ol ref={list}>
          {story.steps.map((step) => (
            <li key={step.event.n}>
              <button
                type="button"
                class={classOf(step)}
                aria-current={step.event.n === selected ? 'step' : undefined}
                onClick={() => {
                  select(step.event.n);
                }}
              >
                <time>{moment(step.event.at)}</time>
                <span class="gap" />
                <span>
                  <span class={step.described === undefined ? 'sentence' : 'sentence whole'}>
                    <Sentence run={run} step={step} />
                  </span>
                  <Changes changes={step.described?.changes ?? []} />
                  {nearestPass?.event.n === step.event.n && <PassingAlternative nearest={nearestPass} />}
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

function classOf({ isFault, isViolation }: StoryStep): string {
  return isViolation ? 'violation' : isFault ? 'fault' : '';
}

function Sentence({ run, step }: { readonly run: DecodedRun; readonly step: StoryStep }): JSX.Element {
  const { event, began, isFault, described } = step;
  const effects = event.effects.filter((description) => description !== 'saves');
  const opening = (began ?? event).text;
  const description = described?.words ?? [opening, ...(isFault ? [] : effects)].join('; ');
  const name = run.nodes[event.node]?.name;
  return (
    <>
      {isFault && <em>Fault</em>} {name !== undefined && <b>{name}</b>} {description}
    </>
  );
}
