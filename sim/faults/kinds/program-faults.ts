import type { FaultDescriptor, FaultProblem } from '../descriptor/fault-descriptor.ts';
import { DURATION, NODE, OPTIONAL_DURATION } from '../descriptor/fault-field.ts';
import { phaseOf } from '../descriptor/fault-key.ts';
import type { FaultOf } from '../descriptor/fault-key.ts';
import { simplerTriggers } from './simpler-fields.ts';
import { crash } from './node-faults.ts';

/** The validation error for a fault that specifies a session phase although its kind does not support one. */
export const MISPLACED_PHASE: FaultProblem = [
  'when.phase',
  'is only for a SIGKILL, a reset or a terminated session',
];

/** The reset of one TCP connection. */
export const reset: FaultDescriptor<'reset'> = {
  kind: 'isolate',
  scope: 'programs',
  fields: { node: NODE, only: { type: 'constant', value: 'connection' }, when: { type: 'phase' } },
  syntax: 'flat',
  doc: 'Resets one TCP connection of this node.',
  noun: ['connection reset', 'connection resets'],
  label: 'connection reset',
  describe: ({ node, when }, text) => `reset a connection of ${node}${text.trigger(when)}`,
  effect: ({ node }) => ({ kind: 'endConnection', node, signal: 'reset' }),
  simpler: simplerTriggers,
  check: checkConnectionEnd,
};

/** A server's termination of one session. */
export const terminate: FaultDescriptor<'terminate'> = {
  kind: 'isolate',
  scope: 'programs',
  fields: { node: NODE, only: { type: 'constant', value: 'session' }, when: { type: 'phase' } },
  syntax: 'flat',
  doc: 'Terminates one session of this database.',
  noun: ['terminated session', 'terminated sessions'],
  label: 'terminated session',
  describe: ({ node, when }, text) => `terminate a session of ${node}${text.trigger(when)}`,
  effect: ({ node }) => ({ kind: 'endConnection', node, signal: 'terminate' }),
  simpler: simplerTriggers,
  check: checkConnectionEnd,
};

/** A TCP connection that goes silent for good, as behind a NAT or a firewall that has forgotten it. */
export const blackhole: FaultDescriptor<'blackhole'> = {
  kind: 'blackhole',
  scope: 'programs',
  fields: {
    node: NODE,
    connection: {
      type: 'choice',
      values: ['open', 'next'],
      doc: '`next` takes the next connection that the node opens while it holds no silent one, from its first data on. Default: `open`.',
    },
  },
  syntax: 'flat',
  doc: 'Drops all further packets of one TCP connection of this node, preferably one that it has opened. New connections work.',
  noun: ['silent connection', 'silent connections'],
  label: 'silent connection',
  describe: ({ node, connection }) =>
    connection === 'next'
      ? `drop the handshake of the next connection of ${node}`
      : `drop all further packets of a connection of ${node}`,
  effect: ({ node, connection }) => ({
    kind: 'endConnection',
    node,
    signal: connection === 'next' ? 'blackholeNext' : 'blackhole',
  }),
  simpler: () => [],
};

/** A client that leaves while its request is being handled. */
export const abandon: FaultDescriptor<'abandon'> = {
  kind: 'abandon',
  scope: 'programs',
  fields: { node: NODE },
  syntax: 'flat',
  doc: 'This client gives up its newest open HTTP request, and closes that connection.',
  noun: ['abandoned request', 'abandoned requests'],
  label: 'abandoned request',
  describe: ({ node }) => `make ${node} abandon its request`,
  effect: ({ node }) => ({ kind: 'endConnection', node, signal: 'abandon' }),
  simpler: () => [],
};

/** A response that is late, so that its program stands between two calls while everything else continues. */
export const holdResponse: FaultDescriptor<'holdResponse'> = {
  kind: 'holdResponse',
  scope: 'programs',
  fields: { node: NODE, for: DURATION },
  syntax: 'flat',
  doc: 'Holds back the data of the connection on which a server has last sent a result to this program.',
  noun: ['held response', 'held responses'],
  label: 'held response',
  describe: (fault, text) => `hold back a response to ${fault.node}${text.lasting(fault.for)}`,
  effect: ({ node }) => ({ kind: 'signals', node, begin: 'holdResponse', end: 'releaseResponse' }),
  simpler: () => [],
};

/** A response that is lost after the server has acted. */
export const loseResponse: FaultDescriptor<'loseResponse'> = {
  kind: 'loseResponse',
  scope: 'programs',
  fields: { node: NODE },
  syntax: 'flat',
  doc: 'Resets the connection on which a server has last sent a result to this program.',
  noun: ['lost response', 'lost responses'],
  label: 'lost response',
  describe: ({ node }) => `lose a response to ${node}`,
  effect: ({ node }) => ({ kind: 'endConnection', node, signal: 'loseResponse' }),
  simpler: () => [],
};

/**
 * The fault that sends SIGKILL to a database or to its client when a database session reaches a given phase,
 * such as a commit. Runs count it as a crash.
 */
export const kill: FaultDescriptor<'kill'> = {
  ...crash,
  scope: 'programs',
  fields: { node: NODE, signal: { type: 'constant', value: 'SIGKILL' }, when: { type: 'phase' } },
  doc: 'Sends SIGKILL to this database, or to this client of one.',
  noun: ['kill', 'kills'],
  check({ signal, stays }) {
    if (stays !== undefined) return ['stays', 'cannot be combined with a phase'];
    return signal === 'SIGKILL' ? null : MISPLACED_PHASE;
  },
};

/** A failure of a program's name lookups. */
export const dns: FaultDescriptor<'dns'> = {
  kind: 'isolate',
  scope: 'programs',
  fields: { node: NODE, only: { type: 'constant', value: 'dns' }, for: OPTIONAL_DURATION },
  syntax: 'flat',
  doc: 'Name lookups of this node fail with EAI_AGAIN.',
  noun: ['DNS outage', 'DNS outages'],
  label: 'DNS outage',
  describe: (fault, text) => `fail the DNS lookups of ${fault.node}${text.lasting(fault.for)}`,
  // A program sends nothing on the link to itself, which stands for the path to its resolver.
  effect: ({ node }) => ({
    kind: 'links',
    links: () => [{ from: node, to: node }],
    condition: { cut: true },
  }),
  simpler: () => [],
  check: checkTrigger,
};

function checkConnectionEnd(fault: FaultOf<'reset' | 'terminate'>): FaultProblem | null {
  return 'for' in fault ? ['for', 'has no effect on one connection'] : checkTrigger(fault);
}

function checkTrigger(fault: FaultOf<'isolate'>): FaultProblem | null {
  return 'when' in fault && phaseOf(fault) === undefined ? ['when', 'must have a phase'] : null;
}
