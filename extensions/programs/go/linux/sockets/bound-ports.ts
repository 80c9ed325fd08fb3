import { publicAddressOf } from '../../../os/tcp/addresses.ts';
import type { Connection } from '../../../os/tcp/connection.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { ANY_HOST, overlap, serves } from './address.ts';
import type { Address } from './address.ts';
import type { Socket } from './socket.ts';
import { EVERYWHERE } from '../../../os/tcp/bindings.ts';

/** The addresses of a connection, as the side that accepts it sees them. */
export interface Ends {
  readonly local: string;
  readonly peer: string;
}

/** A socket that listens. */
export interface Listener extends Pick<Socket, 'family' | 'name' | 'options'> {
  enqueue(connection: Connection, ends: Ends): void;
}

/**
 * The listening TCP sockets of a process. The process has one listener of the machine for each port, and
 * this class chooses among the sockets that share a port.
 */
export class BoundPorts {
  private readonly kernel: Kernel;
  private readonly listeners = new Map<number | string, Listener[]>();
  /** The addresses of the connections that the process has opened to itself, and not yet accepted, by id. */
  private readonly ownEnds = new Map<string, Ends>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  freePort(): number {
    return this.kernel.ports.freePort('tcp');
  }

  /** Whether a socket cannot have an address, because another one listens there. */
  isInUse(socket: Listener, { host, port }: Address): boolean {
    return (this.listeners.get(port) ?? []).some(
      (other) =>
        !(other.options.SO_REUSEPORT !== 0 && socket.options.SO_REUSEPORT !== 0) &&
        overlap(socket, host, other),
    );
  }

  /** Whether a connection of the process to itself would be refused, although a socket listens on the port. */
  refuses({ host, port }: Address): boolean {
    return this.listeners.get(port)?.some((each) => serves(each, each.name.host, host)) === false;
  }

  rememberOwn({ id }: Connection, ends: Ends): void {
    this.ownEnds.set(id, ends);
  }

  listen(socket: Listener, port: number | string, backlog: number): void {
    this.setListeners(port, [...(this.listeners.get(port) ?? []), socket]);
    this.kernel.ports.setBacklog(port, backlog, this.hostOf(port));
  }

  stopListening(socket: Listener, port: number | string): void {
    this.setListeners(
      port,
      (this.listeners.get(port) ?? []).filter((each) => each !== socket),
    );
  }

  private setListeners(port: number | string, sockets: Listener[]): void {
    const { ports } = this.kernel;
    ports.stopListening(port, this.hostOf(port));
    if (sockets.length === 0) {
      this.listeners.delete(port);
      return;
    }
    this.listeners.set(port, sockets);
    ports.listen(port, (connection) => this.accept(connection), { host: this.hostOf(port) });
  }

  /** The host of the machine's listener for a port. It is a loopback address if other machines reach none of the sockets. */
  private hostOf(port: number | string): string {
    const own = publicAddressOf(this.kernel.self);
    const isPublic = this.listeners.get(port)?.some((each) => serves(each, each.name.host, own));
    return isPublic === true ? EVERYWHERE.host : '127.0.0.1';
  }

  private accept(connection: Connection): void {
    const { id, port, peer } = connection;
    const ends = this.ownEnds.get(id) ?? {
      local: publicAddressOf(this.kernel.self),
      peer: publicAddressOf(peer),
    };
    this.ownEnds.delete(id);
    const all = this.listeners.get(port) ?? [];
    const fitting = all.filter((each) => serves(each, each.name.host, ends.local));
    // If none fits, the peer is a client that reaches loopback through a proxy.
    const listener = fitting.find(({ name }) => name.host !== ANY_HOST) ?? fitting[0] ?? all[0];
    if (listener === undefined) connection.reset();
    else listener.enqueue(connection, ends);
  }
}
