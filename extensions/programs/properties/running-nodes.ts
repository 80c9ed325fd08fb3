import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import type { Micros, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { sessionsOf } from '../databases/shared/client-sessions.ts';
import type { ClientSession } from '../databases/shared/client-sessions.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { formatOrigin } from '../runtime/origins.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { Connection } from '../os/tcp/connection.ts';

/** A database session as monitors see it. */
export interface OpenSession {
  readonly session: ClientSession;
  readonly database: NodeIndex;
  /** The time since the session's last statement arrived or completed. */
  readonly age: Micros;
  /** Whether the client no longer has the connection, and the server has not noticed. */
  readonly isOrphaned: boolean;
}

/** Returns the programs that are currently running. */
export function runningPrograms(view: WorldView<ProcessTypes>): readonly RunningProgram[] {
  return Array.from({ length: view.nodeCount }, (_, node) => programOf(view.state(node)) ?? [])
    .flat()
    .filter(({ hasTerminated }) => !hasTerminated);
}

/** Lockstep's own servers and clients have neither modules nor goroutines. */
export function runsUserCode({ loader, goroutines }: RunningProgram): boolean {
  return loader !== null || goroutines !== null;
}

/** Whether a node is an `httpClient()`. */
export function isHttpClient(program: RunningProgram | undefined): boolean {
  return program?.invocation.file === '/client.js' && !runsUserCode(program);
}

/** Returns the open sessions of all databases. */
export function openSessions(view: WorldView<ProcessTypes>): readonly OpenSession[] {
  return runningPrograms(view).flatMap((server) => {
    const database = server.kernel.self;
    return Array.from(sessionsOf(server)?.all ?? [], (session) => {
      const ends = programOf(view.state(session.client))?.kernel.ports.established ?? [];
      const isOrphaned = !ends.some(({ side, sender }) => side === 'client' && sender === session.clientPort);
      return { session, database, age: view.localClock(database) - session.since, isOrphaned };
    });
  });
}

/** Describes an idle session: `idle for 31 s after update items set …`. */
export function formatIdle({ session, age }: OpenSession): string {
  const failure = session.error === null ? '' : `, which failed: ${shorten(session.error)}`;
  return `idle for ${durationOfMicros(age)} after ${shortenStatements([session.statement])}${failure}`;
}

/** Returns the connections that a program holds as their client, or their server, but that the other end has lost. */
export function halfOpenConnections(
  view: WorldView<ProcessTypes>,
  { kernel }: RunningProgram,
  own: Connection['side'] = 'client',
): readonly Connection[] {
  const to = own === 'client' ? 'server' : 'client';
  return kernel.ports.established.filter(({ side, id, peer }) => {
    const ends = programOf(view.state(peer))?.kernel.ports;
    return side === own && ends?.receiverOf({ kind: 'keep-alive', connection: id, to }) === undefined;
  });
}

/** Returns the source line at which a program has opened the socket with this port, for use after its name. */
export function socketOrigin(view: WorldView<ProcessTypes>, node: NodeIndex, port: number): string {
  const program = programOf(view.state(node));
  return program === undefined
    ? ''
    : formatOrigin(
        program,
        [...program.sockets].find(({ localPort }) => localPort === port),
      );
}
