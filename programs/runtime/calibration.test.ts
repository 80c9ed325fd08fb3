import { expect, it } from 'vitest';
import { SECOND, defineSystem, faultKey } from '../../sim/index.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { loadPrograms } from './load-programs.ts';
import { httpClient } from './program.ts';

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
  const before = system.generate(1);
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
  expect(system.service?.uncalibrated.generate(1).plan.requests).toEqual(before.plan.requests);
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
    chaos: 2 * SECOND,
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
    chaos: 2 * SECOND,
  });
  const { attempts } = await observedRun(system);
  expect(attempts?.[0]?.failures).toEqual([]);
  expect(attempts?.[0]?.succeeded).toBeGreaterThan(0);
});
