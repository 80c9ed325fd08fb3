import { once } from 'node:events';
import { isIP } from 'node:net';
import type { LookupFunction } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { MILLISECOND } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { connect } from './net.ts';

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

it.each([
  [1, 10],
  [50, 50],
])(
  'alternates the families, and with a timeout of %i ms gives each attempt but the last %i ms',
  async (timeout, ms) => {
    await simulate(1, async (world) => {
      await world.start(
        'db',
        inlineProgram(() => ({})),
      );
      await world.crash('db');
      const addresses = ['10.0.0.2', '10.0.0.2', '127.0.0.1', '::1', '::ffff:10.0.0.2'];
      const lookup: LookupFunction = (_host, _options, done) =>
        process.nextTick(
          done,
          null,
          addresses.map((address) => ({ address, family: isIP(address) })),
        );
      const socket = connect({ host: 'name', port: 7, lookup, autoSelectFamilyAttemptTimeout: timeout });
      const start = world.now;
      const events: string[] = [];
      for (const suffix of ['Timeout', 'Failed'])
        socket.on(`connectionAttempt${suffix}`, (address, _port, family) =>
          events.push([suffix, address, family, Math.round((world.now - start) / MILLISECOND)].join(' ')),
        );
      const [error] = (await once(socket, 'error')) as [AggregateError];
      expect(events).toEqual([
        `Timeout 10.0.0.2 4 ${ms}`,
        `Failed ::1 6 ${ms}`,
        `Failed 127.0.0.1 4 ${ms}`,
        `Failed ::ffff:10.0.0.2 6 ${ms + 3000}`,
      ]);
      expect(error).toMatchObject({
        code: 'ETIMEDOUT',
        errors: [{ syscall: 'connect' }, {}, {}, { code: 'EHOSTUNREACH' }],
      });
    });
  },
);
