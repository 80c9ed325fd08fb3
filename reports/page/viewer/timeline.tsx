import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { eventAt } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { PageWait } from '../page-data.ts';
import { roleHistoryOf } from '../story.ts';
import { paletteOf } from './colours.ts';
import { AXIS, LANE, drawTimeline, heightOf, xOf, yOf } from './draw-timeline.ts';
import { FailureCurve } from './failure-curve.tsx';
import { FaultLabels, FaultList } from './fault-labels.tsx';
import { inksOf } from './inks.ts';
import { isTyping } from './keys.ts';
import { lanesWith, quietNodes } from './lanes.ts';
import type { Lanes } from './lanes.ts';
import { Legend } from './legend.tsx';
import type { Linking } from './linked-text.tsx';
import { Marks } from './marks.tsx';
import { Overview } from './overview.tsx';
import { useTimeWindow } from './use-time-window.ts';
import { Waits } from './waits.tsx';
import { panWindow, formatTick, ticksIn, wholeRun, zoomWindow } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** The zoom factor of one key press or button click. */
const ZOOM = 0.5;

/** The maximum distance between a click and the event that it selects, in pixels. */
const REACH = 40;

/** The pointer movement in pixels above which a click counts as a drag. */
const DRAG = 4;

/** A run on the simulator's time axis: one lane for each node, with its role, its messages and the faults. */
export function Timeline({
  run,
  waits,
  selected,
  select,
  zoom,
  setZoom,
}: Linking & {
  /** The explained waits of clients in this run. */
  readonly waits: readonly PageWait[];
  readonly selected: number;
  /** The window that the reader has moved to, if any. */
  readonly zoom: TimeWindow | null;
  readonly setZoom: (window: TimeWindow, gesture?: string) => void;
}): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const dragged = useRef(0);
  /** A cache of resolved colours, because resolving one takes longer than drawing with it. */
  const inks = useRef<ReturnType<typeof inksOf> | null>(null);
  const [width, setWidth] = useState(0);
  const [hovered, setHovered] = useState<number | null>(null);
  const palette = useMemo(() => paletteOf(run), [run]);
  const [isFolded, setFolded] = useState(true);
  const quiet = useMemo(() => quietNodes(run), [run]);
  const lanes = useMemo(() => lanesWith(run, isFolded ? quiet : []), [run, quiet, isFolded]);
  const height = heightOf(lanes);
  const selectedAt = run.times[selected] ?? 0;

  const [window, setWindow] = useTimeWindow(run, selectedAt, zoom, setZoom);
  /** Zooms around the selected event if that is visible, and otherwise around the middle. */
  const zoomBy = (factor: number): void =>
    setWindow((now) => {
      const isVisible = selectedAt >= now.from && selectedAt <= now.to;
      return zoomWindow(run, now, factor, isVisible ? selectedAt : (now.from + now.to) / 2);
    });

  useLayoutEffect(() => {
    const parent = canvas.current?.parentElement;
    if (!parent) return undefined;
    const observer = new ResizeObserver(() => setWidth(parent.clientWidth));
    setWidth(parent.clientWidth);
    observer.observe(parent);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d') ?? null;
    if (element === null || context === null || width === 0) return undefined;
    const draw = (): void => {
      const ratio = devicePixelRatio;
      const size = [Math.round(width * ratio), Math.round(height * ratio)] as const;
      // Assigning a canvas's size reallocates it, even if the size is unchanged.
      if (element.width !== size[0] || element.height !== size[1]) [element.width, element.height] = size;
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      inks.current ??= inksOf(element);
      drawTimeline(context, { run, waits, lanes, window, selected, palette, width, ink: inks.current });
    };
    const redrawWithNewTheme = (): void => {
      inks.current = null;
      draw();
    };
    const frame = requestAnimationFrame(draw);
    const theme = matchMedia('(prefers-color-scheme: dark)');
    theme.addEventListener('change', redrawWithNewTheme);
    return () => {
      cancelAnimationFrame(frame);
      theme.removeEventListener('change', redrawWithNewTheme);
    };
  }, [run, lanes, window, selected, palette, width, height]);

  useLayoutEffect(() => {
    const onKey = (pressed: KeyboardEvent): void => {
      if (isTyping(pressed) || pressed.ctrlKey || pressed.metaKey) return;
      if (pressed.key === '+' || pressed.key === '=') zoomBy(ZOOM);
      else if (pressed.key === '-') zoomBy(1 / ZOOM);
      else if (pressed.key === '0') setWindow(wholeRun(run));
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [run, selectedAt]);

  const timeAt = (x: number): number => window.from + (x / width) * (window.to - window.from);
  useLayoutEffect(() => {
    const element = canvas.current;
    if (element === null || width === 0) return undefined;
    const onWheel = (turned: WheelEvent): void => {
      const perPixel = (window.to - window.from) / width;
      if (turned.ctrlKey || turned.metaKey) {
        const around = window.from + turned.offsetX * perPixel;
        setWindow((now) => zoomWindow(run, now, Math.exp(turned.deltaY / 300), around), 'wheel');
      } else if (Math.abs(turned.deltaX) > Math.abs(turned.deltaY)) {
        setWindow((now) => panWindow(run, now, turned.deltaX * perPixel), 'wheel');
      } else return;
      turned.preventDefault();
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [run, width, window]);

  const pointed = ({ offsetX, offsetY }: MouseEvent): number | null =>
    nearest(run, { lanes, window, width }, offsetX, offsetY);
  const described = hovered === null ? null : run.event(hovered);
  return (
    <div class="timeline">
      <div class="tools">
        <Legend
          palette={palette}
          marks={run.marks}
          hasOthers={run.nodes.some((_, node) => roleHistoryOf(run, node) === null)}
          hasViolation={run.run.violation !== null}
        />
        <span class="steps">
          {quiet.length > 0 && (
            <button type="button" class="fold" onClick={() => setFolded(!isFolded)}>
              {isFolded ? 'Show all lanes' : 'Fold quiet lanes'}
            </button>
          )}
          <button type="button" aria-label="Zoom out" onClick={() => zoomBy(1 / ZOOM)}>
            −
          </button>
          <button type="button" aria-label="Zoom in" onClick={() => zoomBy(ZOOM)}>
            +
          </button>
          <button type="button" onClick={() => setWindow(wholeRun(run))}>
            Whole run
          </button>
        </span>
      </div>
      {run.run.curve !== undefined && (
        <FailureCurve run={run} curve={run.run.curve} window={window} width={width} select={select} />
      )}
      {waits.length > 0 && <Waits run={run} waits={waits} select={select} />}
      <LaneNames run={run} lanes={lanes} />
      <div class="canvas">
        <Axis window={window} width={width} />
        <canvas
          ref={canvas}
          role="img"
          aria-label="Timeline of roles, messages and faults, one lane per node"
          style={{ height: `${height}px` }}
          onPointerMove={(pointer) => {
            if (pointer.buttons !== 1) {
              setHovered(pointed(pointer));
              return;
            }
            const by = timeAt(0) - timeAt(pointer.movementX);
            dragged.current += Math.abs(pointer.movementX);
            setWindow((now) => panWindow(run, now, by), 'drag');
          }}
          onPointerDown={() => (dragged.current = 0)}
          onPointerLeave={() => setHovered(null)}
          onClick={(clicked) => {
            // The end of a drag is no click.
            const event = dragged.current > DRAG ? null : pointed(clicked);
            if (event !== null) select(event);
          }}
          onDblClick={({ offsetX }) => setWindow(zoomWindow(run, window, ZOOM, timeAt(offsetX)))}
        />
        <Marks run={run} lanes={lanes} window={window} width={width} select={select} />
        <FaultLabels run={run} lanes={lanes} window={window} width={width} select={select} />
      </div>
      <Overview run={run} window={window} show={setWindow} />
      <p class="hovered">
        {described === null ? (
          'Click to select an event, drag to pan, Ctrl + scroll to zoom.'
        ) : (
          <>
            <time>{moment(described.at)}</time> <b>{run.nodes[described.node]?.name}</b> {described.text}
          </>
        )}
      </p>
      <FaultList run={run} select={select} />
    </div>
  );
}

function LaneNames({ run, lanes }: { readonly run: DecodedRun; readonly lanes: Lanes }): JSX.Element {
  const names = Array.from({ length: lanes.count }, (_, lane) =>
    run.nodes.filter((_each, node) => lanes.ofNode[node] === lane).map(({ name }) => name),
  );
  return (
    <div class="lane-names" style={{ paddingTop: `${AXIS}px` }}>
      {names.map((sharing) => (
        <b key={sharing[0]} title={sharing.join(', ')} style={{ height: `${LANE}px` }}>
          {sharing.length === 1 ? sharing[0] : `${sharing.length} others`}
        </b>
      ))}
    </div>
  );
}

/** Returns the event that is closest to a point of the canvas, or null if none is near. */
function nearest(
  run: DecodedRun,
  place: { readonly lanes: Lanes; readonly window: TimeWindow; readonly width: number },
  x: number,
  y: number,
): number | null {
  const { from, to } = place.window;
  const at = from + (x / place.width) * (to - from);
  const middle = eventAt(run, at);
  let [found, distance] = [0, REACH];
  for (let n = Math.max(1, middle - 2_000); n <= Math.min(run.eventCount, middle + 2_000); n += 1) {
    const node = run.nodeOf[n] ?? -1;
    const far = Math.hypot(
      xOf(place, run.times[n] ?? 0) - x,
      node < 0 ? LANE : (yOf(place.lanes, node) - y) / 2,
    );
    if (far < distance) [found, distance] = [n, far];
  }
  return found === 0 ? null : found;
}

function Axis({ window, width }: { readonly window: TimeWindow; readonly width: number }): JSX.Element {
  return (
    <div class="axis" aria-hidden="true">
      {ticksIn(window, width / 110).map((at) => {
        const left = xOf({ window, width }, at);
        // Text at the very edge would be cut off.
        return left > width - 60 ? null : (
          <time key={at} style={{ left: `${left}px` }}>
            {formatTick(at, window)}
          </time>
        );
      })}
    </div>
  );
}
