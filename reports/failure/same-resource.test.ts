import { expect, it } from 'vitest';
import { canOverlap } from './same-resource.ts';

it.each([
  ['/orders.json', '/orders.json', true],
  ['/orders.json', '/items.json', false],
  ['items', "items where id = 'lamp'", true],
  ["items where id = 'lamp'", "items where id = 'chair'", false],
  ["items where id = 'a where b = 1' and stock = 1", "items where stock = 1 and shop = 'b'", true],
  ["items where id = 'it''s' and stock = 1", 'items where stock = 2', false],
])('decides whether %s and %s can be the same resource', (one, other, result) => {
  expect(canOverlap(one, other)).toBe(result);
  expect(canOverlap(other, one)).toBe(result);
});
