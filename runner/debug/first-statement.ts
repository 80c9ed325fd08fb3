import { Session } from 'node:inspector';
import type { Debugger } from 'node:inspector';
import { compileFunction } from 'node:vm';
import { suspendWatchdog } from '../../platform/watchdog/watchdog.ts';
import type { ProcessTypes, World } from '../../sim/index.ts';
import type { TraceRequest } from '../backend/run-request.ts';
import { PACKAGE_ROOT } from '../host/package-root.ts';
import type { ThreadJob } from '../threads/thread-pool.ts';
import type { HandledEvent } from './handlers.ts';

/** The place in a script at which the code under test begins to handle an event. Lines and columns count from 0. */
export interface FirstStatement {
  readonly event: HandledEvent;
  readonly url: string;
  readonly lineNumber: number;
  readonly columnNumber: number;
}

/** What a rerun has found. `divergesAt` is the number of the first event that differs from the trace, if any. */
interface Found {
  readonly statement: FirstStatement | null;
  readonly divergesAt: number | null;
}

/** Searching one event can take as long as a short run. So a rerun searches the last one, and each further rerun more. */
const GROWTH = 6;

/**
 * Reruns a trace, and finds the last of some events that runs code under test, with the first statement that it runs.
 * It needs a thread of its own: once a thread has paused itself, Node's `waitForDebugger` never returns in it.
 */
export const FIRST_STATEMENT_JOB: ThreadJob<TraceRequest, readonly HandledEvent[], Found> = {
  name: 'first statement',
  async start({ file, mutant }, { backend }) {
    const goOn = (): Promise<void> => Promise.resolve();
    const trace = await backend.openTrace(file, goOn, mutant);
    const searchIn = async (handlers: readonly HandledEvent[], count: number): Promise<Found> => {
      const search = new FirstStatementSearch(handlers.slice(-count));
      const { divergence } = await trace
        .replay(goOn, (world) => search.beforeEvent(world))
        .finally(() => search.end());
      if (search.found !== null || handlers.length <= count)
        return { statement: search.found, divergesAt: divergence?.event ?? null };
      return searchIn(handlers.slice(0, -count), GROWTH * count);
    };
    return (handlers) => searchIn(handlers, 1);
  },
};

/** The name of a script that only pauses. No pattern below matches it. */
const PAUSE = 'pause.core.js';

/** Matches the URL of every script but those with state machines: a user's system, and `core/` of the bundle. */
const NO_STATE_MACHINE = String.raw`^(?!lockstep-system:|.*\.core\.js$)`;

/** Matches the URL of every script but a program's own files. */
const NO_PROGRAM = [
  '^$|^node:|^wasm:|^lockstep-system:|/node_modules/',
  `^${RegExp.escape(PACKAGE_ROOT.href)}(build|cli|dist)/`,
].join('|');

/**
 * A program has no single handler function, so V8 steps into whatever an event calls, and skips all other scripts. No
 * other debugger may be attached, because V8 skips a script only if all debuggers do.
 */
class FirstStatementSearch {
  /** The result so far. */
  found: FirstStatement | null = null;
  private readonly handlers: ReadonlyMap<number, HandledEvent>;
  private readonly session = new Session();
  private readonly urls = new Map<string, string>();
  /** V8 mutes a `debugger` statement at which a step has ended, so another statement comes first. */
  private readonly pause = compileFunction('let entered = true; debugger', [], {
    filename: PAUSE,
  }) as () => void;
  private skipped = '';
  /** Stepping is slow, and a pause by the watchdog in the middle of it would never end. */
  private resumeWatchdog = (): void => undefined;
  private current: { readonly event: HandledEvent; readonly isInStep: () => boolean } | null = null;

  constructor(handlers: readonly HandledEvent[]) {
    this.handlers = new Map(handlers.map((event) => [event.n, event]));
    const { session } = this;
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => this.urls.set(params.scriptId, params.url));
    session.on('Debugger.paused', ({ params }) => this.onPause(params.callFrames[0]?.location));
    session.post('Debugger.enable');
  }

  /** Call it before each event of the run. */
  beforeEvent(world: World<ProcessTypes>): void {
    // Stepping makes all code many times slower, so end it if the last event has not found a statement.
    if (this.current !== null) {
      this.current = null;
      this.pause();
      this.resumeWatchdog();
    }
    const event = this.handlers.get(world.view.events + 1);
    if (event === undefined) return;
    const program = world.programOf(event.node);
    const isProgram = program !== null;
    // Servers, mocks and clients are not under test.
    if (isProgram && program.instanceOf === undefined) return;
    const skipped = isProgram ? NO_PROGRAM : NO_STATE_MACHINE;
    if (skipped !== this.skipped) this.session.post('Debugger.setBlackboxPatterns', { patterns: [skipped] });
    this.skipped = skipped;
    // The script of a system also has its properties, which run before and after a step.
    this.current = { event, isInStep: () => isProgram || world.runningStep.isRunning() };
    this.resumeWatchdog = suspendWatchdog();
    this.pause();
  }

  end(): void {
    this.session.disconnect();
  }

  private onPause(location: Debugger.Location | undefined): void {
    const { current } = this;
    if (current !== null && location !== undefined) {
      const { scriptId, lineNumber, columnNumber = 0 } = location;
      const url = this.urls.get(scriptId) ?? '';
      // What the loader has added to a module, such as the getters of its exports, comes before its first line.
      if (url === PAUSE || lineNumber < 0 || new RegExp(this.skipped).test(url) || !current.isInStep()) {
        this.session.post('Debugger.stepInto');
        return;
      }
      this.found = { event: current.event, url, lineNumber, columnNumber };
      this.current = null;
      this.resumeWatchdog();
    }
    this.session.post('Debugger.resume');
  }
}
