import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import synced from './outages-synced.ts';
import unsynced from './outages.ts';

const TIMEOUT = { timeout: 1_200_000 };

const ASSERTION = /Reset clustered state \(server\/jetstream_cluster\.go:\d+\)/;
const MAX_SEED = 60;

it('a power outage makes an assertion of NATS fail, unless every message is synced', TIMEOUT, async () => {
  const fails = async (seed: number): Promise<boolean> =>
    ASSERTION.test((await runSystem(unsynced, seed)).violation?.message ?? '');
  let seed = 1;
  while (seed <= MAX_SEED && !(await fails(seed))) seed += 1;
  const { violation, properties } = await runSystem(synced, seed);

  expect(seed).toBeLessThanOrEqual(MAX_SEED);
  expect(violation).toBeNull();
  expect(properties.find(({ id }) => id === 'the-stream-has-every-acknowledged-message')?.status).toBe(
    'held',
  );
});
