import { publicAddressOf } from '../../../os/tcp/addresses.ts';
import type { Connection } from '../../../os/tcp/connection.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { ANY_HOST, overlap, serves } from './address.ts';
import type { Address } from './address.ts';
import type { Socket } from './socket.ts';

/** The range of `net.ipv4.ip_local_port_range`. */
const EPHEMERAL_PORTS = [32_768, 60_999] as const;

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
 * The listening TCP sockets of a process. The simulated machine has one listener for each port and carries no addresses in
 * its packets, so this class chooses among the sockets that share a port.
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
    for (;;) {
      const port = this.kernel.random.int(...EPHEMERAL_PORTS);
      if (!this.kernel.ports.isTaken(port)) return port;
    }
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
    const others = this.listeners.get(port) ?? [];
    if (others.length === 0) this.kernel.ports.listen(port, (connection) => this.accept(connection));
    this.kernel.ports.setBacklog(port, backlog);
    this.listeners.set(port, [...others, socket]);
  }

  stopListening(socket: Listener, port: number | string): void {
    const others = (this.listeners.get(port) ?? []).filter((each) => each !== socket);
    this.listeners.set(port, others);
    if (others.length > 0) return;
    this.listeners.delete(port);
    this.kernel.ports.stopListening(port);
  }

  private accept(connection: Connection): void {
    const { id, port, peer } = connection;
    const ends = this.ownEnds.get(id) ?? {
      local: publicAddressOf(this.kernel.self),
      peer: publicAddressOf(peer),
    };
    this.ownEnds.delete(id);
    const all = this.listeners.get(port) ?? [];
    // As for a Node program, other machines reach a port even if it is bound to the loopback address alone.
    const fitting = all.filter((each) => serves(each, each.name.host, ends.local));
    const listener = fitting.find(({ name }) => name.host !== ANY_HOST) ?? fitting[0] ?? all[0];
    if (listener === undefined) connection.reset();
    else listener.enqueue(connection, ends);
  }
}
