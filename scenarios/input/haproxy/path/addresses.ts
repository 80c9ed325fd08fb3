/** A TCP address, with one spelling for each host. */
export interface Address {
  /** An empty host stands for all interfaces of IPv4, and `::` for those of IPv6 too. */
  readonly host: string;
  readonly ports: readonly [first: number, last: number];
}

const MAX_PORT = 65_535;

const ADDRESS = /^(?:ipv[46]@)?([^@/]*):(\d+)(?:-(\d+))?$/;

const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['*', ''],
  ['0.0.0.0', ''],
  ['localhost', '127.0.0.1'],
]);

/** Parses a host with a port or a range of ports. Returns null for any other text. */
export function parseAddress(text: string): Address | null {
  const [, written, from, to = from] = ADDRESS.exec(text.toLowerCase()) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (written === undefined || first < 1 || last < first || last > MAX_PORT) return null;
  const host = written.replace(/^\[(.*)\]$/, '$1');
  return { host: SYNONYMS.get(host) ?? host, ports: [first, last] };
}

/** Whether a host, as it is written, is an IP address and not a name. */
export function isIpAddress(host: string): boolean {
  return /^(?:ipv[46]@)?(?:[\d.]+|\[?[\da-f.]*:[\da-f.:]*\]?)$/i.test(host);
}

/** Whether an address stands for all interfaces of a machine. */
export function isWildcard({ host }: Address): boolean {
  return host === '' || host === '::';
}

/** Whether a listener accepts connections to an address, given that this address is on the listener's machine. */
export function covers(listener: Address, { host, ports: [first, last] }: Address): boolean {
  const hasHost =
    listener.host === host || listener.host === '::' || (listener.host === '' && !host.includes(':'));
  return hasHost && listener.ports[0] <= last && first <= listener.ports[1];
}

/** Whether a connection from the listener's own machine to an address is certain to arrive at that listener. */
export function arrivesAt(listener: Address, target: Address): boolean {
  const isLocal = target.host === listener.host || /^127\.[\d.]+$|^::1$/.test(target.host);
  return isLocal && covers(listener, target);
}
