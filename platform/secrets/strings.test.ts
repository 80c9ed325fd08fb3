import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, parseDocument, stringify } from 'yaml';
import { mapJsonStrings } from './json-strings.ts';
import { mapYamlStrings } from './yaml-strings.ts';

const change = (text: string) => text.replaceAll('a', '"a\n\\ #: ');

function changed(value: unknown): unknown {
  if (typeof value === 'string') return change(value);
  if (Array.isArray(value)) return value.map(changed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [change(key), changed(each)]));
}

const text = fc.string({
  unit: fc.constantFrom('a', 'b', '"', "'", '\\', '\n', ' ', ':', '1', 'é'),
  maxLength: 12,
});
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 3 },
    text,
    fc.integer(),
    fc.array(tie('data')),
    fc.dictionary(
      text.map((key) => key.replaceAll('\n', '')),
      tie('data'),
    ),
  ),
}));

it('changes the strings of any JSON, and nothing else', async () => {
  const property = fc.property(data, (value) => {
    expect(JSON.parse(mapJsonStrings(JSON.stringify(value), change))).toEqual(changed(value));
  });
  await fc.assert(property, { seed: 1 });
});

it('changes the strings of any YAML, and nothing else', async () => {
  const property = fc.property(data, fc.constantFrom('block', 'flow'), (value, collectionStyle) => {
    const yaml = stringify({ key: value, next: 1 }, { collectionStyle });
    // The library cannot read all that it writes.
    fc.pre(parseDocument(yaml).errors.length === 0);
    expect(parse(mapYamlStrings(yaml, change))).toEqual(changed(parse(yaml)));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
