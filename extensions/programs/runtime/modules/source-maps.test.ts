import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { debugCommentFor, loadSourceMap, originalPosition } from './source-maps.ts';
import { inlineSourceMap } from '../../../../platform/source/inline-source-map.ts';

/** A map from 2:1 to 3:2, from 2:2 to 3:4, and from 3:1 to 4:4. */
const comment = (fields: object = {}): string =>
  inlineSourceMap(
    JSON.stringify({ version: 3, sources: ['a.ts'], names: [], mappings: ';AAEC,CAAE;AACA', ...fields }),
  );

it.each([
  ['an inline map', `${comment()}\n`, '/app/dist/a.ts'],
  ['the last of two maps, with its root', comment() + comment({ sourceRoot: '../src' }), '/app/src/a.ts'],
  ['no source that is not a file', comment({ sources: ['webpack://app/a.ts'] }), null],
  ['no map that begins later', comment({ mappings: ';;AAAA' }), null],
  ['no comment in the middle', `${comment()}\nrun();`, null],
  ['no damaged map', inlineSourceMap('{'), null],
])('follows %s', (_name, text, file) => {
  const map = loadSourceMap(resolve('/app/dist/a.js'), text, null);
  expect(map && originalPosition(map, 2, 1)).toEqual(file && { file: resolve(file), line: 3, column: 2 });
});

it('builds no source map for a debugger unless the inspector is listening', () => {
  expect(debugCommentFor('/app/a.js', '')).toBeUndefined();
});
