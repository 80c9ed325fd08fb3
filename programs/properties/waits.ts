import { formatCount } from '../../sim/format/text/number-format.ts';
import type { ProcessTypes, WorldView } from '../../sim/index.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { poolsOf } from '../node/net/database-pools.ts';
import type { Connection } from '../os/tcp/connection.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { formatIdle, openSessions, runningPrograms } from './running-nodes.ts';
import type { OpenSession } from './running-nodes.ts';

type View = WorldView<ProcessTypes>;

/**
 * Describes the locks, half-open sockets and pools that programs are currently waiting for, with causes
 * before effects.
 */
export function waitsIn(view: View): readonly string[] {
  return [...lockWaits(view), ...halfOpenSockets(view), ...emptyPools(view)];
}

/** Describes the longest lock wait, and the session that has held locks longest without waiting itself. */
function lockWaits(view: View): readonly string[] {
  const sessions = openSessions(view).toSorted((a, b) => b.age - a.age);
  const waiter = sessions.find(({ session }) => session.activity === 'waits for a lock');
  if (waiter === undefined) return [];
  const holders = sessions.filter(
    ({ database, session }) =>
      database === waiter.database &&
      session.activity !== 'waits for a lock' &&
      (session.isInTransaction || session.hasSessionState),
  );
  const holder = holders.find(({ session }) => session.isInTransaction) ?? holders[0];
  const statement = shortenStatements([waiter.session.statement]);
  return [
    `a lock in ${view.name(waiter.database)}: ${view.name(waiter.session.client)} is blocked in ${statement}`,
    ...(holder === undefined ? [] : formatHolder(view, holder, holders.length === 1)),
  ];
}

function formatHolder(view: View, holder: OpenSession, isCertain: boolean): readonly string[] {
  const { session, isOrphaned } = holder;
  const client = view.name(session.client);
  const held = `${isCertain ? 'held' : 'probably held'} by a ${session.isInTransaction ? 'transaction' : 'session'} of ${client}, ${formatIdle(holder)}`;
  if (!isOrphaned) return [held];
  const why = view.starts(session.client) > 1 ? 'has lost power' : 'has lost that connection';
  return [
    held,
    `${client} ${why}, which the server has not noticed: give it a timeout for idle transactions, or TCP keep-alive`,
  ];
}

/** Returns the connections that a program has opened and still holds, but that their servers no longer have. */
export function halfOpenConnections(view: View, { kernel }: RunningProgram): readonly Connection[] {
  return kernel.ports.established.filter(({ side, id, peer }) => {
    const ends = programOf(view.state(peer))?.kernel.ports;
    return (
      side === 'client' &&
      ends?.receiverOf({ kind: 'keep-alive', connection: id, to: 'server' }) === undefined
    );
  });
}

/** Describes the half-open connections of all programs. */
function halfOpenSockets(view: View): readonly string[] {
  return runningPrograms(view).flatMap((program) => {
    const { name } = program;
    const dead = halfOpenConnections(view, program);
    const socket = dead.find(({ awaitsResponse }) => awaitsResponse) ?? dead[0];
    if (socket === undefined) return [];
    const use = socket.awaitsResponse ? 'awaits a response' : 'waits for data';
    const { length } = dead.filter(
      ({ peer, awaitsResponse }) => peer === socket.peer && awaitsResponse === socket.awaitsResponse,
    );
    return [
      `a half-open socket: ${name} ${use} on ${formatCount(length, 'connection')} that ${view.name(socket.peer)}:${socket.port} no longer has; only a timeout or TCP keep-alive would end it`,
    ];
  });
}

function emptyPools(view: View): readonly string[] {
  return runningPrograms(view).flatMap((program) =>
    poolsOf(program)
      .filter(({ waiting }) => waiting > 0)
      .map(
        ({ name, checkedOut, waiting }) =>
          `an empty pool: the ${name} pool of ${program.name} has ${formatCount(checkedOut.length, 'connection')} checked out, and ${formatCount(waiting, 'caller')} waiting`,
      ),
  );
}
