import { expect, it, vi } from 'vitest';
import { DataGuard } from './data-guard.ts';

const GONE = new Error('gone');
const refuse = (command: string): never => {
  throw new Error(command);
};

it.each([
  [{ a: '1' }, { a: '1' }, null],
  [
    { f: '1', e: '1', same: '1' },
    { e: '2', d: '', c: '', b: '', a: '', same: '1' },
    '(a, b, c, d and 2 more)',
  ],
  [{ a: '' }, GONE, null],
  [{ a: '', b: '1' }, GONE, 'it is unknown whether the original shop has changed: gone'],
  [GONE, {}, 'it is unknown'],
])('compares the first checksums %j with the last ones %j', async (before, after, warning) => {
  const states = [before, after];
  const read = vi.fn(() => {
    const state = states.shift();
    if (state === GONE) return Promise.reject(GONE);
    return Promise.resolve(new Map(Object.entries(state)));
  });
  const guard = new DataGuard(refuse);
  await Promise.all([guard.watch('shop', read), guard.watch('shop', read)]);
  expect(read).toHaveBeenCalledOnce();
  expect(await guard.finish()).toEqual(warning === null ? [] : [expect.stringContaining(warning)]);
  expect(guard.areOriginalsIntact).toBe(warning === null);
  expect(guard.hasChangedOriginal).toBe(warning !== null && !String(warning).includes('unknown'));
});

it('names each command for the whole server once', async () => {
  const guard = new DataGuard(refuse);
  for (const command of ['GRANT', 'CREATE ROLE', 'GRANT']) guard.passedOn(command, true);
  expect(await guard.finish()).toEqual([expect.stringMatching(/: CREATE ROLE, GRANT$/)]);
});

it('refuses a command that may destroy something, and does not name it as passed on', async () => {
  const guard = new DataGuard(refuse);
  expect(() => guard.passedOn('RESET', false)).toThrow('RESET');
  expect(await guard.finish()).toEqual([]);
});
