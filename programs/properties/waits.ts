import { durationOfMicros, formatCount } from '../../sim/format/text/number-format.ts';
import { SECOND } from '../../sim/index.ts';
import type { NodeIndex, ProcessTypes, WorldView } from '../../sim/index.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { poolsOf } from '../node/net/database-pools.ts';
import { formatOrigin } from '../runtime/origins.ts';
import { programOf } from '../runtime/program-states.ts';
import { expiriesIn, formatExpiry } from './recovery/expiries.ts';
import { formatIdle, halfOpenConnections, openSessions, runningPrograms } from './running-nodes.ts';
import type { OpenSession } from './running-nodes.ts';

type View = WorldView<ProcessTypes>;

/**
 * Describes the locks, half-open sockets and pools that programs are currently waiting for, with causes
 * before effects.
 */
export function waitsIn(view: View): readonly string[] {
  return [...lockWaits(view), ...halfOpenSockets(view), ...emptyPools(view)];
}

/**
 * Describes where a stuck system waits. It gives only the most telling kind of place that it finds: a lock, a half-open
 * socket or a pool; a statement or a response; a timer of the stuck node; or nothing outside that node's program.
 */
export function placesOfWaiting(view: View, stuck: NodeIndex | null): readonly string[] {
  const blocked = waitsIn(view);
  if (blocked.length > 0) return blocked;
  const statements = longStatements(view);
  const responses = statements.length > 0 ? statements : awaitedResponses(view);
  return responses.length > 0 || stuck === null ? responses : waitsInside(view, stuck);
}

/** The time after which a statement counts as waiting. */
const LONG_STATEMENT = 20 * SECOND;

function longStatements(view: View): readonly string[] {
  return openSessions(view)
    .filter(({ session, age }) => session.activity === 'working' && age >= LONG_STATEMENT)
    .slice(0, 1)
    .map(
      ({ session: { client, clientPort, statement }, database, age }) =>
        `a statement: ${view.name(client)}${socketOrigin(view, client, clientPort)} has waited ${durationOfMicros(age)} for ${shortenStatements([statement])} in ${view.name(database)}`,
    );
}

function awaitedResponses(view: View): readonly string[] {
  return runningPrograms(view).flatMap(({ name, kernel }) => {
    const socket = kernel.ports.established.find(
      ({ side, awaitsResponse, queued }) => side === 'client' && awaitsResponse && queued === 0,
    );
    if (socket === undefined) return [];
    return `a socket: ${name}${socketOrigin(view, kernel.self, socket.sender)} has sent data to ${view.name(socket.peer)}:${socket.port}, and received none since`;
  });
}

/** Describes what a program can be waiting for if it awaits no other node. */
function waitsInside(view: View, node: NodeIndex): readonly string[] {
  if (!programOf(view.state(node))?.loader) return [];
  const timers = expiriesIn(view).filter((each) => each.node === node);
  if (timers.length === 0)
    return [`no timer and no response: ${view.name(node)} is idle, so the cause is in its own state or data`];
  const lines = timers.toSorted((a, b) => a.due - b.due).map((each) => [each.describe(), each] as const);
  return [...new Map(lines).values()].map((each) => `perhaps ${formatExpiry(each, view.now)}`);
}

/** Returns the source line at which a program has opened the socket with this port, for use after its name. */
function socketOrigin(view: View, node: NodeIndex, port: number): string {
  const program = programOf(view.state(node));
  return program === undefined
    ? ''
    : formatOrigin(
        program,
        [...program.sockets].find(({ localPort }) => localPort === port),
      );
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
      `a half-open socket: ${name}${socketOrigin(view, program.kernel.self, socket.sender)} ${use} on ${formatCount(length, 'connection')} that ${view.name(socket.peer)}:${socket.port} no longer has; only a timeout or TCP keep-alive would end it`,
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
