import { expect, it } from 'vitest';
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
