import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import { preparedDisk } from '../testing/builders.ts';
import { isInitialised } from './disk-state.ts';
import { BLANK_DISK } from '../joining/testing/disks.ts';

it('counts any trace of a cluster as initialization', () => {
  expect([undefined, BLANK_DISK].map(isInitialised)).toEqual([false, false]);
  for (const trace of [
    { 'membership.joining.cluster': 1 },
    { 'raft.removed': true },
    { 'raft.log.length': 1 },
    { raft: preparedDisk(0) },
  ])
    expect(isInitialised(patched(BLANK_DISK, trace))).toBe(true);
});
