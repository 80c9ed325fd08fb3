import { ERRNO, fail } from '../errno.ts';
import type { GoMemory } from '../memory.ts';

/** The address families. */
export const AF = { UNIX: 1, INET: 2, INET6: 10 } as const;

/** The host of a socket that is bound to all addresses, in either family. */
export const ANY_HOST = '0.0.0.0';
/** The only IPv6 address of the simulated machine. */
export const IPV6_LOOPBACK = '::1';
/** Stands for each other IPv6 address. No node has it. */
const FOREIGN_IPV6 = '2001:db8::';

/** A socket address. A Unix socket has its path as the port, and no host. An IPv4-mapped address counts as IPv4. */
export interface Address {
  readonly host: string;
  readonly port: number | string;
}

const IPV4_MAPPED_PREFIX = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff]);
const SIZES = { [AF.UNIX]: 2, [AF.INET]: 16, [AF.INET6]: 28 };

/** Whether an address belongs to the loopback interface. */
export function isLoopback(host: string): boolean {
  return host === IPV6_LOOPBACK || host.startsWith('127.');
}

/** What decides which addresses a bound socket serves. */
interface Bound {
  readonly family: Family;
  readonly name: Address;
  readonly options: { readonly IPV6_V6ONLY: number };
}

/** Whether a socket that is bound to a host gets what is sent to an address. */
export function serves({ family, options }: Bound, bound: string, address: string): boolean {
  if (bound !== ANY_HOST) return bound === address;
  return address === IPV6_LOOPBACK ? family === AF.INET6 : family === AF.INET || options.IPV6_V6ONLY === 0;
}

/** Whether a socket that is bound to a host would serve an address that another one serves. */
export function overlap(socket: Bound, host: string, other: Bound): boolean {
  return [host, other.name.host, '127.0.0.1', IPV6_LOOPBACK].some(
    (each) => each !== ANY_HOST && serves(other, other.name.host, each) && serves(socket, host, each),
  );
}

/** Reads a `struct sockaddr`, which must be of the socket's family. */
export function readAddress(family: Family, bytes: Buffer): Address {
  if (bytes.length < SIZES[family]) fail(ERRNO.EINVAL);
  if (bytes.readUInt16LE(0) !== family) fail(ERRNO.EAFNOSUPPORT);
  if (family === AF.UNIX) {
    const name = bytes.toString('utf8', 2);
    // The name of an abstract socket begins with a zero byte.
    return { host: '', port: name.startsWith('\0') ? name : name.replace(/\0[^]*/, '') };
  }
  const port = bytes.readUInt16BE(2);
  if (family === AF.INET) return { host: bytes.subarray(4, 8).join('.'), port };
  const ip = bytes.subarray(8, 24);
  if (ip.subarray(0, 12).equals(IPV4_MAPPED_PREFIX)) return { host: ip.subarray(12).join('.'), port };
  const isLow = ip.subarray(0, 15).every((byte) => byte === 0);
  return { host: (isLow ? [ANY_HOST, IPV6_LOOPBACK][ip.readUInt8(15)] : undefined) ?? FOREIGN_IPV6, port };
}

/** One of the values of {@link AF}. */
export type Family = (typeof AF)[keyof typeof AF];

/** Encodes a `struct sockaddr`. */
export function encodeAddress(family: Family, { host, port }: Address): Buffer {
  const bytes = Buffer.alloc(SIZES[family]);
  bytes.writeUInt16LE(family);
  if (typeof port === 'string')
    return Buffer.concat([bytes, Buffer.from(port === '' || port.startsWith('\0') ? port : `${port}\0`)]);
  bytes.writeUInt16BE(port, 2);
  const ipv4 = host.split('.').map(Number);
  if (family === AF.INET) bytes.set(ipv4, 4);
  else if (host === IPV6_LOOPBACK) bytes.writeUInt8(1, 23);
  else if (host !== ANY_HOST) bytes.set([...IPV4_MAPPED_PREFIX, ...ipv4], 8);
  return bytes;
}

/** Stores an address or an option. `size` points to the size of the buffer, which gets the size of the value. */
export function storeValue(memory: GoMemory, value: Buffer, into: number, size: number): 0 {
  if (into === 0) return 0;
  value.copy(memory.slice(into, memory.int32(size)));
  memory.setInt32(size, value.length);
  return 0;
}
