import { afterEach, beforeEach, expect, it } from 'vitest';
import { useSecretsOf } from '../../../platform/secrets/secrets.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import type { ExperimentData } from '../experiments/proof.ts';
import { withStandIns } from './unknown-credentials.ts';

const UUID = '7c9e6679-d425-40de-944b-e07fc1f90ae7';

beforeEach(() => useSecretsOf(temporaryProject({})));
afterEach(() => useSecretsOf(process.cwd()));

const experimentOf = (headers: object, rows: object[] = []) => ({
  startsAt: 1_700_000_000_000,
  probe: {
    subjects: [{ request: { method: 'POST', path: '/', headers, body: '' } }],
    state: { db: { rows } },
  },
});
const headersOf = (data: ExperimentData) => data.probe.subjects[0].request.headers;

it.each([
  [UUID, /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-9[\da-f]{3}-[\da-f]{12}$/],
  ['sk_test_9f2Kq7Zx4Lm1Wb8Rt3', /^sk_test_[A-Za-z\d]{18}$/],
  ['Open-sesame-1', /^[A-Z][a-z]{3}-[a-z]{6}-\d$/],
])('replaces %s with another value of its form, in requests and rows alike', (value, form) => {
  const headers = { 'x-api-key': value, authorization: `Basic ${btoa(`ann:${value}`)}` };
  const [data, ...others] = withStandIns(experimentOf(headers, [{ code: value }]), []);
  const standIn = String(headersOf(data)['x-api-key']);
  expect(standIn).toMatch(form);
  expect(standIn).not.toBe(value);
  expect(data).toEqual(
    experimentOf({ 'x-api-key': standIn, authorization: `Basic ${btoa(`ann:${standIn}`)}` }, [
      { code: standIn },
    ]),
  );
  expect(others).toEqual([]);
});

it('leaves an issued token, a new JSON Web Token, a signature and an idempotency key', () => {
  const claims = Buffer.from('{"iat":1700000009}').toString('base64url');
  const data = experimentOf({
    'x-auth-token': UUID,
    authorization: `Bearer eyJhbGciOiJIUzI1NiJ9.${claims}.${'a1'.repeat(21)}x`,
    'x-signature': 'b2'.repeat(32),
    'idempotency-key': 'c3'.repeat(16),
  });
  expect(withStandIns(data, [{ request: 'login', response: UUID }])).toEqual([data]);
});

it('takes no echo of a request for an issued token', () => {
  const [data] = withStandIns(experimentOf({ 'x-auth-token': UUID }), [{ request: UUID, response: UUID }]);
  expect(JSON.stringify(data)).not.toContain(UUID);
});

it('offers the hashes of the rows unchanged in a second version', () => {
  const data = experimentOf({}, [{ password_hash: '$2b$10$9f2Kq7Zx4Lm1Wb8Rt3' }]);
  expect(withStandIns(data, []).map((each) => JSON.stringify(each).includes('9f2Kq7'))).toEqual([
    false,
    true,
  ]);
});
