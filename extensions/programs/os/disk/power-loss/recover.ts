import type { Stream } from '../../../../../sim/index.ts';
import type { DiskImage } from '../journal.ts';
import type { Volume } from '../volume.ts';
import { FILE_SYSTEMS, afterPowerLoss, canLeave } from './disk-models.ts';
import type { FileSystem, LossRules } from './disk-models.ts';
import { lostNote } from './lost-files.ts';
import type { LostNote } from './lost-files.ts';
import { afterUnnamedPowerLoss } from './unnamed-model.ts';

/** A disk after a power loss, and the note on what it has lost, if anything. */
export interface RecoveredDisk {
  readonly volume: Volume;
  readonly lost: LostNote | null;
}

/** Draws what a machine finds on its disk after a power loss. `rules` is undefined in a run that names no disk model. */
export function recover(image: DiskImage, rules: LossRules | undefined, random: Stream): RecoveredDisk {
  const volume =
    rules === undefined ? afterUnnamedPowerLoss(image, random) : afterPowerLoss(image, rules, random);
  const lost = lostNote(image, volume);
  if (lost === null || rules === undefined) return { volume, lost };
  const found = volume.copy();
  let possible: readonly FileSystem[] | undefined;
  return {
    volume,
    lost: {
      ...lost,
      // The search is slow, and only traces and reports need its result.
      get fileSystems() {
        return (possible ??= FILE_SYSTEMS.filter((each) => each === rules || canLeave(each, image, found)));
      },
    },
  };
}
