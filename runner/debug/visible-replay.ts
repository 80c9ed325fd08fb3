import inspector from 'node:inspector';
import { expectDebugger, isInspectorOpen } from '../../platform/debugger.ts';
import { setWatchdog } from '../../platform/watchdog/watchdog.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { moment } from '../../sim/index.ts';
import type { ProcessTypes, World } from '../../sim/index.ts';
import type { TraceRequest } from '../backend/run-request.ts';
import type { OpenTrace, ReplayOutcome } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { YieldNow } from '../host/slices.ts';
import { startThreadPool } from '../threads/thread-pool.ts';
import { FIRST_STATEMENT_JOB } from './first-statement.ts';
import type { FirstStatement } from './first-statement.ts';
import { handlersUpTo } from './handlers.ts';
import type { HandledEvent } from './handlers.ts';
import { showNextRun } from './visible-run.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * Replays a trace as the visible run. With `breakAt`, it stops in a debugger at the first statement that the code under
 * test runs for that event. A rerun finds that statement first. The inspector is open only from the event to the end of the run, so the user's own
 * breakpoints take effect from there.
 *
 * @throws {CommandError} of kind `usage` if there is no such statement, or `divergence` if the run does not get there
 */
export async function visibleReplay(
  opened: OpenTrace,
  request: TraceRequest,
  host: Host,
  yieldNow: YieldNow,
): Promise<ReplayOutcome> {
  const { breakAt: target } = request;
  if (target === undefined) {
    showNextRun(true);
    return opened.replay(yieldNow);
  }
  const handlers = handlersUpTo(opened.trace, target);
  const replayUntil = (
    event: HandledEvent,
    stop: (world: World<ProcessTypes>) => void,
  ): Promise<ReplayOutcome> => {
    showNextRun(true);
    return opened.replay(yieldNow, (world) => {
      if (world.view.events + 1 !== event.n) return;
      const passed =
        typeof target === 'number' && target !== event.n
          ? `, the last step of the code under test up to event ${target}`
          : '';
      host.progress.warning(`stopping at event ${event.n}, ${moment(event.t)} on ${event.node}${passed}`);
      stop(world);
    });
  };
  const last = handlers.at(-1);
  if (last !== undefined && isInspectorOpen()) return replayUntil(last, pauseBeforeEvent);

  const statement = await firstStatement(request, handlers, host);
  const debugging = { end: (): void => undefined };
  try {
    return await replayUntil(statement.event, () => (debugging.end = awaitDebugger(statement)));
  } finally {
    debugging.end();
    expectDebugger(false);
  }
}

async function firstStatement(
  { file, mutant }: TraceRequest,
  handlers: readonly HandledEvent[],
  { startThreads }: Host,
): Promise<FirstStatement> {
  const options = { size: 1, keepsEventLoop: true };
  const pool = await startThreadPool(
    startThreads ?? missing('threads'),
    FIRST_STATEMENT_JOB,
    { file, mutant },
    options,
  );
  const { statement, divergesAt } = await pool
    .run(handlers, `a rerun of ${file}`)
    .finally(() => pool.close());
  const last = handlers.at(-1)?.n ?? 0;
  if (divergesAt !== null && divergesAt < last) {
    throw new CommandError(
      'divergence',
      `the run diverges from the trace at event ${divergesAt}, before event ${last}`,
      {
        position: { file },
        notes: ['Run the seed or the scenario again for a new trace, or stop at an earlier event.'],
      },
    );
  }
  if (statement !== null) return statement;
  throw new CommandError('usage', '--break: no JavaScript under test runs in that step or shortly before it');
}

/** Opens the inspector, waits for a debugger, and makes it stop once at a statement. Returns what closes the inspector. */
function awaitDebugger({ url, lineNumber, columnNumber }: FirstStatement): () => void {
  // A listener cannot run while this thread waits, so Ctrl-C needs its default action.
  const listeners = SIGNALS.map((signal) => [signal, process.listeners(signal)] as const);
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  // The watchdog would otherwise notice the inspector only after this slice of events.
  setWatchdog(false);
  // One call opens and waits. A debugger that attached between two calls would never end the wait.
  inspector.open(undefined, undefined, true);
  // Node has only printed an error if the port is in use.
  if (!isInspectorOpen()) inspector.open(0, undefined, true);
  const session = new inspector.Session();
  session.connect();
  session.on('Debugger.paused', ({ params }) => {
    if (params.hitBreakpoints?.length !== 0) session.post('Debugger.disable');
  });
  session.post('Debugger.enable');
  session.post('Debugger.setBreakpointByUrl', { url, lineNumber, columnNumber });
  return () => {
    session.disconnect();
    inspector.close();
    for (const [signal, all] of listeners) for (const listener of all) process.on(signal, listener);
  };
}

/** Stops a debugger that was attached from the start. Set a breakpoint in the handler, and continue. */
function pauseBeforeEvent(_world: World<ProcessTypes>): void {
  debugger;
}
