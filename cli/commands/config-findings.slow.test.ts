import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../testing/sandbox.ts';

const HAPROXY = readFileSync('scenarios/nodes/balancer/testing/haproxy.cfg', 'utf8');
const CONTROLLER = readFileSync('docs/examples/openziti.yaml', 'utf8');

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

function write(name: string, text: string): string {
  writeFileSync(join(sandbox.directory, name), text);
  return name;
}

const lockstep = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

/** Runs a short scenario of a cluster with these keys, and returns the exit code if completeness is required. */
function simulate(cluster: string, ...options: string[]): Promise<number> {
  const keys = 'workload: { clients: 0 }\nduration: 15s\nrecovery: 0s\nproperties: [one-leader-per-term]';
  write('short.yaml', `name: short\nsummary: short\nsystem: controllers\ncluster: { ${cluster} }\n${keys}`);
  return lockstep('--scenario', './short.yaml', '--seed', '1', '--require-complete', ...options);
}

describe('the findings about a file', () => {
  it.each([
    ['haproxy.cfg', 0, HAPROXY],
    ['haproxy.cfg', 4, HAPROXY.replaceAll('check-ssl', 'ssl')],
    ['ctrl1.yaml', 0, CONTROLLER],
    ['ctrl1.yaml', 4, CONTROLLER.replace(/.*dataDir.*/, '')],
  ])('are the same for check-config and a run: %s, exit code %i', async (name, code, text) => {
    const findingsIn = (output: string) =>
      output.split('\n').filter((line) => line.startsWith(`${name}:`) && !line.includes('the run assumes'));
    expect(await lockstep('check-config', write(name, text), '--require-complete')).toBe(code);
    const checked = findingsIn(sandbox.stdout);
    expect(await simulate('nodes: 3', '--config', name)).toBe(code);
    expect(findingsIn(sandbox.stdout)).toEqual(checked);
    expect(checked).not.toEqual([]);
  });

  it.each([
    [[], 0, 'sound'],
    [['--require-complete'], 4, 'incomplete'],
  ])('reach the JSON with the options %j', async (options, code, verdict) => {
    const file = write('haproxy.cfg', HAPROXY.replaceAll(' check-ssl', ''));
    expect(await lockstep('check-config', file, '--json', ...options)).toBe(code);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ verdict, complete: false });
  });

  it('leave a run with an excerpt complete, and say so', async () => {
    expect(
      await simulate('nodes: 3', '--config', write('ctrl1.yaml', 'cluster: { electionTimeout: 4s }')),
    ).toBe(0);
    expect(sandbox.stdout).toContain('an excerpt');
  });

  it('name a default in which a real controller differs, without making the run incomplete', async () => {
    expect(await simulate('nodes: 3', '--config', write('ctrl1.yaml', CONTROLLER))).toBe(0);
    expect(sandbox.stdout).toContain('controller.forwarding is not stated');
  });

  it.each([
    ['leaderLeaseTimeout: 2s, heartbeatInterval: 1500ms', [], 4, '1s'],
    ['leaderLeaseTimeout: 2s, heartbeatInterval: 1s', [], 0, undefined],
    ['heartbeatTimeout: 3s, leaderLeaseTimeout: 500ms', [], 0, '250ms'],
    ['leaderLeaseTimeout: 2s, heartbeatInterval: 1500ms', ['--set', 'heartbeatInterval=1s'], 0, undefined],
    ['leaderLeaseTimeout: 2s, heartbeatInterval: 1s', ['--set', 'leaderLeaseTimeout=1500ms'], 0, undefined],
  ])(
    'say if the interval of { %s } is not simulated, with the options %j',
    async (keys, options, code, used) => {
      const file = write('ctrl1.yaml', `cluster: { ${keys} }`);
      expect(await simulate('nodes: 3', '--config', file, ...options)).toBe(code);
      expect(/heartbeatInterval of (\w+),/.exec(sandbox.stdout)?.[1]).toBe(used);
    },
  );

  it('include a missing health check, with or without a balancer', async () => {
    const file = write('ctrl1.yaml', CONTROLLER.replace(/.*health-checks.*/, ''));
    expect(await simulate('nodes: 3', '--config', file)).toBe(4);
    expect(await simulate('nodes: 3', '--config', file, '--config', write('haproxy.cfg', HAPROXY))).toBe(4);
    expect(sandbox.stdout).toContain('a real balancer finds no leader');
  });
});

it.each([
  ['nodes: 4..5', [], 0, 'the runs start with 3 controllers'],
  ['spares: 1', [], 0, 'gets a further server'],
  ['nodes: 4', [], 4, '3 servers, but the runs have 4 controllers'],
  ['nodes: 3', ['--nodes', '2'], 4, '3 servers, but the runs have 2 controllers'],
  ['nodes: 3', ['--set', 'nodes=4'], 4, '3 servers, but the runs have 4 controllers'],
])(
  'three servers are compared with the cluster { %s } and the options %j',
  async (cluster, options, code, note) => {
    expect(await simulate(cluster, '--config', write('haproxy.cfg', HAPROXY), ...options)).toBe(code);
    expect(sandbox.stdout).toContain(note);
  },
);

describe('an HAProxy configuration in several files', () => {
  const [front, back] = HAPROXY.split(/^(?=backend)/m);

  it('is read in order, and each finding names its own file', async () => {
    const [first, second] = [write('a.cfg', front), write('b.cfg', `${back}option persist\n`)];
    await lockstep('check-config', first, second);
    expect(sandbox.stdout).toMatch(/^b\.cfg:8:1: incomplete: .*\na\.cfg:6:5: [^]*connectTimeout +5s/m);
    expect(await simulate('nodes: 3', '--config', first, '--config', write(second, back))).toBe(0);
  });

  it('has no section that continues in the next file', async () => {
    expect(await lockstep('check-config', write('a.cfg', front), write('b.cfg', `mode tcp\n${back}`))).toBe(
      2,
    );
    expect(sandbox.stderr).toContain('b.cfg:1:1: found `mode`, expected a section');
  });
});

it.each([
  ['a misspelt binding', CONTROLLER.replace('edge-client', 'edge-clients'), /did you mean edge-client\?/],
  [
    'a window without a size',
    `${CONTROLLER}tls: { rateLimiter: { minSize: 50, maxSize: 20 } }`,
    /at most maxSize, which is 20/,
  ],
  [
    'a size below the default minimum',
    'cluster: { rateLimiter: { maxSize: 2 } }',
    /at least minSize, which is 5/,
  ],
  [
    'no-break spaces',
    CONTROLLER.replaceAll('  ', '\u00A0\u00A0'),
    /:6:1: .*no-break space.* in the indentation/,
  ],
  ['a title', `Our first controller\n${CONTROLLER}`, /:1:1: .*# before a title/],
])(
  "a controller's file with %s is refused with one error that names the cause",
  async (_case, text, cause) => {
    expect(await lockstep('check-config', write('ctrl1.yaml', text))).toBe(2);
    expect(sandbox.stderr.trim().split('\n')).toEqual([expect.stringMatching(cause)]);
  },
);
