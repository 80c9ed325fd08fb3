import { describe, expect, it } from 'vitest';
import { FILE_SYSTEMS, canLeave } from '../../extensions/programs/os/disk/power-loss/disk-models.ts';
import {
  describeVolume,
  generateSequence,
  imageAfter,
} from '../../extensions/programs/os/disk/testing/file-steps.ts';
import type { Sequence } from '../../extensions/programs/os/disk/testing/file-steps.ts';
import { PATTERNS, showsLoss } from '../../extensions/programs/os/disk/testing/patterns.ts';
import { streams } from '../../sim/index.ts';
import { realPowerLosses } from './testing/real-power-losses.ts';

const SEQUENCES_PER_TEST = 200;

/**
 * The patterns whose loss depends on timing, so that one power loss need not show it. ext4 and XFS start to write back a
 * file that is rewritten, and ext4 one that replaces another. btrfs logs the rename of a synced file, unless a commit
 * has come between the sync and the rename.
 */
const RACES = { ext4: /^rewrite|unsynced file/, xfs: /^rewrite/, btrfs: /overwrite a log$/ };

describe.each(FILE_SYSTEMS)('a real power loss on %s', (fileSystem) => {
  function impossibleStates(sequences: readonly Sequence[]): readonly object[] {
    return realPowerLosses(fileSystem, sequences).flatMap((volume, at) =>
      canLeave(fileSystem, imageAfter(sequences[at]), volume)
        ? []
        : { ...sequences[at], found: describeVolume(volume) },
    );
  }

  it('leaves a state that the model allows after each pattern', () => {
    expect(impossibleStates(Object.values(PATTERNS))).toEqual([]);
  });

  it('takes something after each pattern that the model calls unsafe, unless it is a race', () => {
    const unsafe = Object.entries(PATTERNS).filter(
      ([name, { losesOn }]) => losesOn.includes(fileSystem) && !RACES[fileSystem].test(name),
    );
    const found = realPowerLosses(
      fileSystem,
      unsafe.map(([, pattern]) => pattern),
    );
    const kept = unsafe.filter(([, pattern], at) => !showsLoss(pattern, describeVolume(found[at])));
    expect(kept.map(([name]) => name)).toEqual([]);
  });

  it.each([1, 201, 401, 601, 801])(
    'leaves a state that the model allows after the sequences from seed %i',
    (first) => {
      const seeds = Array.from({ length: SEQUENCES_PER_TEST }, (_, at) => first + at);
      expect(
        impossibleStates(seeds.map((seed) => generateSequence(streams(seed).stream('sequence')))),
      ).toEqual([]);
    },
  );
});
