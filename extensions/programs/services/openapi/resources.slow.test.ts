import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { httpService } from '../http-service.ts';
import { STORED_PARCELS } from '../testing/stored-parcels.ts';
import type { OpenApiState } from './operations.ts';

const CLIENT = `const call = async (method, path, json) => {
  const headers = { 'content-type': 'application/json' };
  return (await fetch('http://api' + path, { method, headers, body: JSON.stringify(json) })).json();
};
const book = () => call('POST', '/parcels', { to: 'ann' });
let id;`;
const BOOK_UNLESS_FOUND =
  "if (!id || (await call('GET', '/parcels/' + id)).to !== 'ann') ({ id } = await book());";
const BOOK_UNLESS_LISTED =
  "if (!(await call('GET', '/parcels')).some(({ to }) => to === 'ann')) await book();";

/** Runs `code` twice, under the invariant that only one parcel is booked. */
async function booking(code: string, routes = {}) {
  const openapi = join(temporaryProject({ 'api.json': STORED_PARCELS }), 'api.json');
  const system = defineSystem({
    nodes: {
      api: httpService({ openapi, routes, faults: [] }),
      app: programWith(`${CLIENT} export async function run() { ${code} }`),
    },
    properties: [always<OpenApiState>('one parcel', (world) => (world.state('api')?.calls.length ?? 0) <= 1)],
  });
  const requests = [1, 2].map((at) => ({ at: at * SECOND, node: 'app', body: { call: 'run' } }));
  return (await observedRun(system, { faults: [], requests })).violation?.property;
}

it('passes a program that reads what it has created', async () => {
  expect(await booking(BOOK_UNLESS_FOUND)).toBeUndefined();
});

it('fails a program that violates an invariant after such a read', async () => {
  expect(await booking(`${BOOK_UNLESS_FOUND} await book();`)).toBe('one-parcel');
});

it('refuses a read whose response the file does not determine', async () => {
  await expect(booking(BOOK_UNLESS_LISTED)).rejects.toThrow(
    "api gets GET /parcels after POST /parcels, and its OpenAPI file does not say how that write changes the response. Give the mock routes: { 'GET /parcels': … }, whose handler finds the writes in state.calls.",
  );
});

it('passes that program if a route serves the read', async () => {
  const list = ({ state }: { state: OpenApiState }) => ({
    body: state.calls.map(({ body }): unknown => body),
  });
  expect(await booking(BOOK_UNLESS_LISTED, { 'GET /parcels': list })).toBeUndefined();
});

it('refuses a read of a resource that a route has changed', async () => {
  const code = "await book(); await call('DELETE', '/parcels/p1'); await call('GET', '/parcels/p1');";
  await expect(booking(code, { 'DELETE /parcels/{id}': () => ({ body: {} }) })).rejects.toThrow(
    "'GET /parcels/{parcel}'",
  );
});
