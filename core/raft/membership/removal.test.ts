import { expect, it } from 'vitest';
import { append, exchange } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf, voter } from '../testing/test-disk.ts';

it('a member saves its removal if it learns of the commit after it has got the entry', () => {
  const c = new TestCluster();
  const removed = [{ id: 0, incarnation: incarnationOf(0) }];
  const entry = { kind: 'configuration', term: 2, members: [voter(1), voter(2)], removed } as const;
  exchange(c, 1, 0, append(0, 2, [1, 1], [entry]));
  expect(c.disk(0)).toMatchObject({ durable: { removed: false } });

  exchange(c, 1, 0, append(0, 2, [2, 2], [], 2));

  expect(c.disk(0)).toMatchObject({ durable: { removed: true } });
});
