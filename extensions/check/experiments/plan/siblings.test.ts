import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { siblingsOf } from './siblings.ts';

const TABLES = {
  boats: [{ id: 1, berths: 1 }],
  guests: [
    { id: 1, name: 'ann', boat: 1, aboard: false },
    { id: 2, name: 'bob', boat: 1, aboard: true },
    { id: 3, name: 'Zoë B', boat: 1, aboard: false },
  ],
};

function siblings(route: string, path: string, body = '', tables: object = TABLES): string[] {
  const state = {
    db: Object.fromEntries(Object.entries(tables).map(([name, rows]) => [name, JSON.stringify(rows)])),
  };
  const subject = { route: `POST ${route}`, request: { method: 'POST', path, body, headers: {} } };
  return siblingsOf(subject, state, { reads: ['boats', 'guests'], writes: ['guests'] }).map((request) =>
    `${request.path} ${Buffer.from(request.body, 'latin1').toString()}`.trim(),
  );
}

it.each([
  ['the most similar row of a written table', '/board/:id', '/board/1?a=1', '', ['/board/3?a=1']],
  ['no row if the named table has no other', '/boats/:id', '/boats/1', '', []],
  ['a name in the path', '/board/:id', '/board/ann', '', ['/board/Zo%C3%AB%20B']],
  [
    'an id in the body',
    '/board',
    '/board',
    '{"boatId":1,"guest_id":1}',
    ['/board {"boatId":1,"guest_id":3}'],
  ],
  ['a name in the body', '/board', '/board', '{"who":"ann"}', ['/board {"who":"Zoë B"}']],
  ['a number that names its table', '/board', '/board', '{"guest":1}', ['/board {"guest":3}']],
  ['no amount', '/board', '/board', '{"bags":1,"guestId":1.5}', []],
])('replaces %s', (_name, route, path, body, expected) => {
  expect(siblings(route, path, body)).toEqual(expected);
});

it.each([
  ['PostgreSQL', { 'public."Guests"': { text: [{ id: 'a' }, { id: 'b' }] } }],
  ['MongoDB', { 'app.guests': [{ _id: { $oid: 'a' } }, { _id: { $oid: 'b' } }] }],
])('reads the rows of %s', (_name, tables) => {
  expect(siblings('/board/:id', '/board/a', '', tables)).toEqual(['/board/b']);
});

it('keeps a body valid, whatever the table holds', async () => {
  const key = fc.oneof(fc.nat(3), fc.constantFrom('a', '"', '$&', 'é', '1'), fc.jsonValue());
  const table = fc.oneof(fc.array(fc.record({ id: key })), fc.jsonValue());
  await fc.assert(
    fc.property(table, key, (guests, guestId) => {
      const body = Buffer.from(JSON.stringify({ guestId })).toString('latin1');
      for (const sibling of siblings('/', '/', body, { guests }))
        expect(JSON.parse(sibling.slice(2))).toHaveProperty('guestId');
    }),
    { seed: 1, numRuns: 300 },
  );
});
