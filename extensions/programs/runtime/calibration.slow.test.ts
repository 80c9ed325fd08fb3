import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, defineSystem, faultKey } from '../../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes } from '../../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { loadPrograms } from './load-programs.ts';
import { httpClient } from './program.ts';
import { calibrate } from './calibration.ts';

/** A server that responds with 503 for 7 s, and then takes 300 ms for each request. */
function slowService(isSerial: boolean): DefinedSystem {
  const app = programWith(`
    import { createServer } from 'node:http';
    import { setTimeout as sleep } from 'node:timers/promises';
    let turn = null;
    createServer(async (_, response) => {
      if (process.uptime() < 7) return response.writeHead(503).end();
      await (turn = ${isSerial} && turn ? turn.then(() => sleep(300)) : sleep(300));
      response.end();
    }).listen(80);`);
  return defineSystem({ nodes: { app, ann: httpClient() }, requests: { ann: [{ url: 'http://app/' }] } });
}

const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);

it('starts requests and faults when the service is ready, apart from faults during start-up', async () => {
  const system = slowService(true);
  const before = system.generate(3);
  await loadPrograms(system);
  const inputs = SEEDS.map((seed) => system.generate(seed));
  const { start = 0 } = inputs[0]?.calibration ?? {};
  expect(start).toBeGreaterThan(7 * SECOND);
  expect(start).toBeLessThan(10 * SECOND);
  for (const { plan, span, profile } of inputs) {
    expect(span.chaos).toBe(start + 60 * SECOND);
    expect(profile.network.latency[1]).toBeLessThanOrEqual(2000);
    const [first = 0, second = Infinity] = plan.requests.map(({ at }) => at);
    expect(first).toBeGreaterThanOrEqual(start);
    expect(second - first).toBeLessThan(300_000);
  }
  const early = inputs.filter(({ plan }) => plan.faults.some(({ at }) => at < start));
  expect(early.length).toBeGreaterThan(1);
  expect(early.length).toBeLessThan(SEEDS.length / 2);
  expect(inputs.flatMap(({ plan }) => plan.faults.map(({ fault }) => faultKey(fault)))).toEqual(
    expect.arrayContaining(['reset', 'dns']),
  );
  // Scenario files with `generate` take this path.
  expect(system.generate(3, undefined, {}, true).plan.requests).toEqual(before.plan.requests);
});

it('limits the request rate for a serial service, and allows a higher one for a concurrent service', async () => {
  const [serial, concurrent] = [slowService(true), slowService(false)];
  const run = await observedRun(serial, { faults: [] });
  expect(run.violation).toBeNull();
  expect(run.attempts?.[0]?.failures).toEqual([]);
  expect(run.attempts?.[0]?.succeeded).toBeGreaterThan(20);
  await loadPrograms(concurrent);
  expect(concurrent.generate(1).plan.requests.length).toBeGreaterThanOrEqual(
    serial.generate(1).plan.requests.length,
  );
  expect(serial.generate(1).calibration?.serviceTime).toBeGreaterThanOrEqual(300_000);
});

it('serves every request of a service that listens only after many round trips', async () => {
  const system = defineSystem({
    nodes: {
      echo: programWith(
        `(await import('node:net')).createServer((socket) => socket.pipe(socket)).listen(7);`,
      ),
      app: programWith(`
        await new Promise((done) => setTimeout(done, 100));
        const socket = (await import('node:net')).connect(7, 'echo');
        for (let step = 0; step < 200; step += 1) await new Promise((done) => socket.once('data', done).write('?'));
        (await import('node:http')).createServer((_, response) => response.end()).listen(80);`),
      ann: httpClient(),
    },
    requests: { ann: [{ url: 'http://app/' }] },
    faults: [],
    duration: 2 * SECOND,
  });
  for (const seed of [1, 2, 3]) {
    const { attempts } = await observedRun(system, { seed });
    expect(attempts?.[0]?.failures).toEqual([]);
    expect(attempts?.[0]?.succeeded).toBeGreaterThan(0);
  }
});

it('calibration does not count a program as ready while the server that it connects to still refuses connections', async () => {
  const system = defineSystem({
    nodes: {
      app: programWith(`
        import { createServer } from 'node:http';
        setTimeout(() => createServer((_, response) => response.end()).listen(80), 20_000);`),
      customer: programWith(`export const visit = async () => (await fetch('http://app/')).text();`),
      // This option makes the system count as a service.
      ann: httpClient(),
    },
    requests: { customer: [{ call: 'visit' }] },
    faults: [],
    duration: 2 * SECOND,
  });
  const { attempts } = await observedRun(system);
  expect(attempts?.[0]?.failures).toEqual([]);
  expect(attempts?.[0]?.succeeded).toBeGreaterThan(0);
});

/** A server as a function from the time of a request, in milliseconds, to its latency and its response. */
type Server = (ms: number) => readonly [latency: number, response: object];

const [OK, FAILED, REFUSED] = [{ status: 200 }, { status: 503 }, { error: 'ECONNREFUSED' }];
const readyAt =
  (start: number, latency = 0, before: object = REFUSED): Server =>
  (ms) =>
    ms < start ? [0, before] : [latency, OK];

/** Calibrates a pure client that models its servers, and returns the URLs that it was asked for. */
async function calibrated(
  servers: Record<string, Server>,
  urls = Object.keys(servers).map((name) => `http://${name}`),
) {
  const probes: string[] = [];
  const pending: { id: number; due: number; response: object }[] = [];
  const ann: Process<ProcessTypes> = {
    timers: ['respond'],
    start: (_self, _disk, _incarnation, now) => now,
    step(startedAt, input, now, out) {
      if (input.kind === 'request') {
        const { url } = input.body as { url: string };
        const [latency, response] = servers[new URL(url).host]?.((now - Number(startedAt)) / MILLISECOND) ?? [
          0,
          FAILED,
        ];
        probes.push(url);
        pending.push({ id: input.id, due: now + latency * MILLISECOND, response });
      }
      pending.sort((a, b) => a.due - b.due);
      for (const { id, response } of pending.splice(0, pending.filter(({ due }) => due <= now).length))
        out.respond(id, response);
      if (pending[0] !== undefined) out.setTimer(0, pending[0].due - now, pending[0].due - now);
      return startedAt;
    },
  };
  const system = defineSystem({ nodes: { ann }, faults: [], properties: [always('it runs', () => true)] });
  const plan = { faults: [], requests: urls.map((url) => ({ at: 0, node: 'ann', body: { url } })) };
  const baseline = { delays: [10, 9], syncing: ['db'], silent: ['ann', 'db'] };
  const result = await calibrate(
    { ...system, generate: (seed) => ({ ...system.generate(seed), plan }) },
    baseline,
  );
  return { ...result, probes };
}

// The start is 125 % of the time of the first response, rounded up to 100 ms.
it.each<[string, Record<string, Server>, [start: number, serviceTime: number, probes: number]]>([
  ['is ready at once', { a: readyAt(0, 20) }, [0, 20, 13]],
  ['is ready at the second probe', { a: readyAt(50) }, [200, 0, 13]],
  ['is probed less often after 5 s', { a: readyAt(5050, 20) }, [6900, 20, 64]],
  ['serves requests concurrently', { a: readyAt(0, 350) }, [500, 100, 19]],
  ['is slow only at first', { a: (ms) => [ms < 50 ? 90 : 20, OK] }, [0, 20, 13]],
  ['serves one request', { a: (ms) => [30, ms < 50 ? OK : REFUSED] }, [0, 30, 62]],
  ['serves two requests', { a: (ms) => [350, ms < 150 ? OK : FAILED] }, [500, 350, 62]],
  ['only fails', { a: (ms) => [0, ms < 950 ? REFUSED : FAILED] }, [1300, 10, 74]],
  ['has two servers', { a: readyAt(0, 40), b: readyAt(950, 20, FAILED) }, [1300, 40, 34]],
  [
    'has a server that never starts',
    { a: readyAt(0, 40), b: readyAt(950), c: readyAt(Infinity) },
    [1300, 40, 214],
  ],
])('measures a service that %s', async (_name, servers, expected) => {
  const { start, serviceTime, probes } = await calibrated(servers);
  const [startMs, serviceMs, probeCount] = expected;
  expect(start / MILLISECOND).toBe(startMs);
  expect(Math.round(serviceTime / MILLISECOND)).toBe(serviceMs);
  expect(probes).toHaveLength(probeCount);
});

it('probes each kind of request before it repeats one, skips links, and merges the profiles', async () => {
  const [one, two] = ['http://a/1', 'http://a/2'];
  const { probes, habits, starts } = await calibrated({ a: readyAt(0) }, [one, one, '{next}', two]);
  expect(probes.slice(0, 5)).toEqual([one, two, one, one, two]);
  expect({ starts, ...habits }).toMatchObject({
    starts: true,
    delays: [9, 10],
    syncing: ['db'],
    silent: ['ann'],
  });
});
