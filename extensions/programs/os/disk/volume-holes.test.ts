import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Volume, bytesAt } from './volume.ts';
import type { FileInode } from './volume.ts';

function volumeWithFile(): { readonly volume: Volume; readonly node: number } {
  const volume = new Volume(0);
  const node = volume.nextInodeNumber();
  volume.apply(
    { kind: 'link', folder: volume.root.id, name: 'f', node, creates: { kind: 'file', mode: 0o644 } },
    0,
  );
  return { volume, node };
}

it('a file with holes reads like a plain array of bytes, and so does its copy', async () => {
  const step = fc.record({
    at: fc.nat(200),
    data: fc.option(fc.uint8Array({ min: 1, minLength: 1, maxLength: 20 })),
  });
  const property = fc.property(fc.array(step), fc.nat(250), fc.nat(250), (steps, from, to) => {
    const { volume, node } = volumeWithFile();
    let expected = Buffer.alloc(0);
    for (const { at, data } of steps) {
      if (data === null) volume.apply({ kind: 'truncate', node, size: at }, 0);
      else volume.apply({ kind: 'write', node, position: at, data: Buffer.from(data) }, 0);
      expected = Buffer.concat([expected, Buffer.alloc(250)]).subarray(
        0,
        data === null ? at : Math.max(expected.length, at + data.length),
      );
      if (data !== null) expected.set(data, at);
    }
    for (const each of [volume, volume.copy()])
      expect(bytesAt(each.nodes.get(node) as FileInode, from, to)).toEqual(expected.subarray(from, to));
  });
  await fc.assert(property, { seed: 1 });
});

it('a preallocated file takes no memory', () => {
  const { volume, node } = volumeWithFile();
  volume.apply({ kind: 'truncate', node, size: 64 << 20 }, 0);

  expect(volume.nodes.get(node)).toMatchObject({ size: 64 << 20, data: Buffer.alloc(0) });
});
