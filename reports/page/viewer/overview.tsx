import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DecodedRun } from '../decoded-run.ts';
import { panWindow, formatTick, wholeRun } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** A narrow strip that shows the whole run, and marks the part that is visible in the timeline. */
export function Overview({
  run,
  window,
  show,
}: {
  readonly run: DecodedRun;
  readonly window: TimeWindow;
  readonly show: (window: TimeWindow) => void;
}): JSX.Element {
  const whole = wholeRun(run);
  const length = whole.to - whole.from;
  const share = (at: number): string => `${(100 * (at - whole.from)) / length}%`;
  const violation = run.run.violation;
  // Reuse the elements, because only the window marker moves.
  const faults = useMemo(
    () =>
      run.faultSpans.map(({ plannedIn, from, until }) => (
        <i
          key={plannedIn}
          class="fault"
          style={{ left: share(from), width: `${(100 * (until - from)) / length}%` }}
        />
      )),
    [run],
  );
  return (
    <div
      class="overview"
      aria-hidden="true"
      onPointerDown={({ offsetX, currentTarget }) => {
        const at = whole.from + (offsetX / currentTarget.clientWidth) * length;
        show(panWindow(run, window, at - (window.from + window.to) / 2));
      }}
    >
      {faults}
      <time>{formatTick(0, whole)}</time>
      <time>{formatTick(run.times[run.eventCount] ?? 0, whole)}</time>
      {violation !== null && <i class="end" style={{ left: share(run.times[violation.event] ?? 0) }} />}
      <i
        class="window"
        style={{ left: share(window.from), width: `${(100 * (window.to - window.from)) / length}%` }}
      />
    </div>
  );
}
