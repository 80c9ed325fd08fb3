import { close as closeInspector } from 'node:inspector';
import { isMainThread } from 'node:worker_threads';
import { isInspectorOpen } from '../../platform/debugger.ts';
import { stoppable } from '../../platform/watchdog/stoppable.ts';
import { moment } from '../../sim/index.ts';
import type { RunResult, RunningStep } from '../../sim/index.ts';
import type { RunPosition } from '../host/slices.ts';

/** The methods of `console` that write. The others, such as `table` and `trace`, call these. */
const WRITERS = ['log', 'info', 'debug', 'warn', 'error', 'dir'] as const;

const DETACHED_NOTE =
  'Lockstep detaches the debugger for the reruns of programs, so no later breakpoint in this process stops.\n';

type Writer = (...values: unknown[]) => void;

/** A run, as far as its visibility depends on it. */
interface DrivenRun {
  readonly view: RunPosition;
  readonly runningStep?: RunningStep;
  readonly hasPrograms?: boolean;
  result?(): RunResult;
  hideInspections?(hide: typeof invisibly): void;
}

/** What the user sees of one execution of a run. */
export interface Visibility {
  /** Whether a debugger must not stop in the run's state machines and properties. */
  readonly skipsBreakpoints: boolean;
  /** Takes over `console` for some of the run's events, and returns the function that restores it. */
  takeConsole(): () => void;
}

let next: { readonly isOnly: boolean } | null = null;

/** Returns whether the user has seen the run that they are after, so that only reruns follow. */
let hasSeenAll = (): boolean => false;

/**
 * Makes the next run of this thread visible: it prints its calls of `console` with their node and time, and stops at
 * breakpoints. Every other run is a rerun, and does neither. `isOnly` says that no visible run follows, even if it passes.
 */
export function showNextRun(isOnly = false): void {
  next = { isOnly };
}

/** Returns the visibility of a run that is about to start. */
export function visibilityOf(run: DrivenRun): Visibility {
  const shown = next;
  next = null;
  if (shown !== null) {
    run.hideInspections?.(isInspectorOpen() ? invisibly : silently);
    if (isInspectorOpen()) hasSeenAll = () => shown.isOnly || Boolean(run.result?.().violation);
    // `dir` takes one value and its options, which leaves no place for a label.
    const labelled = (write: Writer, name: string): Writer =>
      name === 'dir' ? write : withLabel(write.bind(console), run);
    return { skipsBreakpoints: false, takeConsole: () => replaceWriters(labelled) };
  }
  // V8 can skip breakpoints only during a synchronous call, which the step of a program is not.
  if (run.hasPrograms === true && isMainThread && isInspectorOpen() && hasSeenAll()) {
    process.stderr.write(DETACHED_NOTE);
    closeInspector();
  }
  return { skipsBreakpoints: isInspectorOpen(), takeConsole: muteConsole };
}

/** Executes code of a system again outside of any run, without its output and its breakpoints. */
export function invisibly<R>(work: () => R): R {
  if (!isInspectorOpen()) return silently(work);
  // The watchdog is off while the inspector is open, so the work is never stopped.
  return silently(() => (stoppable(work, () => false, true) as { readonly result: R }).result);
}

function silently<R>(work: () => R): R {
  const restore = muteConsole();
  try {
    return work();
  } finally {
    restore();
  }
}

function withLabel(write: Writer, { view, runningStep }: DrivenRun): Writer {
  return (...values) => {
    const where = [moment(view.now), runningStep?.node() ?? []].flat().join(' ');
    const label = `[${where}, event ${view.events}]`.replaceAll('%', '%%');
    // Only the first argument can be a format string.
    const [first, ...rest] = values;
    if (typeof first === 'string' && rest.length > 0) write(`${label} ${first}`, ...rest);
    else write(`${label}%s`, '', ...values);
  };
}

const silent: Writer = () => undefined;

/** Each inspection of a node calls this, so it must be cheap. */
function muteConsole(): () => void {
  return replaceWriters(() => silent);
}

function replaceWriters(replace: (write: Writer, name: string) => Writer): () => void {
  const writers = console as Record<(typeof WRITERS)[number], Writer>;
  const before = WRITERS.map((name) => writers[name]);
  for (const name of WRITERS) writers[name] = replace(writers[name], name);
  return () => WRITERS.forEach((name, at) => (writers[name] = before[at] ?? silent));
}
