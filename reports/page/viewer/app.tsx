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

/**
 * The root component of the HTML report. It holds the selected run and event, which all other components show.
 *
 * `runs` is keyed by role: `found` is the original run, and `shrunk` is its minimized version, if there is one. `waits`
 * belong to the original run.
 */
export function App({
  runs,
  waits,
}: {
  readonly runs: ReadonlyMap<string, DecodedRun>;
  readonly waits: readonly PageWait[];
}): JSX.Element {
  const [selection, setSelection] = useState<Selection>(
    () => selectionIn(location.hash, runs) ?? startOf(runs, mainRole(runs)),
  );
  // The path of the field that is chosen in the state tree, or null.
  const [field, setField] = useState<readonly string[] | null>(null);
  // The node that is chosen in the node table. Null stands for the node of the selected event.
  const [node, setNode] = useState<number | null>(null);
  const run = runs.get(selection.role);
  const story = useMemo(() => (run === undefined ? null : storyOf(run)), [run]);

  // Every change of the selection goes through this function, which clamps the event number and updates the URL.
  const select = useCallback(
    (event: number, role = selection.role) => {
      const last = runs.get(role)?.eventCount ?? 1;
      const next = { role, event: Math.max(1, Math.min(last, event)) };
      setSelection(next);
      setNode(null);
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
  useLayoutEffect(
    () =>
      run === undefined ? undefined : listenToKeys({ run, selection, story, node: inspected, field, select }),
    [run, selection, story, inspected, field, select],
  );

  if (run === undefined) return <p>This report contains no run.</p>;
  const details = <EventDetails run={run} event={selection.event} select={select} />;
  const tree = (
    <StateTree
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
      <Headline runs={runs} shown={run} show={(role) => select(startOf(runs, role).event, role)} />
      {story !== null && (
        <div class="explanation">
          <Sequence key={selection.role} run={run} story={story} selected={selection.event} select={select} />
          {details}
        </div>
      )}
      <LogPane run={run} event={selection.event} select={select} />
      <section key={selection.role} class="run" aria-labelledby="timeline-title">
        <header>
          <h2 id="timeline-title">Timeline</h2>
          <SearchBox run={run} event={selection.event} select={select} />
        </header>
        <Timeline
          run={run}
          waits={selection.role === 'found' ? waits : []}
          selected={selection.event}
          select={select}
        />
        <StoryList run={run} selected={selection.event} select={select} />
      </section>
      <div class={story === null ? 'states with-details' : isFocused ? 'states focused' : 'states'}>
        {story === null && details}
        <NodeTable run={run} event={selection.event} inspected={inspected} inspect={setNode} />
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
