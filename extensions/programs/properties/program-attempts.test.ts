import { expect, it } from 'vitest';
import { ownRequest } from '../../../sim/consensus/plans/declared-requests.ts';
import { programAttempts } from './program-attempts.ts';
import { ANN, BOB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

it.each([
  ['rejects', 403, { 'GET /admin': 0, 'GET /admin (expecting 403)': 1 }],
  ['admits', 200, { 'GET /admin': 1, 'GET /admin (expecting 403)': 0 }],
])('leaves one request without a success if a route %s everybody', (_, status, successes) => {
  const { attempts } = new MockWorld(programAttempts())
    .exchange(ANN, { url: '/admin' }, { status })
    .exchange(BOB, { url: '/admin', expectedStatus: 403 }, { status })
    .findings();

  expect(Object.fromEntries(attempts[0].alike.map(({ what, succeeded }) => [what, succeeded]))).toEqual(
    successes,
  );
});

it("counts a cluster's operations by their kind, and not by their URL", () => {
  const operation = (kind: string, url: string) => ownRequest({ url }, { option: kind });
  const { attempts } = new MockWorld(programAttempts())
    .exchange(ANN, operation('remove', '/remove/ann'), { status: 409 })
    .exchange(ANN, operation('remove', '/members'), { status: 200 })
    .exchange(ANN, operation('promote', '/members'), { status: 404 })
    .findings();

  expect(attempts[0].alike).toMatchObject([
    { what: 'remove', succeeded: 1 },
    { what: 'promote', succeeded: 0 },
  ]);
});
