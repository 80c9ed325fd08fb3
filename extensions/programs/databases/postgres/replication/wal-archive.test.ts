import { linkSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { WalArchive } from './wal-archive.ts';

const SEGMENT = 2 ** 20;
/** The files of the segments 4095 and 4096 on the first timeline. */
const [FIRST, SECOND] = ['000000010000000000000FFF', '000000010000000100000000'];

it('copies exactly the requested part of the log, and leaves the files of the template alone', () => {
  const primary = temporaryProject({
    [`pg_wal/${FIRST}`]: 'abcd'.padStart(SEGMENT),
    [`pg_wal/${SECOND}`]: 'efgh',
  });
  const standby = temporaryProject({ [`pg_wal/${FIRST}`]: 'old' });
  linkSync(`${standby}/pg_wal/${FIRST}`, `${standby}/template`);
  const [wal, start] = [new WalArchive(), 4096 * SEGMENT - 4];
  wal.begin(start);
  wal.extend(primary, start + 7);
  for (const known of [7, 2]) wal.extend(`${primary}/none`, start + known);
  const copied = (from: number, to: number) => {
    wal.copyTo(standby, from, to);
    return readdirSync(`${standby}/pg_wal`)
      .sort()
      .map((name) => /\w+/.exec(readFileSync(`${standby}/pg_wal/${name}`, 'latin1'))?.[0]);
  };
  expect(wal.end).toBe(7);
  expect({ empty: copied(0, 0), withinSegment: copied(0, 2) }).toEqual({
    empty: ['old'],
    withinSegment: ['ab'],
  });
  // The server keeps a segment open, so its file must stay the same.
  const { ino } = statSync(`${standby}/pg_wal/${FIRST}`);
  expect({ inSecondSegment: copied(5, 6), acrossSegments: copied(2, 7) }).toEqual({
    inSecondSegment: ['ab', 'ef'],
    acrossSegments: ['abcd', 'efg'],
  });
  expect(statSync(`${standby}/pg_wal/${FIRST}`).ino).toEqual(ino);
  expect(readFileSync(`${standby}/template`, 'utf8')).toBe('old');
});
