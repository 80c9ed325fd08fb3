import type { HostOutbox, NodeIndex, ProcessTypes } from '../../../../sim/index.ts';

/**
 * The field with which a server's process declares that all machines can reach its port `to` at their own
 * loopback port `from`, like a port that Docker publishes.
 */
export interface OnLocalhost {
  readonly localhost?: { readonly from: number; readonly to: number };
}

/**
 * Converts a node's option `localhost` to its process fields. `to` is the server's own port. @throws
 * {TypeError} if the option is not a port
 */
export function onLocalhost(caller: string, from: number | undefined, to: number): OnLocalhost {
  if (from === undefined) return {};
  if (!Number.isInteger(from) || from < 1 || from > 65_535)
    throw new TypeError(`${caller}: localhost must be a port, such as ${to}`);
  return { localhost: { from, to } };
}

/**
 * Returns the node and port to which connections to this port of `localhost` are forwarded, or null if no
 * node has claimed it with the option `localhost`.
 */
export function forwardedFrom(
  out: HostOutbox<ProcessTypes>,
  port: number | string,
): readonly [NodeIndex, number] | null {
  for (const node of out.nodes.keys()) {
    const { localhost } = (out.peer?.(node).process ?? {}) as OnLocalhost;
    if (localhost?.from === port) return [node, localhost.to];
  }
  return null;
}
