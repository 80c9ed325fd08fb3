import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DecodedRun } from '../decoded-run.ts';
import { hashOf, startOf, viewIn } from './view.ts';
import type { View } from './view.ts';

/**
 * Changes the view, as one step of the browser's history. Successive changes with the same `gesture`, such as the letters of a
 * word, share a step. The gesture `effect` follows from the last change, and is undone with it.
 */
export type ChangeView = (change: Partial<View>, gesture?: string) => void;

/** Keeps the view in the URL, and follows the browser's history. */
export function useView(runs: ReadonlyMap<string, DecodedRun>): readonly [View, ChangeView] {
  const [view, setView] = useState(() => viewIn(location.hash, runs));
  // Several changes can come before the next render.
  const latest = useRef<{ view: View; gesture?: string | undefined }>({ view });

  const change = useCallback<ChangeView>(
    (changed, gesture) => {
      const { problem: _, ...before } = latest.current.view;
      const next = { ...before, ...changed };
      const hash = hashOf(next, runs);
      const last = latest.current.gesture;
      if (
        hash === hashOf(before, runs) ||
        gesture === 'effect' ||
        (gesture !== undefined && gesture === last)
      )
        history.replaceState(null, '', hash);
      else history.pushState(null, '', hash);
      latest.current = { view: next, gesture: gesture === 'effect' ? last : gesture };
      setView(next);
    },
    [runs],
  );

  // URL changes must work from the first paint, so the listener is added in a layout effect.
  useLayoutEffect(() => {
    const follow = (): void => {
      latest.current = { view: viewIn(location.hash, runs) };
      setView(latest.current.view);
    };
    addEventListener('hashchange', follow);
    // The browser cannot restore the position on a page that a script renders.
    if (hashOf(view, runs) !== hashOf(startOf(runs, view.role), runs)) showTimeline();
    return () => removeEventListener('hashchange', follow);
  }, [runs]);

  return [view, change];
}

/** Scrolls to the timeline and the list of events. */
export function showTimeline(): void {
  document.querySelector('.run')?.scrollIntoView();
}
