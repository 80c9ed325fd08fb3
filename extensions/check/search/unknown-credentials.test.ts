import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { useSecretsOf } from '../../../platform/secrets/secrets.ts';
import { temporaryProject, writeTree } from '../../../platform/testing/temporary-project.ts';
import { maskedExperiment } from '../experiments/masked-experiment.ts';
import type { ExperimentData } from '../experiments/proof.ts';
import { removeUnusedKeys, setAsideUnknown, withStandIns } from './unknown-credentials.ts';

const UUID = '7c9e6679-d425-40de-944b-e07fc1f90ae7';

beforeEach(() => useSecretsOf(temporaryProject({})));
afterEach(() => useSecretsOf(process.cwd()));

const experimentOf = (headers: object, rows: object[] = [], body = '') => ({
  startsAt: 1_700_000_000_000,
  probe: {
    subjects: [{ request: { method: 'POST', path: '/', headers, body } }],
    state: { db: { rows } },
  },
});
const headersOf = (data: ExperimentData) => data.probe.subjects[0].request.headers;

it.each([
  [UUID, /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-9[\da-f]{3}-[\da-f]{12}$/],
  ['sk_test_9f2Kq7Zx4Lm1Wb8Rt3', /^sk_test_[A-Za-z\d]{18}$/],
  ['Open-sesame-1', /^[A-Z][a-z]{3}[-_][a-z]{6}[-_]\d$/],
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

it.each(['секретный-пароль', 'correct_horse_battery_staple_99', '#%&(?)^@#%'])(
  'keeps nothing of the password %s',
  (password) => {
    const body = Buffer.from(JSON.stringify({ password })).toString('latin1');
    const [data] = withStandIns(experimentOf({}, [], body), []);
    const sent = Buffer.from(data.probe.subjects[0].request.body, 'latin1').toString();
    const { password: standIn } = JSON.parse(sent) as { password: string };
    expect(standIn).toHaveLength(password.length);
    for (let at = 3; at <= password.length; at += 1)
      expect(standIn).not.toContain(password.slice(at - 3, at));
  },
);

it('replaces a JSON Web Token that the service has not issued, however new it is', () => {
  const claims = Buffer.from('{"iat":1700000009}').toString('base64url');
  const authorization = `Bearer eyJhbGciOiJIUzI1NiJ9.${claims}.${'a1'.repeat(21)}x`;
  expect(JSON.stringify(withStandIns(experimentOf({ authorization }), []))).not.toContain('a1a1a1');
});

it('leaves an issued token, a signature and an idempotency key', () => {
  const data = experimentOf({
    'x-auth-token': UUID,
    'x-signature': 'b2'.repeat(32),
    'idempotency-key': 'c3'.repeat(16),
  });
  expect(withStandIns(data, [{ request: 'login', response: UUID }])).toEqual([data]);
});

it('takes no echo of a request for an issued token', () => {
  const [data] = withStandIns(experimentOf({ 'x-auth-token': UUID }), [{ request: UUID, response: UUID }]);
  expect(JSON.stringify(data)).not.toContain(UUID);
});

it('takes no decoded echo of a form for an issued token', () => {
  const request = 'password=Tr0ub4dor%21xyz';
  const versions = withStandIns(experimentOf({}, [], request), [{ request, response: 'Tr0ub4dor!xyz' }]);
  expect(JSON.stringify(versions)).not.toContain('Tr0ub4dor');
});

it('offers the hashes of the rows unchanged in a second version', () => {
  const data = experimentOf({}, [{ password_hash: '$2b$10$9f2Kq7Zx4Lm1Wb8Rt3' }]);
  expect(withStandIns(data, []).map((each) => JSON.stringify(each).includes('9f2Kq7'))).toEqual([
    false,
    true,
  ]);
});

/** Sets a key aside as a new command would, and returns the masked experiment. */
function setAside(project: string, findingId: string, key: string): string {
  useSecretsOf(project);
  const data = experimentOf({ 'x-api-key': key });
  setAsideUnknown(data, [], join(project, 'recorded'), findingId);
  return JSON.stringify(maskedExperiment(data));
}

it('gives a key the same variable in each check, and another key another one', () => {
  const project = temporaryProject({});
  const [first, again, other] = [UUID, UUID, 'Other-key-1'].map((key) => setAside(project, 'race', key));
  expect(first).toContain('((secret:TEST_KEY_');
  expect(again).toBe(first);
  expect(other).not.toBe(first);
});

it('removes the variables and files that no experiment names', () => {
  const project = temporaryProject({});
  const folder = join(project, 'recorded');
  writeTree(project, { 'experiments/race.mjs': setAside(project, 'race', UUID) });
  setAside(project, 'race', 'Other-key-1');
  setAside(project, 'crash', 'Other-key-2');
  removeUnusedKeys(folder, [join(project, 'experiments'), join(project, 'missing')]);
  const files = readdirSync(folder).filter((name) => name.endsWith('.vars'));
  expect(files.map((name) => readFileSync(join(folder, name), 'utf8').match(/(?<==').*(?=')/g))).toEqual([
    [UUID],
  ]);
});
