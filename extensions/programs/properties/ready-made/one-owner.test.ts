import { expect, it } from 'vitest';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { oneOwner } from './one-owner.ts';

const owns = (id: number, name = 'lock') => ({ kind: 'owns', id, name });

it('counts the claims of one name that have not ended, on nodes that have not stopped', () => {
  const world = new MockWorld(oneOwner({ atMost: 2 }))
    .note(ANN, owns(1), owns(2, 'other'))
    .note(DB, owns(1))
    .emit('onStop', DB);
  world.note(BOB, owns(1), { ...owns(1), kind: 'owns-no-more' }, owns(2), { kind: 'operation', id: 2 });
  expect(world.violation).toBeNull();
  expect(world.note(BOB, owns(3)).violation).toMatchObject({
    node: BOB,
    others: [ANN],
    expected: 'at most 2 owners of lock',
    seen: '3 owners, at ann and bob',
    evidence: [1, 7],
  });
  expect(new MockWorld(oneOwner()).note(ANN, owns(1), owns(2)).violation?.expected).toBe(
    'at most one owner of lock',
  );
});

it.each([0, 1.5])('refuses atMost: %d', (atMost) => {
  expect(() => oneOwner({ atMost })).toThrow('whole number');
});
