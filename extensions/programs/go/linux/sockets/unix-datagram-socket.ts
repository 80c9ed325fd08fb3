import type { Kernel } from '../../../runtime/kernel.ts';
import type { Description } from '../description.ts';
import { ERRNO } from '../errno.ts';
import { AF } from './address.ts';
import type { Address } from './address.ts';
import { RECEIVE_BUFFER_BYTES, Socket } from './socket.ts';
import type { Arrival, Directions } from './socket.ts';
import type { UnixNames } from './unix-names.ts';
import { UnixQueue } from './unix-queue.ts';

/** A Unix socket of the type `SOCK_DGRAM`. Unlike UDP, it loses nothing: a sender waits for room. */
export class UnixDatagramSocket extends Socket {
  private readonly names: UnixNames;
  private readonly unread = new UnixQueue(true);
  /** The socket that this one is connected to, or null. */
  private other: UnixDatagramSocket | null = null;
  /** The sockets that wait for room in `unread`. */
  private readonly senders = new Set<UnixDatagramSocket>();
  private isClosed = false;
  private isReadShut = false;
  private isWriteShut = false;

  constructor(kernel: Kernel, names: UnixNames, flags: number) {
    super(kernel, AF.UNIX, flags);
    this.names = names;
  }

  /** Connects two new sockets to each other. */
  static join(a: UnixDatagramSocket, b: UnixDatagramSocket): void {
    [a.other, a.peer] = [b, b.name];
    [b.other, b.peer] = [a, a.name];
  }

  bind({ port }: Address): number {
    return this.names.bind(this, String(port));
  }

  connect(address: Address): number {
    const other = this.receiverAt(address);
    if (typeof other === 'number') return other;
    [this.other, this.peer] = [other, other.name];
    return 0;
  }

  receive(into: Buffer, isPeek: boolean, arrival: Arrival): number {
    if (this.unread.isEmpty) return this.isReadShut ? 0 : ERRNO.EAGAIN;
    const count = this.unread.read(into, isPeek, arrival);
    this.wakeSenders();
    return count;
  }

  send(bytes: Buffer, to: Address | null, rights: readonly Description[] = []): number {
    const receiver = to === null ? (this.other ?? ERRNO.ENOTCONN) : this.receiverAt(to);
    if (bytes.length > this.options.SO_SNDBUF) return ERRNO.EMSGSIZE;
    if (typeof receiver === 'number') return receiver;
    if (receiver.isClosed) return ERRNO.ECONNREFUSED;
    if (this.isWriteShut || receiver.isReadShut) return ERRNO.EPIPE;
    if (receiver.unread.length >= RECEIVE_BUFFER_BYTES) {
      receiver.senders.add(this);
      return ERRNO.EAGAIN;
    }
    receiver.unread.push(bytes, this.name, rights);
    receiver.notify('read');
    return bytes.length;
  }

  shutdown({ reading, writing }: Directions): number {
    this.isReadShut ||= reading;
    this.isWriteShut ||= writing;
    this.notify('read', 'write');
    return 0;
  }

  protected close(): void {
    this.isClosed = true;
    this.names.unbind(this);
    this.unread.clear();
    this.wakeSenders();
  }

  private receiverAt({ port }: Address): UnixDatagramSocket | number {
    const found = this.names.find(String(port));
    if (!(found instanceof UnixDatagramSocket))
      return found === undefined ? ERRNO.ECONNREFUSED : ERRNO.EPROTOTYPE;
    return found.other === null || found.other === this ? found : ERRNO.EPERM;
  }

  private wakeSenders(): void {
    const senders = [...this.senders];
    this.senders.clear();
    for (const sender of senders) sender.notify('write');
  }
}
