import type { NodeIndex } from '../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { serviceAt } from './service-hosts.ts';

const LOOPBACK: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '0.0.0.0', '::1', '::']);
const LOOPBACK_NETWORK = /^(?:::ffff:)?127(?:\.\d+){3}$/;

/** By the node list of a run: the nodes whose name and address another has taken over. */
const moved = new WeakMap<readonly string[], ReadonlyMap<NodeIndex, NodeIndex>>();

/** From now on, new connections to another node's name or address reach this machine, as after a failover. */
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

/** The address of a node, as a machine sees it. */
export function addressOf({ host }: Kernel, node: NodeIndex): string {
  return host.has(node) ? '127.0.0.1' : `10.0.0.${node + 1}`;
}
