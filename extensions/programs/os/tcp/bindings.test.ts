import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { httpClient, program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { SECOND, defineSystem } from '../../../../sim/index.ts';
import { runProgram } from '../../testing/run-program.ts';
import type { ScriptWorld } from '../../script/script-world.ts';

const CALLER = `
  exports.ask = (url) => fetch(url).then((response) => response.text(), (error) => error.cause.message);
  exports.send = (host) => void require('dgram').createSocket('udp4').send('ping', 8080, host);`;

/** Starts a server that listens on the host that an expression gives, and a caller. Returns the result of an action. */
async function withServer(host: string, action: (world: ScriptWorld) => Promise<unknown>, machine?: string) {
  const server = `
    (async () => {
      const host = ${host};
      require('http').createServer((_, response) => response.end('served')).listen(8080, host);
      require('dgram').createSocket(host === '::1' ? 'udp6' : 'udp4', (data) => console.log(String(data))).bind(8080, host);
    })();`;
  const cwd = temporaryProject({ 'package.json': {}, 'server.js': server, 'caller.js': CALLER });
  let result: unknown;
  await simulate(1, async (world) => {
    for (const name of ['server', 'caller'])
      await world.start(name, program(`node ${name}.js`, { cwd, ...(machine && { machine }) }));
    await world.sleep('1s');
    result = await action(world);
  });
  return result;
}

const ask = (url: string) => (world: ScriptWorld) => world.call('caller', 'ask', url);

it.each(['127.0.0.1', 'localhost', '::1'])(
  'refuses another machine at a server on %s, and says why',
  async (host) => {
    expect(await withServer(`'${host}'`, ask('http://server:8080/'))).toMatch(
      /^connect ECONNREFUSED .*: the server listens only on .*0\.0\.0\.0/,
    );
  },
);

it.each([
  'undefined',
  "'0.0.0.0'",
  "'server'",
  "(await require('dns/promises').lookup(require('os').hostname())).address",
])('serves another machine at a server on %s', async (host) => {
  expect(await withServer(host, ask('http://server:8080/'))).toBe('served');
});

it.each([
  ['127.0.0.1', 'localhost'],
  ['127.0.0.1', 'server'],
  ['::1', 'localhost'],
  ['::1', '[::1]'],
])('serves the same machine at a server on %s under the name %s', async (host, name) => {
  expect(await withServer(`'${host}'`, ask(`http://${name}:8080/`), 'host')).toBe('served');
});

it.each(["'::1'", "'server'"])('refuses 127.0.0.1 on the same machine at a server on %s', async (host) => {
  expect(await withServer(host, ask('http://127.0.0.1:8080/'), 'host')).toMatch(/^connect ECONNREFUSED/);
});

it('lets a script reach a server on loopback', async () => {
  const fetchText = async (world: ScriptWorld) => (await world.fetch('http://server:8080/')).text();
  expect(await withServer("'127.0.0.1'", fetchText)).toBe('served');
});

it('lets an httpClient reach a server on loopback', async () => {
  const server = "require('http').createServer((_, response) => response.end()).listen(8080, '127.0.0.1')";
  const cwd = temporaryProject({ 'package.json': {}, 'server.js': server });
  const system = defineSystem({
    nodes: { server: program('node server.js', { cwd }), ann: httpClient() },
    requests: { ann: [{ url: 'http://server:8080/' }] },
    faults: [],
  });
  const { view } = await runProgram(system, 1, [], 5 * SECOND);
  expect(view.state(1)).toMatchObject({ answer: { status: 200 } });
});

it.each([
  ['127.0.0.1', []],
  ['0.0.0.0', ['ping']],
])('gives a socket on %s these datagrams of another machine: %j', async (host, expected) => {
  const logs = await withServer(`'${host}'`, async (world) => {
    await world.call('caller', 'send', 'server');
    await world.sleep('1s');
    return world.logs('server');
  });
  expect(logs).toEqual(expected);
});
