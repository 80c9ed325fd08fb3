import type { NodeIndex } from '../../../../sim/index.ts';
import type { Datagram } from './segment.ts';

/** The address under which other machines reach a machine. It stands for the addresses of all its nodes. */
export const PUBLIC = 'public';

/** A destination that is either `127.0.0.1` or `::1`, because clients try both for that name. */
export const LOCALHOST = 'localhost';

/** A destination that a socket on any address serves. A proxy on the socket's machine would know which to use. */
export const ANY_ADDRESS = '*';

/** The local address of a socket. */
export interface Binding {
  /** `0.0.0.0`, `::`, a loopback address, or {@link PUBLIC}. */
  readonly host: string;
  /** Whether a socket on `::` leaves out IPv4. */
  readonly isIpv6Only?: boolean;
  /** Whether other sockets that set it too may have the same address. */
  readonly isShared?: boolean;
}

/** The binding of a socket that serves all addresses. */
export const EVERYWHERE: Binding = { host: '::' };

const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

function serves(binding: Binding, address: string): boolean {
  const { host, isIpv6Only = false } = binding;
  if (address === ANY_ADDRESS) return true;
  if (address === LOCALHOST) return serves(binding, '127.0.0.1') || serves(binding, '::1');
  if (!isWildcard(host)) return host === address;
  return address === '::1' ? host === '::' : host === '0.0.0.0' || !isIpv6Only;
}

function overlap(one: Binding, other: Binding): boolean {
  return [one.host, other.host, '127.0.0.1', '::1'].some(
    (address) => !isWildcard(address) && serves(one, address) && serves(other, address),
  );
}

/** A socket that is bound to a port, or to the path of a Unix domain socket. */
export interface Bound extends Binding {
  readonly port: number | string;
}

/** The protocol of a port. */
export type Protocol = 'tcp' | 'udp';

/** A bound UDP socket. */
export interface Receiver extends Bound {
  readonly receive: (from: NodeIndex, message: Datagram) => void;
}

/** The bound sockets of one program and one protocol, oldest first. */
export class Bindings<Socket extends Bound> {
  all: readonly Socket[] = [];

  add(socket: Socket): void {
    this.all = [...this.all, socket];
  }

  remove(port: number | string, host: string): void {
    const socket = this.at(port, host);
    this.all = this.all.filter((each) => each !== socket);
  }

  /** The socket that is bound to exactly this address. */
  at(port: number | string, host: string): Socket | undefined {
    return this.all.find((each) => each.port === port && each.host === host);
  }

  /** The socket that gets what is sent to an address. If several could, the public address and IPv4 come first. */
  serving(port: number | string, address: string): Socket | undefined {
    const found = this.all.filter((each) => each.port === port && serves(each, address));
    if (found.length < 2) return found[0];
    const first = (preferred: string): Socket | undefined => found.find((each) => serves(each, preferred));
    return first(PUBLIC) ?? first('127.0.0.1') ?? found[0];
  }

  /** The sockets that serve an address which a new one would serve too. */
  overlapping(wanted: Bound): readonly Socket[] {
    return this.all.filter((each) => each.port === wanted.port && overlap(each, wanted));
  }
}
