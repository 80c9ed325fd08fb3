import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { tarballIn } from './tarball.mjs';

/**
 * `node .ci/peer-versions.mjs [PROJECT…]` installs the tarball into projects that already have their
 * own vitest, fast-check and BullMQ, and uses the features that need these. It needs `redis-server`.
 */

/**
 * @typedef {object} Project
 * @property {'npm' | 'pnpm'} manager
 * @property {Record<string, string>} packages versions by name
 * @property {readonly string[]} [unsupported] the packages whose features must refuse to run
 */

const PNPM = '10.34.10';
const COMMON = { vitest: '3.2.7', 'fast-check': '3.23.2', bullmq: '5.81.6' };

/** @type {Record<string, Project>} */
const PROJECTS = {
  npm: { manager: 'npm', packages: COMMON },
  pnpm: { manager: 'pnpm', packages: COMMON },
  oldest: { manager: 'npm', packages: { vitest: '2.1.9', 'fast-check': '3.20.0', bullmq: '5.56.0' } },
  'newest-majors': {
    manager: 'npm',
    packages: { vitest: '5.1.2', 'fast-check': '4.0.0', bullmq: '6.0.0', ioredis: '5.8.2' },
  },
  'fast-check-5': { manager: 'npm', packages: { ...COMMON, 'fast-check': '5.0.1' } },
  unsupported: {
    manager: 'pnpm',
    packages: { ...COMMON, 'fast-check': '3.19.0', bullmq: '4.18.2' },
    unsupported: ['fast-check', 'bullmq'],
  },
  'unsupported-vitest': {
    manager: 'npm',
    packages: { ...COMMON, vitest: '1.6.1' },
    unsupported: ['vitest'],
  },
};

/** The source of a system that counts requests. Its default export violates the limit. */
const SYSTEM = `
import { always, defineSystem } from 'lockstep';
export const counter = (limit) =>
  defineSystem({
    nodes: { a: { timers: [], start: () => 0, step: (count) => count + 1 } },
    requests: { a: ['count'] },
    responses: 'none',
    properties: [always('below the limit', (world) => (world.state('a') ?? 0) < limit)],
  });
export default counter(2);
`;

/** The source of a test file with a passing and a failing gate, each for a system and for generated runs. */
const GATES = `
import * as fc from 'fast-check';
import { SECOND } from 'lockstep';
import { faultPlans, gate, schedules, seeds, worldProfiles } from 'lockstep/vitest';
import { test } from 'vitest';
import broken, { counter } from './counter.ts';

for (const [name, system] of [['passes', counter(Infinity)], ['fails', broken]]) {
  gate('system ' + name, system, { runs: 5 });
  const crashes = () => faultPlans({ nodes: ['a'], span: 10 * SECOND, kinds: ['crash'] });
  gate('drawn ' + name, system, { of: fc.record({ plan: fc.constant(0).chain(crashes) }), runs: 5 });
  test('generated ' + name, { timeout: 0 }, () => {
    const nodes = ['a'];
    const span = 10 * SECOND;
    const requests = schedules({ nodes, span, bodies: fc.constant('count') });
    const plan = faultPlans({ nodes, span, timeout: SECOND, kinds: ['crash', 'pause'] }, requests);
    gate({
      of: fc.record({ seed: seeds(), plan, profile: worldProfiles() }),
      spec: (drawn) => system.build({ ...system.generate(drawn.seed), ...drawn }),
      runs: 20,
    });
  });
}
`;

/** The test of the README, without the imports that the file has already. */
const README_TEST = `
import { documentedProperties } from 'lockstep/vitest';
${/^test\('the four properties hold'.*/m.exec(readFileSync('README.md', 'utf8'))?.[0]}
`;

const TIMEOUT_MS = 300_000;

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PROJECTS);
for (const name of names)
  assert(Object.hasOwn(PROJECTS, name), `no project ${name}; there are ${Object.keys(PROJECTS).join(', ')}`);
const folder = mkdtempSync(join(tmpdir(), 'lockstep-peers-'));
/** @type {import('node:child_process').ChildProcess[]} */
const children = [];
try {
  const here = { cwd: process.cwd(), env: process.env };
  const tarball = tarballIn(folder);
  if (names.some((name) => PROJECTS[name]?.manager === 'pnpm'))
    run(here, ['npm', 'install', '--no-audit', '--no-fund', '--prefix', folder + '/tools', `pnpm@${PNPM}`]);
  const queue = await startRedis();
  for (const [name, project] of Object.entries(PROJECTS).filter(([each]) => names.includes(each))) {
    try {
      const place = install(name, project, tarball);
      checkGates(place, project);
      await checkQueue(place, project, queue);
    } catch (error) {
      process.stdout.write(`FAILED  ${name}: ${error instanceof Error ? error.message : String(error)}\n`);
      process.exitCode = 1;
    }
  }
} finally {
  await Promise.all(children.map(stop));
  rmSync(folder, { recursive: true, force: true });
}

/** @typedef {{ cwd: string, env: NodeJS.ProcessEnv }} Place */

/**
 * Installs the project's own packages, and then Lockstep.
 *
 * @param {string} name
 * @param {Project} project
 * @param {string} tarball
 * @returns {Place}
 */
function install(name, { manager, packages }, tarball) {
  const cwd = join(folder, name);
  const path = [join(cwd, 'node_modules/.bin'), join(folder, 'tools/node_modules/.bin'), process.env['PATH']];
  const place = { cwd, env: { ...process.env, NO_COLOR: '1', PATH: path.join(delimiter) } };
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  writeFileSync(join(cwd, 'counter.ts'), SYSTEM);
  writeFileSync(join(cwd, 'gates.test.ts'), GATES + README_TEST);
  const add =
    manager === 'npm'
      ? ['npm', 'install', '--save-dev', '--save-exact', '--no-audit', '--no-fund']
      : ['pnpm', 'add', '--save-dev', '--strict-peer-dependencies', '--store-dir', join(folder, 'store')];
  const own = Object.entries(packages).map(([each, version]) => `${each}@${version}`);
  run(place, [...add, ...own]);
  const { stdout, stderr } = run(place, [...add, tarball]);
  assert.doesNotMatch(stdout + stderr, /ERESOLVE|peer dep|unmet peer|missing peer/i);
  for (const [each, version] of Object.entries(packages))
    assert.equal(
      JSON.parse(readFileSync(join(cwd, 'node_modules', each, 'package.json'), 'utf8')).version,
      version,
    );
  const nodeVersion = run(place, ['node', '--version']).stdout.trim();
  process.stdout.write(`${name}: ${manager} installs beside ${own.join(', ')} on Node ${nodeVersion}\n`);
  return place;
}

/**
 * @param {Place} place
 * @param {Project} project
 */
function checkGates(place, { packages, unsupported = [] }) {
  run(place, ['vitest', 'run', '--reporter=json', '--outputFile=results.json'], 1);
  const [file] = JSON.parse(readFileSync(join(place.cwd, 'results.json'), 'utf8')).testResults;
  if (unsupported.includes('vitest')) {
    assert.match(file.message, refusal('vitest', packages));
    process.stdout.write(`  gates: ${file.message}\n`);
    return;
  }
  const violated = /VIOLATED {2}below-the-limit/;
  const refused = unsupported.includes('fast-check') ? refusal('fast-check', packages) : null;
  const expected = {
    'system passes': /^passed$/,
    'system fails': violated,
    'drawn passes': refused ?? /^passed$/,
    'drawn fails': refused ?? violated,
    'the four properties hold': refused ?? /^passed$/,
    'generated passes': refused ?? /^passed$/,
    'generated fails': refused ?? violated,
  };
  for (const [title, pattern] of Object.entries(expected)) {
    const result = file.assertionResults.find(
      (/** @type {{ title: string }} */ each) => each.title === title,
    );
    assert(result, `the test '${title}' did not run: ${file.message}`);
    const outcome = result.failureMessages[0] ?? result.status;
    assert.match(outcome, pattern);
    process.stdout.write(`  ${title}: ${outcome.split('\n')[0]}\n`);
  }
}

/**
 * Checks that a campaign run by a queue worker has the same verdict and hash as one run without a queue.
 *
 * @param {Place} place
 * @param {Project} project
 * @param {string} queue
 */
async function checkQueue(place, { packages, unsupported = [] }, queue) {
  const campaign = ['lockstep', '--system', './counter.ts', '--seeds', '1..20', '--json'];
  if (unsupported.includes('bullmq')) {
    const { message } = JSON.parse(run(place, [...campaign, '--queue', queue], 2).stdout).error;
    assert.match(message, refusal('bullmq', packages));
    process.stdout.write(`  queue: ${message}\n`);
    return;
  }
  const worker = spawn('lockstep', ['worker', '--queue', queue, '--jobs', '1'], {
    ...place,
    stdio: 'ignore',
  });
  children.push(worker);
  try {
    const [queued, alone] = [
      ['--queue', queue],
      ['--jobs', '1'],
    ].map((options) => {
      const { verdict, hash } = JSON.parse(run(place, [...campaign, ...options], 1).stdout);
      return { verdict, hash };
    });
    assert(alone?.hash, 'the campaign has no hash');
    assert.deepEqual(queued, alone);
    process.stdout.write(`  queue: ${JSON.stringify(queued)}, as without a queue\n`);
  } finally {
    await stop(worker);
  }
}

/**
 * @param {string} name
 * @param {Project['packages']} packages
 */
function refusal(name, packages) {
  return new RegExp(`needs ${name} [\\d.]+ to \\d+\\.x, and found ${name} ${packages[name]}`);
}

/** Starts a Redis server on a free loopback port, and returns its URL. */
async function startRedis() {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (probe.address());
  await once(probe.close(), 'close');
  const options = ['--bind', '127.0.0.1', '--port', String(port), '--dir', folder, '--save', ''];
  const redis = spawn('redis-server', options, { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(redis, 'spawn');
  children.push(redis);
  for await (const line of createInterface({ input: redis.stdout }))
    if (line.includes('Ready to accept connections')) return `redis://127.0.0.1:${port}`;
  throw new Error('redis-server did not start');
}

/** @param {import('node:child_process').ChildProcess} child */
async function stop(child) {
  if (child.exitCode === null && child.signalCode === null && child.kill('SIGTERM'))
    await once(child, 'exit');
}

/**
 * Runs a command. An unexpected exit code is an error that shows its output.
 *
 * @param {Place} place
 * @param {readonly string[]} command
 */
function run(place, [program = '', ...args], expected = 0) {
  const result = spawnSync(program, args, {
    ...place,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: TIMEOUT_MS,
  });
  if (result.error) throw result.error;
  const { status, stdout, stderr } = result;
  assert.equal(status, expected, `${program} ${args.join(' ')}: exit code ${status}\n${stdout}\n${stderr}`);
  return result;
}
