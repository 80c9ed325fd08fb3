import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';
import { withSlashes } from '../../reports/paths.ts';
import { ROOT, SOURCE_FOLDERS, manual } from './testing/readme.ts';

const DIAGRAM = [...(manual.get('docs/architecture.md') ?? '').matchAll(/^ {2}(\w+) --> (.*)$/gm)].map(
  ([, from = '', to = '']) => ({ from, to: to.split(' & ') }),
);

const CENTRE = SOURCE_FOLDERS.filter((folder) => !folder.startsWith('extensions/'));

/** Returns the other folders of the centre that the sources of one import, types included. */
function importedBy(folder: string): string[] {
  const files = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((file) => `${folder}/${withSlashes(file)}`)
    .filter((file) => /\.tsx?$/.test(file) && !/\.test\.ts$|\/(testing|out|node_modules)\//.test(file));
  const targets = files.flatMap((file) =>
    [...readFileSync(join(ROOT, file), 'utf8').matchAll(/(?:from |import\()'(\.\.[^']+)'/g)].map(
      ([, path = '']) => posix.join(posix.dirname(file), path).split('/')[0],
    ),
  );
  return CENTRE.filter((other) => other !== folder && targets.includes(other));
}

it.each(CENTRE)('the diagram has exactly the imports of %s', (folder) => {
  expect(DIAGRAM.find(({ from }) => from === folder)?.to ?? []).toEqual(importedBy(folder));
});

it('the diagram has no loop, because no folder imports one that is listed before it', () => {
  const upwards = DIAGRAM.flatMap(({ to }, index) =>
    DIAGRAM.slice(0, index).filter(({ from }) => to.includes(from)),
  );
  expect(upwards).toEqual([]);
});
