import * as fc from 'fast-check';
import type { LinkRef, NodeRef } from '../../sim/index.ts';
import type { FaultSettings } from './fault-plan-options.ts';

/** Arbitrary of a fault's target node: one of the favourites half of the time, and otherwise any node. */
export function targetNode({ nodes, favourites }: FaultSettings): fc.Arbitrary<NodeRef> {
  const anybody = fc.constantFrom(...nodes);
  return favourites.length === 0 ? anybody : fc.oneof(anybody, fc.constantFrom(...favourites));
}

/**
 * Arbitrary of a link between two different nodes, in either direction. With a single node, it is that node's
 * link to itself, which carries no messages.
 */
export function someLink(settings: FaultSettings): fc.Arbitrary<LinkRef> {
  return fc
    .record({ one: targetNode(settings), other: fc.constantFrom(...settings.nodes), back: fc.boolean() })
    .map(({ one, other, back }) => {
      const end = one === other ? next(settings.nodes, one) : other;
      return back ? { from: end, to: one } : { from: one, to: end };
    });
}

/** Arbitrary of a node, or of one of its links. */
export function nodeOrLink(settings: FaultSettings): fc.Arbitrary<NodeRef | LinkRef> {
  return fc.oneof({ withCrossShrink: true }, targetNode(settings), someLink(settings));
}

/** Arbitrary of the two sides of a partition. Neither is empty if there are at least two nodes. */
export function partitionSides({ nodes }: FaultSettings): fc.Arbitrary<readonly (readonly NodeRef[])[]> {
  const maxLength = Math.max(1, nodes.length - 1);
  return fc
    .subarray([...nodes], { minLength: 1, maxLength })
    .map((one) => [one, nodes.filter((node) => !one.includes(node))]);
}

function next(nodes: readonly NodeRef[], node: NodeRef): NodeRef {
  return nodes[(nodes.indexOf(node) + 1) % nodes.length] ?? node;
}
