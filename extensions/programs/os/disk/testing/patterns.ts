import type { FileSystem } from '../power-loss/disk-models.ts';
import type { Sequence } from './file-steps.ts';

/** A common way to store data, and the real file systems on which a power loss right after it can take something. */
export interface Pattern extends Sequence {
  /** The part of `describeVolume` that the pattern is meant to make durable, or with `!` to remove. */
  readonly wanted: string;
  readonly losesOn: readonly FileSystem[];
}

const REPLACE = 'put tmp B; fsync tmp; rename tmp f';
const ALL = ['ext4', 'xfs', 'btrfs'] as const;

function pattern(
  before: string,
  steps: string,
  wanted: string,
  losesOn: readonly FileSystem[] = [],
): Pattern {
  return { before, steps, wanted, losesOn };
}

/** The patterns by name. A long test compares them with the real file systems. */
export const PATTERNS: Readonly<Record<string, Pattern>> = {
  create: pattern('', 'put f A', 'f=A', ALL),
  'create, fsync': pattern('', 'put f A; fsync f', 'f=A'),
  'create, fdatasync': pattern('', 'put f A; fdatasync f', 'f=A'),
  'mkdir, create, fsync': pattern('', 'mkdir d; put d/f A; fsync d/f', 'd/f=A'),
  'create, sync the folder': pattern('', 'put f A; fsync .', 'f=A', ALL),
  replace: pattern('put f A', REPLACE, 'f=B', ALL),
  'replace, sync the folder': pattern('put f A', `${REPLACE}; fsync .`, 'f=B'),
  'replace, fsync the file': pattern('put f A', `${REPLACE}; fsync f`, 'f=B'),
  'replace, overwrite, fdatasync': pattern('put f A', `${REPLACE}; over f C; fdatasync f`, 'f=C', ['ext4']),
  'replace, append, fdatasync': pattern('put f A', `${REPLACE}; add f C; fdatasync f`, 'f=BC'),
  'replace, overwrite, append to a log': pattern(
    'put f A; put log L',
    `${REPLACE}; over f C; fdatasync f; add log M; fdatasync log`,
    'f=C',
  ),
  'replace, overwrite, sync a new file, as etcd does': pattern(
    'put f A',
    `${REPLACE}; over f C; fdatasync f; put snap S; fsync snap`,
    'f=C',
  ),
  'replace, sync another folder': pattern(
    'mkdir d; put d/f A',
    'put d/tmp B; fsync d/tmp; rename d/tmp d/f; fsync .',
    'd/f=B',
    ['xfs', 'btrfs'],
  ),
  'replace, sync another folder, overwrite a log': pattern(
    'mkdir d; put d/f A; put log L',
    'put d/tmp B; fdatasync d/tmp; rename d/tmp d/f; fsync .; over log M; fdatasync log',
    'd/f=B',
    ['xfs', 'btrfs'],
  ),
  'rename an unsynced file, sync the folder': pattern(
    'put f A',
    'put tmp B; rename tmp f; fsync .',
    'f=B',
    ALL,
  ),
  'rewrite, sync the folder': pattern('put f A; add f A', 'put f B; put g G; fsync .', 'f=B', ALL),
  'append three blocks, sync the folder': pattern(
    'put f A',
    'add f B; add f C; add f D; put g G; fsync .',
    'f=ABCD',
    ALL,
  ),
  'unlink, fsync an appended file': pattern('put f A; put log L', 'unlink f; add log M; fsync log', '!f=A', [
    'btrfs',
  ]),
  'mkdir twice, sync the second': pattern('', 'mkdir a; mkdir b; fsync b', 'a/', ['btrfs']),
  'chmod, fsync': pattern('put f A', 'chmod f 600; fsync f', 'f=A+600'),
};

/** Whether a described volume lacks what a pattern is meant to keep. */
export function showsLoss({ wanted }: Pattern, described: string): boolean {
  const parts = described.split(' ');
  return wanted.startsWith('!') ? parts.includes(wanted.slice(1)) : !parts.includes(wanted);
}
