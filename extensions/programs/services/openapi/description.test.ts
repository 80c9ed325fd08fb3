import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { OpenApiDescription } from './description.ts';

function open(content: string | object, description = new OpenApiDescription()) {
  return description.open(join(temporaryProject({ api: content, 'more/other': { b: 2 } }), 'api'));
}

const TARGETS = {
  'a/~ b': 1,
  none: null,
  titled: { title: 'name' },
  first: { $anchor: 'name' },
  second: { $anchor: 'name', isSecond: true },
  properties: { $anchor: { $dynamicAnchor: 'inner' } },
};
const follow = ($ref: string) =>
  open({ ...TARGETS, start: { $ref } })
    .at('start')
    .dereference().value;

it.each([
  ['#/a~1~0%20b', 1],
  ['#/none', null],
  ['#name', TARGETS.first],
  ['#inner', TARGETS.properties.$anchor],
  ['more/other', { b: 2 }],
])('follows the reference %s', (reference, value) => {
  expect(follow(reference)).toEqual(value);
});

it.each([
  ['#/start', '#/start is a circular reference'],
  ['#unknown', 'there is nothing at #unknown'],
  ['#/toString', 'there is nothing at'],
  ['#/titled/title/0', 'there is nothing at'],
  ['#/x://y', 'there is nothing at'],
  ['more', 'the file cannot be read (EISDIR)'],
])('rejects the reference %s', (reference, message) => {
  expect(() => follow(reference)).toThrow(message);
});

it('names a value of the wrong type, with up to 40 of its characters', () => {
  const root = open({ a: { b: { c: 'x'.repeat(50) } } });
  expect(() => root.at('a').at('b').at('c').fields()).toThrow(/^c must be an object, and is "x{39}$/);
  expect(() => root.at('d').text()).toThrow('d must be a string, and is missing');
  expect(() => root.items()).toThrow('the file must be a list');
});

it('quotes 60 characters around a syntax error', () => {
  expect(() => open(`a: 1\n${'b'.repeat(50)}: @${'c'.repeat(70)}\n`)).toThrow(/at "b{17}: @c{40}"/);
});

it('has a short digest, which depends on the values and not on their notation', () => {
  const digests = ['a: 1', '{"a": 1}', 'a: 2'].map((text) => {
    const description = new OpenApiDescription();
    open(text, description);
    return description.digest;
  });
  expect(digests.map((digest) => [digests.indexOf(digest), digest.length])).toEqual([
    [0, 16],
    [0, 16],
    [2, 16],
  ]);
});
