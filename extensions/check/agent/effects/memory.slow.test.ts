import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { AgentProcess } from '../../in-place/testing/agent-process.ts';
import type { Tools } from '../../in-place/testing/agent-tools.ts';
import { startCanary } from '../../in-place/testing/canary.ts';
import { recordingServer } from '../../in-place/testing/recording-server.ts';

const provider = () =>
  recordingServer((socket) => socket.on('data', () => socket.write('HTTP/1.1 204 No Content\r\n\r\n')));

/** A module that queues orders in some way, and sends them to a provider when it is flushed. */
const queueModule = (state: string, add: string, take: string, timer = ''): string => `
  let url; ${state};
  const flush = async () => { for (const id of ${take}) await fetch(url, { method: 'POST', body: 'pay ' + id }).catch(() => {}); };
  module.exports = { start(port) { url = 'http://127.0.0.1:' + port; ${timer} }, add(id) { ${add} }, flush,
    read: () => fetch(url + '/status').then(({ status }) => status) };`;
const call = ({ require: load }: Tools, file: string, name: string, ...args: unknown[]): unknown =>
  load<Record<string, (...given: unknown[]) => unknown>>(file)[name](...args);
const TIMER = 'setInterval(flush, 250)';

/** Sends one order of the tests, and two of experiments, which take longer than the timer. */
async function order(tests: AgentProcess, file: string, port: number): Promise<void> {
  await tests.run(call, file, 'start', port);
  tests.whileHeld = () =>
    tests.paused('service', async () => {
      for (const request of [2, 3]) {
        await tests.send(tests.exchanges[0].copyPort, '/run', call, [file, 'add', `copy${request}`], {
          request,
        });
        await sleep(150);
      }
    });
  await tests.request(call, file, 'add', 'own');
  tests.whileHeld = undefined;
}

describe.each([
  ['an array', 'const queue = []', 'queue.push(id)', 'queue.splice(0)'],
  ['an array that is swapped', 'let queue = []', 'queue.unshift(id)', '[queue, (queue = [])][0]'],
  ['a set', 'const queue = new Set()', 'queue.add(id)', '[[...queue], queue.clear()][0]'],
  [
    'a map of arrays',
    'const queue = new Map()',
    'queue.set(1, queue.get(1) ?? []).get(1).push(id)',
    '[queue.get(1) ?? [], queue.clear()][0]',
  ],
])('a queue in %s', (_name, state, add, take) => {
  const files = {
    'plain.js': queueModule(state, add, take),
    'timed.js': queueModule(state, add, take, TIMER),
  };
  const tests = new AgentProcess({ files });

  it.each(['a later request', 'a timer'])("gives %s only the tests' own entry to send", async (sender) => {
    const { port, count } = await provider();
    await order(tests, sender === 'a timer' ? './timed.js' : './plain.js', port);
    if (sender !== 'a timer') await tests.request(call, './plain.js', 'flush');
    await expect.poll(() => count('pay own')).toBe(1);
    await sleep(50);
    expect(count('pay ')).toBe(1);
  });
});

describe.each([
  [
    'an object that is replaced',
    'queue.js',
    queueModule(
      'let queue = {}',
      'queue = { ...queue, [id]: 1 }',
      'Object.keys([queue, (queue = {})][0])',
      TIMER,
    ),
  ],
  [
    'a string',
    'queue.js',
    queueModule(
      "let queue = ''",
      "queue += id + ' '",
      "[queue, (queue = '')][0].match(/\\w+/g) ?? []",
      TIMER,
    ),
  ],
  [
    'the array of a package',
    'node_modules/batch/index.js',
    queueModule('const queue = []', 'queue.push(id)', 'queue.splice(0)', 'setInterval(flush, 1500)'),
  ],
])('a queue in %s, which cannot be put back', (_name, file, source) => {
  const tests = new AgentProcess({ files: { [file]: source } });

  it('is withheld from a timer and from a shutdown, while requests and reads still reach the server', async () => {
    const { port, count } = await provider();
    await order(tests, `./${file}`, port);
    await expect
      .poll(() => tests.reports, { timeout: 10_000 })
      .toContain(`withheld requests to 127.0.0.1:${port}`);
    await tests.run(call, `./${file}`, 'add', 'late');
    await tests.run(call, `./${file}`, 'flush');
    expect(count('pay copy')).toBe(0);
    expect(await tests.run(call, `./${file}`, 'read')).toBe(204);
    await tests.request(
      (_tools, own: number) => fetch(`http://127.0.0.1:${own}`, { method: 'POST', body: 'direct' }),
      port,
    );
    expect(count('direct')).toBe(1);
  });
});

describe('memory that holds no queue', () => {
  const source = `let cache; const free = [new (require('node:events'))()];
    module.exports = { start() {}, state: () => [cache, free.map(({ name }) => name)],
      add(id) { if (id === 'copy2') (cache = []).push(id); free.pop(); free.push(Object.assign(new (require('node:events'))(), { name: id })); } };`;
  const tests = new AgentProcess({ files: { 'cache.js': source } });

  it('keeps what one copy has built, and the connection that a pool has replaced', async () => {
    await order(tests, './cache.js', 0);
    expect(await tests.run(call, './cache.js', 'state')).toEqual([['copy2'], ['copy3']]);
  });

  it("lets the tests' own code write to a server after experiments", async () => {
    const { port, count } = await provider();
    await order(tests, './cache.js', 0);
    await tests.run(
      (_tools, own: number) => fetch(`http://127.0.0.1:${own}`, { method: 'POST', body: 'reset' }),
      port,
    );
    expect(count('reset')).toBe(1);
  });
});

describe('totals', () => {
  const add = 'const bill = bills.get(1) ?? { sum: { cents: 0 } }; bill.sum.cents += 7; bills.set(1, bill)';
  const files = {
    'bills.js': queueModule('const bills = new Map()', add, '[bills.get(1).sum.cents]'),
    'metrics.js': `const socket = require('node:dgram').createSocket('udp4'); let [port, text] = [0, ''];
      module.exports = { start(own) { port = own; }, add(id) { text += id; },
        flush: () => new Promise((resolve) => socket.send(text, port, '127.0.0.1', resolve)) };`,
  };
  const tests = new AgentProcess({ files });

  it("keep only the tests' own amounts in the records of a map", async () => {
    const { port, count } = await provider();
    await order(tests, './bills.js', port);
    await tests.request(call, './bills.js', 'flush');
    expect(count('pay 7')).toBe(1);
  });

  it('are not sent in a datagram by background work', async () => {
    const { addresses, state } = await startCanary();
    const before = state();
    await order(tests, './metrics.js', addresses.datagramPort);
    await tests.run(call, './metrics.js', 'flush');
    await sleep(20);
    expect(state()).toEqual(before);
    expect(tests.reports).toEqual(['withheld datagrams']);
  });
});

describe('a timeout that a request sets', () => {
  const take = 'Object.keys([queue, (queue = {})][0])';
  const files = {
    'shared.js': queueModule(
      'let timer, queue = {}',
      'queue[id] = 1; timer ??= setTimeout(flush, 250)',
      take,
    ),
    'own.js': queueModule('let queue = {}', 'setTimeout(() => ((queue[id] = 1), flush()), 250)', take),
  };
  const tests = new AgentProcess({ files });

  it('keeps its effect if each copy sets its own', async () => {
    const { port, count } = await provider();
    await order(tests, './own.js', port);
    await expect.poll(() => count('pay own'), { timeout: 10_000 }).toBe(1);
    expect(count('pay ')).toBe(1);
  });

  it('is withheld if the copies rely on it', async () => {
    const { port, count } = await provider();
    await order(tests, './shared.js', port);
    await expect
      .poll(() => tests.reports, { timeout: 10_000 })
      .toContain(`withheld requests to 127.0.0.1:${port}`);
    expect(count('pay ')).toBe(0);
  });
});

describe.each([
  ['a total in an object', 'const usage = { calls: 0 }', 'usage.calls += 1', 'usage', '{"calls":1}'],
  ['the flags in an object', 'const due = {}', 'due[id] = true', 'due', '{"own":true}'],
  [
    'an array that a flush has replaced',
    'const batch = { ids: [] }',
    "if (id === 'copy2') batch.ids.push(id); else batch.ids = [id]",
    'batch',
    '{"ids":["own"]}',
  ],
  ['the keys of an object', 'const cache = {}', 'cache[id] = { id }', 'cache', '{"own":{"id":"own"}}'],
  [
    'a removed key and a number that has fallen',
    'const stock = { left: 5, copy2: "lamp" }',
    'stock.left -= 1; delete stock[id]',
    'stock',
    '{"left":4,"copy2":"lamp"}',
  ],
  [
    "an instance of the user's class, behind a function",
    'class Meter { last = { id: "" } } const meter = new Meter(), read = () => meter',
    'meter.last = { id }',
    'read()',
    '{"last":{"id":"own"}}',
  ],
])('%s', (_name, state, add, read, expected) => {
  const source = `${state}; module.exports = { add(id) { ${add} }, start(port) {
    process.once('SIGHUP', () => fetch('http://127.0.0.1:' + port, { method: 'POST', body: JSON.stringify(${read}) })); } };`;
  const tests = new AgentProcess({ files: { 'usage.js': source } });

  it('is sent at the shutdown as the tests have left it', async () => {
    const { port, count } = await provider();
    await order(tests, './usage.js', port);
    tests.child.kill('SIGHUP');
    await expect.poll(() => count(expected), { timeout: 10_000 }).toBe(1);
  });
});

describe('records', () => {
  const files = {
    'total.js': `let total = 0; module.exports = { add() { total += 1; }, start(port) {
      process.once('SIGHUP', () => fetch('http://127.0.0.1:' + port, { method: 'POST', body: 'pay ' + total }).catch(() => {})); } };`,
    'job.js': `const job = { status: 'running' }; let finish; process.on('exit', () => job);
      module.exports = { start() {}, read: () => job, add(id) {
        if (id === 'own') new Promise((resolve) => (finish = resolve)).then(() => Object.assign(job, { status: 'done', size: 1 }));
        else finish(); } };`,
    'pool.js': `class Pool extends require('node:events') { opened = 0 } const pool = new Pool(); process.on('exit', () => pool);
      module.exports = { start() {}, add() { pool.opened += 1; }, read: () => pool.opened };`,
    'debounced.js': `let timer; module.exports = { start() {}, add() { clearTimeout(timer); timer = setTimeout(() => {}, 5000); } };`,
  };
  const tests = new AgentProcess({ files });

  it('keep the result of a job of the tests that ends during experiments', async () => {
    await order(tests, './job.js', 0);
    expect(await tests.run(call, './job.js', 'read')).toEqual({ status: 'done', size: 1 });
  });

  it("do not include an instance of a package's class", async () => {
    await order(tests, './pool.js', 0);
    expect(await tests.run(call, './pool.js', 'read')).toBe(3);
  });

  it('are reported as held back if a copy cancels the timeout that would have saved them', async () => {
    await order(tests, './debounced.js', 0);
    expect(tests.reports).toEqual(['withheld timeouts']);
  });

  it('are withheld from the shutdown if they are a variable, which cannot be put back', async () => {
    const { port, count } = await provider();
    await order(tests, './total.js', port);
    tests.child.kill('SIGHUP');
    await expect
      .poll(() => tests.reports, { timeout: 10_000 })
      .toContain(`withheld requests to 127.0.0.1:${port}`);
    expect(count('pay ')).toBe(0);
  });
});
