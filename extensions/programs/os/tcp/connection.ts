import { inspect } from 'node:util';
import { ClientStream } from '../../../../platform/secrets/client-stream.ts';
import type { Micros, NodeIndex } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { ConnectionHost } from './connection-host.ts';
import { DelayedAck } from './delayed-ack.ts';
import { Handshake } from './handshake.ts';
import { maskedSegments } from './masked-segments.ts';
import { PendingRequests } from './pending-requests.ts';
import { Receiver } from './receiver.ts';
import type { Segment, Side } from './segment.ts';
import { Sender } from './sender.ts';
import type { SenderConnection } from './sender.ts';
import { KeepAlive } from './keep-alive.ts';
import type { KeepAliveSettings } from './keep-alive.ts';
import type { Bytes, ConnectionUser, FailureCode, Transport } from './transport.ts';

/** The endpoints of a connection, and which side this is. */
export interface ConnectionEnd {
  readonly id: string;
  readonly side: Side;
  readonly peer: NodeIndex;
  /** The server's port, or the path of its Unix domain socket. */
  readonly port: number | string;
  /** The port of the client. */
  readonly sender: number;
  /** The destination that a client's SYN names, unless that is the server's public address. */
  readonly address?: string;
}

/**
 * One end of a TCP connection over a network that loses, duplicates and reorders: written data arrives complete and
 * in order, or the connection fails. A dead peer is detected only by a timeout, or by its machine's RST after a
 * restart.
 */
export class Connection implements Transport, SenderConnection {
  readonly id: string;
  readonly side: Side;
  readonly peer: NodeIndex;
  readonly port: number | string;
  readonly sender: number;
  /** The ports of the owning program. After a restart, `orphan` replaces them with the next start's. */
  private link: ConnectionHost;
  private readonly handshake: Handshake;
  private readonly sending = new Sender(this);
  private readonly receiving = new Receiver();
  private readonly pendingRequests = new PendingRequests();
  private readonly stream = new ClientStream();
  private readonly delayedAck: DelayedAck | null;
  /** Null before `use`; `close` may clear it. Its callbacks may write or close while a segment is handled. */
  private user: ConnectionUser | null = null;
  /** `done`: both FINs are acknowledged. `link` keeps such a connection, but forgets a `broken` one. */
  private phase: 'opening' | 'open' | 'done' | 'broken' = 'opening';
  /** Whether the program has closed its end. */
  private isClosed = false;
  /** Whether `settle` must send an ACK. `takeAckNumber` clears it, and sets `lastAckNumber`. */
  private owesAcknowledgement = false;
  private lastAckNumber = 0;
  /** Whether the segment being handled has caused `drained`, for the result of `handleSegment`. */
  private hasDrained = false;
  private keepAliveSettings: KeepAliveSettings | null = null;
  /** Derived from `keepAliveSettings` by `keepAlive`; null until established, and on loopback without a user timeout. */
  private prober: KeepAlive | null = null;
  /**
   * The progress of an injected connection reset that truncates the output: `part` if some of the next write
   * is still sent, and `nothing` if all further writes are dropped. It is null if no such reset is pending.
   */
  private remaining: 'part' | 'nothing' | null = null;
  /** Whether this end has written since it last received data. */
  awaitsResponse = false;
  /** When this end was created, and when its program last wrote to it, on the machine's clock. */
  readonly openedAt: Micros;
  usedAt: Micros;
  /** When it has last received data, on the machine's clock. */
  receivedAt: Micros = -Infinity;

  constructor(link: ConnectionHost, end: ConnectionEnd) {
    this.link = link;
    this.id = end.id;
    this.side = end.side;
    this.peer = end.peer;
    this.port = end.port;
    this.sender = end.sender;
    this.openedAt = link.now;
    this.usedAt = link.now;
    this.handshake = new Handshake(link, end);
    const { ackDelay } = link;
    this.delayedAck = ackDelay === undefined || this.isLocal ? null : new DelayedAck(this, ackDelay);
  }

  /** Keeps this object out of logs: programs print sockets, which refer to it. */
  [inspect.custom](): string {
    return 'Connection {}';
  }

  get isLocal(): boolean {
    return this.link.isOwn(this.peer);
  }

  get needsWholeWrites(): boolean {
    return this.link.needsWholeWrites?.(this.peer) === true;
  }

  get queued(): number {
    return this.sending.queued;
  }

  get now(): Micros {
    return this.link.now;
  }

  use(user: ConnectionUser): void {
    this.user = user;
    this.receiving.reader = user;
  }

  /** Whether both ends have closed and all their data has arrived. */
  get isDone(): boolean {
    return this.phase === 'done';
  }

  /** Whether the connection keeps the program alive. */
  get keepsProgramAlive(): boolean {
    return this.user?.hasRef() === true && !this.isOver;
  }

  /** Starts the handshake at the client's end. The connection fails if the server never responds. */
  open(): void {
    this.handshake.sendSyn((code) => this.fail(code));
  }

  /** Waits at the server's end, which has sent its SYN-ACK. The connection breaks if the client never responds. */
  awaitHandshake(): void {
    this.handshake.retransmitSynAck(() => this.break());
  }

  /** Marks a loopback connection as established, without waiting for the handshake. */
  establishLoopback(): void {
    this.handshake.discardRtt();
    this.establish();
  }

  /** Discards the handshake's RTT sample after a retransmission (Karn's algorithm). */
  discardHandshakeRtt(): void {
    this.handshake.discardRtt();
  }

  /** Sends bytes. Returns whether there is room for more; otherwise `drained` is called later. */
  write(data: Bytes): boolean {
    // Promise callbacks that were pending at a program's exit still run.
    if (this.isClosed) return true;
    this.prober?.beforeWrite();
    this.awaitsResponse = true;
    this.usedAt = this.link.now;
    const hasRoom = this.sending.write(this.remaining === null ? data : this.truncateWrite(data));
    this.transmit();
    return hasRoom;
  }

  /** Prepares an injected reset: the end of the next write is lost, and so are all later writes. */
  truncate(): void {
    this.remaining ??= 'part';
  }

  private truncateWrite(data: Bytes): Bytes {
    const length = this.remaining === 'part' && data.length > 0 ? this.random(data.length - 1) : 0;
    this.remaining = 'nothing';
    return typeof data === 'string' ? data.slice(0, length) : data.subarray(0, length);
  }

  /** Half-closes: sends a FIN after the written data. */
  end(): void {
    this.sending.end();
    this.transmit();
  }

  /**
   * Sends the queued data. On loopback this is postponed to the end of the step, so that the other end
   * receives all of a step's writes together.
   */
  private transmit(): void {
    if (this.isLocal) this.link.settleLater(this);
    else if (this.phase === 'open') this.sending.transmit();
  }

  /** Pauses reading until {@link resume} is called. */
  hold(): void {
    this.receiving.pause();
  }

  /** Resumes reading, and sends a window update if needed. */
  resume(): void {
    if (this.receiving.resume()) this.scheduleAck();
  }

  /** Begins or ends a fault that keeps the received data from the program. */
  holdBack(isOn: boolean): void {
    if (!this.isOver && this.receiving.holdBack(isOn)) this.scheduleAck();
  }

  /** Closes the program's end, which reads no more. Written data still arrives. */
  close(): void {
    if (this.isOver || this.isClosed) return;
    this.isClosed = true;
    this.keepAlive(null);
    this.user = null;
    // The reader may belong to a program that has exited, whose code must not run in the next one.
    this.receiving.reader = null;
    if (this.phase === 'opening' && this.isLocal) this.establishLoopback();
    // As on Linux, closing with unread data aborts the connection instead of sending a FIN.
    if (this.phase === 'opening' || this.receiving.hasUnread) {
      this.reset();
      return;
    }
    this.end();
    this.finishIfOver();
  }

  /**
   * After the program has exited and lost its timers, closes the connection and finishes sending through `link`, as
   * the kernel does.
   */
  orphan(link: ConnectionHost): void {
    this.link = link;
    this.close();
    if (this.isOver) return;
    if (this.phase === 'open') this.sending.transmit();
    this.sending.restartTimer();
  }

  /** Aborts the connection with a RST. */
  reset(): void {
    if (this.isOver) return;
    this.link.send(this.peer, { kind: 'rst', connection: this.id, to: this.otherSide });
    this.break();
  }

  /** Resets the connection at both ends, as a firewall or load balancer does. */
  abort(code: FailureCode = 'ECONNRESET'): void {
    const { user } = this;
    this.reset();
    user?.failed(code);
  }

  /**
   * Whether the connection is waiting to retransmit after several losses. See {@link Sender.isBackingOff}.
   */
  get isBackingOff(): boolean {
    return this.sending.isBackingOff;
  }

  /** Whether its program still uses it, and its data or its handshake waits for a retransmission. */
  get awaitsRetransmission(): boolean {
    return !this.isClosed && (this.isOpen ? this.isBackingOff : this.handshake.isBackingOff);
  }

  /** Whether the connection is established and its program has not closed it. */
  get isOpen(): boolean {
    return this.phase === 'open' && !this.isClosed;
  }

  /** The idle time before a keep-alive probe. It is Infinity while probes are off or data is unacknowledged. */
  get keepAliveIdle(): Micros {
    return this.queued === 0 ? (this.keepAliveSettings?.idle ?? Infinity) : Infinity;
  }

  /** The timer of the next keep-alive check, or null if there is none. */
  get probeTimer(): Timer | null {
    return this.prober?.timer ?? null;
  }

  /** Whether the handshake or some data has not been acknowledged yet. */
  get isSending(): boolean {
    return !this.isClosed && !this.isOver && (!this.isOpen || this.queued > 0);
  }

  /** Whether the program has half-closed the connection. */
  get isEnding(): boolean {
    return this.sending.isEnding;
  }

  keepAlive(settings: KeepAliveSettings | null): void {
    this.keepAliveSettings = settings;
    this.prober?.stop();
    const isNeeded = settings !== null && (!this.isLocal || settings.userTimeout > 0);
    this.prober = isNeeded && this.isOpen ? new KeepAlive(this, settings) : null;
  }

  probe(): void {
    this.link.send(this.peer, { kind: 'keep-alive', connection: this.id, to: this.otherSide });
  }

  timedOut(): void {
    this.abort('ETIMEDOUT');
  }

  /** Handles a segment from the peer. Returns whether the user's callbacks may have run. */
  handleSegment(segment: Exclude<Segment, { kind: 'syn' | 'datagram' }>): boolean {
    if (this.isOver) {
      // The other end has missed the last acknowledgement.
      if (this.phase === 'done' && (segment.kind === 'data' || segment.kind === 'fin')) this.sendAck();
      return false;
    }
    if (segment.kind === 'rst') {
      this.fail(this.phase === 'opening' ? 'ECONNREFUSED' : 'ECONNRESET');
      return true;
    }
    this.prober?.onSegment();
    if (segment.kind === 'keep-alive') {
      this.scheduleAck();
      return false;
    }
    const wasOpen = this.phase === 'open';
    this.hasDrained = false;
    if (segment.kind === 'syn-ack') this.scheduleAck();
    if (this.phase === 'opening') this.establish();
    if (segment.kind === 'syn-ack') return true;
    if (this.sending.isNews(segment.received)) this.prober?.onProgress();
    this.sending.acknowledge(segment.received, segment.room);
    if (segment.kind !== 'ack') this.handleDataOrFin(segment);
    this.finishIfOver();
    return segment.kind !== 'ack' || !wasOpen || this.hasDrained;
  }

  /** At the end of the step: sends pending loopback data and any owed ACK. */
  settle(): void {
    if (this.isLocal && this.phase === 'open') this.sending.transmit();
    this.acknowledge();
  }

  /** Sends an ACK, unless data sent since has carried it. */
  private acknowledge(): void {
    if (this.owesAcknowledgement && !this.isOver) this.sendAck();
  }

  after(delay: Micros, callback: () => void): Timer {
    return this.link.after(delay, callback);
  }

  random(max: number): number {
    return this.link.random(max);
  }

  sendData(at: number, data: string, isPartOfFrame = false): void {
    const { id: connection, otherSide: to } = this;
    const { window } = this.receiving;
    const request = this.side === 'server' ? this.pendingRequests.matchResponse(data) : undefined;
    // No power loss can split a real frame, so only its last part acknowledges the request.
    const received = isPartOfFrame && this.delayedAck !== null ? this.lastAckNumber : this.takeAckNumber();
    this.delayedAck?.onDataSent();
    const segment: Segment =
      request === undefined
        ? { kind: 'data', connection, to, received, room: window, at, data }
        : { kind: 'data', connection, to, received, room: window, at, data, request };
    if (this.side === 'client' && this.stream.isMasked(at, data)) maskedSegments.add(segment);
    this.link.send(this.peer, segment);
  }

  sendFin(at: number): void {
    const { id: connection, otherSide: to } = this;
    const { window } = this.receiving;
    this.link.send(this.peer, {
      kind: 'fin',
      connection,
      to,
      received: this.takeAckNumber(),
      room: window,
      at,
    });
  }

  drained(): void {
    this.hasDrained = true;
    this.user?.drained();
  }

  onRetriesExhausted(): void {
    this.fail('ETIMEDOUT');
  }

  private get isOver(): boolean {
    return this.phase === 'done' || this.phase === 'broken';
  }

  sendAck(): void {
    const { id: connection, otherSide: to } = this;
    const { window } = this.receiving;
    this.link.send(this.peer, { kind: 'ack', connection, to, received: this.takeAckNumber(), room: window });
  }

  private establish(): void {
    this.phase = 'open';
    const { rtt } = this.handshake;
    if (rtt !== null) this.sending.measure(rtt);
    this.handshake.stop();
    if (this.keepAliveSettings !== null) this.keepAlive(this.keepAliveSettings);
    this.user?.connected();
    this.sending.transmit();
  }

  private handleDataOrFin(segment: Segment & { kind: 'data' | 'fin' }): void {
    const { receiving } = this;
    const before = receiving.nextSequence;
    const wasClosed = this.isClosed;
    // The reader may respond at once, so this is decided before it gets the data.
    const isAckDelayed =
      segment.kind === 'data' &&
      this.delayedAck?.onData(segment.data.length, receiving.isInOrder(segment.at)) === true;
    if (segment.kind === 'fin') receiving.acceptFin(segment.at);
    else {
      if (this.side === 'server' && segment.at >= before) this.pendingRequests.received(segment.data);
      if (segment.at + segment.data.length > before)
        [this.awaitsResponse, this.receivedAt] = [false, this.link.now];
      receiving.accept(segment.at, segment.data);
    }
    const isNew = receiving.nextSequence > before;
    if (wasClosed && isNew) {
      // Data that arrives after the program has closed its end gets a RST.
      this.reset();
      return;
    }
    if (!isAckDelayed) this.scheduleAck();
  }

  private get otherSide(): Side {
    return this.side === 'client' ? 'server' : 'client';
  }

  /** The acknowledgement number for an outgoing segment, which counts the FIN. Clears the owed ACK. */
  private takeAckNumber(): number {
    this.owesAcknowledgement = false;
    this.delayedAck?.clear();
    const { nextSequence, hasEnded } = this.receiving;
    this.lastAckNumber = hasEnded ? nextSequence + 1 : nextSequence;
    return this.lastAckNumber;
  }

  /** Schedules an ACK for the end of the step; data sent in the same step carries it instead. */
  private scheduleAck(): void {
    this.owesAcknowledgement = true;
    this.link.settleLater(this);
  }

  /** Completes the connection once the peer's FIN is received and this end's is acknowledged. */
  private finishIfOver(): void {
    if (this.phase !== 'open' || !this.receiving.hasEnded || !this.sending.isOver) return;
    this.acknowledge();
    this.phase = 'done';
    this.stop();
  }

  private fail(code: FailureCode): void {
    const { user } = this;
    this.break();
    user?.failed(code);
  }

  /** Ends the connection silently. `fail` also notifies the user, `reset` the peer, and `abort` both. */
  private break(): void {
    this.phase = 'broken';
    this.stop();
    this.link.forget(this);
  }

  private stop(): void {
    this.prober?.stop();
    this.delayedAck?.clear();
    this.sending.stop();
    this.handshake.stop();
  }
}
