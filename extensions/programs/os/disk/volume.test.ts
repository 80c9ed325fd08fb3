import { describe, expect, it, vi } from 'vitest';
import { Timeline } from './timeline.ts';
import { Volume } from './volume.ts';

function create(volume: Volume, name: string): number {
  const node = volume.nextInodeNumber();
  volume.apply(
    { kind: 'link', folder: volume.root.id, name, node, creates: { kind: 'file', mode: 0o644 } },
    0,
  );
  return node;
}

describe('the link count of a file', () => {
  it('follows links, renames and removals, including in a copy of the volume', () => {
    const volume = new Volume(0);
    const folder = volume.root.id;
    const [a, b] = [create(volume, 'a'), create(volume, 'b')];
    const counts = (of: Volume): number[] => [of.linkCountOf(a), of.linkCountOf(b)];
    volume.apply({ kind: 'link', folder, name: 'c', node: a }, 0);
    const copy = volume.copy();
    volume.apply({ kind: 'rename', from: { folder, name: 'c' }, to: { folder, name: 'b' } }, 0);
    expect(counts(volume)).toEqual([2, 0]);
    volume.apply({ kind: 'unlink', folder, name: 'a' }, 0);
    expect(counts(volume)).toEqual([1, 0]);
    expect(counts(copy)).toEqual([2, 1]);
  });

  it('excludes a link that another program creates at a later time', () => {
    const [volume, timeline] = [new Volume(0), new Timeline()];
    const node = create(volume, 'a');
    const change = { kind: 'link', folder: volume.root.id, name: 'b', node } as const;
    timeline.change(volume, { change, at: 10, now: 0, by: 'ann' });
    const countAt = (time: number): number =>
      timeline.callAt(volume, time, 0, () => volume.linkCountOf(node));
    expect(countAt(5)).toBe(1);
    expect(countAt(10)).toBe(2);
  });

  it('is known without a scan of the folders, since every stat needs it', () => {
    const volume = new Volume(0);
    const node = create(volume, 'a');
    const scan = vi.spyOn(volume.root.entries, 'values');
    expect(volume.linkCountOf(node)).toBe(1);
    expect(scan).not.toHaveBeenCalled();
  });
});
