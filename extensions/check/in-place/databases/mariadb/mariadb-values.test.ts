import { expect, it } from 'vitest';
import { NameParameters, mapCurrentDatabase, mapValues, withLength } from './mariadb-values.ts';

const text = (value: string): number[] => [value.length, ...Buffer.from(value)];
const rename = (name: string): string => name.replace('app', 'copy');

it.each([
  [0, '00'],
  [250, 'fa'],
  [251, 'fcfb00'],
  [65_535, 'fcffff'],
  [65_536, 'fd000001'],
])('encodes the length %i as %s', (length, head) => {
  const encoded = withLength(Buffer.alloc(length));
  expect(encoded.toString('hex', 0, encoded.length - length)).toBe(head);
});

it('changes the values of a row, and keeps NULL apart from the empty string', () => {
  const row = (name: string): Buffer => Buffer.of(0xfb, ...text(name), 0, ...text('x'));
  expect(mapValues(row('app'), rename)).toEqual(row('copy'));
});

it('changes only the schema among the state changes of an OK packet', () => {
  const head = [0, 0xfc, 1, 1, 0, 2, 0x40, 0, 0, ...text('app')];
  const ok = (name: string): Buffer => {
    const changes = [0, 4, ...text('app'), 1, name.length + 1, ...text(name)];
    return Buffer.of(...head, changes.length, ...changes);
  };
  expect(mapCurrentDatabase(ok('app'), rename)).toEqual(ok('copy'));
  expect(mapCurrentDatabase(Buffer.from(head), rename)).toEqual(Buffer.from(head));
});

it('replaces names among binary parameters, also when a later execution omits the types', async () => {
  const [TINY, LONG, STRING] = [1, 3, 253];
  const types = [LONG, STRING, STRING, STRING, TINY, TINY, TINY, TINY, STRING, STRING, STRING];
  const header = [0x17, 1, 0, 0, 0, 0, 1, 0, 0, 0];
  // Parameters 2 and 9 are NULL.
  const nulls = [0b100, 0b10];
  const values = (name: string) => [
    ...Buffer.from('app!'),
    ...text('app'),
    ...text(name),
    1,
    2,
    3,
    4,
    ...text('app'),
    ...text(name),
  ];
  const parameters = new NameParameters([0, 2, 3, 10], types.length);
  for (const bound of [[1, ...types.flatMap((type) => [type, 0])], [0]]) {
    const execute = (name: string): Buffer => Buffer.of(...header, ...nulls, ...bound, ...values(name));
    expect(await parameters.rewrite(execute('app'), (name) => Promise.resolve(rename(name)))).toEqual(
      execute('copy'),
    );
  }
});
