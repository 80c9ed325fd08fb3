import type { Kernel } from '../../../runtime/kernel.ts';
import { ERRNO } from '../errno.ts';
import type { Address, Family } from './address.ts';
import type { DatagramPorts } from './datagram-ports.ts';
import { Socket } from './socket.ts';
import type { Arrival } from './socket.ts';

const MAX_DATAGRAM_BYTES = 65_507;

/** A UDP socket. */
export class DatagramSocket extends Socket {
  private readonly queue: { readonly bytes: Buffer; readonly sender: Address; readonly receiver: string }[] =
    [];
  private queuedBytes = 0;
  private readonly ports: DatagramPorts;

  constructor(kernel: Kernel, ports: DatagramPorts, family: Family, flags: number) {
    super(kernel, family, flags);
    this.ports = ports;
  }

  bind({ host, port }: Address): number {
    if (this.local !== null) return ERRNO.EINVAL;
    if (!this.isOwnHost(host)) return ERRNO.EADDRNOTAVAIL;
    const chosen = this.ports.bind(this, host, Number(port));
    if (chosen === null) return ERRNO.EADDRINUSE;
    this.local = { host, port: chosen };
    return 0;
  }

  connect({ host, port }: Address): number {
    const route = this.routeTo(host);
    if (route === null) return ERRNO.ENETUNREACH;
    if (this.local === null) this.bind(this.name);
    this.local = { host: route.from, port: this.name.port };
    this.peer = { host: route.to, port };
    return 0;
  }

  shutdown(): number {
    return this.peer === null ? ERRNO.ENOTCONN : ERRNO.EOPNOTSUPP;
  }

  /** The part of a datagram that does not fit is lost. */
  receive(into: Buffer, isPeek: boolean, arrival: Arrival): number {
    if (this.error !== 0) return this.takeError();
    const first = isPeek ? this.queue[0] : this.queue.shift();
    if (first === undefined) return ERRNO.EAGAIN;
    if (!isPeek) this.queuedBytes -= first.bytes.length;
    arrival.sender = first.sender;
    arrival.receiver = first.receiver;
    arrival.isTruncated = first.bytes.length > into.length;
    return first.bytes.copy(into);
  }

  send(bytes: Buffer, to: Address | null): number {
    const target = to ?? this.peer;
    if (target === null) return ERRNO.EDESTADDRREQ;
    if (target.port === 0) return ERRNO.EINVAL;
    if (bytes.length > MAX_DATAGRAM_BYTES) return ERRNO.EMSGSIZE;
    const route = this.routeTo(target.host);
    if (route === null) return ERRNO.ENETUNREACH;
    if (this.error !== 0) return this.takeError();
    if (this.local === null) this.bind(this.name);
    const { ports, self } = this.kernel;
    const [port, sender] = [Number(target.port), Number(this.name.port)];
    if (route.node !== self)
      ports.send(route.node, {
        kind: 'datagram',
        connection: 'udp',
        port,
        sender,
        data: bytes.toString('latin1'),
      });
    else if (
      !this.ports.deliver(Buffer.from(bytes), { host: route.from, port: sender }, { host: route.to, port })
    )
      this.refused();
    return bytes.length;
  }

  /** Takes a datagram for the local host `receiver`, unless the buffer is full. */
  enqueue(bytes: Buffer, sender: Address, receiver: string): void {
    if (this.queuedBytes >= this.options.SO_RCVBUF) return;
    this.queue.push({ bytes, sender, receiver });
    this.queuedBytes += bytes.length;
    this.notify('read');
  }

  /** Handles the ICMP error for a closed port, which only the own machine sends, and only a connected socket reports. */
  private refused(): void {
    if (this.peer === null) return;
    this.error = ERRNO.ECONNREFUSED;
    this.notify('read');
  }

  protected close(): void {
    if (this.local !== null) this.ports.unbind(this);
  }
}
