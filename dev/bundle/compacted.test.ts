import { decode } from '@jridgewell/sourcemap-codec';
import { transform } from 'esbuild';
import { expect, it } from 'vitest';
import { compacted } from './compacted.mjs';

it('removes indentation and comments, and leaves all code and text in its line', async () => {
  const lines = [
    '',
    '  /**',
    '   * A block.',
    '   */',
    '  a(/* inline */ 1); // trailing',
    'b(`',
    '  // text',
    '`);',
  ];

  const { script } = await compacted(lines.join('\n'), '{"mappings":""}');

  expect(script.split('\n')).toEqual(['', '', '', '', 'a(/* inline */ 1);', 'b(`', '  // text', '`);']);
});

it('maps each name to its place in the source', async () => {
  const source = 'function f() { if (a) { g(b,\nc,\nd); } }';
  const { code, map: original } = await transform(source, { sourcemap: true });

  const { script, map } = await compacted(code, original);

  const lines = script.split('\n');
  const segments = decode((JSON.parse(map) as { mappings: string }).mappings);
  const places = ['a)', 'g(', 'c,'].map((text) => {
    const line = lines.findIndex((each) => each.includes(text));
    return segments[line]?.findLast(([column]) => column <= Number(lines[line]?.indexOf(text)))?.slice(2);
  });
  expect(places).toEqual([
    [0, source.indexOf('a)')],
    [0, source.indexOf('g(')],
    [1, 0],
  ]);
});

it('removes the spaces after commas outside literals, and maps what follows them', async () => {
  const source = 'g("a, b", c, d);';
  const { code, map: original } = await transform(source, { sourcemap: true });

  const { script, map } = await compacted(code, original);

  const [segments = []] = decode((JSON.parse(map) as { mappings: string }).mappings);
  expect(script.trim()).toBe('g("a, b",c,d);');
  expect(segments).toContainEqual([script.indexOf('d'), 0, 0, source.indexOf('d')]);
});
