import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { noteCredentials, useSecretsOf } from '../../../platform/secrets/secrets.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import type { Workload } from './from-tests/workload.ts';
import { guessService } from './guess-service.ts';
import { write } from './set-up-service.ts';

/** Writes a system twice, as the command does. Returns its files, and the options that its client gets. */
function written(client: Workload['client'], files = {}, requests: Workload['requests'] = []) {
  const directory = temporaryProject({ 'package.json': {}, ...files });
  const guess = { ...guessService(directory), workload: { client, requests }, start: 'node .' };
  for (const port of [3000, 4100]) write({ ...guess, port }, { directory, progress: NO_PROGRESS });
  const read = (file: string): string => readFileSync(join(directory, 'lockstep', file), 'utf8');
  const [system, local] = [read('system.ts'), read('local.env')];
  const expression = /httpClient(\(.*\)),/.exec(system)?.[1]?.replaceAll('!', '') ?? '';
  return { system, local, options: runInNewContext(expression, { local: parseEnv(local) }) as unknown };
}

it("keeps each of the client's headers out of the system, unless it has a placeholder", () => {
  const headers = { 'x-admin-key': 'f3a9c1d27be84a60b5d1', 'x-session': 'ann', 'x-auth': 'Token {jwt}' };
  const { system, options } = written({ headers });
  expect(system).not.toMatch(/f3a9c1d27be84a60b5d1|'ann'/);
  expect(system).toContain('Token {jwt}');
  expect(options).toEqual({ headers });
});

it("keeps a request's own credentials out of the system", () => {
  const { system } = written({ headers: { 'x-auth': '{jwt}' } }, {}, [
    { url: '/audit', headers: { 'x-session': 'bob', accept: 'text/csv' } },
  ]);
  expect(system).toContain("{ 'x-session': local.TEST_SECRET_1!, accept: 'text/csv' }");
});

it('keeps the lines of an existing local env file', () => {
  const own = '# This is mine.\nREGION=eu';
  const { local } = written(
    { headers: { authorization: 'Bearer k7Pq2xLm9Zt4' } },
    { 'lockstep/local.env': own },
  );
  expect(local).toBe(`${own}\nTEST_SECRET_1='Bearer k7Pq2xLm9Zt4'\n`);
});

it.each([
  '--b\r\nContent-Disposition: form-data; name="password"\r\n\r\nZr8vB3nQ5wT1\r\n--b--\r\n',
  '{"password":"Zr8vB3nQ5wT1","note":"it\'s `#1`"}',
])('reads the body %j back whole', (body) => {
  // The recorder does this for each request.
  noteCredentials(JSON.stringify({ body }), true);
  const { system, options } = written({ login: { method: 'POST', url: '/login', body } });
  expect(system).not.toContain('Zr8vB3nQ5wT1');
  expect(options).toMatchObject({ login: { body } });
});

it('hides a token in the path of a request that is left out', () => {
  const directory = temporaryProject({ 'package.json': {} });
  const resetToken = '9fK2x7Qm4Lp8Zr3Tb6Vw';
  noteCredentials(JSON.stringify({ resetToken }));
  const leftOut = [{ route: `POST /reset/${resetToken}`, cause: '' }];
  const workload = { client: {}, requests: [] };
  write(
    { ...guessService(directory), start: 'npm start', workload, leftOut },
    { directory, progress: NO_PROGRESS },
  );
  const system = readFileSync(join(directory, 'lockstep/system.ts'), 'utf8');
  expect(system).toContain('POST /reset/');
  expect(system).not.toContain(resetToken);
});

it('keeps the name of a route that ends with the first word of a secret, and masks a secret in a path', () => {
  const directory = temporaryProject({ 'package.json': {}, '.env': 'SMTP_PASSWORD=password-of-ann' });
  useSecretsOf(directory);
  onTestFinished(() => useSecretsOf(process.cwd()));
  const workload = { client: {}, requests: [{ url: '/reset-password' }] };
  const leftOut = ['POST /forgot-password', 'GET /keys/password-of-ann'].map((route) => ({
    route,
    cause: '',
  }));
  write(
    { ...guessService(directory), start: 'node .', workload, leftOut },
    { directory, progress: NO_PROGRESS },
  );
  const system = readFileSync(join(directory, 'lockstep/system.ts'), 'utf8');
  expect(system).toContain("'POST /forgot-password'");
  expect(system).toContain("/reset-password'");
  expect(system).not.toContain('password-of-ann');
});

it('keeps a distinctive part of a secret out of the system', () => {
  const part = '9fK2mQ7xLp4Zr8Tb3Vw6Yh1N';
  const directory = temporaryProject({ 'package.json': {}, '.env': `API_KEY=key_of_${part}` });
  useSecretsOf(directory);
  onTestFinished(() => useSecretsOf(process.cwd()));
  const workload = { client: {}, requests: [{ url: `/lookup/${part}` }] };
  const leftOut = [{ route: `GET /keys/${part}`, cause: '' }];
  write(
    { ...guessService(directory), start: 'node .', workload, leftOut },
    { directory, progress: NO_PROGRESS },
  );
  expect(readFileSync(join(directory, 'lockstep/system.ts'), 'utf8')).not.toContain(part);
});
