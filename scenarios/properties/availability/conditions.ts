import type { LinkView, Micros, NodeIndex } from '../../../sim/index.ts';
import { WORKING_LOSS } from '../bounds.ts';
import type { View } from '../cluster.ts';

/**
 * The condition of a link, a node, or a connection between two nodes:
 *
 * - `working`: it is as fast and reliable as the time limits assume.
 * - `degraded`: messages get through, but they may be late or lost.
 * - `broken`: no message gets through.
 */
export type Condition = 'working' | 'degraded' | 'broken';

/** Returns whether a link delivers nothing at present. A clog delivers its messages only when it ends. */
export function isBroken({ cut, clogged, loss }: LinkView): boolean {
  return cut || clogged || loss >= 1;
}

/** Returns a link's condition. `maxLatency` is the longest delay that the time limits allow for. */
export function conditionOfLink(link: LinkView, maxLatency: Micros): Condition {
  if (isBroken(link)) return 'broken';
  return link.loss <= WORKING_LOSS && link.latency[1] <= maxLatency ? 'working' : 'degraded';
}

/** Returns whether a node takes steps at present, however slowly. */
export function isAwake(view: View, node: NodeIndex): boolean {
  return view.isUp(node) && !view.isPaused(node);
}

/** Returns whether the links between two nodes deliver messages in both directions, however badly. */
export function areLinked(view: View, a: NodeIndex, b: NodeIndex): boolean {
  return a === b || !(isBroken(view.link(a, b)) || isBroken(view.link(b, a)));
}

/** Returns whether two nodes can exchange messages, which means that their connection is not broken. */
export function canExchange(view: View, a: NodeIndex, b: NodeIndex): boolean {
  return isAwake(view, a) && isAwake(view, b) && areLinked(view, a, b);
}
