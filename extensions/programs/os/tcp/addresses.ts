import type { NodeIndex } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { serviceAt } from './service-hosts.ts';
import { ANY_ADDRESS, LOCALHOST, PUBLIC } from './bindings.ts';

const LOOPBACK: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '0.0.0.0', '::1', '::']);
const LOOPBACK_NETWORK = /^(?:::ffff:)?127(?:\.\d+){3}$/;

/**
 * The nodes whose name and address another node has taken over, mapped to that node. Keyed by the node list
 * of the run.
 */
const moved = new WeakMap<readonly string[], ReadonlyMap<NodeIndex, NodeIndex>>();

/** Redirects new connections to the name or address of node `from` to this machine, as after a failover. */
export function moveAddress({ nodes, self }: Kernel, from: NodeIndex): void {
  moved.set(nodes, new Map([...(moved.get(nodes) ?? []), [from, self]]));
}

/** The node that a host name or address resolves to on a machine; null if there is none. */
export function nodeOf({ self, nodes, host: own, out }: Kernel, host: string): NodeIndex | null {
  if (LOOPBACK.has(host) || LOOPBACK_NETWORK.test(host) || host === own.sharedAs) return self;
  const [, byAddress] = /^(?:::ffff:)?10\.0\.0\.(\d+)$/.exec(host) ?? [];
  const named = byAddress === undefined ? nodes.indexOf(host) : Number(byAddress) - 1;
  const node = moved.get(nodes)?.get(named) ?? named;
  if (node >= 0 && node < nodes.length) return own.has(node) ? self : node;
  return [...own.all.values()].find(({ sharedAs }) => sharedAs === host)?.first ?? serviceAt(out, host);
}

/** Returns a node's IP address as seen from this machine: the loopback address if the node runs on it. */
export function addressOf({ host }: Kernel, node: NodeIndex): string {
  return host.has(node) ? '127.0.0.1' : publicAddressOf(node);
}

/** Returns the IP address that a lookup of a node's name gives. Members of a cluster advertise their own. */
export function resolvedAddressOf(host: string, node: NodeIndex): string {
  return host === 'localhost' ? '127.0.0.1' : publicAddressOf(node);
}

/** Returns the host of the binding for one of the machine's own names or addresses. */
export function boundHostOf(host: string): string {
  if (host === 'localhost') return '127.0.0.1';
  return LOOPBACK.has(host) || LOOPBACK_NETWORK.test(host) ? host.replace('::ffff:', '') : PUBLIC;
}

/**
 * Returns the address on `node`'s machine to which a program's packets for a host go. A node's name stands for whatever
 * its neighbours on the same machine are configured with, so from there it reaches a socket on any address.
 */
export function destinationOf({ host: own, out, self }: Kernel, node: NodeIndex, host: string): string {
  if (!own.has(node)) {
    const { reachesLoopback = false } = (out.peer?.(self).process ?? {}) as Partial<BehindProxy>;
    return reachesLoopback ? ANY_ADDRESS : PUBLIC;
  }
  if (host === 'localhost') return LOCALHOST;
  if (host === '0.0.0.0') return '127.0.0.1';
  if (host === '::') return '::1';
  return /^[\d.]+$|:/.test(host) ? boundHostOf(host) : ANY_ADDRESS;
}

/** The field of a process that stands for a user, who reaches a server on loopback through a proxy on its machine. */
export interface BehindProxy {
  readonly reachesLoopback: true;
}

/** The value of {@link BehindProxy}, to spread into a process. */
export const BEHIND_PROXY: BehindProxy = { reachesLoopback: true };

/** Returns the IP address at which other machines reach a node. */
export function publicAddressOf(node: NodeIndex): string {
  return `10.0.0.${node + 1}`;
}
