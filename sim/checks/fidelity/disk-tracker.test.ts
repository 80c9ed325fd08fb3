import { expect, it } from 'vitest';
import type { Disk, ProcessTypes } from '../../primitives/process/process.ts';
import { DiskTracker } from './disk-tracker.ts';

const DISKS: Disk<ProcessTypes>[] = [
  { kind: 'blank' },
  { kind: 'corrupt' },
  { kind: 'durable', durable: 1 },
  { kind: 'durable', durable: 2 },
];

it.each(DISKS)('accepts %j at the first start, and nothing else at the second', (first) => {
  for (const second of DISKS) {
    const disk = new DiskTracker();
    expect(disk.onStart(first)).toBeNull();
    expect(disk.onStart(second) === null).toBe(first === second);
  }
});

it('follows saves and lost disks, and describes each difference', () => {
  const disk = new DiskTracker();
  expect(disk.onDurable(0, 1)).toBeNull();
  expect(disk.onDurable(1, 2)).toBeNull();
  expect(disk.onDurable(1, 3)?.seen).toBe('another image');
  expect(disk.onStart({ kind: 'durable', durable: 2 })).toMatchObject({
    expected: 'what was saved last',
    seen: 'another image',
  });
  expect(disk.onDestroyed('corrupt', true)?.seen).toBe('it is up');
  expect(disk.onDestroyed('blank', false)).toBeNull();
  expect(disk.onStart({ kind: 'corrupt' })).toMatchObject({
    expected: 'a blank disk',
    seen: 'a corrupt disk',
  });
});

it('expects a crash instead of a save exactly while the disk is full', () => {
  const disk = new DiskTracker();
  const seen = () => [disk.onSaving(), disk.onStop('disk full'), disk.onStop(null)].map((each) => each?.seen);
  expect(seen()).toEqual([undefined, 'disk full', undefined]);
  disk.setFull(true);
  expect(seen()).toEqual(['a save', undefined, undefined]);
});
