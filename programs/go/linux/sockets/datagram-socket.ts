import type { NodeIndex } from '../../../../sim/index.ts';
import { publicAddressOf } from '../../../os/tcp/addresses.ts';
import type { Datagram } from '../../../os/tcp/segment.ts';
import { ERRNO } from '../errno.ts';
import { ANY_HOST } from './address.ts';
import type { Address } from './address.ts';
import { RECEIVE_BUFFER_BYTES, Socket } from './socket.ts';
import type { Arrival } from './socket.ts';

const MAX_DATAGRAM_BYTES = 65_507;

/** A UDP socket. */
export class DatagramSocket extends Socket {
  private readonly queue: { readonly bytes: Buffer; readonly sender: Address; readonly receiver: string }[] =
    [];
  private queuedBytes = 0;

  bind({ host, port }: Address): number {
    if (this.local !== null) return ERRNO.EINVAL;
    if (!this.isOwnHost(host)) return ERRNO.EADDRNOTAVAIL;
    const chosen = this.kernel.ports.listenForDatagrams(Number(port), (...arrived) =>
      this.enqueue(...arrived),
    );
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
    ports.send(route.node, {
      kind: 'datagram',
      connection: 'udp',
      port,
      sender,
      data: bytes.toString('latin1'),
    });
    // Only the own machine sends the ICMP error for a closed port.
    if (this.peer !== null && route.node === self && !ports.isTaken(port, 'udp')) {
      this.error = ERRNO.ECONNREFUSED;
      this.notify('read');
    }
    return bytes.length;
  }

  protected close(): void {
    if (this.local !== null) this.kernel.ports.stopDatagrams(Number(this.local.port));
  }

  private enqueue(from: NodeIndex, { sender: port, data, group }: Datagram): void {
    const own = this.name.host === ANY_HOST ? '127.0.0.1' : this.name.host;
    const sender = { host: from === this.kernel.self ? own : publicAddressOf(from), port };
    const isForeign =
      this.peer !== null && (this.peer.port !== port || this.routeTo(this.peer.host)?.node !== from);
    if (group !== undefined || isForeign || this.queuedBytes >= RECEIVE_BUFFER_BYTES) return;
    const receiver = from === this.kernel.self ? own : publicAddressOf(this.kernel.self);
    this.queue.push({ bytes: Buffer.from(data, 'latin1'), sender, receiver });
    this.queuedBytes += data.length;
    this.notify('read');
  }
}
