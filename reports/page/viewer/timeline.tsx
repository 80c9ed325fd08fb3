import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { moment } from '../../../sim/format/text/number-format.ts';
import { eventAt } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { PageWait } from '../page-data.ts';
import { paletteOf } from './colours.ts';
import { AXIS, LANE, drawTimeline, heightOf, xOf, yOf } from './draw-timeline.ts';
import { FailureCurve } from './failure-curve.tsx';
import { FaultLabels, FaultList } from './fault-labels.tsx';
import { inksOf } from './inks.ts';
import { Legend } from './legend.tsx';
import { Overview } from './overview.tsx';
import { Waits } from './waits.tsx';
import { firstWindow, moved, showing, tickWords, ticksIn, wholeRun, zoomed } from './time-window.ts';
import type { TimeWindow } from './time-window.ts';

/** How much a key or a click on a button zooms. */
const ZOOM = 0.5;

/** How far away from an event a click may be, in pixels. */
const REACH = 40;

/** A pointer that has moved so far drags the timeline, in pixels. */
const DRAG = 4;

/** A run along true time: one lane for each node, with its role, its messages, and the faults. */
export function Timeline({
  run,
  waits,
  selected,
  select,
}: {
  readonly run: DecodedRun;
  /** Why clients waited in it. */
  readonly waits: readonly PageWait[];
  readonly selected: number | null;
  readonly select: (event: number) => void;
}): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const dragged = useRef(0);
  /** To ask the style sheet for a colour takes longer than to draw with it. */
  const inks = useRef<ReturnType<typeof inksOf> | null>(null);
  const [width, setWidth] = useState(0);
  const [window, setWindow] = useState(() => firstWindow(run));
  const [hovered, setHovered] = useState<number | null>(null);
  const palette = useMemo(() => paletteOf(run), [run]);
  const height = heightOf(run);
  const selectedAt = selected === null ? null : (run.times[selected] ?? 0);
  const middle = selectedAt ?? (window.from + window.to) / 2;

  useLayoutEffect(() => {
    if (selectedAt !== null) setWindow((current) => showing(run, current, selectedAt));
  }, [run, selectedAt]);
  useLayoutEffect(() => watchWidth(canvas.current, setWidth), []);
  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d') ?? null;
    if (element === null || context === null || width === 0) return undefined;
    const draw = (): void => {
      const ratio = devicePixelRatio;
      const size = [Math.round(width * ratio), Math.round(height * ratio)] as const;
      // A canvas that is given a size makes a new picture, even if the size is the same.
      if (element.width !== size[0] || element.height !== size[1]) [element.width, element.height] = size;
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      inks.current ??= inksOf(element);
      drawTimeline(context, { run, waits, window, selected, palette, width, ink: inks.current });
    };
    const drawAnew = (): void => {
      inks.current = null;
      draw();
    };
    const frame = requestAnimationFrame(draw);
    const theme = matchMedia('(prefers-color-scheme: dark)');
    theme.addEventListener('change', drawAnew);
    return () => {
      cancelAnimationFrame(frame);
      theme.removeEventListener('change', drawAnew);
    };
  }, [run, window, selected, palette, width, height]);

  useLayoutEffect(() => {
    const onKey = (pressed: KeyboardEvent): void => {
      if (pressed.target instanceof HTMLInputElement || pressed.ctrlKey || pressed.metaKey) return;
      if (pressed.key === '+' || pressed.key === '=') setWindow((now) => zoomed(run, now, ZOOM, middle));
      else if (pressed.key === '-') setWindow((now) => zoomed(run, now, 1 / ZOOM, middle));
      else if (pressed.key === '0') setWindow(wholeRun(run));
    };
    addEventListener('keydown', onKey);
    return () => {
      removeEventListener('keydown', onKey);
    };
  }, [run, middle]);

  const timeAt = (x: number): number => window.from + (x / width) * (window.to - window.from);
  useLayoutEffect(() => {
    const element = canvas.current;
    if (element === null || width === 0) return undefined;
    const onWheel = (turned: WheelEvent): void => {
      const perPixel = (window.to - window.from) / width;
      if (turned.ctrlKey || turned.metaKey) {
        const around = window.from + turned.offsetX * perPixel;
        setWindow((now) => zoomed(run, now, Math.exp(turned.deltaY / 300), around));
      } else if (Math.abs(turned.deltaX) > Math.abs(turned.deltaY)) {
        setWindow((now) => moved(run, now, turned.deltaX * perPixel));
      } else return;
      turned.preventDefault();
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      element.removeEventListener('wheel', onWheel);
    };
  }, [run, width, window]);

  const pointed = ({ offsetX, offsetY }: MouseEvent): number | null =>
    nearest(run, { window, width }, offsetX, offsetY);
  const described = hovered === null ? null : run.event(hovered);
  return (
    <div class="timeline">
      <div class="tools">
        <Legend palette={palette} hasViolation={run.run.violation !== null} />
        <span class="steps">
          <button
            type="button"
            aria-label="Zoom out"
            onClick={() => {
              setWindow(zoomed(run, window, 1 / ZOOM, middle));
            }}
          >
            −
          </button>
          <button
            type="button"
            aria-label="Zoom in"
            onClick={() => {
              setWindow(zoomed(run, window, ZOOM, middle));
            }}
          >
            +
          </button>
          <button
            type="button"
            onClick={() => {
              setWindow(wholeRun(run));
            }}
          >
            Whole run
          </button>
        </span>
      </div>
      {run.run.curve !== undefined && (
        <FailureCurve run={run} curve={run.run.curve} window={window} width={width} select={select} />
      )}
      {waits.length > 0 && <Waits run={run} waits={waits} select={select} />}
      <div class="lane-names" style={{ paddingTop: `${AXIS}px` }}>
        {run.nodes.map(({ name }) => (
          <b key={name} title={name} style={{ height: `${LANE}px` }}>
            {name}
          </b>
        ))}
      </div>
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
            setWindow((now) => moved(run, now, by));
          }}
          onPointerDown={() => {
            dragged.current = 0;
          }}
          onPointerLeave={() => {
            setHovered(null);
          }}
          onClick={(clicked) => {
            // The end of a drag is no click.
            const event = dragged.current > DRAG ? null : pointed(clicked);
            if (event !== null) select(event);
          }}
          onDblClick={({ offsetX }) => {
            setWindow(zoomed(run, window, ZOOM, timeAt(offsetX)));
          }}
        />
        <FaultLabels run={run} window={window} width={width} select={select} />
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

function watchWidth(element: HTMLElement | null, tell: (width: number) => void): (() => void) | undefined {
  const parent = element?.parentElement ?? null;
  if (parent === null) return undefined;
  const observer = new ResizeObserver(() => {
    tell(parent.clientWidth);
  });
  tell(parent.clientWidth);
  observer.observe(parent);
  return () => {
    observer.disconnect();
  };
}

/** The event that is closest to a point; null: there is none near. */
function nearest(
  run: DecodedRun,
  place: { readonly window: TimeWindow; readonly width: number },
  x: number,
  y: number,
): number | null {
  const { from, to } = place.window;
  const at = from + (x / place.width) * (to - from);
  const middle = eventAt(run, at);
  let [found, distance] = [0, REACH];
  for (let n = Math.max(1, middle - 2_000); n <= Math.min(run.eventCount, middle + 2_000); n += 1) {
    const node = run.nodeOf[n] ?? -1;
    const far = Math.hypot(xOf(place, run.times[n] ?? 0) - x, node < 0 ? LANE : (yOf(node) - y) / 2);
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
            {tickWords(at, window)}
          </time>
        );
      })}
    </div>
  );
}
