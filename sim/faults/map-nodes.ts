import type { Fault, LinkRef, NodeRef } from '../primitives/plan/fault-plan.ts';
import { descriptorOf } from './fault-table.ts';
import { valuesOf } from './field-values.ts';
import type { FieldValue } from './field-values.ts';

/** Functions that replace the nodes and links of a fault. A result of null removes the node or link. */
interface NodeMapping {
  node(ref: NodeRef): NodeRef | null;
  /** Replaces a link. By default, `node` is applied to `from` and then to `to`. */
  link?(ref: LinkRef): LinkRef | null;
}

/**
 * Returns the fault with its nodes replaced, visiting them in order. Returns null if the fault is meaningless
 * without the removed nodes.
 */
export function mapNodes(fault: Fault, mapping: NodeMapping): Fault | null {
  let mapped = fault;
  for (const field of valuesOf(fault)) {
    const value = mapValue(field, mapping);
    if (value === null) return null;
    mapped = { ...mapped, [field.name]: value };
  }
  const descriptor = descriptorOf(fault);
  return descriptor.normalize === undefined ? mapped : descriptor.normalize(mapped);
}

/**
 * Returns the nodes and role symbols that a fault names, including repetitions. The list is empty for `heal:
 * all`.
 */
export function nodesOfFault(fault: Fault): readonly NodeRef[] {
  const nodes: NodeRef[] = [];
  mapNodes(fault, {
    node: (ref) => {
      nodes.push(ref);
      return ref;
    },
  });
  return nodes;
}

function mapValue({ type, value }: FieldValue, mapping: NodeMapping): FieldValue['value'] | null {
  switch (type) {
    case 'node':
    case 'link':
    case 'target':
      return mapTarget(value, mapping);
    case 'targetOrAll':
      return value === 'all' ? value : mapTarget(value, mapping);
    case 'groups':
      return value.map((group) => group.map((ref) => mapping.node(ref)).filter((ref) => ref !== null));
    case 'duration':
    case 'period':
    case 'latency':
    case 'share':
    case 'ppm':
    case 'flag':
    case 'trigger':
      return value;
  }
}

function mapTarget(target: NodeRef | LinkRef, mapping: NodeMapping): NodeRef | LinkRef | null {
  return typeof target === 'string' ? mapping.node(target) : mapLink(target, mapping);
}

function mapLink(link: LinkRef, mapping: NodeMapping): LinkRef | null {
  if (mapping.link !== undefined) return mapping.link(link);
  const from = mapping.node(link.from);
  const to = mapping.node(link.to);
  return from === null || to === null ? null : { from, to };
}
