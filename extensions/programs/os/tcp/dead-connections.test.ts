import { describe, expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { programWith } from '../../testing/observed-run.ts';

type World = Parameters<Parameters<typeof simulate>[1]>[0];

const CLIENT = `
  import { connect } from 'node:net';
  export function open(options, count = 1) {
    const from = Date.now();
    const log = (what) => console.log(what, Math.round((Date.now() - from) / 1000));
    for (let i = 0; i < count; i += 1)
      connect({ host: 'server', port: 80, ...options }).on('connect', () => log('connect')).on('error', ({ code }) => log(code));
  }`;

/** Returns the client's log lines, each with its time in seconds. */
async function logsAfter(script: (world: World) => Promise<unknown>): Promise<readonly string[]> {
  const server = programWith(
    `(await import('node:net')).createServer((socket) => socket.on('error', () => {})).listen({ port: 80, backlog: 2 });`,
  );
  const client = programWith(CLIENT);
  let logs: readonly string[] = [];
  await simulate(1, async (world) => {
    await world.start('server', server);
    await world.start('client', client);
    await script(world);
    await world.sleep('40s');
    logs = world.logs('client');
  });
  return logs;
}

const openConnection = async (world: World, options: object): Promise<void> => {
  await world.call('client', 'open', options);
  await world.sleep('200ms');
};

describe('keep-alive', () => {
  const keepAlive = { keepAlive: true, keepAliveInitialDelay: 5000 };

  it('leaves a live connection open', async () => {
    expect(await logsAfter((world) => openConnection(world, keepAlive))).toEqual(['connect 0']);
  });

  it('closes a connection after ten unacknowledged probes, one second apart', async () => {
    const logs = await logsAfter((world) =>
      openConnection(world, keepAlive).then(() => world.partition('client', 'server')),
    );
    expect(logs).toEqual(['connect 0', 'ETIMEDOUT 15']);
  });

  it.each([
    [keepAlive, ['connect 0', 'ECONNRESET 5']],
    [{}, ['connect 0']],
  ])(
    'detects that the peer has rebooted only if it is enabled: the options %j give the events %j',
    async (options, expected) => {
      const logs = await logsAfter(async (world) => {
        await openConnection(world, options);
        await world.crash('server');
        await world.restart('server');
      });
      expect(logs).toEqual(expected);
    },
  );
});

it('reports a machine without power as unreachable after 3 s', async () => {
  expect(await logsAfter((world) => world.crash('server').then(() => openConnection(world, {})))).toEqual([
    'EHOSTUNREACH 3',
  ]);
});

it('reports it only when its entry in the ARP cache has expired', async () => {
  const logs = await logsAfter(async (world) => {
    await openConnection(world, {});
    await world.crash('server');
    await openConnection(world, {});
    await world.sleep('40s');
    await openConnection(world, {});
  });
  expect(logs).toEqual(['connect 0', 'EHOSTUNREACH 3', 'EHOSTUNREACH 67']);
});

it('drops and retransmits connection requests beyond the backlog of a stalled server', async () => {
  const logs = await logsAfter(async (world) => {
    await world.inject({ kind: 'pause', node: 'server', for: 200_000 });
    await world.call('client', 'open', {}, 4);
  });
  expect(logs).toEqual(['connect 0', 'connect 0', 'connect 0', 'connect 1']);
});

it('fails to resolve names during a DNS outage, while IP addresses still work', async () => {
  const logs = await logsAfter(async (world) => {
    await world.inject({ kind: 'isolate', node: 'client', only: 'dns', for: 1_000_000 });
    await openConnection(world, {});
    await openConnection(world, { host: '10.0.0.2' });
    await world.sleep('1s');
    await openConnection(world, {});
  });
  expect(logs).toEqual(['EAI_AGAIN 0', 'connect 0', 'connect 0']);
});

it('fails a lookup only after pending promises have run, since they may add the error listener', async () => {
  const client = programWith(`
    import { connect } from 'node:net';
    export async function open(host) {
      const socket = await new Promise((done) => process.nextTick(() => done(connect(80, host))));
      return new Promise((done) => socket.on('error', ({ code }) => done(code)));
    }`);
  await simulate(1, async (world) => {
    await world.start('client', client);
    expect(await world.call('client', 'open', 'nowhere')).toBe('ENOTFOUND');
    await world.inject({ kind: 'isolate', node: 'client', only: 'dns', for: 1_000_000 });
    expect(await world.call('client', 'open', 'test')).toBe('EAI_AGAIN');
  });
});

it("a connection fault resets only one of a server's connections", async () => {
  const logs = await logsAfter(async (world) => {
    await openConnection(world, {});
    await openConnection(world, {});
    await world.inject({ kind: 'isolate', node: 'server', only: 'connection' });
  });
  expect(logs).toEqual(['connect 0', 'connect 0', 'ECONNRESET 0']);
});
