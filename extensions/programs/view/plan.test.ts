import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mountsIn } from './plan.ts';

const escaped = (path: string): string =>
  path.replace(/[ \t\n\\]/g, (character) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`);

it('reads any mount point from the table of the kernel', () =>
  fc.assert(
    fc.property(
      fc.array(fc.string({ unit: fc.constantFrom(...'a -\\0/\n\té') }).map((name) => `/${name}`)),
      fc.constantFrom('', ' shared:1', ' shared:1 master:2'),
      (paths, tags) => {
        const lines = paths.map((path) => `36 35 98:0 / ${escaped(path)} rw${tags} - ext4 /dev/a rw\n`);
        expect(mountsIn(lines.join(''))).toEqual(new Map(paths.map((path) => [path, 'ext4'])));
      },
    ),
    { seed: 1 },
  ));
