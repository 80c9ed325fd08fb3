import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { testExcuse } from '../../../../sim/testing/test-excuse.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { httpService } from '../http-service.ts';
import type { OpenApiState } from './operations.ts';
import { AFTER_STALE_READ } from './stale-reads.ts';

const list = { 200: { description: 'the parcels', content: { 'application/json': { example: [] } } } };
const API = {
  openapi: '3.0.0',
  paths: {
    '/parcels': { get: { responses: list }, post: { responses: { 201: { description: 'booked' } } } },
  },
};
const BOOK = "await fetch('http://api/parcels', { method: 'POST' });";
const BOOK_IF_NONE = `if ((await (await fetch('http://api/parcels')).json()).length === 0) ${BOOK}`;

/** Runs `book` twice, under the invariant that only one parcel is booked. */
function booking(book: string, routes = {}) {
  const openapi = join(temporaryProject({ 'api.json': API }), 'api.json');
  const system = defineSystem({
    nodes: {
      api: httpService({ openapi, routes, faults: [] }),
      app: programWith(`export async function book() { ${book} }`),
    },
    properties: [always<OpenApiState>('one parcel', (world) => (world.state('api')?.calls.length ?? 0) <= 1)],
  });
  const requests = [1, 2].map((at) => ({ at: at * SECOND, node: 'app', body: { call: 'book' } }));
  return observedRun(system, { faults: [], requests });
}

testExcuse(AFTER_STALE_READ, {
  alone: () => booking(BOOK_IF_NONE),
  withBug: () => booking(`await fetch('http://api/parcels'); ${BOOK} ${BOOK}`),
});

it('a crash after a stale read fails the run', async () => {
  const { violation } = await booking(
    `${BOOK} await fetch('http://api/parcels'); setTimeout(() => null.id);`,
  );
  expect(violation?.property).toBe('no-crash');
});

it('an invariant is decided if a route serves the read', async () => {
  const routes = { 'GET /parcels': ({ state }: { state: OpenApiState }) => ({ body: state.calls }) };
  expect((await booking(BOOK_IF_NONE, routes)).properties).toContainEqual(
    expect.objectContaining({ id: 'one-parcel', status: 'held' }),
  );
});
