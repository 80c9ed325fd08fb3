import { expect, it } from 'vitest';
import { recordingServer } from './testing/recording-server.ts';
import { SHOP_RACE, ShopServers, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

const VISIT = "await withShop((post) => post('/visits'));";
const FOREVER = "require('node:net').createServer().listen(0, '127.0.0.1');";

it('waits for tests that work quietly, in each way for longer than idle tests get', async () => {
  const directory = shopProject(
    `${VISIT}
    const repeat = async (work) => { for (const end = Date.now() + 8000; Date.now() < end; ) await work(); };
    await query('select pg_sleep(8)');
    await require('node:timers/promises').setTimeout(8000);
    await repeat(() => {});
    await repeat(() => require('node:util').promisify(require('node:crypto').pbkdf2)('a', 'b', 1e6, 8, 'sha1'));`,
    { 'last.cjs': "const { testShop, withShop } = require('./shop-test.cjs'); withShop(testShop);" },
  );
  const result = await servers.check(directory, 'node test.cjs && sleep 8 && node last.cjs');
  expect(result).toMatchObject({ ids: [SHOP_RACE], complete: true, testRun: { exit: 'exit code 0' } });
});

it.each([
  ['a server', FOREVER],
  ['an interval that polls', "setInterval(() => query('select value from counters'), 1000);"],
])('ends tests that have finished, but have left %s', async (_name, code) => {
  // A process that lingers after a fault counts as stalled, so this one serves no request.
  const directory = shopProject(VISIT, { 'last.cjs': `const { query } = require('./shop.cjs'); ${code}` });
  expect(await servers.check(directory, 'node test.cjs && node last.cjs', '--single-pass')).toMatchObject({
    code: 0,
    complete: true,
    testRun: { exit: null },
  });
});

it('runs the next file of node:test after one that does not exit', async () => {
  const file = (code: string): string =>
    `const { testShop, withShop } = require('./shop-test.cjs'), { describe, it, before } = require('node:test');
    describe('the shop', () => { before(() => {}); it.skip('is skipped'); it('works', async () => { ${code} }); });`;
  const directory = shopProject('', {
    // It counts as stalled in the pass with faults. In the next pass, it is ended as finished.
    'lockstep/check.yaml': 'accept: [unchecked stalls]\n',
    'a.cjs': file(VISIT + FOREVER),
    'b.cjs': file('await withShop(testShop);'),
  });
  expect(
    await servers.check(directory, 'node --test --test-concurrency=1 a.cjs b.cjs', '--max-silence', '1m'),
  ).toMatchObject({
    ids: [SHOP_RACE],
    complete: true,
  });
});

it.each([
  ['--max-silence', "await query('select pg_sleep(60)');"],
  ['killed', "process.kill(process.pid, 'SIGKILL');"],
])('is incomplete if the tests are cut short: %s', async (reason, code) => {
  const directory = shopProject(`${VISIT} ${code} await withShop(testShop);`);
  expect(await servers.check(directory, 'node test.cjs', '--max-silence', '3s')).toMatchObject({
    code: 0,
    complete: false,
    cutShort: expect.stringContaining(reason) as string,
  });
});

it('completes although a fault makes the teardown wait forever, if the accept file allows that', async () => {
  const directory = shopProject('', {
    'lockstep/check.yaml': 'accept: [unchecked stalls]\n',
    'a.cjs': `const { after, describe, it } = require('node:test'), { routes } = require('./shop.cjs');
      let isBroken = false;
      routes['/first'] = () => routes['/visits']().catch(() => ((isBroken = true), [500, {}]));
      describe('the shop', () => {
        after(() => isBroken && new Promise(() => { ${FOREVER} }));
        it('counts', () => require('./shop-test.cjs').withShop((post) => post('/first')));
      });`,
  });
  expect(await servers.check(directory, 'node --test a.cjs')).toMatchObject({
    complete: true,
    stalls: [expect.stringContaining('a.cjs, because it was waiting')],
  });
});

it('ends a process that spins during an experiment, and checks the later routes', async () => {
  const directory = shopProject(`routes['/spin'] = () => routes['/visits']().catch(() => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });
    await withShop((post) => post('/spin')); await withShop(testShop);`);
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({
    ids: [SHOP_RACE],
    complete: false,
    stalls: [expect.stringMatching(/test.cjs, because its event loop was blocked .* POST \/spin/)],
    partlyChecked: [{ route: 'POST /spin' }],
  });
});

it('names the files of node:test that have not run when the tests time out', async () => {
  const directory = shopProject(`${VISIT} await query('select pg_sleep(60)');`, { 'unreached.cjs': '' });
  const line = 'node --test --test-concurrency=1 test.cjs unreached.cjs';
  const result = await servers.check(directory, line, '--max-silence', '3s', '--only', SHOP_RACE);
  expect(result).toMatchObject({ filesNotRun: ['unreached.cjs'] });
});

it('catches up on the routes behind a test that the experiments make fail', async () => {
  const directory = shopProject(`let calls = 0;
    const visit = routes['/visits'];
    routes['/visits'] = () => ((calls += 1), visit());
    ${VISIT} assert.equal(calls, 1); await withShop(testShop);`);
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({ ids: [SHOP_RACE], complete: true });
});

it('is incomplete if each pass only gets to the next test that the experiments make fail', async () => {
  const directory = shopProject(`for (const path of ['/a', '/b', '/c', '/d']) {
    let calls = 0;
    routes[path] = () => ((calls += 1), routes['/visits']());
    await withShop((post) => post(path));
    assert.equal(calls, 1);
  }`);
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({
    complete: false,
    cutShort: expect.stringContaining('failed in every pass') as string,
  });
});

/** Each pass has fresh files, so a server outside counts them. The expression `next` returns the number of this pass. */
async function passCounter() {
  let passes = 0;
  const { port } = await recordingServer((socket) => socket.end(String((passes += 1))));
  const next = `Number(await require('node:stream/consumers').text(require('node:net').connect(${port}, '127.0.0.1')))`;
  return { next, options: ['--allow', `localhost:${port}`], passes: () => passes };
}

it.each([
  ['is not needed', 'process.exit(1)', '1000', true],
  ['fails', 'process.exit(1)', '25', false],
  ['hangs', `${FOREVER} await new Promise(() => {})`, '25', false],
  ['is refused', "await query('create foreign table remote () server other')", '25', false],
])('checks tests that cannot run twice, if a second run %s', async (_name, again, experiments, complete) => {
  const { next, options } = await passCounter();
  const directory = shopProject(`if (${next} > 1) { ${again}; }
    await withShop(testShop);`);
  const result = await servers.check(directory, 'node test.cjs', '--experiments', experiments, ...options);
  expect(result).toMatchObject({
    code: 1,
    ids: [SHOP_RACE],
    checkedRoutes: ['POST /orders', 'POST /visits'],
    complete,
    testRun: { exit: 'exit code 0' },
  });
  expect(JSON.stringify(result).includes('another run of the tests')).toBe(!complete);
});

it('completes in a final pass what the first has put off, although the requests differ', async () => {
  const { next, options, passes } = await passCounter();
  const directory = shopProject(`const pass = ${next};
    await withShop(async (post) => { for (let count = 0; count < 4; count += 1) await post('/visits', { pass }); });`);
  const { probes } = await servers.check(directory, 'node test.cjs', ...options);
  expect(await servers.check(directory, 'node test.cjs', '--experiments', '35', ...options)).toMatchObject({
    complete: true,
    probes,
  });
  expect(passes()).toBe(3);
});

it('does not take tests that always fail for cut short, although their number of requests varies', async () => {
  const { next, options } = await passCounter();
  const directory = shopProject(`const pass = ${next};
    await withShop(async (post) => { for (let left = [5, 4, 6][pass - 1]; left > 0; left -= 1) await post('/visits'); });
    process.exit(1);`);
  const result = await servers.check(directory, 'node test.cjs', '--experiments', '35', ...options);
  expect(result).toMatchObject({ complete: false, requests: 6, unchecked: [] });
  expect(result.cutShort).toBeUndefined();
  expect(result.notes).toContainEqual(expect.stringContaining('they have failed in every run'));
});
