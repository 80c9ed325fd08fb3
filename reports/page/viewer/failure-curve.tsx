import type { JSX } from 'preact';
import type { FailureShare } from '../../../sim/index.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { xOf } from './draw-timeline.ts';
import type { Linking } from './linked-text.tsx';
import type { TimeWindow } from './time-window.ts';

/** The height of the failure-rate chart in pixels. `MARGIN` is the room above and below it. */
const HEIGHT = 44;
const MARGIN = 5;

/** The fraction of reruns that failed when they branched off after an event. */
interface Point {
  readonly event: number;
  readonly share: number;
}

/** A chart, aligned with the timeline, of how often reruns fail if they branch off at each point in time. */
export function FailureCurve({
  run,
  curve,
  window,
  width,
  select,
}: Linking & {
  readonly curve: readonly FailureShare[];
  readonly window: TimeWindow;
  readonly width: number;
}): JSX.Element | null {
  const points = pointsOf(run, curve);
  const decisive = steepest(points);
  if (decisive === null) return null;
  const [before, after] = decisive;
  const x = ({ event }: Point): number => xOf({ window, width }, run.times[event] ?? 0);
  const y = ({ share }: Point): number => HEIGHT - MARGIN - share * (HEIGHT - 2 * MARGIN);
  // The rate measured after an event holds until the next measured event.
  const line = points.map(
    (point, at) => `${at === 0 ? 'M' : 'H'}${x(point)}${at === 0 ? ' ' : 'V'}${y(point)}`,
  );
  return (
    <>
      <b class="curve-name">failure rate</b>
      <div class="curve">
        <small>100 %</small>
        <small>0 %</small>
        <svg width={width} height={HEIGHT} aria-hidden="true">
          <path d={line.join('')} />
          {points.map((point) => (
            <circle key={point.event} cx={x(point)} cy={y(point)} r={2.5} />
          ))}
        </svg>
      </div>
      <p class="curve-words">
        Reruns with new random choices fail in {percent(before)} of cases if they branch off before{' '}
        <button type="button" class="peak" onClick={() => select(after.event)}>
          event {after.event}
        </button>
        , and in {percent(after)} if they branch off after it.
      </p>
    </>
  );
}

function pointsOf({ run, eventCount }: DecodedRun, curve: readonly FailureShare[]): readonly Point[] {
  const end = run.violation?.event ?? eventCount;
  const points = curve
    .filter(({ runs }) => runs > 0)
    .map(({ after, runs, failed }) => ({ event: after, share: failed / runs }));
  return points.length === 0 ? [] : [...points, { event: end, share: 1 }];
}

/** Returns the two adjacent points between which the failure rate rises most per event. */
function steepest(points: readonly Point[]): readonly [Point, Point] | null {
  let [found, steepness]: [readonly [Point, Point] | null, number] = [null, 0];
  for (const [at, after] of points.entries()) {
    const before = points[at - 1];
    if (before === undefined || after.event === before.event) continue;
    const rise = (after.share - before.share) / (after.event - before.event);
    if (rise > steepness) [found, steepness] = [[before, after], rise];
  }
  return found;
}

function percent({ share }: Point): string {
  return `${Math.round(100 * share)} %`;
}
