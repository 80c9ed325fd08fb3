import type { Fault, LinkRef, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { FaultDescriptor } from '../descriptor/fault-descriptor.ts';
import { linksOfNode } from '../descriptor/fault-effect.ts';
import type { LinkCondition, LinksEffect } from '../descriptor/fault-effect.ts';
import { DURATION, NODE, OPTIONAL_DURATION, TRIGGER } from '../descriptor/fault-field.ts';
import type { FaultOf } from '../descriptor/fault-key.ts';
import { sameDuration, simplerLatencies, simplerTriggers } from './simpler-fields.ts';

const LINK = { type: 'link', doc: 'The directed link.' } as const;

const TARGET = {
  type: 'target',
  doc: 'The node whose links are affected in both directions, client links included',
} as const;

/** A partition between groups of nodes. */
export const partition: FaultDescriptor<'partition'> = {
  kind: 'partition',
  scope: 'any',
  fields: {
    groups: { type: 'groups', doc: 'The sides of the partition.' },
    oneWay: {
      type: 'flag',
      doc: 'Whether the first group can still send to the others, while nothing comes back.',
      optional: true,
    },
    for: OPTIONAL_DURATION,
  },
  syntax: 'flat',
  doc: 'Cuts every link between members of different groups; members outside the groups keep their links.',
  noun: ['partition', 'partitions'],
  label: 'partition',
  describe(fault, text) {
    const groups = fault.groups.map((group) => group.join(' ')).join(' | ');
    const direction = fault.oneWay === true ? ', one way: only the first sends' : '';
    return `partition ${groups}${direction}${text.lasting(fault.for)}`;
  },
  effect: (fault) => ({ kind: 'links', links: () => linksBetween(fault), condition: { cut: true } }),
  simpler: simplerPartitions,
  normalize(fault) {
    const { oneWay, ...bothWays } = fault;
    const groups = fault.groups.filter((group) => group.length > 0);
    if (groups.length < 2) return null;
    // Only the first group may send; if none of its nodes is left, no other group takes its place.
    return oneWay === true && fault.groups[0]?.length === 0 ? { ...bothWays, groups } : { ...fault, groups };
  },
};

/** The isolation of one node. */
export const isolate: FaultDescriptor<'isolate'> = {
  kind: 'isolate',
  scope: 'any',
  fields: {
    node: NODE,
    clients: { type: 'flag', doc: 'Whether the node is also isolated from clients.', optional: true },
    only: { type: 'selector', values: ['connection', 'session', 'dns'] },
    when: TRIGGER,
    for: OPTIONAL_DURATION,
  },
  syntax: 'flat',
  doc: 'Cuts every link between this member and the others, both ways; clients still reach it.',
  noun: ['isolation', 'isolations'],
  label: 'isolation',
  describe(fault, text) {
    const clients = fault.clients === true ? ' (from clients too)' : '';
    return `isolate ${fault.node}${clients}${text.trigger(fault.when)}${text.lasting(fault.for)}`;
  },
  effect: ({ node, clients }) => ({
    kind: 'links',
    links(nodes) {
      const own = nodes.find(({ name }) => name === node);
      return linksOfNode(
        node,
        clients === true ? nodes : nodes.filter(({ member }) => member === own?.member),
      );
    },
    condition: { cut: true },
  }),
  *simpler(fault) {
    const { clients, ...rest } = fault;
    if (clients !== undefined) yield rest;
    yield* simplerTriggers(fault);
  },
};

/** A directed link that is cut. */
export const cut: FaultDescriptor<'cut'> = {
  kind: 'cut',
  scope: 'any',
  fields: { link: LINK, for: OPTIONAL_DURATION },
  syntax: 'nestedLink',
  doc: 'Cuts one directed link; messages in flight are lost.',
  noun: ['cut link', 'cut links'],
  label: 'cut link',
  describe: (fault, text) => `cut ${text.target(fault.link)}${text.lasting(fault.for)}`,
  effect: ({ link }) => onTarget(link, { cut: true }),
  simpler: () => [],
};

/** Links that are cut and restored in turn. */
export const flap: FaultDescriptor<'flap'> = {
  kind: 'flap',
  scope: 'any',
  fields: {
    target: TARGET,
    up: { type: 'period', doc: 'How long the link is up in each cycle.' },
    down: {
      type: 'period',
      doc: 'How long the link is down in each cycle. A cycle starts with the link down.',
    },
    for: OPTIONAL_DURATION,
  },
  syntax: 'nested',
  doc: 'Cuts and restores a link, or all links of a node, alternately. All attempts of a client may fall into the same phase.',
  noun: ['flapping link', 'flapping links'],
  label: 'flapping',
  describe(fault, text) {
    const cycle = `${text.duration(fault.down)} down, ${text.duration(fault.up)} up`;
    return `flap ${text.target(fault.target)}: ${cycle}${text.lasting(fault.for)}`;
  },
  effect: ({ target, up, down }) => ({ ...onTarget(target, { cut: true }), cycle: { up, down } }),
  simpler: (fault) => [cutOff(fault)],
};

/** Links with a higher latency. */
export const slow: FaultDescriptor<'slow'> = {
  kind: 'slow',
  scope: 'any',
  fields: {
    target: TARGET,
    latency: { type: 'latency', doc: 'The one-way delay from now on.' },
    for: OPTIONAL_DURATION,
  },
  syntax: 'nested',
  doc: 'Makes a link, or all links of a node, slow.',
  noun: ['slow link', 'slow links'],
  label: 'slow link',
  describe: (fault, text) =>
    `slow ${text.target(fault.target)} to ${text.range(fault.latency)}${text.lasting(fault.for)}`,
  effect: ({ target, latency }) => onTarget(target, { latency }),
  simpler: simplerLatencies,
};

/** Links that lose messages. */
export const lossy: FaultDescriptor<'lossy'> = {
  kind: 'lossy',
  scope: 'any',
  fields: {
    target: TARGET,
    loss: { type: 'share', doc: 'The share of messages that are lost.' },
    for: OPTIONAL_DURATION,
  },
  syntax: 'nested',
  doc: 'Makes a link, or all links of a node, lose messages.',
  noun: ['lossy link', 'lossy links'],
  label: 'packet loss',
  describe: (fault, text) =>
    `lose ${text.share(fault.loss)} on ${text.target(fault.target)}${text.lasting(fault.for)}`,
  effect: ({ target, loss }) => onTarget(target, { loss }),
  simpler: (fault) => [cutOff(fault)],
};

/** Links that duplicate messages. */
export const duplicate: FaultDescriptor<'duplicate'> = {
  kind: 'duplicate',
  scope: 'any',
  fields: {
    target: TARGET,
    rate: { type: 'share', doc: 'The share of messages that arrive twice.' },
    for: OPTIONAL_DURATION,
  },
  syntax: 'nested',
  doc: 'Makes a link, or all links of a node, deliver messages twice.',
  noun: ['duplicating link', 'duplicating links'],
  label: 'duplicates',
  describe: (fault, text) =>
    `duplicate ${text.share(fault.rate)} on ${text.target(fault.target)}${text.lasting(fault.for)}`,
  effect: ({ target, rate }) => onTarget(target, { duplicate: rate }),
  simpler: (fault) => (fault.rate < 1 ? [{ ...fault, rate: 1 }] : []),
};

/** Copies of a node's earlier messages that arrive at any later time. */
export const redeliver: FaultDescriptor<'redeliver'> = {
  kind: 'redeliver',
  scope: 'any',
  fields: {
    node: NODE,
    messages: {
      type: 'choice',
      values: ['first', 'last'],
      doc: '`last` takes the last message of each kind before the latest crash of the sender or the receiver. Default: `first`.',
    },
  },
  syntax: 'flat',
  doc: 'Delivers again the first message of each kind that each other member has sent to this one. It has no effect on a program.',
  noun: ['redelivery', 'redeliveries'],
  label: 'late copies',
  describe: ({ node, messages }) =>
    `redeliver the ${messages === 'last' ? 'last messages before a crash' : 'first message of each kind'} to ${node}`,
  effect: ({ node, messages = 'first' }) => ({ kind: 'redeliver', node, messages }),
  simpler: () => [],
};

/** A directed link that holds its messages back. */
export const clog: FaultDescriptor<'clog'> = {
  kind: 'clog',
  scope: 'any',
  fields: { link: LINK, for: DURATION },
  syntax: 'nested',
  doc: 'Buffers new messages on a link, not those in flight, and then delivers all of them at once, in order.',
  noun: ['clogged link', 'clogged links'],
  label: 'clogged link',
  describe: (fault, text) => `clog ${text.target(fault.link)}${text.lasting(fault.for)}`,
  effect: ({ link }) => onTarget(link, { clogged: true }),
  simpler: () => [],
};

function onTarget(target: NodeRef | LinkRef, condition: LinkCondition): LinksEffect {
  return {
    kind: 'links',
    links: (nodes) => (typeof target === 'string' ? linksOfNode(target, nodes) : [target]),
    condition,
  };
}

/**
 * Returns every link between nodes of different groups. With `oneWay`, it omits the links on which the first
 * group sends.
 */
function linksBetween({ groups, oneWay }: FaultOf<'partition'>): readonly LinkRef[] {
  return groups.flatMap((senders, a) =>
    groups
      .filter((_, b) => a !== b && !(oneWay === true && a === 0))
      .flatMap((receivers) => senders.flatMap((from) => receivers.map((to) => ({ from, to }))))
      .filter(({ from, to }) => from !== to),
  );
}

/**
 * Yields simpler variants of a partition for shrinking: an isolation instead of a group of one node, both
 * directions instead of one, fewer groups, and fewer nodes in each.
 */
function* simplerPartitions(fault: FaultOf<'partition'>): Generator<Fault> {
  const { oneWay, ...bothWays } = fault;
  const { groups } = fault;
  if (oneWay === true) yield bothWays;
  else {
    for (const [node, ...others] of groups)
      if (node !== undefined && others.length === 0) yield { kind: 'isolate', node, ...sameDuration(fault) };
  }
  for (let g = 0; g < groups.length && groups.length > 2; g++) {
    yield { ...fault, groups: groups.filter((_, at) => at !== g) };
  }
  for (const [g, group] of groups.entries()) {
    if (group.length < 2) continue;
    // A symbol such as `@follower` can occur several times, and then stands for as many nodes.
    for (const node of new Set(group))
      yield { ...fault, groups: groups.with(g, group.toSpliced(group.indexOf(node), 1)) };
  }
}

/**
 * Returns a simpler replacement for a flapping or lossy target, for shrinking: an `isolate` of the node or a
 * `cut` of the link, with the same duration.
 */
function cutOff(fault: FaultOf<'flap' | 'lossy'>): Fault {
  return typeof fault.target === 'string'
    ? { kind: 'isolate', node: fault.target, ...sameDuration(fault) }
    : { kind: 'cut', link: fault.target, ...sameDuration(fault) };
}
