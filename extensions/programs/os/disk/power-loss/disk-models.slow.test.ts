import { describe, expect, it } from 'vitest';
import { streams } from '../../../../../sim/index.ts';
import { describeVolume, generateSequence, imageAfter } from '../testing/file-steps.ts';
import type { Sequence } from '../testing/file-steps.ts';
import { PATTERNS, showsLoss } from '../testing/patterns.ts';
import { FILE_SYSTEMS, afterPowerLoss, canLeave } from './disk-models.ts';
import type { LossRules } from './disk-models.ts';
import { formatLoss } from './lost-files.ts';
import { recover } from './recover.ts';

const randoms = (count: number) => Array.from({ length: count }, (_, seed) => streams(seed).stream('disk'));

function outcomes(rules: LossRules, sequence: Sequence, count = 40): readonly string[] {
  const image = imageAfter(sequence);
  return [
    ...new Set(randoms(count).map((random) => describeVolume(afterPowerLoss(image, rules, random)))),
  ].sort();
}

describe('a power loss', () => {
  it.each(Object.entries(PATTERNS))(
    'after "%s" loses data only where a real file system can',
    (_name, pattern) => {
      const losing = FILE_SYSTEMS.filter((each) =>
        outcomes(each, pattern).some((found) => showsLoss(pattern, found)),
      );
      expect(losing).toEqual(pattern.losesOn);
    },
  );

  it('leaves the old content, or new data in new blocks, but no mixture, if a file was emptied and written again', () => {
    const found = FILE_SYSTEMS.flatMap((each) =>
      outcomes(each, { before: 'put f A; add f A', steps: 'put f B' }),
    );
    expect(new Set(found)).toEqual(new Set(['f=AA', 'f=empty', 'f=0', 'f=~', 'f=B']));
  });

  it('tears an overwritten block on ext4, and not on btrfs', () => {
    const sequence = { before: 'put f A', steps: 'over f B' };
    expect(outcomes('ext4', sequence)).toEqual(['f=A', 'f=B', 'f=~']);
    expect(outcomes('btrfs', sequence)).toEqual(['f=A', 'f=B']);
  });

  it('leaves a file that replaces another empty on XFS, and never on ext4', () => {
    const sequence = { before: 'put f A', steps: 'put tmp B; rename tmp f; fsync .' };
    expect(outcomes('xfs', sequence)).toEqual(['f=B', 'f=empty']);
    expect(outcomes('ext4', sequence)).not.toContain('f=empty');
  });

  it("can keep a file's new size without its data on ext4, and not on XFS", () => {
    const sequence = { before: 'put f A', steps: 'add f B' };
    expect(outcomes('ext4', sequence, 100)).toContain('f=A0');
    expect(outcomes('xfs', sequence, 100)).toEqual(['f=A', 'f=AB']);
  });

  it('can cut a long append at a block', () => {
    expect(outcomes('xfs', { before: 'put f A', steps: 'add f B 8192' }, 100)).toContain('f=AB');
  });

  it('on btrfs can bring a file back whose synced successor was removed, once any sync has written the log again', () => {
    const sequence = {
      before: 'put f A',
      steps: 'mkdir d; fsync d; unlink f; put f B; fsync f; unlink f; fsync d',
    };
    expect(outcomes('btrfs', sequence)).toEqual(['d/', 'd/ f=A', 'd/ f=B']);
  });

  it('under POSIX can take the name of a synced file, until its folder is synced', () => {
    expect(outcomes('posix', { before: '', steps: 'put f A; fsync f' })).toEqual(['f=A', 'nothing']);
    expect(outcomes('posix', { before: '', steps: 'put f A; fsync f; fsync .' })).toEqual(['f=A']);
  });

  it('under POSIX keeps the changes of two folders in any order', () => {
    const sequence = { before: 'mkdir a; mkdir b', steps: 'mkdir a/x; mkdir b/y; fsync b' };
    expect(outcomes('posix', sequence)).toEqual(['a/ a/x/ b/ b/y/', 'a/ b/ b/y/']);
  });
});

describe('for generated sequences', () => {
  const sequences = randoms(60).map(generateSequence);

  it.each(FILE_SYSTEMS)('each state that is drawn for %s is one that it can leave', (fileSystem) => {
    const impossible = sequences.filter((sequence, seed) => {
      const image = imageAfter(sequence);
      return !canLeave(fileSystem, image, afterPowerLoss(image, fileSystem, streams(seed).stream('loss')));
    });
    expect(impossible).toEqual([]);
  });

  it.each([...FILE_SYSTEMS, 'posix'] as const)(
    '%s keeps a file that was synced together with its folder',
    (rules) => {
      const losing = sequences.filter(({ before, steps }) =>
        outcomes(rules, { before, steps: `${steps}; put z Z; fsync z; fsync .` }, 2).some(
          (found) => !found.endsWith('z=Z'),
        ),
      );
      expect(losing).toEqual([]);
    },
  );

  it.each([...FILE_SYSTEMS, 'posix'] as const)(
    '%s keeps data that was synced long after its write',
    (rules) => {
      const losing = sequences.filter(({ before, steps }) =>
        outcomes(rules, { before: `${before}; put z Y`, steps: `put z Z; ${steps}; fsync z` }, 4).some(
          (found) => !found.endsWith('z=Z'),
        ),
      );
      expect(losing).toEqual([]);
    },
  );

  it.each(FILE_SYSTEMS)(
    '%s keeps a new file that was synced, whatever came before and after the sync',
    (rules) => {
      const losing = sequences.filter(({ before, steps }) =>
        [`put z Z; ${steps}; fsync z`, `put z Z; fsync z; ${steps}`].some((all) =>
          outcomes(rules, { before, steps: all }, 4).some((found) => !found.endsWith('z=Z')),
        ),
      );
      expect(losing).toEqual([]);
    },
  );

  it.each([...FILE_SYSTEMS, 'posix'] as const)(
    '%s loses nothing once every file and folder is synced',
    (rules) => {
      const losing = sequences.filter(({ before, steps }, seed) => {
        const whole = describeVolume(imageAfter({ before: `${before}; ${steps}`, steps: '' }).durable);
        const paths = ['.', ...(whole.match(/(?<!\S)[^ =]+(?==|\/(?:\+\d+)?(?!\S))/g) ?? [])];
        const syncs = streams(seed)
          .stream('order')
          .shuffle(paths)
          .map((path) => `fsync ${path}`);
        return outcomes(rules, { before, steps: [steps, ...syncs].join('; ') }, 4).some(
          (found) => found !== whole,
        );
      });
      expect(losing).toEqual([]);
    },
  );
});

describe('the note on a loss', () => {
  function lossesOf(rules: LossRules, name: string): ReadonlySet<string> {
    const pattern = PATTERNS[name];
    const image = imageAfter(pattern);
    const found = randoms(20).map((random) => recover(image, rules, random));
    return new Set(
      found
        .filter(({ volume }) => showsLoss(pattern, describeVolume(volume)))
        .map(({ lost }) => formatLoss(lost)),
    );
  }

  it('names the file systems on which it can occur', () => {
    expect(lossesOf('xfs', 'replace, sync another folder')).toEqual(
      new Set(['loses unsynced changes to /d/f, /d/tmp (possible on XFS, btrfs)']),
    );
  });

  it('says so if only POSIX allows it', () => {
    expect(lossesOf('posix', 'create, fsync')).toEqual(
      new Set(['loses unsynced changes to /, /f (only POSIX allows this)']),
    );
  });
});
