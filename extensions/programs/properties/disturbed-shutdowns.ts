import { SECOND } from '../../../sim/index.ts';
import type { Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { FaultPeriod } from '../../../sim/checks/service/fault-periods.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { isSegment } from '../os/tcp/segment.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { StartNote } from '../runtime/termination.ts';
import { isServiceFault } from '../services/service-faults.ts';
import type { Contacts } from './contacts.ts';
import { ProgramFaultPeriods } from './program-fault-periods.ts';
import { SETTLING_TIME } from './ready-made/fault-aftermath.ts';
import { halfOpenConnections, isHttpClient, openSessions, runningPrograms } from './running-nodes.ts';
import { awaitsSilence, endOfSilence } from './silent-connections.ts';

/** The keys of the faults that send a program its signal. */
const STOPPING_KEYS = ['crash', 'kill', 'upgrade', 'downgrade'];

/** The keys of the faults of a disk. They hold up no message, and a program that they hit has another excuse. */
const DISK_KEYS = ['diskFull', 'syncError'];

/** A shutdown that waits for a peer this long without a break is being held up. */
const MIN_WAIT = SECOND;

/** What a program has done since its signal. */
interface Shutdown {
  /** Since when it awaits a server's response, or null if it does not. */
  waitsSince: Micros | null;
  /** The longest wait that has ended. */
  longestWait: Micros;
  /** Whether it still has the connection of a client that will not close it, because it is silent or has lost its power. */
  hasDeadConnection: boolean;
  /** The ports of its connections to servers. */
  readonly ports: Set<number>;
  /** The servers whose responses it has awaited. */
  readonly awaited: Set<NodeIndex>;
  /** The clients that were connected after its last step. */
  clients: readonly NodeIndex[];
  /** The clients whose connections have stayed open for `MIN_WAIT` after the signal. */
  readonly lateClients: Set<NodeIndex>;
}

/** Finds out whether another fault is in effect on a program between its signal and its exit. */
export class DisturbedShutdowns implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly periods: ProgramFaultPeriods;
  private readonly contacts: Contacts;
  /** The nodes that only send the plan's requests. */
  private readonly clients = new Set<NodeIndex>();
  /** When each node's program was last seen to be held up by a damaged connection. */
  private readonly heldUpAt = new Map<NodeIndex, Micros>();
  /** When each node's program has last failed to reach a server. */
  private readonly unreachedAt = new Map<NodeIndex, Micros>();
  /** When each node has last opened or lost a connection to each server, or sent it a datagram. */
  private readonly interruptedAt = new Map<NodeIndex, Map<NodeIndex, Micros>>();
  /** When each node has last sent anything to each other one. */
  private readonly sentAt: Micros[][] = [];
  private readonly shutdowns = new WeakMap<RunningProgram, Shutdown>();
  /** When each mock has last injected a fault. */
  private readonly mockFaults = new Map<NodeIndex, Micros>();

  constructor(view: WorldView<ProcessTypes>, contacts: Contacts) {
    this.view = view;
    this.periods = new ProgramFaultPeriods(view);
    this.parts = [this.periods];
    this.contacts = contacts;
  }

  onStart(node: NodeIndex): void {
    this.interruptedAt.delete(node);
  }

  onNote(node: NodeIndex, note: unknown): void {
    if ((note as StartNote | null)?.kind === 'start') this.onStart(node);
    if (isServiceFault(note)) this.mockFaults.set(node, this.view.now);
    else if ((note as UnreachedNote | null)?.kind === 'unreached') this.unreachedAt.set(node, this.view.now);
  }

  onSend(from: NodeIndex, to: NodeIndex, payload: unknown): void {
    (this.sentAt[from] ??= [])[to] = this.view.now;
    if (!isSegment(payload)) return this.interrupt(from, to);
    if (payload.kind === 'syn') return this.interrupt(from, to);
    if (payload.kind !== 'fin' && payload.kind !== 'rst') return;
    if (payload.to === 'client') return this.interrupt(to, from);
    const client = programOf(this.view.state(from));
    // It closes its connections in any shutdown.
    if (client?.hasTerminated === false && client.termination.signalledAt === null) this.interrupt(from, to);
  }

  onRequest(node: NodeIndex): void {
    if (isHttpClient(programOf(this.view.state(node)))) this.clients.add(node);
  }

  /** An exit closes the connections, so they are inspected after each step of the shutdown. */
  onStep(node: NodeIndex): void {
    const program = this.periods.all.length === 0 ? undefined : programOf(this.view.state(node));
    if (program === undefined || program.termination.signalledAt === null || program.hasTerminated) return;
    const shutdown = this.shutdownOf(program);
    const { ports, host } = program.kernel;
    const connections = ports.established.filter(({ side }) => side === 'client');
    const isWaiting = connections.some(({ awaitsResponse }) => awaitsResponse);
    const silent = ports.established.filter(({ id }) => host.silentConnections.has(id));
    const hasSilence =
      silent.length > 0 || (endOfSilence(this.view, node) > this.view.now && awaitsSilence(this.view, node));
    if (
      (hasSilence && isWaiting) ||
      silent.some(({ isEnding }) => isEnding) ||
      this.hasDamagedConnection(node, program)
    )
      this.heldUpAt.set(node, this.view.now);
    for (const { sender, peer, awaitsResponse } of connections) {
      shutdown.ports.add(sender);
      if (awaitsResponse) shutdown.awaited.add(peer);
    }
    if (this.view.localClock(node) - program.termination.signalledAt >= MIN_WAIT)
      for (const client of shutdown.clients) shutdown.lateClients.add(client);
    shutdown.clients = ports.established.flatMap(({ side, peer }) => (side === 'server' ? peer : []));
    shutdown.hasDeadConnection =
      silent.some(({ side }) => side === 'server') ||
      halfOpenConnections(this.view, program, 'server').some(
        ({ peer, awaitsResponse }) => !awaitsResponse && this.view.starts(peer) > 1,
      );
    shutdown.longestWait = this.longestWaitOf(shutdown);
    shutdown.waitsSince = isWaiting ? (shutdown.waitsSince ?? this.view.now) : null;
  }

  /** `hasLoggedError` says whether the program has logged an error since its signal. */
  isDisturbed(
    node: NodeIndex,
    program: RunningProgram,
    signalledAt: Micros,
    hasLoggedError: boolean,
  ): boolean {
    const { view, contacts } = this;
    const unrelated = [...STOPPING_KEYS, ...DISK_KEYS].map((key) => `${key} ${view.name(node)}`);
    const faultsSince = (since: Micros, isAmong: (other: NodeIndex) => boolean): readonly FaultPeriod[] =>
      this.periods
        .touching(isAmong, contacts)
        .filter(({ name, until }) => until >= since && !unrelated.includes(name));
    if ((this.heldUpAt.get(node) ?? -Infinity) >= signalledAt) return true;
    const shutdown = this.shutdownOf(program);
    /** Returns the faults since the signal on the way to a server, or behind it at the nodes that it has needed meanwhile. */
    const faultsBehind = (server: NodeIndex): readonly FaultPeriod[] =>
      faultsSince(signalledAt, () => true).filter((fault) => {
        const behind = contacts.calledBy(server, (caller, callee) =>
          this.hasUsed(caller, callee, fault.from),
        );
        return (
          fault.name !== `pause ${view.name(node)}` &&
          faultsSince(signalledAt, (other) => other === node || behind.has(other)).includes(fault)
        );
      });
    if ([...shutdown.awaited].some((server) => faultsBehind(server).length > 0)) return true;
    // A connection that the fault or an earlier timeout has closed makes a call fail at once.
    for (const [server, at] of this.interruptedAt.get(node) ?? [])
      if ((at >= signalledAt || hasLoggedError) && faultsBehind(server).some(({ from }) => at >= from))
        return true;
    if (shutdown.hasDeadConnection && view.now - signalledAt >= MIN_WAIT) return true;
    // Its own pause, or a client that cannot finish, uses up its grace period.
    const local = new Set([node, ...shutdown.clients, ...shutdown.lateClients]);
    const isLong = ({ from, until }: FaultPeriod): boolean =>
      Math.min(until, view.now) - Math.max(from, signalledAt) >= MIN_WAIT;
    if (faultsSince(signalledAt, (other) => local.has(other)).some(isLong)) return true;
    const isStalled =
      (this.unreachedAt.get(node) ?? -Infinity) >= signalledAt || this.longestWaitOf(shutdown) >= MIN_WAIT;
    if (!isStalled) return false;
    // A server may still be recovering, or keep a lock for another program that a fault has hit.
    const linked = contacts.around([node], this.clients);
    return (
      faultsSince(signalledAt - SETTLING_TIME, (other) => linked.has(other)).length > 0 ||
      openSessions(view).some(
        ({ database, session, isOrphaned }) =>
          isOrphaned &&
          (session.isInTransaction || session.hasSessionState) &&
          linked.has(database) &&
          // The exit itself has just orphaned the program's own sessions.
          !(session.client === node && shutdown.ports.has(session.clientPort)),
      )
    );
  }

  /** Whether a client still awaits a server's response, or either has sent something to the other since a time. */
  private hasUsed(client: NodeIndex, server: NodeIndex, since: Micros): boolean {
    const connections = programOf(this.view.state(client))?.kernel.ports.established ?? [];
    return (
      [this.sentAt[client]?.[server], this.sentAt[server]?.[client]].some((at = -1) => at >= since) ||
      connections.some(({ peer, awaitsResponse }) => peer === server && awaitsResponse)
    );
  }

  private interrupt(client: NodeIndex, server: NodeIndex): void {
    this.interruptedAt.getOrInsert(client, new Map()).set(server, this.view.now);
  }

  private shutdownOf(program: RunningProgram): Shutdown {
    const shutdown = this.shutdowns.get(program) ?? {
      waitsSince: null,
      longestWait: 0,
      hasDeadConnection: false,
      ports: new Set(),
      awaited: new Set(),
      clients: [],
      lateClients: new Set(),
    };
    this.shutdowns.set(program, shutdown);
    return shutdown;
  }

  private longestWaitOf({ waitsSince, longestWait }: Shutdown): Micros {
    return Math.max(longestWait, this.view.now - (waitsSince ?? Infinity));
  }

  /** Whether a fault that has ended still affects one of a program's connections. */
  private hasDamagedConnection(node: NodeIndex, program: RunningProgram): boolean {
    const { view, contacts } = this;
    const { ports } = program.kernel;
    const isNeeded = (other: NodeIndex): boolean => contacts.mayNeed(node, other);
    const mockFaultBehind = (peer: NodeIndex): Micros =>
      Math.max(...[...contacts.calledBy(peer)].map((each) => this.mockFaults.get(each) ?? -Infinity));
    return (
      runningPrograms(view).some(
        ({ kernel }) => isNeeded(kernel.self) && kernel.ports.peersInBackoff.some(isNeeded),
      ) ||
      // The server of these has vanished in a power loss.
      halfOpenConnections(view, program).some(
        ({ peer, awaitsResponse }) => awaitsResponse && view.starts(peer) > 1,
      ) ||
      ports.established.some(
        ({ side, peer, awaitsResponse, usedAt }) =>
          side === 'client' &&
          awaitsResponse &&
          view.now - mockFaultBehind(peer) <= view.localClock(node) - usedAt,
      )
    );
  }
}
