import { HOLDS, testRule } from '../steps/testing/rule-cases.ts';

const update = (node: number, standing: string, refutation = 1, incarnation = 1) => ({
  node,
  standing,
  refutation,
  incarnation,
});
const entry = (node: number, standing: string) => ({ update: update(node, standing) });

/** Returns a function that patches the gossip state before or after a step. */
const gossipOf = (state: string) => (fields: object) =>
  Object.fromEntries(
    Object.entries(fields).map(([path, value]): [string, unknown] => [
      `${state}.membership.gossip.${path}`,
      value,
    ]),
  );
const [was, is] = [gossipOf('was'), gossipOf('is')];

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
