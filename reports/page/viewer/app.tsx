import { useCallback, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { hasFormattedFields } from '../decoded-state.ts';
import type { PageWait } from '../page-data.ts';
import { storyOf } from '../story.ts';
import { EventDetails } from './event-details.tsx';
import { Headline } from './headline.tsx';
import { KeyHelp } from './key-help.tsx';
import { listenToKeys } from './keys.ts';
import { LogPane } from './log-pane.tsx';
import { NodeTable } from './node-table.tsx';
import { SearchBox } from './search-box.tsx';
import { hashOf, mainRole, selectionIn, startOf } from './selection.ts';
import type { Selection } from './selection.ts';
import { Sequence } from './sequence.tsx';
import { StateTree } from './state-tree.tsx';
import { StoryList } from './story-list.tsx';
import { Timeline } from './timeline.tsx';

const RUN_NAMES = { found: 'original run', shrunk: 'shrunk run' } as const;

/**
 * The root component of the HTML report. It holds the selected event, which all other components show.
 *
 * `runs` is keyed by role: `found` is the original run, and `shrunk` is its minimized version, if there is one.
 * Three variables each hold a role, and they can differ only if the report has both runs:
 *
 * - `main` is the run in the sequence diagram: the shrunk run if there is one. It never changes.
 * - `selection.role` is the run of the selected event. The event details, the node table, the state tree, the
 *   keyboard and the URL fragment all refer to this run.
 * - `shown` is the run in the timeline and the search box. It equals `selection.role`, except on a page that
 *   was opened without a selection in its URL, and after a click in the diagram.
 *
 * An event number is valid only within its own run, so the diagram and the timeline highlight the selected
 * event only if their role equals `selection.role`. `waits` belong to the original run.
 */
export function App({
  runs,
  waits,
}: {
  readonly runs: ReadonlyMap<string, DecodedRun>;
  readonly waits: readonly PageWait[];
}): JSX.Element {
  const main = mainRole(runs);
  const [selection, setSelection] = useState<Selection>(
    () => selectionIn(location.hash, runs) ?? startOf(runs, main),
  );
  // The timeline initially shows the original run, below the diagram of the shrunk one.
  const [shown, setShown] = useState(() =>
    selectionIn(location.hash, runs) === null && runs.has('found') ? 'found' : selection.role,
  );
  // The path of the field that is chosen in the state tree, or null.
  const [field, setField] = useState<readonly string[] | null>(null);
  // The node that is chosen in the node table. Null stands for the node of the selected event.
  const [node, setNode] = useState<number | null>(null);
  const run = runs.get(selection.role);
  const timelineRun = runs.get(shown) ?? run;
  const story = useMemo(() => {
    const explained = runs.get(main);
    return explained === undefined ? null : storyOf(explained);
  }, [runs, main]);

  // Every change of the selection goes through this function, which clamps the event number and updates the
  // URL. `follows` specifies whether the timeline switches to the event's run. Only the diagram passes false,
  // so that a click there leaves the timeline as it is.
  const select = useCallback(
    (event: number, role = selection.role, follows = true) => {
      const last = runs.get(role)?.eventCount ?? 1;
      const next = { role, event: Math.max(1, Math.min(last, event)) };
      setSelection(next);
      setNode(null);
      if (follows) setShown(role);
      history.replaceState(null, '', hashOf(next, runs));
    },
    [runs, selection.role],
  );

  // Key presses and URL changes must work from the first paint, so the listeners are added in a layout
  // effect.
  useLayoutEffect(() => {
    const follow = (): void => {
      const named = selectionIn(location.hash, runs);
      if (named !== null) select(named.event, named.role);
    };
    addEventListener('hashchange', follow);
    return () => {
      removeEventListener('hashchange', follow);
    };
  }, [runs, select]);

  const inspected = node ?? Math.max(0, run?.nodeOf[selection.event] ?? 0);
  const selectedStory = selection.role === main ? story : null;
  useLayoutEffect(
    () =>
      run === undefined
        ? undefined
        : listenToKeys({ run, selection, story: selectedStory, node: inspected, field, select }),
    [run, selection, selectedStory, inspected, field, select],
  );

  if (run === undefined || timelineRun === undefined) return <p>This report contains no run.</p>;
  // The headline always gets the original run, whichever run is selected.
  const found = runs.get('found') ?? run;
  const runName = runs.size > 1 ? RUN_NAMES[run.run.role] : null;
  const details = <EventDetails run={run} runName={runName} event={selection.event} select={select} />;
  const tree = (
    <StateTree
      runName={runName}
      run={run}
      event={selection.event}
      node={inspected}
      field={field}
      chooseField={setField}
      select={select}
    />
  );
  // The tables of a failure already show the formatted fields, so they get the width and the raw state is folded.
  const isFocused = run.run.violation !== null && run.states.some(hasFormattedFields);
  return (
    <>
      <Headline found={found} shrunk={runs.get('shrunk') ?? null} />
      {story !== null && (
        <div class="explanation">
          <Sequence
            run={runs.get(main) ?? run}
            story={story}
            caption={runs.size > 1 ? 'Steps to the violation in the shrunk run' : null}
            selected={selection.role === main ? selection.event : null}
            select={(event) => {
              select(event, main, false);
            }}
          />
          {details}
        </div>
      )}
      <LogPane run={run} runName={runName} event={selection.event} select={select} />
      <section class="run" aria-labelledby="timeline-title">
        <header>
          <h2 id="timeline-title">Timeline</h2>
          {runs.size > 1 && (
            <div class="choice" role="group" aria-label="Run">
              {[...runs.keys()].sort().map((role) => (
                <button
                  key={role}
                  type="button"
                  aria-pressed={role === shown}
                  onClick={() => {
                    select(startOf(runs, role).event, role);
                  }}
                >
                  {role === 'found' ? 'Original run' : 'Shrunk run'}
                </button>
              ))}
            </div>
          )}
          {shown === 'found' && runs.size > 1 && (
            <p class="none">The end of the original run. The diagram above shows the shrunk run.</p>
          )}
          <SearchBox
            run={timelineRun}
            event={shown === selection.role ? selection.event : 0}
            select={(event) => {
              select(event, shown);
            }}
          />
        </header>
        <Timeline
          key={shown}
          run={timelineRun}
          waits={shown === 'found' ? waits : []}
          selected={shown === selection.role ? selection.event : null}
          select={(event) => {
            select(event, shown);
          }}
        />
        <StoryList
          run={timelineRun}
          selected={shown === selection.role ? selection.event : null}
          select={(event) => {
            select(event, shown);
          }}
        />
      </section>
      <div class={story === null ? 'states with-details' : isFocused ? 'states focused' : 'states'}>
        {story === null && details}
        <NodeTable
          run={run}
          runName={runName}
          event={selection.event}
          inspected={inspected}
          inspect={setNode}
        />
        {isFocused ? (
          <details>
            <summary>Raw state of {run.nodes[inspected]?.name}</summary>
            {tree}
          </details>
        ) : (
          tree
        )}
      </div>
      <KeyHelp />
    </>
  );
}
