import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseRealFrame } from './real-frame.ts';

it('finds the function and the file in a frame of any host', async () => {
  const root = fc.constantFrom('/', 'C:\\', 'c:/', '\\\\server\\');
  const rest = fc.stringMatching(/^[a-z ()/\\]{0,12}\.ts$/);
  const name = fc.constantFrom(undefined, 'run', 'Object.<anonymous>', 'new Lock', 'a.b [as c]');
  const property = fc.property(
    root,
    rest,
    name,
    fc.constantFrom('', 'async '),
    (start, end, name, prefix) => {
      const place = `${start}${end}:12:3`;
      const frame = parseRealFrame(`    at ${prefix}${name === undefined ? place : `${name} (${place})`}`);
      expect(frame).toEqual({ name, file: start + end, isUrl: false, line: 12, column: 3 });
    },
  );
  await fc.assert(property, { seed: 1 });
});

it('converts a file URL to a path', () => {
  const file = resolve('my tests/a.ts');

  expect(parseRealFrame(`at ${pathToFileURL(file).href}?v=1:2:3`)).toMatchObject({
    file,
    isUrl: true,
    line: 2,
  });
});

it.each(['Error: /a.ts:1:2', 'at run (node:internal/timers:1:2)', 'at a.ts:1:2', 'at file:///a%2Fb.ts:1:2'])(
  'finds no real file in %j',
  (text) => {
    expect(parseRealFrame(text)).toBeNull();
  },
);
