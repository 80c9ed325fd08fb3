import { SECOND } from '../../../../../sim/index.ts';
import type { NodeIndex } from '../../../../../sim/index.ts';
import { nodeOf, publicAddressOf } from '../../../os/tcp/addresses.ts';
import { SYSTEM_KEEP_ALIVE } from '../../../os/tcp/keep-alive.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { Description, O } from '../description.ts';
import { AF, ANY_HOST, IPV6_LOOPBACK, isLoopback } from './address.ts';
import type { Address, Family } from './address.ts';

/** The bytes that a socket holds until the program reads them: the default of `net.core.rmem_default`. */
export const RECEIVE_BUFFER_BYTES = 212_992;

/** The types of socket. */
export const SOCK = { STREAM: 1, DGRAM: 2, SEQPACKET: 5, TYPE_BITS: 0xf } as const;

/** The flags of `recv` and `send`. */
export const MSG = {
  PEEK: 2,
  CTRUNC: 8,
  TRUNC: 0x20,
  DONTWAIT: 0x40,
  NOSIGNAL: 0x4000,
  CMSG_CLOEXEC: 0x4000_0000,
} as const;

/** The integer options of a new socket, by the names in socket(7), ip(7), ipv6(7) and tcp(7). */
function defaultOptions(): Record<IntegerOption, number> {
  return {
    SO_REUSEADDR: 0,
    SO_REUSEPORT: 0,
    SO_BROADCAST: 0,
    SO_KEEPALIVE: 0,
    SO_SNDBUF: RECEIVE_BUFFER_BYTES,
    SO_RCVBUF: RECEIVE_BUFFER_BYTES,
    IP_TOS: 0,
    IP_TTL: 64,
    IPV6_UNICAST_HOPS: 64,
    IPV6_TCLASS: 0,
    IP_PKTINFO: 0,
    IP_RECVTOS: 0,
    IP_MTU_DISCOVER: 1,
    IPV6_V6ONLY: 0,
    IPV6_RECVPKTINFO: 0,
    IPV6_RECVTCLASS: 0,
    IPV6_MTU_DISCOVER: 1,
    TCP_NODELAY: 0,
    TCP_QUICKACK: 1,
    TCP_KEEPIDLE: SYSTEM_KEEP_ALIVE.idle / SECOND,
    TCP_KEEPINTVL: SYSTEM_KEEP_ALIVE.interval / SECOND,
    TCP_KEEPCNT: SYSTEM_KEEP_ALIVE.count,
    TCP_USER_TIMEOUT: 0,
  };
}

/** The name of a socket option whose value is an integer. */
export type IntegerOption =
  | `SO_${'REUSEADDR' | 'REUSEPORT' | 'BROADCAST' | 'KEEPALIVE' | 'SNDBUF' | 'RCVBUF'}`
  | `TCP_${'NODELAY' | 'QUICKACK' | 'KEEPIDLE' | 'KEEPINTVL' | 'KEEPCNT' | 'USER_TIMEOUT'}`
  | `IP_${'TOS' | 'TTL' | 'PKTINFO' | 'RECVTOS' | 'MTU_DISCOVER'}`
  | `IPV6_${'V6ONLY' | 'UNICAST_HOPS' | 'TCLASS' | 'RECVPKTINFO' | 'RECVTCLASS' | 'MTU_DISCOVER'}`;

/** What `receive` has found besides its bytes. */
export interface Arrival {
  sender?: Address;
  /** The local host to which a datagram was sent. */
  receiver?: string;
  isTruncated?: boolean;
  /** The open files that a Unix socket has received. Whoever gets them must release each. */
  rights?: readonly Description[];
}

/** The directions that `shutdown` ends. */
export interface Directions {
  readonly reading: boolean;
  readonly writing: boolean;
}

/**
 * A socket of any type. Its methods return 0, a count or a negated errno.
 *
 * No method waits: it returns EAGAIN instead. Whatever ends that condition must call `notify`, and only after
 * it has updated the state, because Go may run before `notify` returns.
 */
export abstract class Socket extends Description {
  readonly type = 'socket';
  readonly family: Family;
  /** One of the values of {@link SOCK}. */
  readonly socketType: number;
  /** The values in the units of `setsockopt`: seconds for keep-alive, milliseconds for `TCP_USER_TIMEOUT`. */
  options = defaultOptions();
  /** The seconds of `SO_LINGER`; null while it is off. */
  linger: number | null = null;
  /** Null until the socket is bound. */
  local: Address | null = null;
  /** The remote address, or null. A TCP socket has it from `connect` until the connection fails. */
  peer: Address | null = null;
  /** The negated errno that the next call reports, or 0. */
  protected error = 0;
  protected readonly kernel: Kernel;

  /** `flags` is the second argument of `socket`, which has the type too. */
  constructor(kernel: Kernel, family: Family, flags: number) {
    super(O.RDWR | (flags & O.NONBLOCK));
    this.kernel = kernel;
    this.family = family;
    this.socketType = flags & SOCK.TYPE_BITS;
  }

  abstract bind(address: Address): number;
  abstract connect(address: Address): number;
  abstract shutdown(how: Directions): number;
  abstract receive(into: Buffer, isPeek: boolean, arrival: Arrival): number;
  /** Only a Unix socket passes `rights`. */
  abstract send(bytes: Buffer, to: Address | null, rights?: readonly Description[]): number;

  /** Called after a change of the options. */
  applyOptions(): void {}

  read(into: Buffer): number {
    return into.length === 0 ? 0 : this.receiveData(into, false, {});
  }

  /** Like `receive`, for a call that has no room for passed files, which are therefore closed. */
  receiveData(into: Buffer, isPeek: boolean, arrival: Arrival): number {
    const count = this.receive(into, isPeek, arrival);
    for (const each of arrival.rights ?? []) each.release();
    return count;
  }

  write(bytes: Buffer): number {
    return this.send(bytes, null);
  }

  /** Returns the pending error, which is reported only once. */
  takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }

  /** The address that `getsockname` gives. */
  get name(): Address {
    return this.local ?? (this.family === AF.UNIX ? { host: '', port: '' } : { host: ANY_HOST, port: 0 });
  }

  protected isOwnHost(host: string): boolean {
    return host === ANY_HOST || isLoopback(host) || host === publicAddressOf(this.kernel.self);
  }

  /** The node, the address and the own address for traffic to a host; null if no node has it. */
  protected routeTo(
    host: string,
  ): { readonly node: NodeIndex; readonly to: string; readonly from: string } | null {
    const node = nodeOf(this.kernel, host);
    if (node === null) return null;
    const loopback =
      host === IPV6_LOOPBACK || (host === ANY_HOST && this.family === AF.INET6) ? IPV6_LOOPBACK : '127.0.0.1';
    const to = host === ANY_HOST ? loopback : host;
    const bound = this.local?.host ?? ANY_HOST;
    const usual = isLoopback(to) ? loopback : publicAddressOf(this.kernel.self);
    return { node, to, from: bound === ANY_HOST ? usual : bound };
  }
}

/** A socket of the type `SOCK_STREAM` or `SOCK_SEQPACKET`. */
export abstract class ConnectionSocket extends Socket {
  /** `closed` is a connection that has failed. */
  state: 'new' | 'listening' | 'connecting' | 'connected' | 'closed' = 'new';

  abstract listen(backlog: number): number;
  /** Returns the oldest connection of the accept queue, or a negated errno. */
  abstract accept(): ConnectionSocket | number;
}
