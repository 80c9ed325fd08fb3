import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { errorDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { FakeBackend, resultOf } from '../testing/fake-backend.ts';
import { Sandbox } from '../testing/sandbox.ts';

const ARTICLES = resolve('docs/examples/articles.yaml');

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

/** Checks a file of this content with the real backend. */
function check(text: string, ...options: string[]): Promise<number> {
  writeFileSync(join(sandbox.directory, 'ctrl1.yaml'), text);
  return sandbox.run(createBackend(sandbox.host()), 'check-config', 'ctrl1.yaml', ...options);
}

describe("check-config reads a controller's configuration (S0.1, S1.7, S4.1)", () => {
  it("shows a controller's effective settings, and marks the defaults", async () => {
    const bench = new FakeBackend();
    expect(await sandbox.run(bench, 'check-config', 'ctrl1.yaml')).toBe(0);
    expect(sandbox.stdout.split('\n')).toEqual([
      'SOUND  ctrl1.yaml',
      '',
      '  raft.electionTimeout  7s',
      '  raft.reads            lease  default',
      '',
    ]);
  });

  it("accepts the settings from OpenZiti's articles unchanged, and uses OpenZiti's defaults for an empty file", async () => {
    expect(await check(readFileSync(ARTICLES, 'utf8'))).toBe(0);
    expect(sandbox.stdout).toMatch(/^ {2}raft\.warnWhenLeaderlessFor +1m30s$/m);
    expect(sandbox.stdout).toMatch(/^ {2}controller\.heartbeat\.base_timeout +2s$/m);
    expect(sandbox.stdout).toMatch(/^ {2}raft\.electionTimeout +5s +default$/m);
    expect(sandbox.stdout).toMatch(/^ {2}ctrl\.options\.advertiseAddress +tls:ctrl1\.example:1280$/m);
  });

  it('also shows the defaults for joining, discovery and eviction', async () => {
    expect(await check('discovery: { retry: { min: 40s } }')).toBe(0);
    for (const [name, value, stated] of [
      ['controller.join.timeout', '30s', false],
      ['controller.join.stepTimeout', '5s', false],
      ['controller.join.bindTimeout', '15s', false],
      ['controller.join.reservationTime', '1m', false],
      ['discovery.bootstrapExpect', '0', false],
      ['discovery.retry.min', '40s', true],
      ['discovery.retry.max', '1m20s', false],
      ['eviction.after', 'never', false],
      ['eviction.minVoters', '3', false],
    ] as const) {
      const [, shown, byDefault] =
        new RegExp(`^ {2}${name} +(\\S+)( +default)?$`, 'm').exec(sandbox.stdout) ?? [];
      expect(shown, name).toEqual(value);
      expect(byDefault === undefined, name).toEqual(stated);
    }
    expect(await check('eviction: { after: 30s }')).toBe(0);
    expect(sandbox.stdout).toMatch(/^ {2}eviction\.after +30s$/m);
  });

  it('gives every mistake with line and column under --json', async () => {
    expect(await check('raft:\n  initialMembers: []\n  electionTimeout: 5\n', '--json')).toBe(2);
    const { error } = errorDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(error.errors?.map(({ line, column }) => [line, column])).toEqual([
      [2, 3],
      [3, 20],
    ]);
    expect(error.message).toBe(error.errors?.[0]?.message);
    expect(error.message).not.toContain('\n');
  });

  it('names every mistake with line and column, and exits with 2', async () => {
    const text = 'raft:\n  initialMembers: []\n  electionTimeout: 5\n';
    expect(await check(text)).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: ctrl1\.yaml:2:3: raft: found initialMembers/);
    expect(sandbox.stderr).toMatch(/^ctrl1\.yaml:3:20: raft\.electionTimeout: .*; did you mean 5s\?$/m);
    expect(sandbox.stdout).toBe('');
  });

  it('prints settings and errors as one document each under --json', async () => {
    expect(await check('raft: { electionTimeout: 5 }\n', '--json')).toBe(2);
    const { error } = errorDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(error).toMatchObject({ kind: 'configuration', file: 'ctrl1.yaml', line: 1, column: 26 });
    const again = new Sandbox();
    const bench = new FakeBackend();
    expect(await again.run(bench, 'check-config', 'ctrl1.yaml', '--json')).toBe(0);
    expect(JSON.parse(again.stdout)).toEqual({
      schema: 1,
      file: 'ctrl1.yaml',
      verdict: 'sound',
      outcome: 'passed',
      complete: true,
      settings: { raft: { electionTimeout: '7s', reads: 'lease' } },
    });
    again.remove();
  });

  it('prints only the verdict with --quiet', async () => {
    expect(await check('{ mgmt: {} }', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe('INCOMPLETE  ctrl1.yaml: OpenZiti does not start with this file\n');
  });

  it('reports that OpenZiti does not start without the environment variables for its ports', async () => {
    const address = 'tls:ctrl1.example:${PORT}';
    const ctrl = `ctrl: { listener: "${address}", options: { advertiseAddress: "${address}" } }`;
    expect(await check(`v: 3\nidentity: { cert: c, key: k }\ncluster: { dataDir: data }\n${ctrl}\n`)).toBe(0);
    expect(sandbox.stdout.split('\n').slice(0, 4)).toEqual([
      'INCOMPLETE  ctrl1.yaml: OpenZiti does not start with this file',
      '',
      'ctrl1.yaml:1:1: incomplete: ctrl.listener has no port, for its variable is not set: tls:ctrl1.example:',
      'ctrl1.yaml:1:1: incomplete: ctrl.options.advertiseAddress has no port, for its variable is not set: tls:ctrl1.example:',
    ]);
  });

  it('says what is missing for a start, and what is ignored', async () => {
    const text = 'v: 3\ncluster: { electionTimeout: 7s }\nctrl: { listener: "tls:${HOST}:1" }\nmgmt: {}\n';
    expect(await check(text)).toBe(0);
    expect(sandbox.stdout.split('\n').slice(0, 9)).toEqual([
      'INCOMPLETE  ctrl1.yaml: OpenZiti does not start with this file',
      '',
      "ctrl1.yaml:1:1: incomplete: identity is missing: the controller's certificates and key",
      'ctrl1.yaml:1:1: incomplete: cluster.dataDir is missing: the folder of the log and the snapshots',
      'ctrl1.yaml:1:1: incomplete: ctrl.options.advertiseAddress is missing: where the others reach this controller',
      'ctrl1.yaml:3:19: ctrl.listener: the environment variable HOST is not set: OpenZiti substitutes an empty string',
      'ctrl1.yaml:4:1: the unknown key mgmt is ignored',
      '',
      '  raft.electionTimeout                     7s',
    ]);
    expect(await check(text, '--json')).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({
      schema: 1,
      file: 'ctrl1.yaml',
      verdict: 'sound',
      settings: { raft: { electionTimeout: '7s' } },
      start: { outcome: 'refused', reasons: [{}, {}, {}].map(() => expect.any(String) as string) },
      complete: false,
      warnings: [
        ...[1, 2, 3].map(() => ({ line: 1, incomplete: true })),
        { line: 3, column: 19 },
        { line: 4, column: 1 },
      ],
    });
  });

  it('says that a file is missing, and exits with 2', async () => {
    expect(await sandbox.run(createBackend(sandbox.host()), 'check-config', 'none.yaml')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: none\.yaml: cannot read the configuration: there is no such file/,
    );
  });
});

describe("--config runs a scenario with a controller's file", () => {
  const changes = { nodes: null, durationMicros: 1_000_000, properties: null };

  /** Returns the settings of a seed's run, as its trace header records them. */
  async function drawnWith(scenario: string, text: string): Promise<Record<string, unknown>> {
    writeFileSync(join(sandbox.directory, 'ctrl1.yaml'), text);
    const bench = createBackend(sandbox.host());
    const prepared = bench.open(scenario, { ...changes, config: ['ctrl1.yaml'] }).prepare(7);
    const lines: string[] = [];
    const turn = (): Promise<void> => Promise.resolve();
    const stopAfterHeader = (line: string): never => {
      lines.push(line);
      throw new Error('the header is enough');
    };
    await expect(prepared.trace(stopAfterHeader, () => undefined, turn)).rejects.toThrow(
      'the header is enough',
    );
    const header = JSON.parse(lines[0] ?? '') as { configuration: { drawn: Record<string, unknown> } };
    return header.configuration.drawn;
  }

  it('takes raft and controller from the file, and the defaults for what it leaves out', async () => {
    const text = 'cluster: { electionTimeout: 7s }\ncontroller: { heartbeat: { base_timeout: 4s } }\n';
    const drawn = await drawnWith('status-convergence', text);
    expect(drawn['options']).toMatchObject({
      electionTimeout: 7_000_000,
      heartbeatTimeout: 3_000_000,
      maxPending: 256,
    });
    expect(drawn['controller']).toMatchObject({ heartbeat: { baseTimeout: 4_000_000, interval: 250_000 } });
  });

  it('takes values from the environment, and copies no text from it into the trace', async () => {
    sandbox.environment = { TIMEOUT: '8s', HOST: 'secret-host' };
    const text =
      'cluster: { electionTimeout: "${TIMEOUT}" }\nctrl: { options: { advertiseAddress: "tls:${HOST}:1" } }\n';
    const drawn = await drawnWith('status-convergence', text);
    expect(drawn['options']).toMatchObject({ electionTimeout: 8_000_000 });
    expect(JSON.stringify(drawn)).not.toContain('secret-host');
  });

  it('names what is ignored before the run', () => {
    writeFileSync(join(sandbox.directory, 'ctrl1.yaml'), 'raft: {}\nmgmt: {}\n');
    const opened = createBackend(sandbox.host()).open('swarm', { ...changes, config: ['ctrl1.yaml'] });
    expect(opened.notes).toContain('ctrl1.yaml:2:1: the unknown key mgmt is ignored');
  });

  it('leaves discovery to the scenario', async () => {
    const text = 'discovery: { bootstrapExpect: 7 }\n';
    const founding = await drawnWith('dynamic-membership', text);
    expect(founding['controller']).toMatchObject({ bootstrapExpect: 3 });
    const founded = await drawnWith('status-convergence', text);
    expect(founded['controller']).toMatchObject({ bootstrapExpect: 0 });
  });

  it('keeps the swarm from randomising the settings that the file omits', async () => {
    const drawn = await drawnWith('swarm', '{}');
    expect(drawn['options']).toMatchObject({
      electionTimeout: 5_000_000,
      snapshotThreshold: 500,
      maxAppendEntries: 64,
      reads: 'lease',
    });
  });

  it('names the command that repeats the run', async () => {
    const bench = new FakeBackend();
    bench.outcome = (seed) => resultOf(seed, true);
    expect(await sandbox.run(bench, '--seed', '1', '--config', 'ctrl1.yaml')).toBe(1);
    expect(bench.opened?.changes).toMatchObject({ config: ['ctrl1.yaml'] });
    expect(sandbox.stdout).toContain('--config ctrl1.yaml');
  });

  it('refuses a wrong file before anything is run', async () => {
    writeFileSync(join(sandbox.directory, 'ctrl1.yaml'), 'raft: { heartbeatTimeout: 1s }');
    const bench = createBackend(sandbox.host());
    expect(await sandbox.run(bench, '--seed', '1', '--config', 'ctrl1.yaml')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: ctrl1\.yaml:1:27: raft\.heartbeatTimeout: found 1s, expected at least/,
    );
  });
});

describe('an haproxy.cfg (S3.3)', () => {
  const published = readFileSync('scenarios/nodes/balancer/testing/haproxy.cfg', 'utf8');
  const tuned = published.replace('backend ctrl\n    mode', 'backend ctrl\n default-server inter 500\n mode');

  function run(text: string, ...argv: string[]): Promise<number> {
    writeFileSync(join(sandbox.directory, 'haproxy.cfg'), text);
    return sandbox.run(createBackend(sandbox.host()), ...argv);
  }

  it('is sound if its check finds the leader, and shows its settings', async () => {
    expect(await run(tuned, 'check-config', 'haproxy.cfg')).toBe(0);
    expect(sandbox.stdout).toMatch(
      /^SOUND {2}haproxy\.cfg: with the backend `ctrl`, clients reach the leader of 3 controllers$/m,
    );
    expect(sandbox.stdout).toMatch(/^ {2}balancer\.inter +500ms$/m);
    expect(sandbox.stdout).toMatch(/^ {2}balancer\.fall +3 +default$/m);
  });

  it('is incomplete if followers pass its check too', async () => {
    expect(await run(published.replace('/controller/raft', ''), 'check-config', 'haproxy.cfg')).toBe(0);
    expect(sandbox.stdout).toMatch(/^INCOMPLETE .* sends clients to followers, too$/m);
  });

  it.each([
    [' check', /^SOUND .* clients are spread over the running ones of 2 controllers/m],
    ['', /^INCOMPLETE /m],
  ])(
    'may spread clients on purpose only if a dead controller leaves the rotation: %j',
    async (check, verdict) => {
      const servers = ['a', 'b'].map(
        (name) => `  server ${name} ${name}.example:1280${check} # lockstep: accept\n`,
      );
      await run(`listen api\n  mode tcp\n  bind :8443\n${servers.join('')}`, 'check-config', 'haproxy.cfg');
      expect(sandbox.stdout).toMatch(verdict);
    },
  );

  it('makes a run incomplete if its check cannot be simulated', async () => {
    const options = [
      '--seed',
      '1',
      '--scenario',
      'ordinary-failover',
      '--duration',
      '1s',
      '--config',
      'haproxy.cfg',
    ];
    await run(published.replace('status 200', 'status 204'), ...options);
    expect(sandbox.stdout).toMatch(/^INCOMPLETE [^]*marks\s+every\s+controller\s+down/m);
  });

  it("sets the balancer of every seed, beside a controller's file", () => {
    writeFileSync(join(sandbox.directory, 'haproxy.cfg'), tuned);
    writeFileSync(join(sandbox.directory, 'ctrl1.yaml'), 'cluster: { electionTimeout: 7s }');
    const changes = {
      nodes: null,
      durationMicros: null,
      properties: null,
      config: ['haproxy.cfg', 'ctrl1.yaml'],
    };
    const opened = createBackend(sandbox.host()).open('chaos', changes);
    expect(opened.notes).toContainEqual(expect.stringMatching(/^haproxy\.cfg:6:5: `timeout server`/));
    for (let seed = 1; seed <= 20; seed += 1) {
      expect(opened.prepare(seed).experiments?.input).toMatchObject({
        balancer: {
          inter: 500_000,
          fall: 3,
          rise: 2,
          connectTimeout: 5_000_000,
          mode: 'tcp',
          retries: 3,
          redispatch: 0,
        },
        through: 'balancer',
        options: { electionTimeout: 7_000_000 },
      });
      expect(opened.prepare(seed).experiments?.input).not.toHaveProperty('balancer.shutdownSessions');
    }
  });

  it.each([
    [['--config', 'haproxy.cfg'], '--config is given twice for the load balancer'],
    [['--scenario', 'swarm'], 'the scenario swarm has plain Raft members'],
  ])('is refused with %j', async (options, message) => {
    expect(await run(published, '--seed', '1', '--config', 'haproxy.cfg', ...options)).toBe(2);
    expect(sandbox.stderr).toContain(message);
  });
});
