import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const FILE = fileURLToPath(new URL('../../testing/several-addresses.mjs', import.meta.url));

it('tries each address of a host name until one accepts, and reports every failed attempt', async () => {
  let lines: readonly string[] = [];
  await simulate(1, async (world) => {
    await world.start('client', program(FILE));
    lines = world.logs('client');
  });
  expect(lines).toEqual([
    'connectionAttemptFailed 10.0.0.1',
    'connected to 127.0.0.1',
    'connectionAttemptFailed 10.0.0.1',
    'connectionAttemptFailed 127.0.0.1',
    'AggregateError ECONNREFUSED ECONNREFUSED',
  ]);
});
