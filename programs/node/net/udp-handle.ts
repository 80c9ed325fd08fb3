import { isIP, isIPv4 } from 'node:net';
import type { NodeIndex } from '../../../sim/index.ts';
import { addressOf, nodeOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import type { Datagram } from '../../os/tcp/segment.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { inContextOf } from '../timers/timers.ts';

/** libuv error numbers: EBADF, EINVAL, EADDRINUSE, EADDRNOTAVAIL, EMSGSIZE. */
const [NOT_OPEN, INVALID, TAKEN, NO_SUCH_ADDRESS, TOO_LONG] = [-9, -22, -98, -99, -90];
/** Max payload of a datagram. */
const MAX_BYTES = 65_507;
const FOR_EVER = 1e13;
const USUAL_BUFFER = 212_992;
const MAX_BUFFER = 2 ** 22;
/** Min sizes of the receive and send buffers. */
const MIN_BUFFERS = [2304, 4608];
const MAX_HOPS = 255;

interface Place {
  readonly address: string;
  readonly port: number;
}

interface Sender extends Place {
  readonly family: string;
}

const isGroup = (address: unknown): boolean =>
  /^(?:22[4-9]|23\d)\.|^ff/i.test(String(address)) && isIP(String(address)) !== 0;

const placeOf = ({ address, port }: Place): Sender => ({
  address,
  family: isIPv4(address) ? 'IPv4' : 'IPv6',
  port,
});

/** Replaces the native handle under Node's `dgram.Socket`, and sends over the simulated network. */
export class UdpHandle {
  /** Set by Node, to receive messages. */
  onmessage?: (bytes: number, handle: UdpHandle, message: Buffer, from: Sender) => void;
  readonly #owner = program();
  readonly #groups = new Set<string>();
  readonly #buffers = [USUAL_BUFFER, USUAL_BUFFER];
  #place: Place | null = null;
  #remote: Place | null = null;
  #waiting: Timer | null = null;
  #isReferenced = true;
  #hearsItself = true;
  readonly #inOwnContext = inContextOf('UDPWRAP');

  bind(address: string, port: unknown): number {
    if (this.#place !== null) return INVALID;
    const receive = (from: NodeIndex, message: Datagram): void =>
      this.#inOwnContext(() => this.#receive(from, message));
    const chosen = this.#owner.kernel.ports.listenForDatagrams(Number(port), receive);
    if (chosen === null) return TAKEN;
    this.#place = { address, port: chosen };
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

  /** `given`: port and address, unless connected; then whether there is a callback. Returns the bytes sent plus one. */
  send(_request: unknown, parts: readonly Uint8Array[], _count: number, ...given: unknown[]): number {
    const [port, address] = given;
    const to = given.length > 1 ? { port: Number(port), address: String(address) } : this.#remote;
    const message = Buffer.concat(parts);
    if (message.length > MAX_BYTES) return TOO_LONG;
    const { kernel } = this.#owner;
    const data = message.toString('latin1');
    const sender = this.#place?.port ?? 0;
    const peer = to === null ? null : nodeOf(kernel, to.address);
    const segment = { kind: 'datagram', connection: 'udp', port: to?.port ?? 0, sender, data } as const;
    if (peer !== null) kernel.ports.send(peer, segment);
    else if (to !== null && isGroup(to.address))
      for (const node of kernel.nodes.keys())
        if (node !== kernel.self || this.#hearsItself)
          kernel.ports.send(node, { ...segment, group: to.address });
    return message.length + 1;
  }

  recvStart(): number {
    const hasRef = (): boolean => this.#isReferenced;
    this.#waiting = this.#owner.kernel.after(FOR_EVER, () => undefined, {
      hasRef,
      resource: 'UDPWrap',
    });
    return 0;
  }

  recvStop(): number {
    if (this.#waiting !== null) this.#waiting.callback = null;
    return 0;
  }

  close(): void {
    if (this.#place !== null) this.#owner.kernel.ports.stopDatagrams(this.#place.port);
    this.#place = null;
  }

  getsockname(out: object): number {
    if (this.#place === null) return NOT_OPEN;
    Object.assign(out, placeOf(this.#place));
    return 0;
  }

  getpeername(out: object): number {
    if (this.#remote === null) return NOT_OPEN;
    Object.assign(out, placeOf(this.#remote));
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
    if (this.#place === null) {
      const syscall = `uv_${isReceived ? 'recv' : 'send'}_buffer_size`;
      Object.assign(failure, { errno: NOT_OPEN, code: 'EBADF', message: 'bad file descriptor', syscall });
      return undefined;
    }
    // Linux doubles the requested size.
    const doubled = Math.max(2 * Math.min(size, MAX_BUFFER), MIN_BUFFERS[which] ?? 0);
    if (size > 0) this.#buffers[which] = doubled;
    return this.#buffers[which];
  }

  setTTL(hops: number): number {
    return this.#set(hops >= 1 && hops <= MAX_HOPS);
  }

  setMulticastTTL(hops: number): number {
    return this.#set(hops >= 0 && hops <= MAX_HOPS);
  }

  setBroadcast(): number {
    return this.#set(true);
  }

  setMulticastLoopback(isOn: number): number {
    this.#hearsItself = isOn !== 0;
    return this.#set(true);
  }

  setMulticastInterface(address: string): number {
    return this.#set(isIP(address) !== 0);
  }

  addMembership(group: unknown, at?: unknown): number {
    if (!this.#canJoin(group, at) || !isGroup(group)) return INVALID;
    if (this.#groups.has(String(group))) return TAKEN;
    this.#groups.add(String(group));
    return 0;
  }

  dropMembership(group: unknown, at?: unknown): number {
    if (!this.#canJoin(group, at)) return INVALID;
    return this.#groups.delete(String(group)) ? 0 : NO_SUCH_ADDRESS;
  }

  addSourceSpecificMembership(_source: string, group: string, at?: string): number {
    return this.addMembership(group, at);
  }

  dropSourceSpecificMembership(_source: string, group: string, at?: string): number {
    return isGroup(group) ? this.dropMembership(group, at) : INVALID;
  }

  getSendQueueSize(): number {
    return 0;
  }

  getSendQueueCount(): number {
    return 0;
  }

  #set(isValid: boolean): number {
    if (!isValid) return INVALID;
    return this.#place === null ? NOT_OPEN : 0;
  }

  /** Validates a multicast membership, and binds an unbound socket as the system does. */
  #canJoin(group: unknown, at: unknown): boolean {
    if (isIP(String(group)) === 0) return false;
    if (this.#place === null) this.bind(isIPv4(String(group)) ? '0.0.0.0' : '::', 0);
    return at === undefined || (typeof at === 'string' && isIP(at) !== 0);
  }

  #receive(from: NodeIndex, { sender, data, group }: Datagram): void {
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
    const isSix = this.#place !== null && !isIPv4(this.#place.address);
    const own = from === kernel.self ? '::1' : `::ffff:${address}`;
    this.onmessage?.(
      message.length,
      this,
      message,
      placeOf({ address: isSix ? own : address, port: sender }),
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
