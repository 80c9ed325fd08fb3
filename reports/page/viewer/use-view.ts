import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DecodedRun } from '../decoded-run.ts';
import { hashOf, viewIn } from './view.ts';
import type { View } from './view.ts';

/**
 * Changes the view. A `step` is one of many small changes, such as a typed letter, which Back undoes together. An `effect`
 * follows from the last change, and is undone with it.
 */
export type ChangeView = (change: Partial<View>, size?: 'step' | 'jump' | 'effect') => void;

/** Keeps the view in the URL, and follows the browser's history. */
export function useView(runs: ReadonlyMap<string, DecodedRun>): readonly [View, ChangeView] {
  const [view, setView] = useState(() => viewIn(location.hash, runs));
  // Several changes can come before the next render.
  const latest = useRef({ view, wasStep: false });

  const change = useCallback<ChangeView>(
    (changed, size = 'jump') => {
      const { problem: _, ...before } = latest.current.view;
      const next = { ...before, ...changed };
      const hash = hashOf(next, runs);
      const { wasStep } = latest.current;
      if (hash === location.hash || size === 'effect' || (size === 'step' && wasStep))
        history.replaceState(null, '', hash);
      else history.pushState(null, '', hash);
      latest.current = { view: next, wasStep: size === 'effect' ? wasStep : size === 'step' };
      setView(next);
    },
    [runs],
  );

  // URL changes must work from the first paint, so the listener is added in a layout effect.
  useLayoutEffect(() => {
    const follow = (): void => {
      latest.current = { view: viewIn(location.hash, runs), wasStep: false };
      setView(latest.current.view);
    };
    addEventListener('hashchange', follow);
    return () => {
      removeEventListener('hashchange', follow);
    };
  }, [runs]);

  return [view, change];
}
