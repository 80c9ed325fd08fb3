import { MILLISECOND, SECOND } from '../../../../../sim/index.ts';
import type { Connection } from '../../../os/tcp/connection.ts';
import type { ConnectionUser, FailureCode } from '../../../os/tcp/transport.ts';
import { systemFailure } from '../../../os/tcp/failures.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { ByteQueue } from '../byte-queue.ts';
import type { Readiness } from '../description.ts';
import { ERRNO } from '../errno.ts';
import type { Address, Family } from './address.ts';
import type { BoundPorts, Ends } from './bound-ports.ts';
import { ConnectionSocket, RECEIVE_BUFFER_BYTES } from './socket.ts';
import type { Directions } from './socket.ts';
import { ANY_ADDRESS, PUBLIC } from '../../../os/tcp/bindings.ts';

/** The most that one call writes, so that a large write waits while the peer does not read. */
const MAX_WRITE_BYTES = 65_536;
/** An idle time after which no run sends a keep-alive probe. */
const NEVER = 1e13;

/**
 * A socket on the simulated machine's TCP.
 *
 * Go's system calls use the methods from `bind` to `applyOptions`, except for `enqueue`, which `BoundPorts`
 * calls. The connection calls those from `connected` to `hasRef`. They update the state before `notify`,
 * because Go may run, and make further calls, before that returns.
 */
export class TcpSocket extends ConnectionSocket implements ConnectionUser {
  private readonly ports: BoundPorts;
  /** Null for a new or listening socket, and again after a failure or `close`. */
  private connection: Connection | null = null;
  /** A listener's accept queue: the connections that the program has yet to accept. */
  private readonly accepted: TcpSocket[] = [];
  /** Received data. At `RECEIVE_BUFFER_BYTES` the connection stops delivering, until `receive` resumes it. */
  private readonly unread = new ByteQueue();
  private hasPeerEnded = false;
  private isReadShut = false;
  private isWriteShut = false;
  /** False from a write that fills the connection's send buffer until `drained`. */
  private hasRoom = true;

  constructor(kernel: Kernel, ports: BoundPorts, family: Family, flags: number) {
    super(kernel, family, flags);
    this.ports = ports;
  }

  bind({ host, port }: Address): number {
    if (this.local !== null) return ERRNO.EINVAL;
    if (!this.isOwnHost(host)) return ERRNO.EADDRNOTAVAIL;
    const address = { host, port: port === 0 ? this.ports.freePort() : port };
    if (this.ports.isInUse(this, address)) return ERRNO.EADDRINUSE;
    this.local = address;
    return 0;
  }

  listen(backlog: number): number {
    if (this.state === 'listening') return 0;
    if (this.state !== 'new') return ERRNO.EINVAL;
    if (this.local === null) this.bind(this.name);
    if (this.ports.isInUse(this, this.name)) return ERRNO.EADDRINUSE;
    this.state = 'listening';
    this.ports.listen(this, this.name.port, backlog);
    return 0;
  }

  /** Puts a new connection into the accept queue. It inherits the options. */
  enqueue(connection: Connection, ends: Ends): void {
    const socket = new TcpSocket(this.kernel, this.ports, this.family, this.socketType);
    socket.options = { ...this.options };
    socket.local = { host: ends.local, port: connection.port };
    socket.peer = { host: ends.peer, port: connection.sender };
    socket.state = 'connected';
    socket.attach(connection);
    this.accepted.push(socket);
    this.notify('read');
  }

  accept(): TcpSocket | number {
    return this.state === 'listening' ? (this.accepted.shift() ?? ERRNO.EAGAIN) : ERRNO.EINVAL;
  }

  connect({ host, port }: Address): number {
    if (this.state === 'connecting') return ERRNO.EALREADY;
    if (this.state !== 'new') return this.takeError() || ERRNO.EISCONN;
    const route = this.routeTo(host);
    if (route === null) return ERRNO.ENETUNREACH;
    const isOwn = route.node === this.kernel.self;
    if (isOwn && this.ports.refuses({ host: route.to, port })) return ERRNO.ECONNREFUSED;
    const own = this.local === null ? undefined : Number(this.local.port);
    const connection = this.kernel.ports.connect(route.node, port, isOwn ? ANY_ADDRESS : PUBLIC, own);
    if (isOwn && connection.isLocal)
      this.ports.rememberOwn(connection, { local: route.to, peer: route.from });
    this.local = { host: route.from, port: connection.sender };
    this.peer = { host: route.to, port };
    this.attach(connection);
    this.state = 'connecting';
    return ERRNO.EINPROGRESS;
  }

  receive(into: Buffer, isPeek: boolean): number {
    if (this.state === 'new' || this.state === 'listening') return ERRNO.ENOTCONN;
    if (this.unread.length > 0) {
      const count = isPeek ? this.unread.peek(into) : this.unread.take(into);
      if (this.unread.length < RECEIVE_BUFFER_BYTES) this.connection?.resume();
      return count;
    }
    if (this.hasPeerEnded) return 0;
    return this.takeError() || (this.state === 'closed' || this.isReadShut ? 0 : ERRNO.EAGAIN);
  }

  send(bytes: Buffer): number {
    if (this.state === 'connecting') return ERRNO.EAGAIN;
    if (this.connection === null || this.isWriteShut) return this.takeError() || ERRNO.EPIPE;
    if (bytes.length === 0) return 0;
    if (!this.hasRoom) return ERRNO.EAGAIN;
    const count = Math.min(bytes.length, MAX_WRITE_BYTES);
    this.hasRoom = this.connection.write(bytes.toString('latin1', 0, count));
    return count;
  }

  shutdown({ reading, writing }: Directions): number {
    if (this.connection === null || this.connection.isDone) return ERRNO.ENOTCONN;
    if (writing && !this.isWriteShut) this.connection.end();
    this.isReadShut ||= reading;
    this.isWriteShut ||= writing;
    this.notify('read', 'write');
    return 0;
  }

  /** Go watches a socket only after `connect`, which may have ended by then. As in epoll, that event is not lost. */
  override watch(descriptor: number, listener: (readiness: Readiness) => void): void {
    super.watch(descriptor, listener);
    if (this.hasEndedConnect) listener('write');
  }

  override applyOptions(): void {
    const { SO_KEEPALIVE, TCP_KEEPIDLE, TCP_KEEPINTVL, TCP_KEEPCNT, TCP_USER_TIMEOUT } = this.options;
    const settings = {
      idle: SO_KEEPALIVE === 0 ? NEVER : TCP_KEEPIDLE * SECOND,
      interval: TCP_KEEPINTVL * SECOND,
      count: TCP_KEEPCNT,
      userTimeout: TCP_USER_TIMEOUT * MILLISECOND,
    };
    this.connection?.keepAlive(SO_KEEPALIVE === 0 && TCP_USER_TIMEOUT === 0 ? null : settings);
  }

  connected(): void {
    this.state = 'connected';
    this.notify('write');
  }

  received(data: Buffer): boolean {
    this.unread.push(data);
    this.notify('read');
    return this.unread.length < RECEIVE_BUFFER_BYTES;
  }

  ended(): void {
    this.hasPeerEnded = true;
    this.notify('read');
  }

  drained(): void {
    this.hasRoom = true;
    this.notify('write');
  }

  failed(code: FailureCode): void {
    // This records a failed attempt in the trace, with a hint.
    if (this.state === 'connecting') systemFailure(code, true, this.peer?.host, Number(this.peer?.port));
    // After the peer's FIN, Linux reports a reset as a broken pipe.
    this.error = code === 'ECONNRESET' && this.hasPeerEnded ? ERRNO.EPIPE : ERRNO[code];
    this.state = 'closed';
    this.connection = null;
    this.peer = null;
    this.notify('read', 'write');
  }

  hasRef(): boolean {
    return true;
  }

  protected close(): void {
    if (this.state === 'listening') this.ports.stopListening(this, this.name.port);
    for (const waiting of this.accepted.splice(0)) waiting.connection?.reset();
    // On loopback, what has been written would leave only at the end of the step, after a reset.
    if (this.connection?.isLocal === true) this.connection.settle();
    // Data that the program has not read aborts the connection, as RFC 2525, section 2.17, asks.
    if (this.unread.length > 0 || this.linger === 0) this.connection?.reset();
    else this.connection?.close();
    this.connection = null;
  }

  private get hasEndedConnect(): boolean {
    return this.state === 'closed' || (this.state === 'connected' && this.connection?.side === 'client');
  }

  private attach(connection: Connection): void {
    this.connection = connection;
    connection.use(this);
    this.applyOptions();
  }
}
