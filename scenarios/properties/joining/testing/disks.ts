import { blankJoinDurable } from '../../../../core/controller/index.ts';
import type { ControllerDurable } from '../../../../core/controller/index.ts';
import { patched } from '../../../testing/patch.ts';
import { preparedDisk } from '../../testing/builders.ts';

/** The disk of a controller that has never belonged to a cluster. */
export const BLANK_DISK: ControllerDurable = {
  raft: patched(preparedDisk(3), { 'snapshot.configuration.members': [] }),
  membership: { founding: null, joining: blankJoinDurable(4) },
  settled: 0,
};

/** Returns {@link BLANK_DISK} with these fields in its join state. */
export const joiningDisk = (fields: object): ControllerDurable =>
  patched(BLANK_DISK, { 'membership.joining': { ...blankJoinDurable(4), ...fields } });
