import { smallerNumbers } from '../../primitives/plan/simpler-number.ts';
import type { FaultDescriptor } from '../descriptor/fault-descriptor.ts';
import { CLOCK_TRIGGER, DURATION, NODE, TRIGGER } from '../descriptor/fault-field.ts';
import { simplerTriggers } from './simpler-fields.ts';

/** A power loss, or a signal to a program. */
export const crash: FaultDescriptor<'crash'> = {
  kind: 'crash',
  scope: 'any',
  fields: {
    node: NODE,
    signal: {
      type: 'choice',
      values: ['SIGTERM', 'SIGKILL'],
      doc: 'Ends only the process, so its machine refuses connections. A program may handle the signal, and restarts by itself after its `restart` delay, whatever `for` says. A member of the cluster stays down for `for`.',
    },
    stays: {
      type: 'choice',
      values: ['down'],
      doc: 'With `signal`: the program does not restart by itself, but as `for` says.',
    },
    when: TRIGGER,
    for: {
      type: 'duration',
      doc: 'The node restarts after this time. Default: at a `restart` or `heal: all`. With `signal`, a program needs `stays: down`.',
      optional: true,
    },
  },
  syntax: 'flat',
  doc: 'Stops this member; unsaved state is lost.',
  noun: ['crash', 'crashes'],
  label: 'crash',
  describe: (fault, text) =>
    fault.signal === undefined
      ? `crash ${fault.node}${text.trigger(fault.when)}${text.downtime(fault.for)}`
      : `send ${fault.signal} to ${fault.node}${text.trigger(fault.when)}${fault.stays === undefined ? '' : text.downtime(fault.for) || ', which stays down'}`,
  effect: ({ node, signal }) => ({ kind: 'crash', node, signal }),
  *simpler(fault) {
    const { stays, ...restarting } = fault;
    if (stays !== undefined) yield restarting;
    if (fault.signal === 'SIGTERM') yield { ...fault, signal: 'SIGKILL' };
    yield* simplerTriggers(fault);
  },
};

/** A node that is stalled while its clock runs on. */
export const pause: FaultDescriptor<'pause'> = {
  kind: 'pause',
  scope: 'any',
  fields: {
    node: NODE,
    for: DURATION,
    clock: { type: 'selector', values: ['stopped'] },
    when: CLOCK_TRIGGER,
  },
  syntax: 'nested',
  doc: 'Stalls a member: its clock keeps running, nothing is processed, incoming messages are queued.',
  noun: ['pause', 'pauses'],
  label: 'pause',
  describe: (fault, text) => `pause ${fault.node}${text.lasting(fault.for)}${text.trigger(fault.when)}`,
  effect: (fault) => ({ kind: 'pause', node: fault.node, for: fault.for, stopsClock: false }),
  simpler: simplerTriggers,
};

/** A machine that is stalled together with its clock. */
export const suspend: FaultDescriptor<'suspend'> = {
  kind: 'pause',
  scope: 'any',
  fields: { node: NODE, for: DURATION, clock: { type: 'constant', value: 'stopped' } },
  syntax: 'nested',
  doc: "Suspends a member's machine, as a virtual machine can be: its clock stops, nothing is processed, incoming messages are queued.",
  noun: ['suspended machine', 'suspended machines'],
  label: 'suspend',
  describe: (fault, text) => `suspend ${fault.node}${text.lasting(fault.for)}`,
  effect: (fault) => ({ kind: 'pause', node: fault.node, for: fault.for, stopsClock: true }),
  simpler: (fault) => [{ kind: 'pause', node: fault.node, for: fault.for }],
  check: ({ when }) => (when === undefined ? null : ['when', 'cannot be combined with a stopped clock']),
};

/** A clock that runs too fast or too slow. */
export const drift: FaultDescriptor<'drift'> = {
  kind: 'drift',
  scope: 'any',
  fields: { node: NODE, ppm: { type: 'ppm', doc: 'The rate error from now on; negative is slow.' } },
  syntax: 'nested',
  doc: "Changes the rate of a member's clock.",
  noun: ['drifting clock', 'drifting clocks'],
  label: 'clock drift',
  describe: ({ node, ppm }) =>
    `let the clock of ${node} run ${Math.abs(ppm)} ppm too ${ppm < 0 ? 'slow' : 'fast'}`,
  effect: ({ node, ppm }) => ({ kind: 'drift', node, ppm }),
  *simpler(fault) {
    for (const ppm of smallerNumbers(Math.abs(fault.ppm), 1))
      yield { ...fault, ppm: Math.sign(fault.ppm) * ppm };
  },
};

/** A restart with the next version. */
export const upgrade: FaultDescriptor<'upgrade'> = {
  kind: 'restart',
  scope: 'versions',
  fields: { node: NODE, version: { type: 'constant', value: 'next' } },
  syntax: 'flat',
  doc: 'Restarts this node with its next version, or runs this migration.',
  noun: ['upgrade', 'upgrades'],
  label: 'upgrade',
  describe: ({ node }) => `upgrade ${node}`,
  effect: ({ node }) => ({ kind: 'deploy', node, version: 'next' }),
  simpler: () => [],
};

/** A restart with the old version. */
export const downgrade: FaultDescriptor<'downgrade'> = {
  kind: 'restart',
  scope: 'versions',
  fields: { node: NODE, version: { type: 'constant', value: 'old' } },
  syntax: 'flat',
  doc: 'Restarts this node with its old version.',
  noun: ['downgrade', 'downgrades'],
  label: 'downgrade',
  describe: ({ node }) => `downgrade ${node}`,
  effect: ({ node }) => ({ kind: 'deploy', node, version: 'old' }),
  simpler: () => [],
};
