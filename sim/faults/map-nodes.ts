import type { Fault, LinkRef, NodeRef } from '../plan/fault-plan.ts';
import { descriptorOf } from './fault-table.ts';
import { valuesOf } from './field-values.ts';
import type { FieldValue } from './field-values.ts';

/** What a node of a fault, or a link, becomes; null where it becomes nothing. */
interface NodeMapping {
  node(ref: NodeRef): NodeRef | null;
  /** Absent: as its two ends, the first one first. */
  link?(ref: LinkRef): LinkRef | null;
}

/** The fault among other nodes, named in order; null where it makes no sense without those that become nothing. */
export function mapNodes(fault: Fault, mapping: NodeMapping): Fault | null {
  let mapped = fault;
  for (const field of valuesOf(fault)) {
    const value = mappedValue(field, mapping);
    if (value === null) return null;
    mapped = { ...mapped, [field.name]: value };
  }
  const descriptor = descriptorOf(fault);
  return descriptor.normalize === undefined ? mapped : descriptor.normalize(mapped);
}

/** The nodes that a fault names, symbols included, as often as it names them; none for a general healing. */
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

function mappedValue({ type, value }: FieldValue, mapping: NodeMapping): FieldValue['value'] | null {
  switch (type) {
    case 'node':
    case 'link':
    case 'target':
      return targetUnder(value, mapping);
    case 'targetOrAll':
      return value === 'all' ? value : targetUnder(value, mapping);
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

function targetUnder(target: NodeRef | LinkRef, mapping: NodeMapping): NodeRef | LinkRef | null {
  return typeof target === 'string' ? mapping.node(target) : linkUnder(target, mapping);
}

function linkUnder(link: LinkRef, mapping: NodeMapping): LinkRef | null {
  if (mapping.link !== undefined) return mapping.link(link);
  const from = mapping.node(link.from);
  const to = mapping.node(link.to);
  return from === null || to === null ? null : { from, to };
}
