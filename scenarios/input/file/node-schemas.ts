import type { NodeRef } from '../../../sim/index.ts';
import { afterField } from '../../../sim/format/faults/after-field.ts';
import { groupsOf, nodeSchema } from '../../../sim/format/faults/node-name-schemas.ts';
import type { FaultNames } from '../../../sim/format/faults/node-name-schemas.ts';
import { writtenText } from '../../../sim/format/yaml/yaml-location.ts';
import { oneOf } from '../../../sim/format/yaml/scalars.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import { OUTSIDERS, isOutsider } from '../../nodes/raft-cluster/outsiders.ts';
import { CLUSTER_STATES } from '../../nodes/raft-cluster/states.ts';
import { REGION_PATTERN } from '../regions/region-schemas.ts';

/** The role symbols that a plan can use. The cluster resolves them when a fault is injected. */
export const SYMBOLS: readonly string[] = ['@leader', '@follower', '@learner', '@removed', '@newcomer'];

const MEMBER_PATTERN = 'ctrl[1-9]\\d{0,2}|@leader|@follower|@learner|@removed|@newcomer|@actor|@peer';
const NODE_PATTERN = `${MEMBER_PATTERN}|client[1-9]\\d{0,2}|operator`;

/**
 * The kinds of message that members send each other. A scenario can make a node crash just after it has sent
 * one of them.
 */
const MEMBER_MESSAGES = [
  'vote',
  'vote-response',
  'append',
  'append-response',
  'snapshot',
  'timeout-now',
  'join-ask',
  'join-check',
  'join-finding',
  'join-reserve',
  'join-reserved',
  'join-bind',
  'join-bound',
] as const;

/** The schema of a member's name, a spare's name, or a role symbol. */
export const member: Schema<NodeRef> = nodeSchema(
  'member',
  MEMBER_PATTERN,
  'a member such as ctrl1, or "@leader"',
);

const joiningMember = nodeSchema('member', [MEMBER_PATTERN, ...OUTSIDERS].join('|'), member.expected);

/** The schema of a joining node: a member, a spare, or a controller that must never join. */
export const joiner: Schema<NodeRef> = {
  ...joiningMember,
  read(node, location) {
    const name = writtenText(node);
    return isOutsider(name) ? name : joiningMember.read(node, location);
  },
};

/** The schema of any node's name: a member, a client or the operator. */
export const anyNode: Schema<NodeRef> = nodeSchema(
  'node',
  NODE_PATTERN,
  'a node such as ctrl1 or client1, or "@leader"',
);

/** The schema of the node that sends an operator's request: the operator or a client. */
export const requester: Schema<NodeRef> = nodeSchema(
  'asker',
  'client[1-9]\\d{0,2}|operator',
  'operator, or a client such as client1',
);

/** The schemas for the targets of a scenario's faults. */
export const FAULT_NAMES: FaultNames = {
  member,
  anyNode,
  groups: groupsOf(
    nodeSchema('side', `${NODE_PATTERN}|balancer|${REGION_PATTERN}`, member.expected),
    '[[ctrl1, ctrl2], [ctrl3]]',
  ),
  message: oneOf(MEMBER_MESSAGES),
  // Every item can have `after`, so the JSON schema would repeat the list of states dozens of times.
  state: { ...oneOf([...CLUSTER_STATES.keys()]), jsonSchema: () => ({ type: 'string' }) },
};

/** The `after` field of an operator's action or a client's operation. */
export const after = afterField(FAULT_NAMES.state);
