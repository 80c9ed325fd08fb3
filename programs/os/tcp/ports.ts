import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { Connection } from './connection.ts';
import type { Link, User } from './connection.ts';
import { forwardedFrom } from './local-ports.ts';
import type { Datagram, Segment, Side } from './segment.ts';

/** A message to oneself does not leave the machine. */
const LOOPBACK_MICROS = 20;
/** Node's default for the `backlog` of `listen`. */
const DEFAULT_BACKLOG = 511;

const FIRST_PORT = 32_768;
const LAST_PORT = 60_999;

/** The ports and connections of a machine. */
export class Ports implements Link {
  private readonly kernel: Kernel;
  private readonly listeners = new Map<number | string, (connection: Connection) => void>();
  private readonly connections = new Set<Connection>();
  /** The same by side and id, which has the start of the client's program in it: no two have the same. */
  private readonly byId = { client: new Map<string, Connection>(), server: new Map<string, Connection>() };
  /** The ids of servers' ends that are broken: what comes late for them opens no new one. */
  private readonly past = new Set<string>();
  /** Those that have something left to do at the end of the step. */
  private readonly owing: Connection[] = [];
  /** Those on which other programs of the machine listen, too: each gets a connection in turn. */
  private readonly shared = new Set<number | string>();
  private turn = 0;
  /** Those that are listened on without keeping the program running. */
  private readonly unawaited = new Set<number | string>();
  /** A connection that does, as far as is known: to look for another takes time. */
  private awaited: Connection | undefined;
  /** Those on which messages are expected that travel alone. */
  private readonly datagrams = new Map<number, (from: NodeIndex, message: Datagram) => void>();
  private opened = 0;
  /** Whether the program has ever listened, and has ever accepted a connection. */
  private readonly history = { hasListened: false, hasAccepted: false };
  /** By port, the length of its accept queue, if it is not the default. */
  private readonly backlogs = new Map<number | string, number>();
  /** The connection requests that have arrived before the program could accept any of them. */
  private queue = { at: -1, lengths: new Map<number | string, number>() };
  /** Those of all programs on the machine. */
  private family: Ports[] = [this];

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  get now(): Micros {
    return this.kernel.now;
  }

  after(delay: Micros, callback: () => void): Timer {
    return this.kernel.after(delay, callback);
  }

  isOwn(node: NodeIndex): boolean {
    return node === this.kernel.self;
  }

  isPoweredOff(node: NodeIndex): boolean {
    return this.kernel.out.peer?.(node).isPoweredOff === true;
  }

  /** What the programs of this start of the node have done on the network. */
  get activity(): {
    readonly hasListened: boolean;
    readonly hasAccepted: boolean;
    readonly hasConnected: boolean;
  } {
    const { family } = this;
    return {
      hasListened: family.some(({ history }) => history.hasListened),
      hasAccepted: family.some(({ history }) => history.hasAccepted),
      hasConnected: family.some(({ opened }) => opened > 0),
    };
  }

  /** The established connections of all programs of the node. */
  get established(): readonly Connection[] {
    return this.family.flatMap(({ connections }) => [...connections].filter(({ isOpen }) => isOpen));
  }

  /** Whether an established connection of the node waits for a retransmission, which can take two minutes after a long outage. */
  get isBackingOff(): boolean {
    return this.established.some(({ isBackingOff }) => isBackingOff);
  }

  /** Resets one of the program's connections to other machines, if it has any. */
  resetOne(): void {
    const open = [...this.connections].filter(({ isOpen, isLocal }) => isOpen && !isLocal);
    if (open.length > 0) this.kernel.random.pick(open).abort();
  }

  /** Sets the `backlog` of a port; 0 is the default. */
  setBacklog(port: number | string, backlog: number): void {
    if (backlog > 0) this.backlogs.set(port, backlog);
    else this.backlogs.delete(port);
  }

  random(most: number): number {
    return this.kernel.random.int(0, most);
  }

  send(node: NodeIndex, segment: Segment): void {
    const { kernel, family } = this;
    kernel.tap?.sent(segment);
    const isDirect = segment.kind !== 'datagram' || segment.group !== undefined;
    const to = isDirect ? node : this.listenerAt(node, segment.port, 'udp');
    if (to !== kernel.self) {
      kernel.send(to, segment);
      return;
    }
    const target = family.length === 1 ? this : (this.receiverOf(segment) ?? this);
    target.kernel.after(LOOPBACK_MICROS, () => target.take(to, segment));
  }

  /** These are of another program on the same machine. */
  join(others: Ports): void {
    this.family = others.family;
    this.family.push(this);
  }

  /** Which program of the machine a segment is for. Of those that share a port, each takes a turn. */
  receiverOf(segment: Segment): Ports | undefined {
    const found = this.family.filter((each) => each.expects(segment));
    if (segment.kind !== 'syn' || found.length < 2) return found[0];
    const asked = found.find(({ byId }) => byId.server.has(segment.connection));
    if (asked !== undefined) return asked;
    const next = found.reduce((first, each) => (each.turn < first.turn ? each : first));
    next.turn = 1 + Math.max(...found.map(({ turn }) => turn));
    return next;
  }

  private expects(segment: Segment): boolean {
    if (segment.kind === 'datagram') return this.datagrams.has(segment.port);
    return segment.kind === 'syn'
      ? this.listeners.has(segment.port)
      : this.endsOn(segment.to).has(segment.connection);
  }

  settleLater(connection: Connection): void {
    if (!this.owing.includes(connection)) this.owing.push(connection);
  }

  forget(connection: Connection): void {
    this.connections.delete(connection);
    this.endsOn(connection.side).delete(connection.id);
    if (connection.side === 'server') this.past.add(connection.id);
  }

  private endsOn(side: Side): Map<string, Connection> {
    return side === 'client' ? this.byId.client : this.byId.server;
  }

  private add(connection: Connection): void {
    this.connections.add(connection);
    this.endsOn(connection.side).set(connection.id, connection);
  }

  /**
   * Has new connections to a port handed over; a port of 0 stands for any that is free, and a text for the path of a Unix domain socket.
   * Null if the port is taken. `isShared`: others may listen on it, too, if they say the same.
   */
  listen(
    port: number | string,
    accept: (connection: Connection) => void,
    isShared = false,
  ): number | string | null {
    let chosen = port;
    while (chosen === 0 || (port === 0 && this.isTaken(chosen)))
      chosen = this.kernel.random.int(FIRST_PORT, LAST_PORT);
    const isOthers = isShared && !this.listeners.has(chosen);
    if (this.family.some((each) => each.listeners.has(chosen) && !(isOthers && each.shared.has(chosen))))
      return null;
    if ((this.kernel.host.listenerOn(chosen, 'tcp') ?? this.kernel.self) !== this.kernel.self) return null;
    if (isShared) this.shared.add(chosen);
    this.listeners.set(chosen, accept);
    this.history.hasListened = true;
    return chosen;
  }

  /** The port that has been listened on for longest; null if there is none. */
  get first(): number | null {
    for (const port of this.listeners.keys()) if (typeof port === 'number') return port;
    return null;
  }

  /** Has messages to a port handed over that travel alone; 0 stands for any that is free. Null if the port is taken. */
  listenForDatagrams(port: number, receive: (from: NodeIndex, message: Datagram) => void): number | null {
    const isTaken = (each: number): boolean => this.isTaken(each, 'udp');
    let chosen = port;
    while (chosen === 0 || (port === 0 && isTaken(chosen)))
      chosen = this.kernel.random.int(FIRST_PORT, LAST_PORT);
    if (isTaken(chosen)) return null;
    this.datagrams.set(chosen, receive);
    return chosen;
  }

  stopDatagrams(port: number): void {
    this.datagrams.delete(port);
  }

  /** Whether a port is listened on. */
  isTaken(port: number | string, protocol: 'tcp' | 'udp' = 'tcp'): boolean {
    return this.listensOn(port, protocol) || this.kernel.host.listenerOn(port, protocol) !== undefined;
  }

  /** Whether a program of this node listens on it. */
  listensOn(port: number | string, protocol: 'tcp' | 'udp'): boolean {
    return this.family.some(({ listeners, datagrams }) =>
      protocol === 'tcp' ? listeners.has(port) : datagrams.has(Number(port)),
    );
  }

  /** The node that gets what is sent to a port of another node's machine. */
  private listenerAt(node: NodeIndex, port: number | string, protocol: 'tcp' | 'udp'): NodeIndex {
    return this.kernel.host.all.get(node)?.listenerOn(port, protocol) ?? node;
  }

  /** So many ports are listened on, and keep the program running. */
  get openPorts(): number {
    return this.listeners.size - this.unawaited.size;
  }

  /** So many connections keep the program running. */
  get openConnections(): number {
    return [...this.connections].filter(({ isAwaited }) => isAwaited).length;
  }

  /** Whether a port or a connection keeps the program running. */
  get areAwaited(): boolean {
    if (this.hasKnown) return true;
    this.awaited = undefined;
    for (const connection of this.connections) if (connection.isAwaited) this.awaited = connection;
    return this.awaited !== undefined;
  }

  /** Whether that is known without a search. */
  get hasKnown(): boolean {
    return this.openPorts > 0 || this.awaited?.isAwaited === true;
  }

  stopListening(port: number | string): void {
    this.listeners.delete(port);
    this.shared.delete(port);
    this.unawaited.delete(port);
  }

  /** Says whether a port that is listened on keeps the program running. */
  awaitPort(port: number | string, isAwaited: boolean): void {
    if (isAwaited) this.unawaited.delete(port);
    else this.unawaited.add(port);
  }

  /** `own`: the port that the client asks for. Absent: it gets the next one. */
  connect(target: NodeIndex, named: number | string, own?: number): Connection {
    const isUnused = this.kernel.host.has(target) && !this.isTaken(named);
    const [node, port] = (isUnused ? forwardedFrom(this.kernel.out, named) : null) ?? [target, named];
    const peer = this.listenerAt(node, port, 'tcp');
    const { incarnation } = this.kernel;
    this.opened += 1;
    const id = `${incarnation}-${this.opened}`;
    const sender = own ?? FIRST_PORT + ((incarnation + this.opened) % (LAST_PORT - FIRST_PORT + 1));
    const connection = new Connection(this, { id, side: 'client', peer, port, sender });
    this.add(connection);
    connection.open();
    return connection;
  }

  /** Handles a segment. Returns whether the program may have been told of it: most acknowledgements concern the system alone. */
  take(from: NodeIndex, segment: Segment): boolean {
    this.kernel.tap?.received(segment);
    if (segment.kind === 'datagram') {
      const receiver = this.datagrams.get(segment.port);
      receiver?.(from, segment);
      return receiver !== undefined;
    }
    if (segment.kind === 'syn') {
      this.accept(from, segment);
      return false;
    }
    const { connection: id, to } = segment;
    const connection = this.endsOn(to).get(id);
    if (connection !== undefined) return connection.take(segment);
    if (segment.kind !== 'rst') this.refuse(from, id, to === 'client' ? 'server' : 'client');
    return false;
  }

  /** The step is over. */
  settle(): void {
    if (this.owing.length === 0) return;
    for (const connection of this.owing) connection.settle();
    this.owing.length = 0;
  }

  /** The program has ended: the system closes what it has left open. */
  closeAll(): void {
    this.listeners.clear();
    this.datagrams.clear();
    this.unawaited.clear();
    for (const connection of [...this.connections]) connection.leaveTo(this);
  }

  /** The run is over: nothing comes any more. */
  dispose(): void {
    for (const each of [this.connections, this.byId.client, this.byId.server, this.listeners]) each.clear();
    this.awaited = undefined;
  }

  /** Goes on with what the program has left that ran on this machine before. */
  inherit({ connections, past }: Ports): void {
    for (const connection of connections) {
      this.add(connection);
      connection.leaveTo(this);
    }
    for (const id of past) this.past.add(id);
  }

  private accept(from: NodeIndex, { connection: id, port, sender }: Segment & { kind: 'syn' }): void {
    if (this.past.has(id)) return;
    const listener = this.listeners.get(port);
    if (listener === undefined) {
      this.refuse(from, id, 'client');
      return;
    }
    // A repeated one means that the answer was lost.
    const opened = this.byId.server.get(id);
    if (opened !== undefined) opened.askedAgain();
    else if (this.overflows(port)) return;
    else {
      this.history.hasAccepted = true;
      const connection = new Connection(this, { id, side: 'server', peer: from, port, sender });
      this.add(connection);
      connection.use({ ...NOBODY, connected: () => listener(connection) });
      if (from !== this.kernel.self) connection.awaitHandshake();
    }
    this.send(from, { kind: 'syn-ack', connection: id, to: 'client' });
    // Within a machine, the system has them agree by itself, and a server hears of it first.
    if (from === this.kernel.self && opened === undefined) this.byId.server.get(id)?.agreed();
  }

  /**
   * Counts a connection request, and returns whether Linux would drop it. Requests that wait for a busy or paused program are all
   * handled at one instant, and the accept queue has room for one more than its backlog.
   */
  private overflows(port: number | string): boolean {
    if (this.queue.at !== this.now) this.queue = { at: this.now, lengths: new Map() };
    const length = this.queue.lengths.get(port) ?? 0;
    this.queue.lengths.set(port, length + 1);
    return length > (this.backlogs.get(port) ?? DEFAULT_BACKLOG);
  }

  private refuse(from: NodeIndex, id: string, to: 'client' | 'server'): void {
    this.send(from, { kind: 'rst', connection: id, to });
  }
}

/** Uses a connection until the client's end has answered, and it is handed over. */
const NOBODY: User = {
  connected() {},
  received: () => false,
  ended() {},
  drained() {},
  failed() {},
  hasRef: () => true,
};
