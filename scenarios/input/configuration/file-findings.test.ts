import { expect, it } from 'vitest';
import { fileFindings } from './file-findings.ts';
import { parseConfiguration } from './parse-configuration.ts';

const COMMON = `v: 3
identity: { cert: ctrl1.pem, key: ctrl1.key }
ctrl: { listener: 'tls:0.0.0.0:6262', options: { advertiseAddress: 'tls:ctrl1.example:6262' } }
`;
const MEMBER = `${COMMON}cluster: { dataDir: data }\n`;
const WEB = `web: [{ name: all, apis: [{ binding: health-checks }], bindPoints: [{ interface: '0.0.0.0:1', address: 'a:1' }] }]`;

function findingsOf(text: string, use: 'check' | 'run' = 'check') {
  const parsed = parseConfiguration('ctrl.yaml', text);
  return parsed.ok ? fileFindings(parsed, use) : expect.unreachable(JSON.stringify(parsed.problems));
}

it.each([
  ['cluster.electionTimeout', 'cluster: { dataDir: data, electionTimeout: $TIME }'],
  [
    'controller.heartbeat.base_timeout',
    'cluster: { dataDir: data }\ncontroller: { heartbeat: { base_timeout: $TIME } }',
  ],
])('a check and a run are incomplete if the variable of %s is not set', (path, text) => {
  for (const use of ['check', 'run'] as const)
    expect(findingsOf(`${COMMON}${text}\n${WEB}`, use).filter(({ incomplete }) => incomplete)).toMatchObject([
      { message: expect.stringContaining(`${path} is unknown`) as unknown },
    ]);
});

it('an unknown setting is reported at its value, with a remedy that fits a shell-style default', () => {
  const findings = findingsOf(
    `${COMMON}cluster:\n  dataDir: data\n  electionTimeout: \${T:-5s}\n${WEB}`,
    'run',
  );
  expect(findings.filter(({ incomplete }) => incomplete)).toMatchObject([
    {
      line: COMMON.split('\n').length + 2,
      column: 20,
      message: expect.stringContaining('write the value') as unknown,
    },
  ]);
});

it('a variable that is not set only warns if no setting depends on it', () => {
  const findings = findingsOf(`${COMMON}cluster: { dataDir: $HOME/data }\n${WEB}`, 'run');
  expect(findings.map(({ incomplete }) => incomplete)).toEqual([undefined]);
});

const withEvents = (keys: string) => `${MEMBER}events: { log: { ${keys} } }`;
const SUBSCRIBED = 'subscriptions: [{ type: cluster }]';

it.each([
  `${SUBSCRIBED}, handler: { type: file, format: json, path: events.log }`,
  `${SUBSCRIBED}, handler: { type: stdout, format: JSON }`,
  'subscriptions: [], handler: { type: stdout, format: json }',
])('accepts the events { %s }', (keys) => {
  expect(findingsOf(withEvents(keys))).toEqual([]);
});

it.each([
  [SUBSCRIBED, 'events.log.handler is missing'],
  [`${SUBSCRIBED}, handler: { type: file, format: json }`, 'events.log.handler.path is missing'],
  [`${SUBSCRIBED}, handler: { type: stdout }`, 'events.log.handler.format is missing'],
  [`${SUBSCRIBED}, handler: { type: stdout, format: text }`, 'expected json'],
  [`${SUBSCRIBED}, handler: { type: files }`, 'file, stdout, amqp or servicebus'],
  ['handler: { type: stdout, format: json }', 'events.log.subscriptions is missing'],
  ['subscriptions: [cluster], handler: { type: stdout, format: json }', 'expected a section'],
])('finds that OpenZiti does not start with the events { %s }', (keys, message) => {
  expect(findingsOf(withEvents(keys))).toMatchObject([
    { message: expect.stringContaining(message) as unknown, incomplete: true },
  ]);
});

it.each([
  ['clutser', ['OpenZiti ignores the unknown value clutser; did you mean cluster?']],
  ['Cluster', ['OpenZiti ignores the unknown value Cluster; did you mean cluster?']],
  ['everything', ['OpenZiti ignores the unknown value everything']],
  ['entityChange', []],
  ['fabric.circuits', []],
])('only warns if the subscription type %s is unknown', (type, warnings) => {
  const text = withEvents(`subscriptions: [{ type: ${type} }], handler: { type: stdout, format: json }`);
  expect(findingsOf(text)).toEqual(
    warnings.map((each) => ({ line: 5, column: 42, message: `events.log.subscriptions[0].type: ${each}` })),
  );
});

it('names the sections that it has not checked', () => {
  const text = `${withEvents(`${SUBSCRIBED}, handler: { type: amqp }`)}\nmetrics: {}\nnetwork: {}`;
  expect(findingsOf(text)).toEqual([
    { line: 1, column: 1, message: 'these sections and keys were not checked: metrics, events.log.handler' },
  ]);
});

it.each([
  ['a member with a leader endpoint', MEMBER + WEB, []],
  ['an excerpt', 'raft: { electionTimeout: 3s }', []],
  ['a member without a leader endpoint', MEMBER, ['endpoint-exact']],
  [
    'a single controller',
    `${COMMON}db: ctrl.db\n${WEB}`,
    expect.arrayContaining(['one-leader-per-term', 'accepts-work']),
  ],
])('says what the runs have although the file of %s rules it out', (_name, text, expected) => {
  expect(findingsOf(text, 'run').flatMap(({ rulesOut = [] }) => rulesOut)).toEqual(expected);
});

it.each([
  [
    'edge: { api: { sesionTimeout: 5m } }',
    'edge.api: the unknown key sesionTimeout is ignored; did you mean sessionTimeout?',
  ],
  [
    'cluster: { dialer: { dialTimout: 5s } }',
    'cluster.dialer: the unknown key dialTimout is ignored; did you mean dialTimeout?',
  ],
  ['web: [{ name: a, colour: red }]', 'these sections and keys were not checked: web[0].colour'],
])('a key without a rule in %s is named once', (text, message) => {
  const messages = fileFindings(parseConfiguration('ctrl.yaml', text), 'check').map((each) => each.message);
  expect(messages.filter((each) => /unknown key|not checked/.test(each))).toEqual([message]);
});
