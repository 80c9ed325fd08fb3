import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { programObserver } from '../../properties/program-observer.ts';
import { loadCode } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { NODE_VERSION } from '../process/version.ts';
import { IGNORED_OPTIONS } from './ignored-options.ts';

/** What a run reports as used but not simulated. */
async function reportedFor(code: string, command = 'node app.js') {
  const cwd = temporaryProject({ 'package.json': {}, 'app.js': code, 'child.js': '' });
  const properties = [always('there are nodes', ({ nodes }) => nodes.length > 0)];
  const system = defineSystem({ nodes: { app: program(command, { cwd }) }, faults: [], properties });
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

/** One ignored option of each API, and code that sets it. */
const USES: Record<string, readonly [option: string, code: string]> = {
  child_process: ['detached', "require('child_process').fork('child.js', { detached: true })"],
  'dns.Resolver': ['maxTimeout', "new (require('dns').Resolver)({ maxTimeout: 5 })"],
  fetch: ['dispatcher', "fetch('http://localhost', { dispatcher: {} }).catch(() => {})"],
  'fs.watch': ['ignore', "require('fs').watch('.', { ignore: '*.log' })"],
  'http.Agent': ['proxyEnv', "new (require('http').Agent)({ proxyEnv: {} })"],
  http2: [
    'maxSettings',
    "require('http2').connect('http://localhost', { maxSettings: 5 }).on('error', () => {})",
  ],
  'net.Socket': ['fd', "new (require('net').Socket)({ fd: 3 })"],
  'net.Socket.setKeepAlive': [
    'count',
    "new (require('net').Socket)().setKeepAlive({ enable: true, count: 3 })",
  ],
  'perf_hooks.monitorEventLoopDelay': [
    'samplePerIteration',
    "require('perf_hooks').monitorEventLoopDelay({ samplePerIteration: true })",
  ],
  'sqlite.DatabaseSync': [
    'limits',
    "new (require('node:sqlite').DatabaseSync)(':memory:', { open: false, limits: {} })",
  ],
  tls: ['sigalgs', "require('tls').createSecureContext({ sigalgs: 'ECDSA+SHA256' })"],
  'vm.Script': [
    'importModuleDynamically',
    "new (require('vm').Script)('1', { importModuleDynamically() {} })",
  ],
  'vm.runInThisContext': ['timeout', "require('vm').runInThisContext('1', { timeout: 1000 })"],
  'worker_threads.Worker': [
    'resourceLimits',
    "new (require('worker_threads').Worker)('./child.js', { resourceLimits: {} })",
  ],
};

it('reports the ignored options that the running Node knows, each once', async () => {
  const code = Object.values(USES).map(([, use]) => `${use}; ${use};`);
  const expected = Object.entries<Record<string, number>>(IGNORED_OPTIONS)
    .filter(([api, since]) => NODE_VERSION >= since[USES[api][0]])
    .map(([api]) => `the option ${USES[api][0]} of ${api}`);
  expect((await reportedFor(code.join('\n'))).sort()).toEqual(expected.sort());
});

it('does not report an option that is switched off', async () => {
  expect(await reportedFor("require('net').createServer().listen({ port: 80, ipv6Only: false })")).toEqual(
    [],
  );
});

it('reports the options of node that change behaviour, and not those for debugging', async () => {
  const command = 'node --inspect --max-old-space-size=100 --frozen-intrinsics app.js';
  expect(await reportedFor('', command)).toEqual(['the option --frozen-intrinsics of node']);
});

it('reports a missing member that a program has tested for', async () => {
  expect(await reportedFor("require('module').runMain?.()")).toEqual(['module.runMain']);
});
