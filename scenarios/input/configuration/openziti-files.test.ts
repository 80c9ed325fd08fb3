import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import type { Variables } from '../../../sim/index.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { parseConfiguration } from './parse-configuration.ts';

function read(
  text: string,
  environment: Variables = {},
): Extract<ReturnType<typeof parseConfiguration>, { readonly ok: true }> {
  const parsed = parseConfiguration('ctrl.yml', text, environment);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  return parsed;
}

const COMPLETE = `
v: 3
identity: { cert: a.pem, key: a.key, ca: ca.pem }
ctrl:
  listener: tls:0.0.0.0:1280
  options: { advertiseAddress: tls:ctrl1:1280 }
cluster: { dataDir: /var/lib/ziti }
`;

describe('a file that OpenZiti reads', () => {
  it('may have anchors, aliases, merges and tags', () => {
    const text = `
x-times: &times { electionTimeout: 8s, heartbeatTimeout: 6s }
cluster:
  <<: [*times, { snapshotThreshold: 7, heartbeatTimeout: 1s }]
  electionTimeout: 9s
  trailingLogs: !!int 40
  dataDir: !path /var/lib/ziti
discovery: { seeds: [&seed tls:a:1, tls:b:2] }
ctrl: { options: { advertiseAddress: tls:c:3 } }
controller: { heartbeat: { base_timeout: &two 2s }, join: { stepTimeout: *two } }
`;
    const { configuration } = read(text);
    expect(configuration.raft).toEqual({
      electionTimeout: [9_000_000, 9_000_000],
      heartbeatTimeout: [6_000_000, 6_000_000],
      snapshotThreshold: [7, 7],
      trailingLogs: [40, 40],
    });
    expect(configuration.controller?.join).toEqual({ stepTimeout: [2_000_000, 2_000_000] });
  });

  it('may have empty sections', () => {
    const { configuration } = read('ctrl:\n  options:\n    # maxQueuedConnects: 50\nraft:\ncontroller: ~\n');
    expect(configuration).toEqual({ raft: {}, controller: {} });
  });

  it.each([
    'tls:CTRL_1.Example:1280',
    'tcp:127.0.0.1:1',
    'wss:host:65535',
    'transwarptls:host:80',
    'tls:[fe80::1]:1280',
  ])('may have the address %s', (address) => {
    expect(read(`ctrl: { options: { advertiseAddress: '${address}' } }`).configuration.address).toBe(address);
  });

  it.each([
    ['http:host:80', 'tls:host:80'],
    ['WSS://host:80/', 'wss:host:80'],
    ['tls:host:0', null],
    ['tls:host:65536', null],
    ['tls:fe80::1:1280', null],
    ['tls:a b:1', null],
    ['tls:<HOST>:1280', null],
    ['tls:$(HOST):1280', null],
    ['tls:@HOST@:1280', null],
  ])('cannot have the address %s', (address, nearest) => {
    const parsed = parseConfiguration('ctrl.yml', `ctrl: { options: { advertiseAddress: '${address}' } }`);
    expect(parsed.ok ? [] : parsed.problems).toMatchObject([
      { path: 'ctrl.options.advertiseAddress', nearest },
    ]);
  });

  it.each([['True'], ["'TRUE'"], ['"true"'], ['"${PREFERRED}"']])(
    'makes the controller a preferred leader with preferredLeader: %s',
    (written) => {
      const { configuration } = read(`cluster: { preferredLeader: ${written} }`, { PREFERRED: 'true' });
      expect(configuration.raft?.preferredLeader).toBe(true);
    },
  );

  it('has its settings parsed more strictly when they are part of a scenario', () => {
    const mistakesOf = (config: string): readonly string[] => {
      const text = `name: mine\nsummary: mine\nsystem: controllers\ncluster: { config: ${config} }\n`;
      const parsed = parseScenario('s.yaml', text, { properties: [] });
      return parsed.ok ? [] : parsed.problems.map(({ found }) => found);
    };
    expect(mistakesOf('{ mgmt: {} }')).toEqual(['the unknown key mgmt']);
    expect(mistakesOf('{ raft: }')).toEqual(['nothing']);
    expect(mistakesOf('{ raft: &r {} }')).toEqual(['the anchor &r']);
    expect(mistakesOf('{ raft: {}, cluster: {} }')).toEqual(['both cluster and raft']);
  });
});

describe('environment variables', () => {
  it.each<[string, string | undefined]>([
    ['tls:${HOST}:1280', 'tls:ctrl1:1280'],
    ['tls:$HOST:1280', 'tls:ctrl1:1280'],
    ['tls:${}${HOST}:1280', 'tls:ctrl1:1280'],
    ['tls:ctrl${ONE}:1${ONE}', 'tls:ctrl1:11'],
  ])('are expanded in %s', (written, address) => {
    const { configuration, ignored } = read(`ctrl: { options: { advertiseAddress: '${written}' } }`, {
      HOST: 'ctrl1',
      ONE: '1',
    });
    expect(configuration.address).toBe(address);
    expect(ignored).toEqual([]);
  });

  it('are reported if they are unset, and the values that use them are omitted', () => {
    const text = 'cluster: { electionTimeout: "${SECONDS}s" }\nweb: [{ name: $NAME }]\n';
    const { configuration, ignored } = read(text);
    expect(configuration).toEqual({ raft: {} });
    expect(ignored).toEqual([
      {
        message:
          'cluster.electionTimeout: the environment variable SECONDS is not set: OpenZiti substitutes an empty string',
        line: 1,
        column: 29,
      },
      expect.objectContaining({ line: 2, column: 15 }),
    ]);
  });

  it('do not support shell-style defaults', () => {
    const { ignored } = read('db: "${DB:-/data}"', { DB: '/db' });
    expect(ignored.map(({ message }) => message)).toEqual([
      'db: OpenZiti substitutes an empty string for ${DB:-/data}: it has no shell-style defaults, only ${DB}',
    ]);
  });

  it('for temporary files always have a value, as OpenZiti sets them', () => {
    const { ignored } = read('cluster: { logFile: "${TMPDIR}/raft.log" }');
    expect(ignored).toEqual([]);
  });

  it('are not expanded in keys, nor twice where an alias repeats them', () => {
    const { ignored } = read('db: &a "${A}"\ntrustDomain: *a\n$A: 1', { A: '$NOT_SET' });
    expect(ignored.map(({ message }) => message)).toEqual(['the unknown key $A is ignored']);
  });

  it('never make the parser throw, whatever the file contains', async () => {
    const piece = fc.constantFrom('$', '{', '}', 'A', '${A}', '$B', '1', ' ', '*');
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 12 }), fc.string(), (pieces, value) => {
        const text = JSON.stringify({ identity: { cert: pieces.join('') } });
        fc.pre(!/\{\{.*\}\}/.test(text)); // a template
        expect(parseConfiguration('any.yml', text, { A: value }).ok).toBe(true);
      }),
      { numRuns: 200, seed: 1 },
    );
  });
});

describe('a setting that OpenZiti reads and Lockstep does not use', () => {
  it.each([
    ['cluster: { logLevel: warning }', 'warn'],
    ['cluster: { snapshotInterval: 120 }', '120s'],
    ['cluster: { snapshotInterval: 4ms }', null],
    ['cluster: { dataDir: 7 }', '"7"'],
    ['v: "3"', '3'],
    ['db: yes', '"yes"'],
    ['cluster: { logLevel: off }', '"off"'],
    ['cluster: { logLevel: on }', null],
    ['cluster: { snapshotThreshold: "500" }', '500'],
    ['cluster: { maxAppendEntries: "${ENTRIES}" }', '500'],
    ['cluster: { trailingLogs: $NOT_SET }', null],
    ['edge: { totp: { hostname: "https://ctrl1.example:1280/" } }', 'ctrl1.example'],
    ['edge: { totp: { hostname: "ctrl1.example:1280" } }', 'ctrl1.example'],
    ['edge: { totp: { hostname: 7 } }', '"7"'],
    ['edge: { oidc: { accessTokenDuration: 30 } }', '30s'],
    ['network: { minRouterCost: "10" }', '10'],
    ['network: { minRouterCost: 70_000 }', null],
    ['network: { smart: { rerouteFraction: 1 } }', '1.0'],
    ['network: { routerConnectChurnLimit: 0 }', '0s'],
    ['ctrl: { options: { connectTimeoutMs: 29 } }', null],
    ['ctrl: { options: { connectTimeout: 5 } }', '5s'],
    ['ctrl: { options: { connectTimeout: soon } }', null],
    ['ctrl: { options: { connectTimeout: 29ms } }', null],
    ['ctrl: { options: { connectTimeout: 61s, connectTimeoutMs: 1000 } }', null],
    ['ctrl: { options: { outQueueSize: many } }', null],
    ['ctrl: { options: { outQueueSize: "4" } }', '4'],
    ['ctrl: { options: { outQueueSize: -1 } }', null],
    ['ctrl: { options: { outQueueSize: -1.0 } }', null],
    ['ctrl: { options: { outQueueSize: 4.5 } }', null],
    ['ctrl: { options: { outQueueSize: .inf } }', null],
    ['ctrl: { options: { outQueueSize: 1.0e+30 } }', null],
    ['ctrl: { options: { routerHeartbeats: { sendInterval: 10 } } }', '10s'],
    ['ctrl: { listener: ctrl1 }', null],
    ['ctrl: { listener: "tls://0.0.0.0:1280" }', 'tls:0.0.0.0:1280'],
    ['ctrl: { listener: "tls:0.0.0.0:70000" }', null],
    ['ctrl: { listener: "http:0.0.0.0:1280" }', 'tls:0.0.0.0:1280'],
    ['edge: { api: { address: "tls:ctrl1:1280" } }', 'ctrl1:1280'],
    ['edge: { api: { address: "https://ctrl1:1280/" } }', 'ctrl1:1280'],
    ['cluster: { logLevel: err }', 'error'],
    ['edge: { api: { sessionTimeout: 1d } }', null],
    ['edge: { api: { activityUpdateInterval: 11m } }', null],
    ['edge: { authRateLimiter: { minSize: 4 } }', null],
    ['web: { name: a }', null],
    ['web: [{ options: { minTLSVersion: TLS1.4 } }]', 'TLS1.0'],
    ['web: [{ apis: [] }]', null],
    ['tls: { handshakeTimeout: ten }', null],
  ])('is reported as preventing OpenZiti from starting if it is invalid: %s', (text, nearest) => {
    const { faults } = read(text, { ENTRIES: '500' });
    expect(faults.map((fault) => fault.nearest)).toEqual([nearest]);
    expect(faults[0]?.expected).toContain('(OpenZiti does not start otherwise)');
  });

  it.each([
    'cluster: { logLevel: " WARN", snapshotInterval: 72h, commitTimeout: 1ms, dialer: 7, bindAddress: 1 }',
    'network: 7',
    'diagnostics: { slowHandlers: }',
    'diagnostics: { slowHandlers: { warnThreshold: 0s, maxStackDumps: 0 } }',
    'diagnostics: { slowHandlers: { enabled: on, warnThreshold: 50ms, maxStackDumps: 1 } }',
    'network: { hostMetrics: , minRouterCost: 0x10, cycleSeconds: -1, routerConnectChurnLimit: "0" }',
    'ctrl: { options: { connectTimeoutMs: 1s, outQueueSize: 0, maxQueuedConnects: many } }',
    'ctrl: { options: { connectTimeout: 30ms, outQueueSize: 4.0 } }',
    'ctrl: { options: { connectTimeout: 1m, connectTimeoutMs: 1 } }',
    'edge: { api: { address: " [::1]:1280 ", sessionTimeout: 1ns }, totp: }',
    'edge: { totp: { hostname: ctrl_1.example } }',
    'edge: { totp: { hostname: } }',
    'cluster: { electionTimeout: "5s", snapshotThreshold: 0x1F4, trailingLogs: 1_000, logLevel: "OFF" }',
    'commandRateLimiter: { enabled: perhaps, maxQueued: 10 }',
    'edge: { api: { address: "${HOST}:1280" }, enrollment: { signingCert: { cert: "${CERT}" } } }',
  ])('is accepted if OpenZiti starts with it: %s', (text) => {
    expect(read(text).faults).toEqual([]);
  });
});

it.each([
  'diagnostics: on',
  'diagnostics: { slowHandlers: { warnThreshold: 50 } }',
  'diagnostics: { slowHandlers: { enabled: "true" } }',
  'diagnostics: { slowHandlers: { enabled: on, warnInterval: 0s } }',
  'diagnostics: { slowHandlers: { enabled: true, maxStackDumps: 0 } }',
  'diagnostics: { slowHandlers: { enabled: true, warnInterval: soon } }',
])('reports once that OpenZiti does not start with %s', (text) => {
  expect(read(text).faults).toHaveLength(1);
});

it('accepts integers in every YAML 1.1 notation', () => {
  const { raft } = read(
    'cluster: { trailingLogs: 010, snapshotThreshold: 1_000, maxAppendEntries: 0x20 }',
  ).configuration;
  expect(raft).toEqual({ trailingLogs: [8, 8], snapshotThreshold: [1000, 1000], maxAppendEntries: [32, 32] });
});

it('uses the last occurrence of a duplicate key', () => {
  const text =
    'cluster:\n  electionTimeout: 5\n  logLevel: loud\n  electionTimeout: 6s\n  logLevel: info\n  logLevel: warn';
  const { configuration, ignored } = read(text);
  expect(configuration.raft?.electionTimeout).toEqual([6_000_000, 6_000_000]);
  expect(ignored.map(({ line }) => line)).toEqual([2, 3, 5]);
});

describe("an unrendered template of a controller's file", () => {
  it.each([
    ['db: "{{ .Home }}/ctrl.db"', 1, 6],
    ['v: 3\n{{- if .Values.edge }}\nedge: {}\n{{- end }}', 2, 1],
    ['v: 3\ndb: {{ db }} # {{ x }}', 2, 5],
    ['{% if a %}\nv: 3\n{% endif %}', 1, 1],
    ['v: 3\ndb: <%= @db %>', 2, 5],
    ['{# by ops #}\nv: 3', 1, 1],
    ['v: 3\ndb: {{\n  db }}', 2, 5],
    ['%{ if clustered }\ncluster: {}\n%{ endif }', 1, 1],
  ])('is rejected at the position of its first placeholder: %j', (text, line, column) => {
    const parsed = parseConfiguration('ctrl.yml', text);
    expect(parsed.ok ? [] : parsed.problems).toMatchObject([
      { line, column, expected: expect.stringContaining('a template, which has to be rendered') as string },
    ]);
  });

  it.each([
    ['db: {{ .Values.db }}', 'with helm template'],
    ['db: {{- include "ziti.db" . }}', 'with helm template'],
    ['{% if a %}\ndb: {{ db }}\n{% endif %}', 'with Jinja'],
    ['db: {{ .Home }}/ctrl.db', 'with the program that it is written for'],
    ['db: <%= @db %>', 'with ERB'],
    ['%{ for a in b }\n%{ endfor }', 'Terraform'],
    ['#@ load("@ytt:data", "data")\nv: 3', 'with ytt'],
    ['v: 3\ndb: #@ data.values.db', 'with ytt'],
    ['#@data/values\n---\nv: 3', 'with ytt'],
    ['v: 3\n#@ if/end data.values.edge:\nedge: {}', 'with ytt'],
  ])('is reported with the tool that renders it: %j', (text, rendered) => {
    const parsed = parseConfiguration('ctrl.yml', text);
    expect(parsed.ok ? [] : parsed.problems.map(({ expected }) => expected)).toEqual([
      expect.stringContaining(rendered) as string,
    ]);
  });

  it('is not recognized by markers in a comment', () => {
    expect(read('# {{ .Home }}\n#@ops: ask first\ndb: ctrl.db # <% x %>').ignored).toEqual([]);
  });
});

describe('the prediction of whether OpenZiti starts with a file', () => {
  it('is a cluster member for a complete file with a cluster section', () => {
    expect(read(COMPLETE).start).toMatchObject({ outcome: 'cluster', reasons: [] });
  });

  it.each([
    ['db alone', COMPLETE.replace(/^cluster.*$/m, 'db: ctrl.db')],
    ['db beside raft, which it ignores', COMPLETE.replace('cluster:', 'db: ctrl.db\nraft:')],
  ])('is a single controller without Raft for a file with %s', (_, text) => {
    expect(read(text).start).toMatchObject({ outcome: 'alone', reasons: [] });
  });

  it.each([
    ['v', /^v: 3$/m, 'v is missing: write v: 3'],
    ['identity', /^identity.*$/m, 'identity is missing'],
    ['a listener', / {2}listener.*/, 'ctrl.listener is missing'],
    ['a folder', /\{ dataDir.*/, 'cluster.dataDir is missing'],
    ['an address', / {2}options.*/, 'ctrl.options.advertiseAddress is missing'],
    ['a cluster', /^cluster.*$/m, 'cluster is missing, and so is db'],
  ])('is a refusal for a file without %s', (_, part, reason) => {
    const { start } = read(COMPLETE.replace(part, ''));
    expect(start.outcome).toBe('refused');
    expect(start.reasons).toEqual([expect.stringContaining(reason) as string]);
  });

  it('is a refusal for a file with raft but no db, because raft has had no effect since 1.4.0', () => {
    const { start } = read(COMPLETE.replace('cluster:', 'raft:'));
    expect(start.reasons).toEqual([expect.stringContaining('since 1.4.0, OpenZiti ignores raft') as string]);
  });

  it('is a refusal, with a hint for the fix, if only the cluster section has an address', () => {
    const own = COMPLETE.replace(/ {2}options.*/, '').replace(
      'dataDir',
      'advertiseAddress: tls:c:1, dataDir',
    );
    expect(read(own).start.reasons).toEqual([
      'ctrl.options.advertiseAddress is missing: where the others reach this controller; it does not read cluster.advertiseAddress: write ctrl: { options: { advertiseAddress: tls:c:1 } }',
    ]);
    expect(read(own).controllerStart.outcome).toBe('cluster');
  });

  it.each([
    ['edge: {}', ['edge.api', 'edge.enrollment']],
    [
      'edge: { api: { address: "a:1" }, enrollment: { signingCert: { cert: c } } }',
      ['edge.enrollment.signingCert.key', 'edge.enrollment.edgeIdentity', 'edge.enrollment.edgeRouter'],
    ],
    [
      'web: [{ name: a, apis: [{}], bindPoints: [{ interface: "a:1" }, { identity: {} }] }]',
      ['web[0].apis[0].binding', 'web[0].bindPoints[0].address'],
    ],
    ['edge:\nweb: []\nprofile:\nnetwork: ~', []],
  ])('names the required keys that are missing in %s', (text, missing) => {
    const { start, faults } = read(`${COMPLETE}\n${text}`);
    expect(start.reasons.map((reason) => reason.replace(/ is missing: .*/, ''))).toEqual(missing);
    expect(faults).toEqual([]);
  });

  it('depends on which environment variables are set', () => {
    const text = COMPLETE.replace('/var/lib/ziti', '"${DATA}"');
    expect(read(text).start.reasons).toEqual([expect.stringContaining('cluster.dataDir') as string]);
    expect(read(text, { DATA: '/data' }).start.outcome).toBe('cluster');
  });
});
