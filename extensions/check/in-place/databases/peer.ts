import type { Socket } from 'node:net';
import { REAL_MACHINE } from '../../../programs/api/sandbox.ts';
import type { Address, WriteOrigin } from '../../agent/messages/messages.ts';

/** Parses a value at the start of some bytes. Returns it with its length, or null if it is incomplete. */
export type Parser<T> = (bytes: Buffer) => readonly [value: T, length: number] | null;

/** Receives the data of a peer. `origin` is null if the peer does not report which request has caused them. */
export type Consumer = (data: Buffer, origin: WriteOrigin | null) => void;

/** The address of a server, with a way of its own to reach it if it may be inside a view. */
export type Route = Address & { readonly open?: () => Promise<Socket> };

/** The other end of a connection. Its data are read message by message during a login, and flow freely after it. */
export class Peer {
  readonly socket: Socket;
  private unread: Buffer = Buffer.alloc(0);
  private origin: WriteOrigin | null = null;
  private consumer: Consumer | null = null;
  private wake: (() => void) | null = null;

  /** The caller must pass the socket's incoming data to {@link push}. */
  constructor(socket: Socket) {
    this.socket = socket;
    socket
      .setNoDelay()
      .on('error', () => undefined)
      .on('close', () => this.wake?.());
  }

  /** Creates a peer that reads directly from its socket, without frames. */
  static of(socket: Socket): Peer {
    const peer = new Peer(socket);
    socket.on('data', (data: Buffer) => peer.push(data, null));
    return peer;
  }

  /** @throws {Error} if the connection fails */
  static async connect(route: Route): Promise<Peer> {
    return Peer.of(await (route.open?.() ?? REAL_MACHINE.connect(route)));
  }

  push(data: Buffer, origin: WriteOrigin | null): void {
    if (this.consumer !== null) {
      this.consumer(data, origin);
      return;
    }
    this.unread = this.unread.length === 0 ? data : Buffer.concat([this.unread, data]);
    this.origin = origin;
    this.wake?.();
  }

  write(data: Buffer | string): void {
    if (this.socket.writable) this.socket.write(data);
  }

  /** @throws {Error} if the connection is closed first */
  async read<T>(parse: Parser<T>): Promise<T> {
    for (;;) {
      const parsed = parse(this.unread);
      if (parsed !== null) {
        this.unread = this.unread.subarray(parsed[1]);
        return parsed[0];
      }
      if (this.socket.destroyed) throw new Error('the connection was closed');
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  /** Passes all unread and further data to a consumer. */
  flowTo(consumer: Consumer): void {
    this.consumer = consumer;
    if (this.unread.length > 0) consumer(this.unread, this.origin);
    this.unread = Buffer.alloc(0);
  }
}

/** Runs asynchronous tasks one after the other. */
export class TaskQueue {
  private last: Promise<unknown> = Promise.resolve();

  run<T>(task: () => T | Promise<T>): Promise<T> {
    const result = this.last.then(task);
    this.last = result.catch(() => undefined);
    return result;
  }
}
