import type { FaultDescriptor } from '../descriptor/fault-descriptor.ts';
import { DURATION, NODE, OPTIONAL_DURATION } from '../descriptor/fault-field.ts';
import { sameDuration, simplerLatencies } from './simpler-fields.ts';

/** A disk whose saves take longer. */
export const diskSlow: FaultDescriptor<'diskSlow'> = {
  kind: 'diskSlow',
  scope: 'any',
  fields: {
    node: NODE,
    latency: { type: 'latency', doc: 'How long saves take from now on.' },
    for: OPTIONAL_DURATION,
  },
  syntax: 'nested',
  doc: "Makes a member's disk slow.",
  noun: ['slow disk', 'slow disks'],
  label: 'slow disk',
  describe: (fault, text) =>
    `slow the disk of ${fault.node} to ${text.range(fault.latency)}${text.lasting(fault.for)}`,
  effect: ({ node, latency }) => ({ kind: 'slowDisk', node, latency }),
  simpler: simplerLatencies,
};

/** A disk whose saves fail. */
export const diskFull: FaultDescriptor<'diskFull'> = {
  kind: 'diskFull',
  scope: 'any',
  fields: { node: NODE, for: OPTIONAL_DURATION },
  syntax: 'nested',
  doc: "Fills a member's disk: the next save fails, which crashes the member; it restarts when the disk has space again.",
  noun: ['full disk', 'full disks'],
  label: 'full disk',
  describe: (fault, text) => `fill the disk of ${fault.node}${text.lasting(fault.for)}`,
  effect: ({ node }) => ({ kind: 'fullDisk', node }),
  simpler: (fault) => [{ kind: 'crash', node: fault.node, ...sameDuration(fault) }],
};

/** A disk that cannot write what a program syncs. */
export const syncError: FaultDescriptor<'syncError'> = {
  kind: 'syncError',
  scope: 'programs',
  fields: { node: NODE, for: OPTIONAL_DURATION },
  syntax: 'flat',
  doc: "A sync of a file fails with EIO on this node, and the file's unsynced data is lost. The next sync succeeds.",
  noun: ['period of failing syncs', 'periods of failing syncs'],
  label: 'failing syncs',
  describe: (fault, text) => `fail the syncs of ${fault.node}${text.lasting(fault.for)}`,
  effect: ({ node }) => ({ kind: 'failingDisk', node }),
  simpler: () => [],
};

/** A crash that leaves an empty disk. */
export const diskWipe: FaultDescriptor<'diskWipe'> = {
  kind: 'diskWipe',
  scope: 'any',
  fields: { node: NODE, for: DURATION },
  syntax: 'nested',
  doc: 'Crashes a member and empties its disk; it restarts blank after that time.',
  noun: ['wiped disk', 'wiped disks'],
  label: 'disk wipe',
  describe: (fault, text) => `wipe the disk of ${fault.node}${text.downtime(fault.for)}`,
  effect: (fault) => ({ kind: 'loseDisk', node: fault.node, disk: 'blank', for: fault.for }),
  simpler: (fault) => [{ ...fault, kind: 'crash' }],
};

/** A crash that leaves a corrupt disk. */
export const diskCorrupt: FaultDescriptor<'diskCorrupt'> = {
  kind: 'diskCorrupt',
  scope: 'any',
  fields: { node: NODE, for: DURATION },
  syntax: 'nested',
  doc: 'Crashes a member and corrupts its disk; it restarts after that time.',
  noun: ['corrupt disk', 'corrupt disks'],
  label: 'corrupt disk',
  describe: (fault, text) => `corrupt the disk of ${fault.node}${text.downtime(fault.for)}`,
  effect: (fault) => ({ kind: 'loseDisk', node: fault.node, disk: 'corrupt', for: fault.for }),
  simpler: (fault) => [
    { ...fault, kind: 'crash' },
    { ...fault, kind: 'diskWipe' },
  ],
};
