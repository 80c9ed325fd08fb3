import { isIP, isIPv4 } from 'node:net';
import { numberForNode } from '../../os/linux/error-numbers.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import { addressOf, boundHostOf, destinationOf, nodeOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import type { Datagram } from '../../os/tcp/segment.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { captureContext } from '../timers/timers.ts';
import { PUBLIC } from '../../os/tcp/bindings.ts';
import { refuseSharing } from './shared-ports.ts';
import { isOwnAddress } from './socket-target.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** The libuv error numbers that the UDP handle returns. */
const UV_EBADF = numberForNode('EBADF');
const UV_EINVAL = numberForNode('EINVAL');
const UV_EADDRINUSE = numberForNode('EADDRINUSE');
const UV_EADDRNOTAVAIL = numberForNode('EADDRNOTAVAIL');
const UV_EMSGSIZE = numberForNode('EMSGSIZE');
/** The maximum payload of a UDP datagram, in bytes. */
const MAX_BYTES = 65_507;
const FOR_EVER = 1e13;
const DEFAULT_BUFFER_SIZE = 212_992;
const MAX_BUFFER = 2 ** 22;
/** The minimum sizes of a UDP socket's receive buffer and send buffer, in bytes. */
const MIN_BUFFERS = [2304, 4608];
const MAX_TTL = 255;
/** The flags of `uv_udp_bind`. `reuse` has `UV_UDP_REUSEADDR`, and `UV_UDP_REUSEPORT`, whose value depends on libuv. */
const BIND = { ipv6Only: 1, reuse: 4 | 64 | 256 };

interface Endpoint {
  readonly address: string;
  readonly port: number;
}

interface Sender extends Endpoint {
  readonly family: string;
}

const isMulticast = (address: unknown): boolean =>
  /^(?:22[4-9]|23\d)\.|^ff/i.test(String(address)) && isIP(String(address)) !== 0;

/** Whether an address is one of multicast or broadcast. A socket may be bound to it, although the machine does not have it. */
const isGroup = (address: string): boolean => isMulticast(address) || address.endsWith('.255');

const hostOf = (address: string): string => (isGroup(address) ? address : boundHostOf(address));

const withFamily = ({ address, port }: Endpoint): Sender => ({
  address,
  family: isIPv4(address) ? 'IPv4' : 'IPv6',
  port,
});

/**
 * Replaces the native handle under Node's `dgram.Socket`, and sends over the simulated network.
 *
 * Node's own JavaScript calls these methods, which fixes their names and arguments. Most return 0 or a
 * negative libuv error number, which Node turns into an error.
 */
export class UdpHandle {
  /** The callback for incoming datagrams, which Node's `dgram.Socket` sets. */
  onmessage?: (bytes: number, handle: UdpHandle, message: Buffer, from: Sender) => void;
  readonly #owner = program();
  readonly #groups = new Set<string>();
  readonly #bufferSizes = [DEFAULT_BUFFER_SIZE, DEFAULT_BUFFER_SIZE];
  /** Null before `bind` and after `close`. Datagrams are delivered in between, regardless of `recvStart`. */
  #local: Endpoint | null = null;
  #remote: Endpoint | null = null;
  /** Never fires. From `recvStart` to `recvStop`, it keeps the program alive while `#isReferenced` is set. */
  #keepAliveTimer: Timer | null = null;
  #isReferenced = true;
  #multicastLoopback = true;
  #mayBroadcast = false;
  readonly #inOwnContext = captureContext('UDPWRAP');

  bind(address: string, given: unknown, flags = 0): number {
    // Node passes on whatever `bind` has got first, which may be its callback.
    const port = Number(given) || 0;
    if (this.#local !== null) return UV_EINVAL;
    if (!isOwnAddress(address) && !isGroup(address)) return UV_EADDRNOTAVAIL;
    const binding = {
      host: hostOf(address),
      isIpv6Only: (flags & BIND.ipv6Only) !== 0,
      isShared: (flags & BIND.reuse) !== 0,
    };
    const receive = (from: NodeIndex, message: Datagram): void =>
      this.#inOwnContext(() => this.#receive(from, message));
    const chosen = this.#owner.kernel.ports.listenForDatagrams(port, receive, binding);
    if (chosen === null) {
      refuseSharing({ ...binding, port }, 'udp');
      return UV_EADDRINUSE;
    }
    this.#local = { address, port: chosen };
    return 0;
  }

  connect(address: string, port: number): number {
    this.#remote = { address, port };
    return 0;
  }

  disconnect(): number {
    this.#remote = null;
    return 0;
  }

  /**
   * Sends a datagram. `given` holds the port and address (unless the socket is connected) and whether there
   * is a callback. Returns the number of bytes sent plus one, which is how Node recognizes a synchronous
   * send, or a negative error number.
   */
  send(_request: unknown, parts: readonly ArrayBufferView[], _count: number, ...given: unknown[]): number {
    const [port, address] = given;
    const to = given.length > 1 ? { port: Number(port), address: String(address) } : this.#remote;
    const message = Buffer.concat(
      parts.map((part) => new Uint8Array(part.buffer, part.byteOffset, part.byteLength)),
    );
    if (message.length > MAX_BYTES) return UV_EMSGSIZE;
    const { kernel } = this.#owner;
    const data = message.toString('latin1');
    const sender = this.#local?.port ?? 0;
    const peer = to === null ? null : nodeOf(kernel, to.address);
    const segment = { kind: 'datagram', connection: 'udp', port: to?.port ?? 0, sender, data } as const;
    if (to !== null && peer !== null) {
      const destination = destinationOf(kernel, peer, to.address);
      kernel.ports.send(peer, destination === PUBLIC ? segment : { ...segment, address: destination });
    } else if (to?.address.endsWith('.255') === true && this.#mayBroadcast)
      unsupported(
        'a UDP broadcast',
        'Use multicast, or send to each node.',
        Reflect.get(UdpHandle.prototype, 'send'),
      );
    else if (to !== null && isMulticast(to.address))
      for (const node of kernel.nodes.keys())
        if (node !== kernel.self || this.#multicastLoopback)
          kernel.ports.send(node, { ...segment, group: to.address });
    return message.length + 1;
  }

  recvStart(): number {
    const hasRef = (): boolean => this.#isReferenced;
    this.#keepAliveTimer = this.#owner.kernel.after(FOR_EVER, () => undefined, {
      hasRef,
      resource: 'UDPWrap',
    });
    return 0;
  }

  recvStop(): number {
    if (this.#keepAliveTimer !== null) this.#keepAliveTimer.callback = null;
    return 0;
  }

  close(): void {
    if (this.#local !== null)
      this.#owner.kernel.ports.stopDatagrams(this.#local.port, hostOf(this.#local.address));
    this.#local = null;
  }

  getsockname(out: object): number {
    if (this.#local === null) return UV_EBADF;
    Object.assign(out, withFamily(this.#local));
    return 0;
  }

  getpeername(out: object): number {
    if (this.#remote === null) return UV_EBADF;
    Object.assign(out, withFamily(this.#remote));
    return 0;
  }

  ref(): void {
    this.#isReferenced = true;
  }

  unref(): void {
    this.#isReferenced = false;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  /** Sets the size of the receive (`isReceived`) or send buffer; a size of 0 only reads it. */
  bufferSize(size: number, isReceived: boolean, failure: object): number | undefined {
    const which = isReceived ? 0 : 1;
    if (this.#local === null) {
      const syscall = `uv_${isReceived ? 'recv' : 'send'}_buffer_size`;
      Object.assign(failure, { errno: UV_EBADF, code: 'EBADF', message: 'bad file descriptor', syscall });
      return undefined;
    }
    // Linux doubles the requested size.
    const doubled = Math.max(2 * Math.min(size, MAX_BUFFER), MIN_BUFFERS[which] ?? 0);
    if (size > 0) this.#bufferSizes[which] = doubled;
    return this.#bufferSizes[which];
  }

  setTTL(ttl: number): number {
    return this.#set(ttl >= 1 && ttl <= MAX_TTL);
  }

  setMulticastTTL(ttl: number): number {
    return this.#set(ttl >= 0 && ttl <= MAX_TTL);
  }

  setBroadcast(isOn: number): number {
    this.#mayBroadcast = isOn !== 0;
    return this.#set(true);
  }

  setMulticastLoopback(isOn: number): number {
    this.#multicastLoopback = isOn !== 0;
    return this.#set(true);
  }

  setMulticastInterface(address: string): number {
    return this.#set(isIP(address) !== 0);
  }

  addMembership(group: unknown, at?: unknown): number {
    if (!this.#canJoin(group, at) || !isMulticast(group)) return UV_EINVAL;
    if (this.#groups.has(String(group))) return UV_EADDRINUSE;
    this.#groups.add(String(group));
    return 0;
  }

  dropMembership(group: unknown, at?: unknown): number {
    if (!this.#canJoin(group, at)) return UV_EINVAL;
    return this.#groups.delete(String(group)) ? 0 : UV_EADDRNOTAVAIL;
  }

  addSourceSpecificMembership(_source: string, group: string, at?: string): number {
    return this.addMembership(group, at);
  }

  dropSourceSpecificMembership(_source: string, group: string, at?: string): number {
    return isMulticast(group) ? this.dropMembership(group, at) : UV_EINVAL;
  }

  getSendQueueSize(): number {
    return 0;
  }

  getSendQueueCount(): number {
    return 0;
  }

  /** Returns the result of setting a socket option, without storing anything. */
  #set(isValid: boolean): number {
    if (!isValid) return UV_EINVAL;
    return this.#local === null ? UV_EBADF : 0;
  }

  /** Validates a multicast membership, and binds an unbound socket as the system does. */
  #canJoin(group: unknown, at: unknown): boolean {
    if (isIP(String(group)) === 0) return false;
    if (this.#local === null) this.bind(isIPv4(String(group)) ? '0.0.0.0' : '::', 0);
    return at === undefined || (typeof at === 'string' && isIP(at) !== 0);
  }

  #receive(from: NodeIndex, { sender, data, group, address: destination }: Datagram): void {
    if (group !== undefined && !this.#groups.has(group)) return;
    const { kernel } = this.#owner;
    // A connected socket receives only from its peer.
    if (
      this.#remote !== null &&
      !(this.#remote.port === sender && nodeOf(kernel, this.#remote.address) === from)
    )
      return;
    const message = Buffer.from(data, 'latin1');
    const address = addressOf(kernel, from);
    const isIPv6Socket = this.#local !== null && !isIPv4(this.#local.address);
    const own =
      destination === '::1' || (group !== undefined && from === kernel.self) ? '::1' : `::ffff:${address}`;
    this.onmessage?.(
      message.length,
      this,
      message,
      withFamily({ address: isIPv6Socket ? own : address, port: sender }),
    );
  }

  // The IPv6 variants.
  bind6(...given: Parameters<UdpHandle['bind']>): number {
    return this.bind(...given);
  }

  connect6(...given: Parameters<UdpHandle['connect']>): number {
    return this.connect(...given);
  }

  send6(...given: Parameters<UdpHandle['send']>): number {
    return this.send(...given);
  }
}
