import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { BALANCER_PROFILES, SHUTDOWN_SESSIONS } from './balancer-settings.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import { haproxyConfiguration } from './testing/haproxy-configuration.ts';
import type { CheckResponse, CheckedServer, ServerMark } from './testing/checked-server.ts';
import { Haproxy, HAPROXY } from './testing/haproxy.ts';
import { REFUSAL_CASES } from './testing/refusal-cases.ts';
import { simulatedChoices } from './testing/simulated-choices.ts';
import { simulatedMarks } from './testing/simulated-marks.ts';

/** The parts of the up and down marks that are compared. */
const SECONDS = 13.5;

/** The HAProxy configuration of requirement S3.3. */
const published: BalancerSettings = {
  ...BALANCER_PROFILES.standard,
  mode: 'tcp',
  connectTimeout: 5 * SECOND,
  handshakes: true,
};

/** The additional backend settings, both for the real HAProxy and for the simulated one. */
const CASES: readonly (readonly [
  name: string,
  lines: readonly string[],
  settings: Partial<BalancerSettings>,
])[] = [
  ['nothing else', [], {}],
  [
    'fastinter and downinter',
    ['default-server inter 2s fastinter 1s downinter 3s'],
    { fastinter: SECOND, downinter: 3 * SECOND },
  ],
  [
    'a timeout check longer than inter',
    ['timeout check 3s', 'default-server fall 2'],
    { timeout: 3 * SECOND, fall: 2 },
  ],
  // HAProxy 2.6 may notice an expired `timeout check` only when the connect timeout ends, so `timeout check`
  // is the longer one here.
  [
    'a timeout connect and a timeout check shorter than inter',
    ['timeout connect 1s', 'timeout check 1500ms'],
    { connectTimeout: SECOND, timeout: 1500 * MILLISECOND },
  ],
];

/** Connects a client as soon as HAProxy accepts connections. */
async function connected(address: string, greeting = 'hello', tries = 100): Promise<Socket> {
  const socket = connect(address);
  try {
    await once(socket, 'connect');
  } catch (error) {
    if (tries === 0) throw error;
    await sleep(20);
    return connected(address, greeting, tries - 1);
  }
  socket.on('error', () => socket.destroy()).resume();
  socket.write(greeting);
  return socket;
}

/** The servers pass their first check, and then fail until they are marked down, each in a different way. */
function failing(fall: number): readonly CheckedServer[] {
  return (['silence', 'no-handshake', 429] as const).map((answer, i) => {
    return {
      name: `ctrl${i + 1}`,
      responses: [200, ...Array.from({ length: fall }, (): CheckResponse => answer)],
    };
  });
}

/** A longer stall of this process delays the mock servers enough to spoil a measurement. */
const MAX_STALL_MS = 200;

/**
 * The real HAProxy's marks; a time within 10 % of the simulated one counts as equal. A measurement that differs is
 * repeated only if this process stalled during it.
 */
async function measureMarks(
  lines: readonly string[],
  servers: readonly CheckedServer[],
  simulated: readonly ServerMark[],
  attempts = 3,
): Promise<readonly ServerMark[]> {
  const haproxy = await Haproxy.start(lines, servers);
  const delay = monitorEventLoopDelay();
  delay.enable();
  const real = await haproxy.marks(simulated.length, 1.2 * SECONDS).finally(() => {
    delay.disable();
    haproxy.stop();
  });
  const seen = real.map((mark, i) => {
    const expected = simulated[i]?.after ?? 0;
    return Math.abs(mark.after - expected) <= 0.1 * expected ? { ...mark, after: expected } : mark;
  });
  const isSpoiled = delay.max / 1e6 > MAX_STALL_MS && !isDeepStrictEqual(seen, simulated);
  return isSpoiled && attempts > 1 ? measureMarks(lines, servers, simulated, attempts - 1) : seen;
}

it.each<Partial<BalancerSettings>>([{}, { check: 'tcp', balance: 'source' }])(
  'HAProxy accepts the configuration that Lockstep prints: %j',
  (more) => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-haproxy-'));
    const settings: BalancerSettings = {
      ...published,
      fastinter: SECOND,
      downinter: SECOND,
      timeout: SECOND,
      shutdownSessions: true,
      ...more,
    };
    const servers = [{ name: 'ctrl1', address: '127.0.0.1:1280' }];
    const authority = fileURLToPath(
      new URL('../../../extensions/programs/testing/certificates/authority.pem', import.meta.url),
    );
    const text = haproxyConfiguration(settings, servers).replace('/etc/haproxy/ca.pem', authority);
    const listener = 'frontend main\n  mode tcp\n  bind 127.0.0.1:443\n  default_backend controllers\n';
    writeFileSync(join(folder, 'haproxy.cfg'), `${text}${listener}`);
    const { error, stderr, status } = spawnSync(HAPROXY, ['-c', '-f', folder], { encoding: 'utf8' });
    rmSync(folder, { recursive: true });
    expect({ error, stderr, status }).toMatchObject({ status: 0 });
  },
);

describe.concurrent('the real HAProxy with TCP-only health checks', () => {
  it('keeps every server up that accepts connections, whatever it responds, as the simulated balancer does', async () => {
    const settings = { ...published, check: 'tcp' } as const;
    const servers = failing(20);
    expect(simulatedMarks(settings, servers, SECONDS)).toEqual([]);
    const haproxy = await Haproxy.start(['default-server inter 300ms'], servers, true);
    const real = await haproxy.marks(1, 4).finally(() => {
      haproxy.stop();
    });
    expect(real).toEqual([]);
  });

  it.each([
    ['roundrobin', undefined],
    ['leastconn', 'leastconn'],
    ['first', 'first'],
    ['source', 'source'],
  ] as const)('chooses the same servers as the simulated balancer with balance %s', async (word, balance) => {
    const names = ['ctrl1', 'ctrl2', 'ctrl3'];
    const lines = [`balance ${word}`, 'default-server inter 100ms fall 1'];
    const haproxy = await Haproxy.start(
      lines,
      names.map((name) => ({ name, responses: [] })),
      true,
    );
    const sockets: Socket[] = [];
    /** Returns the server that a new client is sent to. */
    const chosen = async (client: number): Promise<string | undefined> => {
      const socket = await connected(
        haproxy.address,
        `PROXY TCP4 10.0.0.${client + 2} 10.0.0.1 1000 443\r\n${client}`,
      );
      sockets.push(socket);
      for (let tries = 0; tries < 200; tries += 1) {
        const server = haproxy.controllers.find(({ greetings }) => greetings.includes(String(client)));
        if (server !== undefined) return server.name;
        await sleep(10);
      }
      return undefined;
    };
    try {
      const clients = [0, 1, 2, 3, 5, 7, 8];
      const real: (string | undefined)[] = [];
      for (const client of clients) real.push(await chosen(client));
      expect(real).toEqual(
        simulatedChoices(
          { ...published, check: 'tcp', ...(balance === undefined ? {} : { balance }) },
          names,
          clients,
        ),
      );
    } finally {
      for (const socket of sockets) socket.destroy();
      haproxy.stop();
    }
  });
});

describe.concurrent('the real HAProxy with the published configuration for OpenZiti', () => {
  it.each(CASES)(
    'marks servers up and down as the simulated balancer does, with these further settings: %s (S3.3)',
    async (_name, lines, more) => {
      const settings = { ...published, ...more };
      const servers = failing(settings.fall);
      const simulated = simulatedMarks(settings, servers, SECONDS);
      expect(await measureMarks(lines, servers, simulated)).toEqual(simulated);
    },
  );

  it.each([
    ['keeps clients connected to a server that it marks down', [], 'open'],
    ['closes their connections with shutdown-sessions', [`default-server ${SHUTDOWN_SESSIONS}`], 'closed'],
  ])('when a server fails its checks, %s (S3.4)', async (_name, lines, expected) => {
    const responses = Array.from({ length: 20 }, (_, check): CheckResponse => (check < 3 ? 200 : 429));
    const servers = ['ctrl1', 'ctrl2', 'ctrl3'].map((name) => ({ name, responses }));
    // A busy machine delays checks. `inter` is also the timeout of their TLS handshake, and `timeout check` that of the response.
    const haproxy = await Haproxy.start(
      ['timeout check 5s', 'default-server inter 2s fastinter 300ms', ...lines],
      servers,
    );
    try {
      const marking = haproxy.marks(servers.length, 60);
      const [marks, client] = await Promise.all([marking, connected(haproxy.address)]);
      expect(marks).toMatchObject(servers.map(({ name: server }) => ({ server, up: false })));
      // The time within which clients see their connections closed after HAProxy marks the last server down.
      await Promise.race([once(client, 'close'), sleep(500)]);
      expect(client.destroyed ? 'closed' : 'open').toBe(expected);
      client.destroy();
    } finally {
      haproxy.stop();
    }
  });
});

it.concurrent.each(REFUSAL_CASES)(
  'the real HAProxy retries a refused connection as the simulated balancer does: $lines, $up up, $killed killed',
  async ({ lines, up, killed, outcome }) => {
    const servers = ['ctrl1', 'ctrl2', 'ctrl3'].map((name, at) => {
      return { name, responses: Array.from({ length: at < up ? 0 : 100 }, (): CheckResponse => 429) };
    });
    const haproxy = await Haproxy.start(['balance first', 'default-server fall 100', ...lines], servers);
    try {
      // Let each server have its first checks, after which one failure no longer marks it down.
      await haproxy.marks(Infinity, 5);
      for (const controller of haproxy.controllers.slice(0, killed)) controller.stop();
      const client = await connected(haproxy.address);
      const start = performance.now();
      const server = (): string | null =>
        haproxy.controllers.find(({ greetings }) => greetings.length > 0)?.name ?? null;
      while (!client.destroyed && server() === null) await sleep(10);
      client.destroy();
      expect(server()).toBe(outcome.server);
      expect(Math.abs(performance.now() - start - outcome.afterMs)).toBeLessThan(400);
    } finally {
      haproxy.stop();
    }
  },
);
