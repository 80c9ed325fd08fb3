import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { UnknownResponse } from '../not-simulated.ts';
import { routeCaller } from '../testing/call-routes.ts';
import { STORED_PARCELS } from '../testing/stored-parcels.ts';
import { loadOpenApi } from './operations.ts';

type Write = readonly [line: string, json?: unknown];

const BOOK: Write = ['POST /parcels', { to: 'ann' }];

function readAfter(writes: readonly Write[], read: string) {
  const { routes } = loadOpenApi(join(temporaryProject({ 'api.json': STORED_PARCELS }), 'api.json'));
  const { call } = routeCaller(routes, { calls: [] });
  for (const [line, json] of writes) call(line, JSON.stringify(json), { 'content-type': 'application/json' });
  return call(read);
}

it.each<[string, Write[], string, object]>([
  ['a created item', [BOOK], '/parcels/p1', { id: 'p1', to: 'ann' }],
  ['the first of two items', [BOOK, ['POST /parcels', { to: 'bob' }]], '/parcels/p1', { to: 'ann' }],
  ['an item beside a deleted one', [BOOK, BOOK, ['DELETE /parcels/p2']], '/parcels/p1', { to: 'ann' }],
  [
    'an item whose key the client chose',
    [['POST /recipients', { to: 'a@b' }]],
    '/recipients/a%40b',
    { id: 'p1' },
  ],
  ['a patched item', [BOOK, ['PATCH /parcels/p1', { grams: 5 }]], '/parcels/p1', { to: 'ann', grams: 5 }],
  ['a patched example', [['PATCH /parcels/p7', { grams: 5 }]], '/parcels/p7', { to: 'Zoë', grams: 5 }],
  [
    'an item put after its deletion',
    [['DELETE /parcels/p7'], ['PUT /parcels/p7', { to: 'bob' }]],
    '/parcels/p7',
    { to: 'bob' },
  ],
])('returns %s', (_, writes, path, body) => {
  expect(readAfter(writes, `GET ${path}`).body).toMatchObject(body);
});

it.each<[string, Write[]]>([
  ['GET /rates', [BOOK]],
  ['GET /parcels/p2', [['DELETE /parcels/p1']]],
  ['HEAD /parcels/p1', [BOOK]],
  ['OPTIONS /parcels/p1', [['DELETE /parcels/p1']]],
])('serves %s after the writes %j', (read, writes) => {
  expect(readAfter(writes, read).status).toBe(200);
});

it.each<[string, Write[], string?]>([
  ['a list', [BOOK], '/parcels'],
  ['an item with another schema than its creation', [['POST /returns', {}]], '/returns/1'],
  ['an item whose key nobody chose', [['POST /recipients', {}]], '/recipients/Zoë'],
  ['a deleted item', [BOOK, ['DELETE /parcels/p1']]],
  ['an item of a deleted collection', [BOOK, ['DELETE /parcels']]],
  ['an item after an action on it', [BOOK, ['POST /parcels/p1/cancel']]],
  [
    'an item patched after such an action',
    [['POST /parcels/p1/cancel'], ['PATCH /parcels/p1', { grams: 5 }]],
  ],
  ['an item whose example lacks a written field', [['POST /parcels', { note: 'fragile' }]]],
  ['an item that was created again with such a field', [BOOK, ['POST /parcels', { id: 'p1', note: 'a' }]]],
  ['an item after a nested patch', [BOOK, ['PATCH /parcels/p1', { size: { width: 2 } }]]],
  ['an item after a JSON Patch', [BOOK, ['PATCH /parcels/p1', [{ op: 'remove', path: '/to' }]]]],
  ['an item after a patch in the query', [BOOK, ['PATCH /parcels/p1?to=bob']]],
])('refuses to read %s', (_, writes, path = '/parcels/p1') => {
  expect(() => readAfter(writes, `GET ${path}`)).toThrow(UnknownResponse);
});
