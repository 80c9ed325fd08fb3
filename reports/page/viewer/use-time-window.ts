import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { StateUpdater } from 'preact/hooks';
import type { DecodedRun } from '../decoded-run.ts';
import { firstWindow, revealTime } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** The pause after a movement before the URL gets its result, in milliseconds. Browsers limit how often that may change. */
const SETTLED_MS = 150;

/** Moves the visible part of the timeline. A drag names its gesture, so that its pauses add no steps to the history. */
type MoveWindow = (moved: StateUpdater<TimeWindow>, gesture?: string) => void;

/**
 * Returns the visible part of the timeline, and a function with which the reader moves it. It follows the selected time, and
 * `zoom` when that comes from the URL. `setZoom` gets the gesture that has moved it, as `ChangeView` does.
 */
export function useTimeWindow(
  run: DecodedRun,
  selectedAt: number,
  zoom: TimeWindow | null,
  setZoom: (window: TimeWindow, gesture?: string) => void,
): readonly [TimeWindow, MoveWindow] {
  const [window, setWindow] = useState(() => zoom ?? firstWindow(run));
  const gesture = useRef<string | undefined>('effect');
  const known = useRef<TimeWindow | null | undefined>(undefined);

  useLayoutEffect(() => {
    const isFromUrl = zoom !== known.current;
    known.current = zoom;
    if (isFromUrl) gesture.current = 'effect';
    setWindow((current) =>
      isFromUrl
        ? (zoom ?? revealTime(run, firstWindow(run), selectedAt))
        : revealTime(run, current, selectedAt),
    );
  }, [run, selectedAt, zoom]);

  useLayoutEffect(() => {
    if (window === zoom || (zoom === null && gesture.current === 'effect')) return undefined;
    const timer = setTimeout(() => setZoom(window, gesture.current), SETTLED_MS);
    return () => clearTimeout(timer);
  }, [window, zoom]);

  const move = useCallback<MoveWindow>((moved, by) => {
    gesture.current = by;
    setWindow(moved);
  }, []);
  return [window, move];
}
