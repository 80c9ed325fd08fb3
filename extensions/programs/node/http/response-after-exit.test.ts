import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { programWith } from '../../testing/observed-run.ts';

const SERVER = `
  import { createServer } from 'node:http';
  createServer(async (request, response) => {
    await new Promise((resolve) => setTimeout(() => (resolve(), process.exit(1)), 10));
    try { response.writeHead(500); } catch {}
    response.end('too late');
    response.destroy();
  }).listen(8080);`;

it('does not leak the real date when an error handler responds after the program has exited', async () => {
  const app = programWith(SERVER, { restart: '1s' });
  const run = (): ReturnType<typeof simulate> =>
    simulate(1, async (world) => {
      await world.start('app', app);
      await world.fetch('http://app:8080/', { headers: { connection: 'close' } }).catch(() => {});
      await world.sleep('1s');
    });
  const first = await run();
  // The header counts whole seconds.
  await sleep(1100);
  expect((await run()).hash).toBe(first.hash);
});
