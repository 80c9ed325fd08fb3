import type { NodeIndex } from '../../../../../sim/index.ts';
import { publicAddressOf } from '../../../os/tcp/addresses.ts';
import type { Datagram } from '../../../os/tcp/segment.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { ANY_HOST, overlap, serves } from './address.ts';
import type { Address } from './address.ts';
import type { Socket } from './socket.ts';

/** A bound UDP socket. */
export interface Receiver extends Pick<Socket, 'family' | 'name' | 'options' | 'peer'> {
  enqueue(bytes: Buffer, sender: Address, receiver: string): void;
}

/** The bound UDP sockets of a process. The simulated machine has one receiver for each port, which they share. */
export class DatagramPorts {
  private readonly kernel: Kernel;
  private readonly bound = new Map<number, readonly Receiver[]>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Binds a socket. The port 0 picks a free one. Returns the port, or null if the address is in use. */
  bind(socket: Receiver, host: string, port: number): number | null {
    const others = this.bound.get(port) ?? [];
    const shares = (other: Receiver): boolean =>
      (['SO_REUSEADDR', 'SO_REUSEPORT'] as const).some((name) => socket.options[name] && other.options[name]);
    if (others.some((other) => !shares(other) && overlap(socket, host, other))) return null;
    const chosen =
      others.length > 0
        ? port
        : this.kernel.ports.listenForDatagrams(port, (...arrived) => this.receive(...arrived));
    if (chosen !== null) this.bound.set(chosen, [...others, socket]);
    return chosen;
  }

  unbind(socket: Receiver): void {
    const port = Number(socket.name.port);
    const others = (this.bound.get(port) ?? []).filter((each) => each !== socket);
    this.bound.set(port, others);
    if (others.length > 0) return;
    this.bound.delete(port);
    this.kernel.ports.stopDatagrams(port);
  }

  /** Delivers a datagram of the machine itself, at once as on Linux. Returns false if no socket takes it. */
  deliver(bytes: Buffer, sender: Address, { host, port }: Address): boolean {
    const receiver = this.closest(sender, Number(port), (each) => serves(each, each.name.host, host));
    receiver?.enqueue(bytes, sender, host);
    return receiver !== undefined;
  }

  private receive(from: NodeIndex, { sender: senderPort, port, data, group }: Datagram): void {
    if (group !== undefined) return;
    const [bytes, own] = [Buffer.from(data, 'latin1'), publicAddressOf(this.kernel.self)];
    const sender = { host: publicAddressOf(from), port: senderPort };
    this.deliver(bytes, sender, { host: own, port });
  }

  /** Among the sockets that fit, a connected one comes first, then one with its own address, and then the newest. */
  private closest(sender: Address, port: number, fits: (socket: Receiver) => boolean): Receiver | undefined {
    const score = ({ peer, name }: Receiver): number =>
      2 * Number(peer !== null) + Number(name.host !== ANY_HOST);
    return (this.bound.get(port) ?? [])
      .filter(({ peer }) => peer === null || (peer.host === sender.host && peer.port === sender.port))
      .filter(fits)
      .sort((a, b) => score(a) - score(b))
      .at(-1);
  }
}
