import { expect, it } from 'vitest';
import { parseScenario } from './parse-scenario.ts';

function problemsOf(text: string): string[] {
  const parsed = parseScenario('x.yaml', `name: x\nsummary: y\n${text}`, {
    properties: ['of-all', 'of-controllers'],
    ofControllers: ['of-controllers'],
  });
  return parsed.ok ? [] : parsed.problems.map(({ expected }) => expected);
}

const config = (settings: string): string => `system: controllers\ncluster: { config: { ${settings} } }`;

it.each([
  ['duration: 2s\nfaults: [{ at: VALUE, crash: ctrl1 }]', '1999ms', '2s', "before the end of the run's 2s"],
  [
    'duration: 2s\nrequests: [{ at: VALUE, client: client1, get: { key: 0 } }]',
    '1999ms',
    '2s',
    "before the end of the run's 2s",
  ],
  [
    'chaos: { swarm: true }\nfaults: [{ at: 1s, remove: VALUE }]',
    'ctrl11',
    'ctrl12',
    'ctrl1 to ctrl11, or a symbol',
  ],
  [
    'chaos: { swarm: true }\nfaults: [{ at: 1s, remove: ctrl1, by: VALUE }]',
    'client8',
    'client9',
    'operator, or one of client1 to client8',
  ],
  [
    'workload: { clients: 0 }\nfaults: [{ at: 1s, remove: ctrl1, by: VALUE }]',
    'operator',
    'client1',
    /^operator$/,
  ],
  [
    'workload: { clients: 0 }\nfaults: [{ at: 1s, cut: { from: ctrl1, to: VALUE } }]',
    'operator',
    'client1',
    'ctrl1 to ctrl5, operator, or',
  ],
  [
    'faults: [{ at: 1s, cut: { from: ctrl1, to: VALUE } }]',
    'client3',
    'client4',
    'ctrl5, client1 to client3, operator, or',
  ],
  ['workload: { clients: VALUE }\nfaults: [{ at: 1s, remove: ctrl1, by: client9 }]', '9', 'many', 'number'],
  ['workload: { mix: { put: 0, get: VALUE } }', '1', '0', 'at least one weight'],
  [
    config('raft: { heartbeatTimeout: 1s..2s, leaderLeaseTimeout: 500ms..VALUE }'),
    '1s',
    '1001ms',
    'at most heartbeatTimeout, 1s',
  ],
  [
    config('raft: { heartbeatTimeout: 1s..2s, heartbeatInterval: 100ms..VALUE }'),
    '999ms',
    '1s',
    'less than heartbeatTimeout, 1s',
  ],
  [
    config('controller: { heartbeat: { interval: VALUE } }'),
    '999ms',
    '1s',
    'less than half of base_timeout, 2s',
  ],
  [
    config('controller: { heartbeat: { base_timeout: VALUE } }'),
    '501ms',
    '500ms',
    'more than twice interval, 250ms',
  ],
  ['system: VALUE\nproperties: [of-controllers]', 'either', 'raft', 'a property of plain Raft members'],
  ['system: VALUE\ncluster: { preferredLeaders: 1 }', 'either', 'raft', 'no effect on plain Raft members'],
  ['system: VALUE\nworkload: { visits: 1/s }', 'controllers', 'either', 'serve no HTTP'],
  ['system: VALUE\ndiscovery: { dns: 1 }', 'controllers', 'either', 'do not search for others'],
  [
    'system: VALUE\nfaults: [{ at: 1s, join: { node: foreign } }]',
    'controllers',
    'raft',
    'only membership changes',
  ],
  ['system: controllers\nbalancer: { inter: VALUE }', '3600000', '3600001', '1h'],
  ['system: controllers\nbalancer: { inter: VALUE }', '1', '0', '1ms'],
  ['cluster: { perNode: { ctrl1: VALUE } }', '{}', '1', "one node's own configuration"],
  ['cluster: { nodes: 12, perNode: { VALUE: {} } }', 'ctrl12', 'ctrl1x', 'a node such as ctrl1'],
  ['cluster: { perNode: { VALUE: {} } }', 'ctrl1', 'xctrl1', 'a node such as ctrl1'],
])('accepts %j with %s, and rejects it with %s', (text, valid, invalid, expected) => {
  expect(problemsOf(text.replace('VALUE', valid))).toEqual([]);
  expect(problemsOf(text.replace('VALUE', invalid))).toEqual([expect.stringMatching(expected)]);
});

it.each([
  ['every: 10ms..20ms, randomFor: VALUE', '10m', '100h', 'at most 100000 in a run'],
  ['every: 10ms..20ms, trialsFor: 15m, randomFor: 1s..VALUE', '5m', '15m', 'at most 100000 in a run'],
  ['every: 1h, trialsFor: VALUE', '1h', '100h', 'at most 500000 in a run'],
  ['every: 1h, trialsFor: 1s, randomFor: VALUE', '1h', '1000h', 'at most 1000h'],
])('limits the whole length of a run with { %s }', (chaos, allowed, refused, expected) => {
  const file = `system: controllers\nworkload: { clients: 0 }\nduration: 20s\nchaos: { ${chaos} }`;
  expect(problemsOf(file.replace('VALUE', allowed))).toEqual([]);
  expect(problemsOf(file.replace('VALUE', refused))).toEqual([expect.stringContaining(expected)]);
});

it.each(["transfer: { to: '@peer' }", "transfer: { to: '@actor', via: '@peer' }", "crash: '@peer'"])(
  'refuses %s after a state without a peer',
  (action) => {
    const file = (state: string) => `system: controllers\nfaults: [{ at: 0s, after: ${state}, ${action} }]`;
    expect(problemsOf(file('transfer-begun'))).toEqual([]);
    expect(problemsOf(file('elected'))).toEqual([
      expect.stringContaining('elected has only one participant'),
    ]);
  },
);
