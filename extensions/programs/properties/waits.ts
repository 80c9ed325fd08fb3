import { count, durationOfMicros, formatCount } from '../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../sim/index.ts';
import type { NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { poolsOf } from '../node/net/database-pools.ts';
import { programOf } from '../runtime/program-states.ts';
import { halfOpenSockets } from './lost-connections.ts';
import { expiriesIn, formatExpiry } from './recovery/expiries.ts';
import { formatIdle, openSessions, runningPrograms, socketOrigin } from './running-nodes.ts';
import type { OpenSession } from './running-nodes.ts';

type View = WorldView<ProcessTypes>;

/** The label of the clue that says where a stuck system waits. */
export const WAITS_FOR = 'waits for';

/**
 * Describes the locks, half-open sockets and pools that programs are currently waiting for, with causes
 * before effects.
 */
export function waitsIn(view: View): readonly string[] {
  return [...lockWaits(view), ...halfOpenSockets(view), ...emptyPools(view)];
}

/**
 * Describes where a stuck system waits: for a lock, a half-open socket or a pool. Failing that, it follows the requests
 * of the node `stuck` from socket to socket, and describes the statement or the timers at their end.
 */
export function placesOfWaiting(view: View, stuck: NodeIndex | null): readonly string[] {
  const blocked = waitsIn(view);
  return blocked.length > 0 || stuck === null ? blocked : waitsOf(view, stuck, []);
}

/** The number of lines about goroutines in a report, which all programs share. */
const MAX_GOROUTINE_LINES = 9;

/**
 * Describes where the goroutines wait in the Go program that has crashed, or in all that run if the system is stuck. Those
 * of the `accused` node come first.
 */
export function goroutinesIn(
  view: View,
  isStuck: boolean,
  crashed: NodeIndex | null,
  accused: NodeIndex | null = null,
): readonly string[] {
  const ended = crashed === null ? undefined : programOf(view.state(crashed));
  const programs = (isStuck ? runningPrograms(view) : ended === undefined ? [] : [ended]).filter(
    ({ goroutines }) => goroutines !== null,
  );
  programs.sort((a, b) => Number(b.kernel.self === accused) - Number(a.kernel.self === accused));
  const share = Math.max(1, Math.floor(MAX_GOROUTINE_LINES / programs.length));
  return programs.flatMap(({ name, goroutines, kernel }) =>
    (goroutines?.(view.localClock(kernel.self)) ?? []).slice(0, share).map((line) => `${name}: ${line}`),
  );
}

/** The time after which a statement counts as waiting, and no longer as recent. */
const LONG_STATEMENT = 30 * SECOND;

function waitsOf(view: View, node: NodeIndex, callers: readonly NodeIndex[]): readonly string[] {
  const program = programOf(view.state(node));
  if (program === undefined || program.hasTerminated || callers.includes(node)) return [];
  const { name, kernel, loader } = program;
  const sessions = openSessions(view)
    .filter(({ session, isOrphaned }) => session.client === node && !isOrphaned && session.statement !== '')
    .sort((a, b) => a.age - b.age);
  const format = ({ session, database, age }: OpenSession): string =>
    `${name}${socketOrigin(view, node, session.clientPort)} sent ${shortenStatements([session.statement])} to ${view.name(database)} ${durationOfMicros(age)} ago`;
  const running = sessions.find(
    ({ session, age }) => session.activity === 'working' && age >= LONG_STATEMENT,
  );
  if (running !== undefined) return [`a statement: ${format(running)}, and has no response`];
  const socket = kernel.ports.established.find(
    ({ side, awaitsResponse, peer }) =>
      side === 'client' &&
      awaitsResponse &&
      peer !== node &&
      !sessions.some(({ database }) => database === peer),
  );
  if (socket !== undefined)
    return [
      `a socket: ${name}${socketOrigin(view, node, socket.sender)} has received nothing since its last write to ${view.name(socket.peer)}:${socket.port}`,
      ...waitsOf(view, socket.peer, [...callers, node]),
    ];
  if (loader === null) return [];
  const guesses = [
    ...sessions
      .filter(({ age }) => age < LONG_STATEMENT)
      .slice(0, 1)
      .map((each) => `perhaps data: ${format(each)}`),
    ...timersOf(view, node).map((each) => `perhaps ${each}`),
  ];
  if (guesses.length > 0) return guesses;
  const connections = kernel.ports.established.filter(({ side }) => side === 'client');
  return [
    `nothing that can end: ${name} has no timer, ${formatCount(connections.length, 'open connection')}, and awaits no response`,
  ];
}

/** Describes a node's timers, the earliest first. Many from one source line are a sign of retries that pile up. */
function timersOf(view: View, node: NodeIndex): readonly string[] {
  const timers = expiriesIn(view)
    .filter((each) => each.node === node)
    .sort((a, b) => a.due - b.due);
  const distinct = new Map<string, { readonly text: string; others: number }>();
  for (const timer of timers) {
    const description = timer.describe();
    const first = distinct.get(description);
    if (first === undefined) distinct.set(description, { text: formatExpiry(timer, view.now), others: 0 });
    else first.others += 1;
  }
  return Array.from(distinct.values(), ({ text, others }) =>
    others === 0 ? text : `${text}, and ${count(others)} more like it`,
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
