import { createHash, createHmac } from 'node:crypto';
import { afterEach, expect, it, vi } from 'vitest';
import { useSecretsOf } from '../../../platform/secrets/secrets.ts';
import { maskedExperiment, unmaskedExperiment } from './masked-experiment.ts';
import type { ExperimentData } from './proof.ts';

function setSecret(value: string | undefined): void {
  vi.stubEnv('HOOK_SECRET', value);
  useSecretsOf(import.meta.dirname);
}

afterEach(() => {
  vi.unstubAllEnvs();
  useSecretsOf(process.cwd());
});

function experimentWith(secret: string): ExperimentData {
  const body = Buffer.from(JSON.stringify({ name: 'Zoë', secret })).toString('latin1');
  const hmac = (text: string) => createHmac('sha256', secret).update(text, 'latin1');
  const headers = {
    'x-signature': `sha256=${hmac(body).digest('hex')}`,
    'x-hmac': hmac(body).digest('base64'),
    'payment-signature': `t=17,v1=${hmac(`17.${body}`).digest('hex')}`,
    'if-match': 'a'.repeat(64),
  };
  const keys = [{ owner: 'ann', hash: createHash('sha256').update(secret).digest('hex') }];
  const subjects = [{ route: 'POST /hooks', request: { method: 'POST', path: '/hooks', headers, body } }];
  return {
    version: 2,
    finds: 'race',
    probe: { subjects, state: { db: { keys } } },
  } as ExperimentData;
}

it('signs bodies and hashes keys again after a rotation, and keeps the order of columns', () => {
  setSecret('first-secret-1');
  const masked = maskedExperiment(experimentWith('first-secret-1'));
  setSecret('the-second-secret-2');
  expect(JSON.stringify(unmaskedExperiment(masked))).toBe(
    JSON.stringify(experimentWith('the-second-secret-2')),
  );
});

it('names a variable that is missing', () => {
  setSecret('first-secret-1');
  const masked = maskedExperiment(experimentWith('first-secret-1'));
  setSecret(undefined);
  expect(() => unmaskedExperiment(masked)).toThrow('it needs the secret HOOK_SECRET');
});

it('leaves out the dump of a Redis key that holds a secret, and of no other', () => {
  setSecret('first-secret-1');
  const rowsOf = (member: string) => [{ dump: 'FAA=', expiresAt: null, value: [member] }];
  const state = { cache: { '0:keys': rowsOf('first-secret-1'), '0:names': rowsOf('ann') } };
  const data = experimentWith('');
  expect(maskedExperiment({ ...data, probe: { ...data.probe, state } })).toHaveProperty('probe.state.cache', {
    '0:keys': [{ type: 'set', expiresAt: null, value: ['((secret:HOOK_SECRET))'] }],
    '0:names': rowsOf('ann'),
  });
});

it('opens without a secret that is only among the variables of the tests', () => {
  setSecret('first-secret-1');
  const masked = maskedExperiment({ ...experimentWith(''), variables: { HOOK_SECRET: 'first-secret-1' } });
  setSecret(undefined);
  expect(unmaskedExperiment(masked)).toHaveProperty('variables', { HOOK_SECRET: '((secret:HOOK_SECRET))' });
});
