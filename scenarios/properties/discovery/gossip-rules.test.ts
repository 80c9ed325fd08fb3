import { HOLDS, NOW, testRule } from '../steps/testing/rule-cases.ts';

const update = (node: number, standing: string, refutation = 1, incarnation = 1) => ({
  node,
  standing,
  refutation,
  incarnation,
});
const entry = (node: number, standing: string, since = 0) => ({ update: update(node, standing), since });

/** Returns a function that patches the gossip state before or after a step. */
const gossipOf = (state: string) => (fields: object) =>
  Object.fromEntries(
    Object.entries(fields).map(([path, value]): [string, unknown] => [
      `${state}.membership.gossip.${path}`,
      value,
    ]),
  );
const [was, is] = [gossipOf('was'), gossipOf('is')];

testRule(
  'suspects-get-time',
  'a suspicion that expires',
  {
    cause: 'gossip timer',
    'was.fixed.settings.gossip': { suspicionIntervals: 4, probeInterval: 100 },
    ...was({ entries: [entry(1, 'suspect', NOW - 400)] }),
    ...is({ entries: [entry(1, 'dead', NOW)] }),
  },
  [
    [
      HOLDS,
      { ...was({ entries: [entry(1, 'alive')] }), cause: 'gossip-ping' },
      { ...was({ entries: [entry(1, 'alive')] }), ...is({ entries: [entry(1, 'suspect', NOW)] }) },
      is({ entries: [entry(1, 'suspect', NOW - 400)] }),
    ],
    ['dead after 399 µs', was({ 'entries.0.since': NOW - 399 })],
    ['dead after 0 µs', was({ entries: [entry(1, 'alive')] })],
    [
      '1 µs back',
      { ...was({ entries: [entry(1, 'alive')] }), ...is({ entries: [entry(1, 'suspect', NOW - 1)] }) },
    ],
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
