import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Dispatch, StateUpdater } from 'preact/hooks';
import type { DecodedRun } from '../decoded-run.ts';
import { firstWindow, revealTime } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** The pause after a movement before the URL gets its result, in milliseconds. Browsers limit how often that may change. */
const SETTLED_MS = 150;

/**
 * Returns the visible part of the timeline, and a function with which the reader moves it. It follows the selected time, and
 * `zoom` when that comes from the URL. `setZoom` learns whether the reader has moved it.
 */
export function useTimeWindow(
  run: DecodedRun,
  selectedAt: number,
  zoom: TimeWindow | null,
  setZoom: (window: TimeWindow, isMoved: boolean) => void,
): readonly [TimeWindow, Dispatch<StateUpdater<TimeWindow>>] {
  const [window, setWindow] = useState(() => zoom ?? firstWindow(run));
  const isMoved = useRef(false);
  const known = useRef<TimeWindow | null | undefined>(undefined);

  useLayoutEffect(() => {
    const isFromUrl = zoom !== known.current;
    known.current = zoom;
    if (isFromUrl) isMoved.current = false;
    setWindow((current) =>
      isFromUrl
        ? (zoom ?? revealTime(run, firstWindow(run), selectedAt))
        : revealTime(run, current, selectedAt),
    );
  }, [run, selectedAt, zoom]);

  useLayoutEffect(() => {
    if (window === zoom || (zoom === null && !isMoved.current)) return undefined;
    const timer = setTimeout(() => setZoom(window, isMoved.current), SETTLED_MS);
    return () => clearTimeout(timer);
  }, [window, zoom]);

  const move = useCallback<Dispatch<StateUpdater<TimeWindow>>>((moved) => {
    isMoved.current = true;
    setWindow(moved);
  }, []);
  return [window, move];
}
