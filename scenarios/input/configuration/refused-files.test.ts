import { describe, expect, it } from 'vitest';
import { configurationFiles } from '../../system/configuration-files.ts';
import { parseConfiguration } from './parse-configuration.ts';

function read(text: string) {
  const parsed = parseConfiguration('ctrl.yml', text);
  return parsed.ok ? parsed : expect.unreachable(JSON.stringify(parsed.problems));
}

const faultsIn = (text: string) =>
  read(text).faults.map(({ path, nearest }) => [path, nearest ?? []].flat().join(' → '));

it.each([
  ['cluster: { dialer: { dialTimeout: 5 s } }', ['cluster.dialer.dialTimeout → 5s']],
  ['cluster: { dialer: { dialTimeout: 5s, scanInterval: 30 }, nonMemberGrace: 60 }', []],
  ['cluster: { commandHandler: { maxQueueSize: "250" } }', ['cluster.commandHandler.maxQueueSize → 250']],
  ['cluster: { commandHandler: 250 }', ['cluster.commandHandler']],
  [
    'cluster: { rateLimiter: { minSize: 0, decreaseFactor: 1.0, increaseFactor: 1.0 } }',
    ['cluster.rateLimiter.minSize', 'cluster.rateLimiter.decreaseFactor'],
  ],
  ['ctrl: { dialer: { dialDelay: soon, queueSize: 0 } }', ['ctrl.dialer.dialDelay', 'ctrl.dialer.queueSize']],
  ['command: { background: { queueSize: 9 } }', ['command.background.queueSize']],
  ['commandRateLimiter: { maxQueued: 9 }', ['commandRateLimiter.maxQueued']],
  ['commandRateLimiter: { maxQueued: 9 }\ncommand: { rateLimiter: {} }', []],
])('%s can be simulated, and has the values that OpenZiti refuses: %j', (text, faults) => {
  expect(faultsIn(text)).toEqual(faults);
});

describe('edge.api.address', () => {
  const listener = (binding: string, ...addresses: string[]) =>
    `{ apis: [{ binding: ${binding} }], bindPoints: [${addresses.map((address) => `{ address: "${address}" }`).join()}] }`;

  it.each([
    ['is that of a bind point', [listener('edge-client', 'b:1', 'a:1')], []],
    ['is that of none', [listener('edge-client', 'a:2')], ['edge.api.address → a:2']],
    ['differs in case', [listener('edge-client', 'A:1')], ['edge.api.address → A:1']],
    [
      'belongs to another API',
      [listener('fabric', 'a:1'), listener('edge-client', 'b:1')],
      ['edge.api.address → b:1'],
    ],
    ['is not compared without a client API', [listener('fabric', 'b:1')], []],
    ['is not compared with an unset variable', [listener('edge-client', '${HOST}:1')], []],
  ])('%s', (_, web, faults) => {
    expect(faultsIn(`edge: { api: { address: "a:1" } }\nweb: [${web.join()}]`)).toEqual(faults);
  });
});

describe('a file of which no key applies', () => {
  it.each([
    ['controller:\nheartbeat:\nbase_timeout: 3s', 'base_timeout is outside its section'],
    ['v: 3\ncluster:\ndataDir: /data', 'dataDir is outside its section'],
    ['config: { cluster: { electionTimeout: 8s } }', 'its keys are unknown or ignored'],
  ])('gets that cause: %j', (text, cause) => {
    expect(read(text).noEffect?.message).toContain(cause);
  });

  it.each(['mgmt: {}\nraft: { electionTimeout: 8s }', 'mgmt: {}\ncluster: { dataDir: /data }', 'raft: {}'])(
    'is not %j',
    (text) => {
      expect(read(text).noEffect).toBeNull();
    },
  );

  it('has the cause before all that follows from it', () => {
    const cause: unknown = expect.stringContaining('no setting of the file applies');
    const check = (section: string) =>
      configurationFiles.settingsOf('a.yml', `${section}:\nelectionTimeout: 8s`);
    expect(check('raft')).toHaveProperty('value.start.reasons.0', cause);
    expect(check('cluster')).toHaveProperty('mistakes.0.message', cause);
  });
});
