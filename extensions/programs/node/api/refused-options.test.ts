import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { programObserver } from '../../properties/program-observer.ts';
import { loadCode } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';
import type { REFUSED_OPTIONS } from './refused-options.ts';

/** What a run reports as used but not simulated. */
async function reportedFor(code: string) {
  const cwd = temporaryProject({ 'package.json': {}, 'app.js': code, 'child.js': '' });
  const properties = [always('there are nodes', ({ nodes }) => nodes.length > 0)];
  const system = defineSystem({ nodes: { app: program('node app.js', { cwd }) }, faults: [], properties });
  await loadCode(system);
  const observer = programObserver();
  const world = createWorld({ ...system.build(system.generate(1, 1_000_000)), watch: observer.watches });
  await runToEnd(world);
  expect(world.result().violation).toBeNull();
  const { findings = [] } = observer.findings(world.result());
  return findings
    .filter(({ kind }) => kind === 'api-ignored')
    .map(({ text }) => /used (.*), which/.exec(text)[1]);
}

const logsOfApp = (code: string, command = 'node app.js') =>
  logsOf(command, { cwd: temporaryProject({ 'package.json': {}, 'app.js': code, 'child.js': '' }) });

/** One refused option of each API, and code that sets it. */
const USES: Record<keyof typeof REFUSED_OPTIONS, readonly [option: string, code: string]> = {
  'child_process.fork': ['execPath', "require('child_process').fork('child.js', { execPath: '/bin/bun' })"],
  'fs.readFile': ['buffer', "require('fs').readFileSync('app.js', { buffer: Buffer.alloc(999) })"],
  'dns.Resolver': ['maxTimeout', "new (require('dns').Resolver)({ maxTimeout: 5 })"],
  'fs.watch': ['ignore', "require('fs').watch('.', { ignore: '*.log' })"],
  'http.Agent': ['proxyEnv', "new (require('http').Agent)({ proxyEnv: { HTTP_PROXY: 'http://proxy' } })"],
  http2: [
    'maxSettings',
    "require('http2').performServerHandshake(require('stream').duplexPair()[0], { maxSettings: 5 })",
  ],
  'net.Socket': ['fd', "new (require('net').Socket)({ fd: 3 })"],
  'perf_hooks.monitorEventLoopDelay': [
    'samplePerIteration',
    "require('perf_hooks').monitorEventLoopDelay({ samplePerIteration: true })",
  ],
  'sqlite.DatabaseSync': [
    'limits',
    "new (require('node:sqlite').DatabaseSync)(':memory:', { open: false, limits: {} })",
  ],
  tls: ['sigalgs', "require('tls').createSecureContext({ sigalgs: 'ECDSA+SHA256' })"],
};

it.each(Object.entries(USES))(
  'refuses an option of %s, even if the program catches the error',
  async (api, [option, code]) => {
    await expect(logsOfApp(`try { ${code} } catch {}`)).rejects.toThrow(`the option ${option} of ${api}`);
  },
);

const UDP = "require('dgram').createSocket({ type: 'udp4', reuseAddr: true })";
const notifier = (at: number): string =>
  `new (require('worker_threads').Worker)("Atomics.notify(require('worker_threads').workerData, ${at})", { eval: true, workerData: cells })`;
const PACKAGE_ON_DISK = `require('fs').mkdirSync('node_modules/made', { recursive: true }); require('fs').writeFileSync('node_modules/made/package.json', '{"exports":"./a.js"}')`;
const HOOK = '{ importModuleDynamically() {} }';

it.each([
  [`${UDP}.bind(5353); ${UDP}.bind(5353)`, 'a second UDP socket'],
  [
    `const s = ${UDP}; s.bind(1, () => (s.setBroadcast(true), s.send('', 1, '10.0.0.255')))`,
    'a UDP broadcast',
  ],
  [`${UDP}.bind(5353); ${UDP}.bind(5353)`.replaceAll('reuseAddr', 'reusePort'), 'a second UDP socket'],
  [`new (require('vm').Script)('import("a")', ${HOOK})`, 'importModuleDynamically'],
  [
    "require('child_process').spawn('node', ['child.js', '>', 'out'], { shell: true })",
    'child_process.spawn',
  ],
  ["process.kill(-require('child_process').fork('child.js', { detached: true }).pid)", 'a process group'],
  [
    `const cells = new Int32Array(new SharedArrayBuffer(8)); ${notifier(0)}; Atomics.wait(cells, 0, 0, 500)`,
    'Atomics.notify',
  ],
  [`${PACKAGE_ON_DISK}; require('made')`, 'the field exports of made'],
  ["require('child_process').fork('child.js', { execArgv: ['-r', './app.js'] })", 'the option -r of node'],
  ['delete Array.prototype[Symbol.iterator]', 'arrays without their iterator'],
  ["delete Array.prototype[Symbol.iterator]; throw new Error('late')", 'arrays without their iterator'],
  ["require('node:test')('a test', () => {})", 'node:test'],
  ["require('fs').writeFileSync('/dev/null', '')", '/dev/null'],
  ["require('fs').readFileSync('/proc/meminfo')", 'the special file /proc/meminfo'],
  ["require('fs').createReadStream(process.execPath)", 'the special file /usr/bin/node'],
  ['try { process._fatalException(new Error()) } catch {}', 'process._fatalException'],
])('refuses %s', async (code, message) => {
  await expect(logsOfApp(code)).rejects.toThrow(message);
});

it.each([
  "new (require('http').Agent)({ proxyEnv: process.env })",
  "require('http2').connect('http://localhost', { maxSessionMemory: 100 }).on('error', () => {})",
  `${UDP}.bind(5353)`,
  "require('child_process').fork('child.js', { execPath: process.execPath })",
  "require('net').createServer().listen({ port: 80, reusePort: true })",
  `new (require('vm').Script)('1', ${HOOK})`,
  "require('child_process').spawn('node child.js', { shell: true, detached: true, uid: process.getuid() })",
  "new (require('worker_threads').Worker)('./child.js', { resourceLimits: { maxOldGenerationSizeMb: 64 } })",
  `const cells = new Int32Array(new SharedArrayBuffer(8)); ${notifier(1)}; Atomics.wait(cells, 0, 0, 500)`,
  "require('child_process').fork('child.js', { execArgv: ['--import', 'tsx', '--max-old-space-size=64'] })",
  "try { require('fs').openSync('/dev/null') } catch {}",
])('accepts %s', async (code) => {
  expect(await logsOfApp(`${code}; console.log('done')`)).toEqual(['done']);
});

it('does not start a process as another user', async () => {
  const code =
    "try { require('child_process').fork('child.js', { uid: 0 }) } catch ({ code }) { console.log(code) }";
  expect(await logsOfApp(code)).toEqual(['EPERM']);
});

it('refuses an option of node that changes behaviour', async () => {
  await expect(logsOfApp('', 'node --frozen-intrinsics app.js')).rejects.toThrow(
    '--frozen-intrinsics of node',
  );
});

it.each(['--experimental-transform-types', '--trace-nothing'])('refuses %s, as Node does', async (option) => {
  await expect(logsOfApp('', `node ${option} app.js`)).rejects.toThrow(`has no option ${option}`);
});

it('refuses a proxy from the variables, but only if Node would use one', async () => {
  const [enabled, proxy] = ['NODE_USE_ENV_PROXY=1', 'HTTP_PROXY=http://proxy'];
  await expect(logsOfApp('', `${enabled} ${proxy} node app.js`)).rejects.toThrow('NODE_USE_ENV_PROXY');
  for (const variable of [enabled, proxy])
    expect(await logsOfApp("console.log('done')", `${variable} node app.js`)).toEqual(['done']);
});

it('accepts the options of node for debugging and tuning', async () => {
  const command =
    'node --inspect --disable-sigusr1 --max_old_space_size=100 --stack-size=2000 --dns-result-order=ipv4first app.js';
  expect(await logsOfApp("console.log('done')", command)).toEqual(['done']);
});

it('reports a missing member that a program has tested for', async () => {
  expect(await reportedFor("require('module').runMain?.()")).toEqual(['module.runMain']);
});
