import type { Kernel } from '../../../runtime/kernel.ts';
import type { Description } from '../description.ts';
import { ERRNO } from '../errno.ts';
import { AF } from './address.ts';
import type { Address } from './address.ts';
import { ConnectionSocket, RECEIVE_BUFFER_BYTES, SOCK } from './socket.ts';
import type { Arrival, Directions } from './socket.ts';
import type { UnixNames } from './unix-names.ts';
import { UnixQueue } from './unix-queue.ts';

/** A Unix socket with connections. A Go program is alone on its machine, so both ends are its own. */
export class UnixSocket extends ConnectionSocket {
  private readonly names: UnixNames;
  /** The other end; null until `join`. It stays set when that end closes, so `unread` can still be read. */
  private other: UnixSocket | null = null;
  /** A listener's accept queue: connected ends that the program has yet to accept. */
  private readonly accepted: UnixSocket[] = [];
  /** The other end's `send` appends to it directly, up to `RECEIVE_BUFFER_BYTES`. */
  private readonly unread = new UnixQueue(this.socketType === SOCK.SEQPACKET);
  /** Set by this end's `shutdown`, and by the other end's `shutdown` or `close`. So is `isWriteShut`. */
  private isReadShut = false;
  private isWriteShut = false;

  constructor(kernel: Kernel, names: UnixNames, flags: number) {
    super(kernel, AF.UNIX, flags);
    this.names = names;
  }

  /** Connects two new sockets to each other. */
  static join(a: UnixSocket, b: UnixSocket): void {
    [a.other, a.peer, a.state] = [b, b.name, 'connected'];
    [b.other, b.peer, b.state] = [a, a.name, 'connected'];
  }

  bind({ port }: Address): number {
    return this.names.bind(this, String(port));
  }

  listen(): number {
    if (this.local === null || this.state === 'connected') return ERRNO.EINVAL;
    this.state = 'listening';
    return 0;
  }

  accept(): UnixSocket | number {
    return this.state === 'listening' ? (this.accepted.shift() ?? ERRNO.EAGAIN) : ERRNO.EINVAL;
  }

  connect({ port }: Address): number {
    const listener = this.names.find(String(port));
    if (listener !== undefined && listener.socketType !== this.socketType) return ERRNO.EPROTOTYPE;
    if (!(listener instanceof UnixSocket) || listener.state !== 'listening') return ERRNO.ECONNREFUSED;
    if (this.state !== 'new') return this.state === 'connected' ? ERRNO.EISCONN : ERRNO.EINVAL;
    const end = new UnixSocket(this.kernel, this.names, this.socketType);
    end.local = listener.local;
    UnixSocket.join(this, end);
    listener.accepted.push(end);
    listener.notify('read');
    return 0;
  }

  receive(into: Buffer, isPeek: boolean, arrival: Arrival): number {
    if (this.other === null) return ERRNO.EINVAL;
    if (this.unread.isEmpty) return this.takeError() || (this.isReadShut ? 0 : ERRNO.EAGAIN);
    const count = this.unread.read(into, isPeek, arrival);
    this.other.notify('write');
    return count;
  }

  send(bytes: Buffer, _to: Address | null, rights: readonly Description[] = []): number {
    if (this.other === null) return ERRNO.ENOTCONN;
    if (this.isWriteShut) return ERRNO.EPIPE;
    const isStream = this.socketType === SOCK.STREAM;
    if (isStream ? bytes.length === 0 : bytes.length > RECEIVE_BUFFER_BYTES)
      return isStream ? 0 : ERRNO.EMSGSIZE;
    const room = RECEIVE_BUFFER_BYTES - this.other.unread.length;
    if (room <= 0) return ERRNO.EAGAIN;
    const count = isStream ? Math.min(bytes.length, room) : bytes.length;
    this.other.unread.push(bytes.subarray(0, count), this.name, rights);
    this.other.notify('read');
    return count;
  }

  shutdown({ reading, writing }: Directions): number {
    this.shut(reading, writing);
    this.other?.shut(writing, reading);
    return 0;
  }

  protected close(): void {
    this.names.unbind(this);
    for (const waiting of this.accepted.splice(0)) waiting.disconnect(true);
    this.disconnect(!this.unread.isEmpty);
    this.unread.clear();
  }

  private disconnect(isReset: boolean): void {
    if (isReset && this.other !== null) this.other.error = ERRNO.ECONNRESET;
    this.other?.shut(true, true);
  }

  private shut(reading: boolean, writing: boolean): void {
    this.isReadShut ||= reading;
    this.isWriteShut ||= writing;
    this.notify('read', 'write');
  }
}
