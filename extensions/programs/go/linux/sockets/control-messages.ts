import { AF, IPV6_LOOPBACK, encodeAddress, isLoopback } from './address.ts';
import type { Socket } from './socket.ts';

/** The levels and types of the control messages (unix(7), ip(7), ipv6(7)). */
const TYPES = {
  SCM_RIGHTS: [1, 1],
  IP_TOS: [0, 1],
  IP_PKTINFO: [0, 8],
  IPV6_PKTINFO: [41, 50],
  IPV6_TCLASS: [41, 67],
} as const;

/** The size of `struct cmsghdr`. Each message begins at a multiple of 8. */
const HEADER_BYTES = 16;
const aligned = (size: number): number => Math.ceil(size / 8) * 8;

/** The indexes of the network interfaces, as in `overlay/net/names.go`. */
const INTERFACE = { loopback: 1, ethernet: 2 };

/**
 * Returns the control messages that a socket has asked for, for a datagram to the local address `host`. The network
 * clears the traffic class, as some routers do.
 */
export function controlMessagesFor({ family, options }: Socket, host: string): readonly Buffer[] {
  const isIpv6 = host === IPV6_LOOPBACK;
  const index = Buffer.from([isLoopback(host) ? INTERFACE.loopback : INTERFACE.ethernet, 0, 0, 0]);
  const ipv4 = (): Buffer => encodeAddress(AF.INET, { host, port: 0 }).subarray(4, 8);
  const ipv6 = (): Buffer => encodeAddress(AF.INET6, { host, port: 0 }).subarray(8, 24);
  const messages: Buffer[] = [];
  if (family === AF.INET6 && options.IPV6_RECVPKTINFO !== 0)
    messages.push(encode('IPV6_PKTINFO', ipv6(), index));
  if (isIpv6 && options.IPV6_RECVTCLASS !== 0) messages.push(encode('IPV6_TCLASS', Buffer.alloc(4)));
  if (!isIpv6 && options.IP_PKTINFO !== 0) messages.push(encode('IP_PKTINFO', index, ipv4(), ipv4()));
  if (!isIpv6 && options.IP_RECVTOS !== 0) messages.push(encode('IP_TOS', Buffer.alloc(1)));
  return messages;
}

/**
 * Returns the descriptors that control messages pass, or null if one of them is not simulated. The others set the
 * traffic class and the source address. Neither has an effect, because the network clears the one, and a machine has one
 * address for each destination.
 */
export function descriptorsIn(control: Buffer): readonly number[] | null {
  const descriptors: number[] = [];
  for (let at = 0; at + HEADER_BYTES <= control.length;) {
    const [size, level, type] = [
      control.readUInt32LE(at),
      control.readInt32LE(at + 8),
      control.readInt32LE(at + 12),
    ];
    const known = Object.values(TYPES).find((each) => each[0] === level && each[1] === type);
    if (size < HEADER_BYTES || at + size > control.length || known === undefined) return null;
    for (let next = at + HEADER_BYTES; known === TYPES.SCM_RIGHTS && next + 4 <= at + size; next += 4)
      descriptors.push(control.readInt32LE(next));
    at += aligned(size);
  }
  return descriptors;
}

/** The number of passed descriptors that fit into a buffer for control messages. */
export function roomForDescriptors(bytes: number): number {
  return Math.max(0, Math.floor((bytes - HEADER_BYTES) / 4));
}

/** The control message that passes descriptors. */
export function rightsMessage(descriptors: readonly number[]): Buffer {
  return encode('SCM_RIGHTS', Buffer.from(Int32Array.from(descriptors).buffer));
}

function encode(name: keyof typeof TYPES, ...parts: readonly Buffer[]): Buffer {
  const data = Buffer.concat(parts);
  const header = Buffer.from(Int32Array.of(HEADER_BYTES + data.length, 0, ...TYPES[name]).buffer);
  return Buffer.concat([header, data], HEADER_BYTES + aligned(data.length));
}
