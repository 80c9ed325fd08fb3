import { durationOfMicros, formatCount } from '../../../sim/format/text/number-format.ts';
import type { ProcessTypes, WorldView } from '../../../sim/index.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { subscriptionsOf } from '../databases/shared/subscriptions.ts';
import type { Connection } from '../os/tcp/connection.ts';
import { SYSTEM_KEEP_ALIVE } from '../os/tcp/keep-alive.ts';
import { halfOpenConnections, openSessions, runningPrograms, socketOrigin } from './running-nodes.ts';

type View = WorldView<ProcessTypes>;

/** Describes the half-open connections of all programs, and why nothing has ended them. */
export function halfOpenSockets(view: View): readonly string[] {
  return runningPrograms(view).flatMap((program) => {
    const { name, kernel } = program;
    // Unacknowledged data is retransmitted, which ends the connection.
    const dead = halfOpenConnections(view, program).toSorted((a, b) => a.queued - b.queued);
    const socket = dead.find(({ awaitsResponse }) => awaitsResponse) ?? dead[0];
    if (socket === undefined) return [];
    const subscription = subscriptionsOf(kernel).find(({ session }) => session.clientPort === socket.sender);
    const use = socket.awaitsResponse ? 'awaits a response' : 'waits for data';
    const after = subscription === undefined ? '' : ` after ${shortenStatements([subscription.statement])}`;
    const { length } = dead.filter(
      ({ peer, awaitsResponse }) => peer === socket.peer && awaitsResponse === socket.awaitsResponse,
    );
    return [
      `a half-open socket: ${name}${socketOrigin(view, kernel.self, socket.sender)} ${use}${after} on ${formatCount(length, 'connection')} that ${view.name(socket.peer)}:${socket.port} no longer has`,
      `${name} has not noticed, because ${whyUnnoticed(socket)}`,
    ];
  });
}

function whyUnnoticed({ queued, keepAliveIdle }: Connection): string {
  if (queued > 0) return 'TCP is still retransmitting';
  if (keepAliveIdle === Infinity)
    return 'it sends nothing there and TCP keep-alive is off: turn that on, or add a timeout or a heartbeat';
  const delay = `TCP keep-alive starts only after ${durationOfMicros(keepAliveIdle)}`;
  return keepAliveIdle === SYSTEM_KEEP_ALIVE.idle
    ? `${delay}, the default of Linux: give it a shorter delay, or add a timeout or a heartbeat`
    : delay;
}

/** Describes the subscriptions and blocking reads whose connection has closed, and that were not sent again. */
export function lostSubscriptions(view: View): readonly string[] {
  const open = new Set(openSessions(view).flatMap(({ session, isOrphaned }) => (isOrphaned ? [] : session)));
  return runningPrograms(view).flatMap((program) => {
    const halfOpen = new Set(halfOpenConnections(view, program).map(({ sender }) => sender));
    return subscriptionsOf(program.kernel)
      .filter(({ session }) => !open.has(session) && !halfOpen.has(session.clientPort))
      .map(
        ({ statement, database }) =>
          `${program.name} sent ${shortenStatements([statement])} on a connection to ${view.name(database)} that has since closed, and has not sent it again`,
      );
  });
}
