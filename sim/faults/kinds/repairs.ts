import type { FaultDescriptor } from '../descriptor/fault-descriptor.ts';
import { NODE } from '../descriptor/fault-field.ts';

/** The first start of a node. */
export const start: FaultDescriptor<'start'> = {
  kind: 'start',
  scope: 'any',
  isRepair: true,
  fields: { node: NODE },
  syntax: 'flat',
  doc: 'Powers on this member, which has never run or is down.',
  noun: ['start', 'starts'],
  label: 'start',
  describe: ({ node }) => `start ${node}`,
  effect: ({ node }) => ({ kind: 'start', node }),
  simpler: () => [],
};

/** The start of a node that is down. */
export const restart: FaultDescriptor<'restart'> = {
  kind: 'restart',
  scope: 'any',
  isRepair: true,
  fields: { node: NODE, version: { type: 'selector', values: ['next', 'old'] } },
  syntax: 'flat',
  doc: 'Starts this member again, if it is down.',
  noun: ['restart', 'restarts'],
  label: 'restart',
  describe: ({ node }) => `restart ${node}`,
  effect: ({ node }) => ({ kind: 'start', node }),
  simpler: () => [],
};

/** The end of some or all faults. */
export const heal: FaultDescriptor<'heal'> = {
  kind: 'heal',
  scope: 'any',
  isRepair: true,
  fields: { target: { type: 'targetOrAll', doc: 'What is healed.' } },
  syntax: 'flat',
  doc: '`all`: every fault ends, paused nodes resume, and crashed ones restart. Otherwise the network faults of a node or of a link end.',
  noun: ['healing', 'healings'],
  label: 'heal',
  describe: ({ target }, text) => `heal ${text.target(target)}`,
  effect: ({ target }) => ({ kind: 'heal', target }),
  simpler: () => [],
};
