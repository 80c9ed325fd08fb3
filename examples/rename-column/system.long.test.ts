import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import wrongOrder, { RIGHT_ORDER, renaming } from './system.ts';

it('finds an old server on the new schema if the column is dropped early', async () => {
  const { violation } = await runSystem(wrongOrder, 1);
  expect(violation).toMatchObject({
    property: 'each-statement-fits-the-schema',
    versions: { a: 'old', b: 'old', expand: 'migrated' },
  });
  expect(violation?.message).toMatch(/http:\/\/[ab]:8080.* column "name"/);
});

it('serves throughout if the old column is dropped last', async () => {
  const { violation, counts } = await runSystem(renaming(RIGHT_ORDER), 1);
  expect(violation).toBeNull();
  expect(counts.faults['upgrade']).toBeGreaterThanOrEqual(4);
});
