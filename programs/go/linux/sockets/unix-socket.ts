import { constants } from 'node:fs';
import type { Inode } from '../../../os/disk/volume.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import { ByteQueue } from '../byte-queue.ts';
import { ERRNO, errnoOf } from '../errno.ts';
import { AF } from './address.ts';
import type { Address } from './address.ts';
import { ConnectionSocket, RECEIVE_BUFFER_BYTES } from './socket.ts';
import type { Directions } from './socket.ts';

const { O_CREAT, O_EXCL, O_WRONLY, S_IFSOCK } = constants;

/** The bound Unix sockets of a process, by their file or their abstract name. */
export type UnixNames = Map<Inode | string, UnixSocket>;

/** A Unix stream socket. A Go program is alone on its machine, so both ends are its own. */
export class UnixSocket extends ConnectionSocket {
  private readonly running: RunningProgram;
  private readonly names: UnixNames;
  /** This socket's entry in `names`. Only `bind` sets it, so closing an accepted socket frees no name. */
  private key: Inode | string | null = null;
  /** The other end; null until `join`. It stays set when that end closes, so `unread` can still be read. */
  private other: UnixSocket | null = null;
  /** A listener's accept queue: connected ends that the program has yet to accept. */
  private readonly accepted: UnixSocket[] = [];
  /** The other end's `send` appends to it directly, up to `RECEIVE_BUFFER_BYTES`. */
  private readonly unread = new ByteQueue();
  /** Set by this end's `shutdown`, and by the other end's `shutdown` or `close`. So is `isWriteShut`. */
  private isReadShut = false;
  private isWriteShut = false;

  constructor(running: RunningProgram, names: UnixNames, flags: number) {
    super(running.kernel, AF.UNIX, flags);
    this.running = running;
    this.names = names;
  }

  /** Connects two new sockets to each other. */
  static join(a: UnixSocket, b: UnixSocket): void {
    [a.other, a.peer, a.state] = [b, b.name, 'connected'];
    [b.other, b.peer, b.state] = [a, a.name, 'connected'];
  }

  bind(address: Address): number {
    if (this.local !== null) return ERRNO.EINVAL;
    const { files } = this.running;
    const path = String(address.port);
    if (this.names.has(path)) return ERRNO.EADDRINUSE;
    try {
      if (!isAbstract(path))
        files.close(files.openFile(path, O_CREAT | O_EXCL | O_WRONLY, S_IFSOCK | (0o777 & ~files.umask)));
    } catch (error) {
      return errnoOf(error) === ERRNO.EEXIST ? ERRNO.EADDRINUSE : errnoOf(error);
    }
    this.key = this.keyOf(path);
    this.names.set(this.key, this);
    this.local = address;
    return 0;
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
    const listener = this.names.get(this.keyOf(String(port)));
    if (listener?.state !== 'listening') return ERRNO.ECONNREFUSED;
    if (this.state !== 'new') return this.state === 'connected' ? ERRNO.EISCONN : ERRNO.EINVAL;
    const end = new UnixSocket(this.running, this.names, 0);
    end.local = listener.local;
    UnixSocket.join(this, end);
    listener.accepted.push(end);
    listener.notify('read');
    return 0;
  }

  receive(into: Buffer, isPeek: boolean): number {
    if (this.other === null) return ERRNO.EINVAL;
    if (this.unread.length === 0) return this.takeError() || (this.isReadShut ? 0 : ERRNO.EAGAIN);
    const count = isPeek ? this.unread.peek(into) : this.unread.take(into);
    this.other.notify('write');
    return count;
  }

  send(bytes: Buffer): number {
    if (this.other === null) return ERRNO.ENOTCONN;
    if (this.isWriteShut) return ERRNO.EPIPE;
    if (bytes.length === 0) return 0;
    const count = Math.min(bytes.length, RECEIVE_BUFFER_BYTES - this.other.unread.length);
    if (count === 0) return ERRNO.EAGAIN;
    this.other.unread.push(Buffer.from(bytes.subarray(0, count)));
    this.other.notify('read');
    return count;
  }

  shutdown({ reading, writing }: Directions): number {
    this.shut(reading, writing);
    this.other?.shut(writing, reading);
    return 0;
  }

  protected close(): void {
    if (this.key !== null) this.names.delete(this.key);
    for (const waiting of this.accepted.splice(0)) waiting.disconnect(true);
    this.disconnect(this.unread.length > 0);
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

  /** @throws the error of the disk if there is no such file */
  private keyOf(path: string): Inode | string {
    return isAbstract(path) ? path : this.running.files.find('connect', path);
  }
}

function isAbstract(path: string): boolean {
  return path.startsWith('\0');
}
