import { useCallback, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { DecodedRun } from '../decoded-run.ts';
import { hasFormattedFields } from '../decoded-state.ts';
import type { PageWait } from '../page-data.ts';
import { storyOf } from '../story.ts';
import { EventDetails } from './event-details.tsx';
import { EventList } from './event-list.tsx';
import { Evidence } from './evidence.tsx';
import { Headline } from './headline.tsx';
import { KeyHelp } from './key-help.tsx';
import { listenToKeys } from './keys.ts';
import { LogPane } from './log-pane.tsx';
import { NodeTable } from './node-table.tsx';
import { Sequence } from './sequence.tsx';
import { StateTree } from './state-tree.tsx';
import { StoryList } from './story-list.tsx';
import { Timeline } from './timeline.tsx';
import { Unchanged } from './unchanged.tsx';
import { showTimeline, useView } from './use-view.ts';
import { inspectedIn, peakOf, startOf } from './view.ts';

/**
 * The root component of the HTML report. It holds the reader's view, which all other components show.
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
  const [view, change] = useView(runs);
  // The path of the field that is chosen in the state tree, or null.
  const [field, setField] = useState<readonly string[] | null>(null);
  const { role, event } = view;
  const run = runs.get(role);
  const story = useMemo(() => (run === undefined ? null : storyOf(run)), [run]);

  const select = useCallback(
    (wanted: number, gesture?: string) =>
      change({ event: Math.max(1, Math.min(run?.eventCount ?? 1, wanted)), inspected: null }, gesture),
    [run, change],
  );

  // Key presses must work from the first paint, so the listener is added in a layout effect.
  const inspected = run === undefined ? 0 : inspectedIn(run, view);
  useLayoutEffect(
    () =>
      run && listenToKeys({ run, event, story, node: inspected, field, select: (n) => select(n, 'keys') }),
    [run, event, story, inspected, field, select],
  );

  if (run === undefined) return <p>This report contains no run.</p>;
  /** Selects an event from outside the workbench, and brings that into view. */
  const visit = (n: number, peak: string | null = null): void => {
    change({ event: Math.max(1, n), inspected: null, peak });
    showTimeline();
  };
  const tree = (
    <StateTree
      run={run}
      event={event}
      node={inspected}
      field={field}
      chooseField={setField}
      select={select}
    />
  );
  // The tables of a failure already show the formatted fields, so they get the width and the raw state is folded.
  const isFocused = run.run.violation !== null && run.states.some(hasFormattedFields);
  // A change of the filter renders nothing but the list.
  const shown = [run, event, inspected, field];
  return (
    <>
      <Unchanged unless={[run]}>
        <Headline
          runs={runs}
          shown={run}
          show={(other) => change(startOf(runs, other))}
          select={visit}
          showPeak={(measure) => visit(peakOf(run, measure), measure)}
        />
      </Unchanged>
      {view.problem !== undefined && (
        <p class="problem" role="alert">
          {view.problem}
        </p>
      )}
      <div class="workbench">
        <Unchanged unless={[...shown, view.peak]}>
          <EventDetails run={run} event={event} peak={view.peak} select={select} />
        </Unchanged>
        <div key={role} class="panes">
          <Unchanged unless={shown}>
            {story !== null && <Sequence run={run} story={story} selected={event} select={select} />}
            <Evidence run={run} select={visit} />
          </Unchanged>
          <section class="run" aria-label="Timeline">
            <Unchanged unless={[...shown, view.zoom]}>
              <Timeline
                run={run}
                waits={role === 'found' ? waits : []}
                selected={event}
                select={select}
                zoom={view.zoom}
                setZoom={(zoom, gesture) => change({ zoom }, gesture)}
              />
            </Unchanged>
            <EventList run={run} filter={view.filter} selected={event} change={change} />
          </section>
          <Unchanged unless={shown}>
            <LogPane run={run} event={event} select={select} />
            <StoryList run={run} selected={event} select={select} />
            <div class={isFocused ? 'states focused' : 'states'}>
              <NodeTable
                run={run}
                event={event}
                inspected={inspected}
                select={select}
                inspect={(node) => change({ inspected: run.nodes[node]?.name ?? null })}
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
          </Unchanged>
        </div>
      </div>
      <KeyHelp />
    </>
  );
}
