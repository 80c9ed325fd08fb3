import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import synced from './outages-synced.ts';
import unsynced from './outages.ts';

const TIMEOUT = { timeout: 1_200_000 };

it('a power outage makes the replicas disagree, and an assertion of NATS says where', TIMEOUT, async () => {
  const { violation } = await runSystem(unsynced, 2);

  expect(violation?.message).toMatch(/Reset clustered state \(server\/jetstream_cluster\.go:\d+\)/);
});

it('the same outage does no harm if every message is synced', TIMEOUT, async () => {
  const { violation, properties } = await runSystem(synced, 2);

  expect(violation).toBeNull();
  expect(properties.find(({ id }) => id === 'the-stream-has-every-acknowledged-message')?.status).toBe(
    'held',
  );
});
