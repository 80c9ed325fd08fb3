import type { ProcessState } from '../shared/machine-file.ts';
import type { Backend } from './backend.ts';
import type { Server } from './server.ts';
import type { Session } from './session.ts';

/** A client session with its backend and the state of the backend's process. */
export interface SessionProcess {
  readonly session: Session;
  readonly backend: Backend;
  readonly state: ProcessState;
}

/** Returns the process states of the sessions that have an open backend. */
export function processesOf(server: Server | null, sessions: readonly Session[]): readonly SessionProcess[] {
  const open = sessions.flatMap((session) => {
    const { backend } = session;
    return backend === null || backend.isClosed ? [] : [{ session, backend }];
  });
  const states = server?.machine.processes(open.map(({ backend }) => backend.pid)) ?? [];
  return states.flatMap((state, at) => {
    const each = open[at];
    return each === undefined ? [] : [{ ...each, state }];
  });
}

/**
 * Returns the blocked session that should be resumed next, or null if there is none. It is the
 * longest-blocked one that either another process has woken and that has at least `signals` unhandled
 * signals, or whose query a standby's log replay is waiting to see aborted. It may block again.
 */
export function findWokenSession(
  server: Server | null,
  sessions: readonly Session[],
  signals: number,
): SessionProcess | null {
  const waiting = sessions.filter(({ waitsSince }) => waitsSince !== null);
  waiting.sort((one, other) => (one.waitsSince ?? 0) - (other.waitsSince ?? 0) || one.id - other.id);
  return (
    processesOf(server, waiting).find(
      ({ state }) => state.isAwaited || (state.wasWoken && state.pendingSignals >= signals),
    ) ?? null
  );
}

/** Resolves when the session's process is idle or has exited. */
export async function waitUntilIdle(server: Server | null, backend: Backend): Promise<void> {
  const machine = server?.machine;
  while (!backend.isClosed && machine?.process(backend.pid).isIdle === false) await backend.waitForData(1);
}
