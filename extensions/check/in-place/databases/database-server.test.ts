import { expect, it } from 'vitest';
import { CopyTable, tooLarge } from './database-server.ts';

it("makes each copy once, from its parent's, and again after a failure", async () => {
  const table = new CopyTable<string>();
  const parent = { parent: null, hideTime: (work: () => unknown) => work() };
  const child = { ...parent, parent };
  const copy = (owner: object, name: string) =>
    table.get(owner, name, (source = name) => Promise.resolve(`${source}'`));
  const fail = () => table.get(parent, 'a', () => Promise.reject(new Error('busy')));
  await expect(fail()).rejects.toThrow('busy');
  expect({
    inParent: await copy(parent, 'a'),
    inChild: await copy(child, 'b'),
    ofCachedCopy: await fail(),
  }).toEqual({ inParent: "a'", inChild: "b'", ofCachedCopy: "a'" });
  expect(table.has(child, 'a')).toBe(true);
  expect(table.has(child, 'c')).toBe(false);
  expect(table.has(parent, 'b')).toBe(false);
  await copy(child, 'a');
  expect(table.all).toEqual(["a'", "b'", "a''"]);
});

it('states the size of a refused database and the limit', () => {
  expect(tooLarge('a', 300 * 2 ** 20).message).toContain('has 300 MB, and at most 256 MB');
});
