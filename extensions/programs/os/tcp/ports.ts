import { SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeIndex } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { recordReceipt, recordSender } from '../../runtime/labels/sending-lines.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { Blackholes } from './blackhole.ts';
import { Connection } from './connection.ts';
import { PLACEHOLDER_USER } from './transport.ts';
import type { ConnectionHost, WholeWrites } from './connection-host.ts';
import { forwardedFrom } from './local-ports.ts';
import type { Datagram, Segment, Side } from './segment.ts';
import { ANY_ADDRESS, Bindings, EVERYWHERE, PUBLIC } from './bindings.ts';
import type { Bound, Protocol, Receiver } from './bindings.ts';
import { DEFAULT_BACKLOG, overflows } from './listener.ts';
import type { Listener } from './listener.ts';

/** Latency of the loopback interface. */
const LOOPBACK_MICROS = 20;
/**
 * How long Linux keeps sending to a neighbour that has gone quiet before it asks for its address again: on average,
 * `base_reachable_time` plus `delay_first_probe_time` of arp(7).
 */
const ARP_CACHE_MICROS = 35 * SECOND;

const MIN_EPHEMERAL_PORT = 32_768;
const MAX_EPHEMERAL_PORT = 60_999;

/** The network ports and TCP connections of one program. */
export class Ports implements ConnectionHost {
  private readonly kernel: Kernel;
  private readonly listeners = new Bindings<Listener>();
  /**
   * The same connections as in `byId`. Only broken ones are removed: one that has closed normally stays, so
   * that it can repeat its last acknowledgement.
   */
  private readonly connections = new Set<Connection>();
  /** The connections by side and id. An id includes the client's incarnation, and so is unique. */
  private readonly byId = { client: new Map<string, Connection>(), server: new Map<string, Connection>() };
  /** Ids of broken server-side connections: a delayed SYN must not reopen them. */
  private readonly brokenIds = new Set<string>();
  /** The connections that have something to send at the end of the step. */
  private readonly unsettled: Connection[] = [];
  /**
   * This program's rank among those that share a port: the lowest gets the next connection, and becomes the highest.
   */
  private turn = 0;
  /**
   * The connection that was last found to keep the program alive. It is checked first, because searching all
   * connections is slow.
   */
  private cachedKeepAlive: Connection | undefined;
  private readonly datagrams = new Bindings<Receiver>();
  /** The number of `connect` calls so far, from which a connection's id and ephemeral port are derived. */
  private opened = 0;
  /** Whether a new connection waits in a queue, until the program takes it and calls {@link markAccepted}. */
  queuesConnections = false;
  /** Whether the program has ever listened, accepted a connection, and connected to another machine. */
  private readonly history = { hasListened: false, hasAccepted: false, hasLeftMachine: false };
  /** The nodes to which the program has tried to connect. */
  private readonly called = new Set<NodeIndex>();
  /** The programs of a node share it. */
  blackholes = new Blackholes();
  /**
   * The `Ports` of the main program and all its children, even exited ones. They all share this one array.
   */
  private family: Ports[] = [this];

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  get now(): Micros {
    return this.kernel.now;
  }

  get ackDelay(): Micros | undefined {
    return this.kernel.out.profile?.ackDelay;
  }

  after(delay: Micros, callback: () => void): Timer {
    return this.kernel.after(delay, callback);
  }

  isOwn(node: NodeIndex): boolean {
    return node === this.kernel.self;
  }

  isUnresolved(node: NodeIndex): boolean {
    const isCached = this.now - (this.kernel.host.lastHeardAt[node] ?? -Infinity) < ARP_CACHE_MICROS;
    return !isCached && this.kernel.out.peer?.(node).isPoweredOff === true;
  }

  /**
   * Whether any of the node's programs has listened, accepted a connection or connected since the node's main
   * program started.
   */
  get activity(): {
    readonly hasListened: boolean;
    readonly hasAccepted: boolean;
    readonly hasConnected: boolean;
    readonly hasLeftMachine: boolean;
  } {
    const { family } = this;
    return {
      hasListened: family.some(({ history }) => history.hasListened),
      hasAccepted: family.some(({ history }) => history.hasAccepted),
      hasConnected: family.some(({ opened }) => opened > 0),
      hasLeftMachine: family.some(({ history }) => history.hasLeftMachine),
    };
  }

  /** The other nodes to which any program of the node has tried to connect. */
  get dependencies(): readonly NodeIndex[] {
    return this.family.flatMap(({ called }) => [...called]).filter((peer) => peer !== this.kernel.self);
  }

  /** The established connections of all programs of the node. */
  get established(): readonly Connection[] {
    return this.family.flatMap(({ connections }) => [...connections].filter(({ isOpen }) => isOpen));
  }

  /** Whether an established connection of the node waits for a retransmission, which can take two minutes after a long outage. */
  get isBackingOff(): boolean {
    return this.established.some(({ isBackingOff }) => isBackingOff);
  }

  /** Whether a connection of the program is being opened, or has unacknowledged data. */
  get isSending(): boolean {
    return [...this.connections].some(({ isSending }) => isSending);
  }

  /** The nodes to which a connection only waits for its next retransmission. None can revive a silent connection. */
  get peersInBackoff(): readonly NodeIndex[] {
    const { silentConnections } = this.kernel.host;
    const peers: NodeIndex[] = [];
    for (const { connections } of this.family)
      for (const { id, peer, awaitsRetransmission } of connections)
        if (awaitsRetransmission && !silentConnections.has(id)) peers.push(peer);
    return peers;
  }

  /** Resets one of the program's connections to other machines, if it has any. */
  resetOne(): void {
    const open = [...this.connections].filter(({ isOpen, isLocal }) => isOpen && !isLocal);
    if (open.length > 0) this.kernel.random.pick(open).abort();
  }

  /** Sets the `backlog` of a port; 0 is the default. */
  setBacklog(port: number | string, backlog: number, host = EVERYWHERE.host): void {
    const listener = this.listeners.at(port, host);
    if (listener !== undefined) listener.backlog = backlog > 0 ? backlog : DEFAULT_BACKLOG;
  }

  random(upperBound: number): number {
    return this.kernel.random.int(0, upperBound);
  }

  send(node: NodeIndex, segment: Segment): void {
    const { kernel, family } = this;
    if (this.blackholes.drops(segment, node, kernel)) return;
    kernel.tap?.sent(segment);
    recordSender(segment);
    const isDirect = segment.kind !== 'datagram' || segment.group !== undefined;
    const to = isDirect ? node : this.listenerAt(node, segment.port, 'udp', segment.address);
    if (to !== kernel.self) {
      kernel.send(to, segment);
      return;
    }
    const target = family.length === 1 ? this : (this.receiverOf(segment) ?? this);
    target.kernel.after(LOOPBACK_MICROS, () => target.handleSegment(to, segment));
  }

  /**
   * Registers this instance with the `Ports` of the node's other programs, so that they share the node's port
   * space.
   */
  join(others: Ports): void {
    this.family = others.family;
    this.blackholes = others.blackholes;
    this.family.push(this);
  }

  /**
   * The program that a segment is for. For a new SYN to a shared port, each call advances the round-robin.
   */
  receiverOf(segment: Segment): Ports | undefined {
    const found = this.family.filter((each) => each.expects(segment));
    if (segment.kind !== 'syn' || found.length < 2) return found[0];
    const existing = found.find(({ byId }) => byId.server.has(segment.connection));
    if (existing !== undefined) return existing;
    const next = found.reduce((first, each) => (each.turn < first.turn ? each : first));
    next.turn = 1 + Math.max(...found.map(({ turn }) => turn));
    return next;
  }

  private expects(segment: Segment): boolean {
    if (segment.kind === 'datagram') return this.receiverFor(segment) !== undefined;
    return segment.kind === 'syn'
      ? this.listeners.serving(segment.port, segment.address ?? PUBLIC) !== undefined
      : this.endsOn(segment.to).has(segment.connection);
  }

  private receiverFor({ port, address = PUBLIC, group }: Datagram): Receiver | undefined {
    return this.datagrams.serving(port, group === undefined ? address : ANY_ADDRESS);
  }

  needsWholeWrites(node: NodeIndex): boolean {
    return (this.kernel.out.peer?.(node).process as WholeWrites | undefined)?.needsWholeWrites === true;
  }

  settleLater(connection: Connection): void {
    if (!this.unsettled.includes(connection)) this.unsettled.push(connection);
  }

  forget(connection: Connection): void {
    this.connections.delete(connection);
    this.endsOn(connection.side).delete(connection.id);
    if (connection.side === 'server') this.brokenIds.add(connection.id);
  }

  /** The program's connections on one side, by id. */
  endsOn(side: Side): Map<string, Connection> {
    return side === 'client' ? this.byId.client : this.byId.server;
  }

  private add(connection: Connection): void {
    this.connections.add(connection);
    this.endsOn(connection.side).set(connection.id, connection);
  }

  /**
   * Listens on a port: 0 picks a free one, and a string is the path of a Unix domain socket. Returns the
   * port, or null if the address is in use. Only the programs of one node can share an address, and they get its
   * connections in turn.
   */
  listen(
    port: number | string,
    accept: (connection: Connection) => void,
    binding = EVERYWHERE,
  ): number | string | null {
    const bound = { ...binding, port: port === 0 ? this.freePort('tcp') : port };
    const mayShare = (holder: Bound): boolean =>
      bound.isShared === true &&
      holder.isShared === true &&
      this.family.some((each) => each !== this && each.listeners.at(holder.port, holder.host) === holder);
    if (!this.holdersOf(bound, 'tcp').every(mayShare)) return null;
    this.listeners.add({ ...bound, accept, backlog: DEFAULT_BACKLOG, isReferenced: true });
    this.history.hasListened = true;
    this.kernel.host.servers.add(this.kernel.self);
    return bound.port;
  }

  /** The TCP port on which the program has been listening longest, or null if there is none. */
  get first(): number | null {
    for (const { port } of this.listeners.all) if (typeof port === 'number') return port;
    return null;
  }

  /** Binds a UDP port; 0 picks a free one. Returns the port; null if the address is in use. */
  listenForDatagrams(port: number, receive: Receiver['receive'], binding = EVERYWHERE): number | null {
    const bound = { ...binding, port: port === 0 ? this.freePort('udp') : port };
    if (this.holdersOf(bound, 'udp').length > 0) return null;
    this.datagrams.add({ ...bound, receive });
    return bound.port;
  }

  stopDatagrams(port: number, host = EVERYWHERE.host): void {
    this.datagrams.remove(port, host);
  }

  /** Draws an ephemeral port that no socket of the machine has. */
  freePort(protocol: Protocol): number {
    for (;;) {
      const port = this.kernel.random.int(MIN_EPHEMERAL_PORT, MAX_EPHEMERAL_PORT);
      if (!this.isTaken(port, protocol)) return port;
    }
  }

  /** The sockets of the machine that serve an address which a new one would serve too. */
  holdersOf(wanted: Bound, protocol: Protocol): readonly Bound[] {
    const { host, self } = this.kernel;
    const neighbours = [...host.programs].filter(([node]) => node !== self);
    return [this, ...neighbours.map(([, { kernel }]) => kernel.ports)]
      .flatMap(({ family }) => family)
      .flatMap((each): readonly Bound[] => each.socketsOf(protocol).overlapping(wanted));
  }

  /** Returns whether any program on this machine listens on a port. */
  isTaken(port: number | string, protocol: Protocol = 'tcp'): boolean {
    return (
      this.listensOn(port, protocol) || this.kernel.host.listenerOn(port, protocol, ANY_ADDRESS) !== undefined
    );
  }

  /** Returns whether a program of this node listens on a port, and serves an address there. */
  listensOn(port: number | string, protocol: Protocol, address = ANY_ADDRESS): boolean {
    return this.family.some((each) => each.socketsOf(protocol).serving(port, address) !== undefined);
  }

  private socketsOf(protocol: Protocol): Bindings<Listener> | Bindings<Receiver> {
    return protocol === 'tcp' ? this.listeners : this.datagrams;
  }

  /**
   * Returns the node that receives traffic for an address on `node`'s machine: `node` itself, unless another node
   * on the same machine listens there.
   */
  private listenerAt(
    node: NodeIndex,
    port: number | string,
    protocol: Protocol,
    address = PUBLIC,
  ): NodeIndex {
    return this.kernel.host.all.get(node)?.listenerOn(port, protocol, address) ?? node;
  }

  /** Number of listening ports that keep the program alive. */
  get openPorts(): number {
    return this.listeners.all.reduce((count, { isReferenced }) => count + Number(isReferenced), 0);
  }

  /** Number of connections that keep the program alive. */
  get openConnections(): number {
    return [...this.connections].filter(({ keepsProgramAlive: isReferenced }) => isReferenced).length;
  }

  /** Whether a listening port or a connection keeps the program alive. */
  get keepsProgramAlive(): boolean {
    if (this.hasCachedKeepAlive) return true;
    this.cachedKeepAlive = undefined;
    for (const connection of this.connections)
      if (connection.keepsProgramAlive) this.cachedKeepAlive = connection;
    return this.cachedKeepAlive !== undefined;
  }

  /**
   * Returns whether a listening port, or the connection that last kept the program alive, still does so. It
   * does not search the other connections, so false is inconclusive.
   */
  get hasCachedKeepAlive(): boolean {
    return this.openPorts > 0 || this.cachedKeepAlive?.keepsProgramAlive === true;
  }

  stopListening(port: number | string, host = EVERYWHERE.host): void {
    this.listeners.remove(port, host);
  }

  /** Sets whether a listening port keeps the program alive. */
  setPortRef(port: number | string, isReferenced: boolean, host = EVERYWHERE.host): void {
    const listener = this.listeners.at(port, host);
    if (listener !== undefined) listener.isReferenced = isReferenced;
  }

  /**
   * Opens a connection to an address on a node's machine, which `destinationOf` gives. `own` is the client's local port; by
   * default it is the next ephemeral one.
   */
  connect(target: NodeIndex, named: number | string, destination = ANY_ADDRESS, own?: number): Connection {
    const isUnused = this.kernel.host.has(target) && !this.isTaken(named);
    const forwarded = isUnused ? forwardedFrom(this.kernel.out, named) : null;
    const [node, port] = forwarded ?? [target, named];
    const address = forwarded === null ? destination : PUBLIC;
    const peer = this.listenerAt(node, port, 'tcp', address);
    const { incarnation } = this.kernel;
    this.opened += 1;
    this.called.add(peer);
    this.history.hasLeftMachine ||= !this.kernel.host.has(peer);
    const id = `${incarnation}-${this.opened}`;
    const sender =
      own ??
      MIN_EPHEMERAL_PORT + ((incarnation + this.opened) % (MAX_EPHEMERAL_PORT - MIN_EPHEMERAL_PORT + 1));
    const connection = new Connection(this, {
      id,
      side: 'client',
      peer,
      port,
      sender,
      ...(address !== PUBLIC && { address }),
    });
    this.add(connection);
    connection.open();
    return connection;
  }

  /** Handles a segment. Returns whether the program's code may have run: most ACKs concern only the kernel. */
  handleSegment(from: NodeIndex, segment: Segment): boolean {
    this.kernel.tap?.received(segment);
    recordReceipt(segment);
    this.kernel.host.lastHeardAt[from] = this.now;
    if (segment.kind === 'datagram') {
      const receiver = this.receiverFor(segment);
      receiver?.receive(from, segment);
      return receiver !== undefined;
    }
    if (segment.kind === 'syn') {
      this.accept(from, segment);
      return false;
    }
    const { connection: id, to } = segment;
    const connection = this.endsOn(to).get(id);
    if (connection !== undefined) return connection.handleSegment(segment);
    if (segment.kind !== 'rst') this.sendReset(from, id, to === 'client' ? 'server' : 'client');
    return false;
  }

  /** Ends the step: the connections send what is pending. */
  settle(): void {
    if (this.unsettled.length === 0) return;
    for (const connection of this.unsettled) connection.settle();
    this.unsettled.length = 0;
  }

  /**
   * Closes an exited program's ports and connections. These set new timers, so the old ones must go first.
   */
  closeAll(): void {
    this.listeners.all = [];
    this.datagrams.all = [];
    for (const connection of [...this.connections]) connection.orphan(this);
  }

  /** Releases everything after the run. */
  dispose(): void {
    for (const each of [this.connections, this.byId.client, this.byId.server]) each.clear();
    this.listeners.all = [];
    this.cachedKeepAlive = undefined;
  }

  /** Records that the program has got a connection from a listener. */
  markAccepted(): void {
    this.history.hasAccepted = true;
  }

  /** Takes over the closing connections of the previous start of the program. */
  inherit({ connections, brokenIds }: Ports): void {
    for (const connection of connections) {
      this.add(connection);
      connection.orphan(this);
    }
    for (const id of brokenIds) this.brokenIds.add(id);
  }

  private accept(from: NodeIndex, syn: Segment & { kind: 'syn' }): void {
    const { connection: id, port, sender, address = PUBLIC } = syn;
    if (this.brokenIds.has(id)) return;
    const listener = this.listeners.serving(port, address);
    if (listener === undefined) {
      this.sendReset(from, id, 'client');
      return;
    }
    // A duplicate SYN means that the SYN-ACK was lost.
    const opened = this.byId.server.get(id);
    if (opened !== undefined) opened.discardHandshakeRtt();
    else if (overflows(listener, this.now)) return;
    else {
      if (!this.queuesConnections) this.markAccepted();
      const connection = new Connection(this, { id, side: 'server', peer: from, port, sender });
      this.add(connection);
      connection.use({ ...PLACEHOLDER_USER, connected: () => listener.accept(connection) });
      if (from !== this.kernel.self) connection.awaitHandshake();
    }
    this.send(from, { kind: 'syn-ack', connection: id, to: 'client' });
    // On loopback the kernel completes the handshake at once, and the server is notified first.
    if (from === this.kernel.self && opened === undefined) this.byId.server.get(id)?.establishLoopback();
  }

  private sendReset(from: NodeIndex, id: string, to: 'client' | 'server'): void {
    this.send(from, { kind: 'rst', connection: id, to });
  }
}
