import { expect, it } from 'vitest';
import { asLastPage, withoutNextLink } from './pagination.ts';

it.each<[string, unknown, unknown]>([
  ['hasNextPage', true, false],
  ['IsTruncated', true, false],
  ['is_last_page', false, true],
  ['@odata.nextLink', 'a', null],
  ['meta', { page: 1, cursors: { next: 'a' } }, { page: 1, cursors: { next: null } }],
])('resets the field %s, but none whose name only contains that', (name, before, after) => {
  const others = { items: [], [`x${name}`]: before, [`${name}x`]: before };
  expect(asLastPage({ ...others, [name]: before })).toEqual({ ...others, [name]: after });
});

it.each([[null], [[[1]]], [{ _embedded: { a: 1 }, next: 'a' }]])('keeps %j, which is not a page', (body) => {
  expect(asLastPage(body)).toBe(body);
});

it.each([
  ['</a,b>;rel=next', undefined],
  ['</a>; rel="prev",</b>; rel="next", </c>; rel="last"', '</a>; rel="prev", </c>; rel="last"'],
])('removes the next link from %s', (header, rest) => {
  expect(withoutNextLink(header)).toBe(rest);
});
