import { HOLDS, NOW, SKIPPED, testRule, to } from './testing/rule-cases.ts';

const update = (node: number, standing: string, refutation = 1, incarnation = 1) => ({
  node,
  standing,
  refutation,
  incarnation,
});
const entry = (node: number, standing: string, age = 0) => ({
  update: update(node, standing),
  since: NOW - age,
});

/** Returns a function that patches the gossip state before or after a step. */
const gossipOf = (state: string) => (fields: object) =>
  Object.fromEntries(
    Object.entries(fields).map(([path, value]): [string, unknown] => [
      `${state}.membership.gossip.${path}`,
      value,
    ]),
  );
const [was, is] = [gossipOf('was'), gossipOf('is')];

const TIMER = {
  cause: 'gossip timer',
  'was.fixed.settings': {
    gossip: { suspicionIntervals: 3, probeInterval: 10, forgetAfter: 100, indirectProbes: 2 },
    discovery: { seeds: [] },
  },
};

testRule(
  'suspects-get-time',
  'expired timeouts',
  {
    ...TIMER,
    ...was({ entries: [entry(1, 'suspect', 30), entry(2, 'dead', 100)] }),
    ...is({ entries: [entry(1, 'dead')] }),
  },
  [
    [
      HOLDS,
      { cause: 'gossip-ack', ...was({ 'entries.0': entry(1, 'alive') }) },
      was({ 'entries.0': entry(1, 'dead') }),
    ],
    ['wrong time', is({ 'entries.0.since': 1 }), is({ 'entries.0': entry(1, 'suspect') })],
    ['dead after 29 µs', was({ 'entries.0': entry(1, 'suspect', 29) })],
    ['dead after 30 µs as alive', was({ 'entries.0': entry(1, 'alive', 30) })],
    // In a cluster of ten, the timeout is twice as long.
    [
      'dead after 59 µs',
      was({ entries: Array.from({ length: 9 }, (_, index) => entry(index + 1, 'suspect', 59)) }),
    ],
    ['forgets ctrl3 after 99 µs', was({ 'entries.1': entry(2, 'dead', 99) })],
    [
      'forgets ctrl3',
      was({ 'entries.1': entry(2, 'suspect', 100) }),
      { 'was.fixed.settings.discovery.seeds': [2] },
    ],
  ],
);

const PROBING = was({
  probe: { target: 1, sequence: 7, acked: false, indirect: false },
  entries: [entry(1, 'alive'), entry(2, 'alive'), entry(3, 'suspect')],
});

testRule(
  'suspects-only-the-silent',
  'a response',
  { ...PROBING, message: { relay: null, sequence: 7 }, ...is({ 'probe.acked': true }) },
  [
    [SKIPPED, was({ probe: null })],
    ['overlooks', is({ 'probe.acked': false })],
    ['mistakes', { 'message.sequence': 6 }, { 'message.relay': {} }],
  ],
);

testRule(
  'suspects-only-the-silent',
  'an indirect probe',
  { ...TIMER, ...PROBING, sent: [to(2, 'gossip-ping-request', { target: 1 })] },
  [
    [HOLDS, { ...was({ 'probe.acked': true }), sent: [] }],
    ['does not suspect ctrl2', was({ 'probe.indirect': true })],
    ['suspects ctrl2 without', is({ 'entries.0': entry(1, 'suspect') })],
    [
      'asks 0 others instead of 1',
      { 'sent.0.to': 1 },
      { 'sent.0.message.target': 3 },
      { 'sent.0.message.kind': 'hello' },
    ],
  ],
);

testRule(
  'the-dead-are-probed',
  'the tenth probe',
  {
    ...was({ sequence: 9, entries: [entry(1, 'alive'), entry(2, 'dead')] }),
    ...is({ sequence: 10, 'probe.target': 2 }),
  },
  [
    [SKIPPED, was({ sequence: 10 }), is({ sequence: 11 }), is({ 'entries.length': 1 })],
    [HOLDS, is({ 'probe.target': 7 }), is({ probe: null })],
    ['does not probe', is({ 'probe.target': 1 })],
  ],
);

const hears = (...fields: Parameters<typeof update>) => ({ 'message.rumours': [update(...fields)] });
testRule(
  'newer-rumours-win',
  'a known update',
  {
    ...was({ own: update(0, 'alive'), entries: [entry(1, 'suspect')] }),
    'was.fixed.settings': {},
    ...hears(1, 'suspect'),
  },
  [
    [HOLDS, hears(1, 'alive', 1, 2), hears(1, 'dead', 0), hears(2, 'dead'), hears(0, 'dead', 0)],
    ['goes back', is({ 'own.refutation': 0 })],
    [
      'does not refute',
      hears(0, 'suspect'),
      { ...hears(0, 'suspect'), ...is({ 'own.standing': 'suspect' }) },
    ],
    ['ignores a newer', hears(1, 'dead'), hears(1, 'alive', 2), hears(1, 'suspect', 1, 2), hears(2, 'alive')],
    ['believes an outdated', is({ 'entries.0': entry(1, 'alive') })],
  ],
);

testRule(
  'probes-are-passed-on',
  'a request',
  {
    message: { kind: 'gossip-ping-request', target: 2, sequence: 7 },
    sent: [to(2, 'gossip-ping', { relay: { node: 1, sequence: 7 } })],
  },
  [['does not probe ctrl3', { from: 3 }, { 'message.sequence': 8 }]],
);

testRule(
  'probes-are-passed-on',
  'a probe',
  {
    message: { kind: 'gossip-ping', relay: null, sequence: 7 },
    sent: [to(1, 'gossip-ack', { relay: null, sequence: 7 })],
  },
  [['does not respond', { 'message.relay.node': 2 }, { 'message.sequence': 8 }]],
);

testRule(
  'probes-are-passed-on',
  'a response',
  {
    message: { kind: 'gossip-ack', relay: { node: 2, sequence: 7 } },
    sent: [to(2, 'gossip-ack', { relay: null, sequence: 7 })],
  },
  [
    [SKIPPED, { 'message.relay': null }],
    ['does not pass', { 'sent.0.message.relay': {} }, { 'message.relay.sequence': 8 }],
  ],
);
