import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { deliver, send, timer, traceOf } from '../testing/trace-events.ts';
import type { Draft } from '../testing/trace-events.ts';
import { chainSteps } from './chain-steps.ts';

const wordsOf = (...chain: TraceEvent[]): string[] =>
  chainSteps(chain, plainVocabulary).map(({ at, node, words }) => `${at} ${node ?? 'fault'} ${words}`);

const vote = { kind: 'vote', term: 3 };

it('shows a save and the effects that waited for it as one step, and shows what the last step sends', () => {
  expect(
    wordsOf(
      { n: 1, t: 5, e: 'fault', fault: { kind: 'crash', node: 'c' }, effects: [{ down: 'c', reason: null }] },
      { n: 2, t: 10, e: 'timer', node: 'a', timer: 'election', effects: [{ note: 'stands' }, { save: 2 }] },
      { n: 3, t: 12, e: 'durable', node: 'a', effects: [{ send: 'b', message: vote, fate: 'sent' }] },
      { n: 4, t: 13, e: 'deliver', node: 'b', from: 'a', sentAt: 12, message: vote, effects: [{ save: 4 }] },
      { n: 5, t: 17, e: 'durable', node: 'b', effects: [{ send: 'a', message: 'yes', fate: 'cut' }] },
    ),
  ).toEqual([
    '5 fault crash c',
    '12 a timer election fires',
    '17 b receives vote (term 3) from a; sends yes to a (cut)',
  ]);
});

it("shows a send whose trigger is not in the chain, and the message's delay", () => {
  const effects = [
    { send: 'c', message: vote, fate: 'sent' },
    { send: 'b', message: vote, fate: 'sent' },
  ];
  expect(
    wordsOf(
      { n: 1, t: 5, e: 'fault', fault: { kind: 'pause', node: 'b', for: 2_000_000 } },
      { n: 2, t: 10, e: 'deliver', node: 'a', from: 'z', sentAt: 9, message: 'go', effects },
      { n: 3, t: 2_000_010, e: 'deliver', node: 'b', from: 'a', sentAt: 10, message: vote },
    ),
  ).toEqual([
    '5 fault pause b for 2 s',
    '10 a sends vote (term 3) to b',
    '2000010 b receives vote (term 3) from a, 2 s after it was sent',
  ]);
});

it('marks a message that is sent before its state is saved', () => {
  const chain: TraceEvent[] = [
    { n: 1, t: 1, e: 'deliver', node: 'a', from: 'z', sentAt: 0, message: 'one', effects: [{ save: 9 }] },
    { n: 2, t: 2, e: 'timer', node: 'b', timer: 't', effects: [{ send: 'c', message: vote, fate: 'sent' }] },
    { n: 3, t: 3, e: 'timer', node: 'd', timer: 't' },
    { n: 4, t: 4, e: 'deliver', node: 'c', from: 'b', sentAt: 2, message: vote },
  ];
  const changeOf = (event: number): string => `count becomes ${event}`;
  const steps = chainSteps(chain, plainVocabulary, { changeOf });
  expect(steps[0]?.words).toBe('count becomes 1; receives one from z; not yet durable');
});

it('shows every write, and shows a read only if a step in the chain wrote the value', () => {
  const did = (kind: string, file: string): object => ({ did: { kind, file } });
  const words = {
    ...plainVocabulary,
    action: (action: unknown) => Object.values(action as object).join(' '),
  };
  const chain = [
    { n: 1, t: 1, e: 'timer', node: 'a', effects: [{ ...did('writes', 'x'), reads: [], changes: ['x'] }] },
    { n: 2, t: 2, e: 'timer', node: 'a', effects: [{ ...did('reads', 'x'), reads: ['x'] }] },
    { n: 3, t: 3, e: 'timer', node: 'a', effects: [{ ...did('reads', 'y'), reads: ['y'] }] },
  ];
  expect(chainSteps(chain, words).map((step) => step.words)).toEqual([
    expect.stringContaining('writes x'),
    expect.stringContaining('reads x'),
    expect.not.stringContaining('reads y'),
  ]);
});

const VOCABULARY = {
  ...plainVocabulary,
  note: String,
  action: String,
  isRoutine: (data: unknown) => data === 'ack',
};
const [TICK, PING] = ['timer tick fires', 'receives ping from b'];
const [WAITED, WRITES, ACK] = [
  { since: 0 },
  { did: 'writes', changes: ['f', 'g'] },
  send('b', 'sent', 'ack'),
];
const ack = (...effects: object[]): Draft => ({ ...deliver('b', 'a', 0, ...effects), message: 'ack' });
const saved = (node: string, ...effects: object[]): Draft => ({ e: 'durable', node, effects });

/** The steps of some events that a timer of node z follows. */
function stepsBeforeTimer(drafts: readonly Draft[], context: Parameters<typeof chainSteps>[2] = {}) {
  return chainSteps(traceOf([...drafts, timer('z', { of: 'last' })]), VOCABULARY, context).slice(0, -1);
}

it.each<[string, Draft[], string[]]>([
  ['routine traffic', [ack(), timer('a', ACK, { timer: 'tick' }), timer('a', WAITED), saved('a')], []],
  ['routine messages with effects', [ack({ note: 'wins' }), ack(WRITES)], ['wins', 'writes']],
  [
    'timers that do more than routine',
    [timer('a', ACK, send('b')), timer('a', ACK, { note: 'wins' })],
    [TICK, `${TICK}; wins`],
  ],
  [
    'effects after a wait',
    [timer('a', WAITED, WRITES), timer('a', WAITED, { note: 'wins' }), timer('a', WAITED, { respond: 1 })],
    ['writes', 'wins', TICK],
  ],
  [
    'many notes',
    [timer('a', ...['ack', 'one', 'two', 'three'].map((note) => ({ note })))],
    [`${TICK}; one; two`],
  ],
  [
    'the last step of a node',
    [timer('a', ACK, send('b'), { down: 'a' }, { down: 'b' })],
    [`${TICK}; sends ping to b; goes down`],
  ],
  [
    'a loss at the waiting node',
    [deliver('b', 'z', 0, send('c', 'lost'))],
    [`${PING}; sends ping to c (lost)`],
  ],
  [
    'a loss on the way to the waiting node',
    [timer('a', send('c', 'lost'), send('z', 'lost'))],
    [`${TICK}; sends ping to z (lost)`],
  ],
  ['a loss that no timer awaits', [timer('b', send('a', 'lost')), deliver('b', 'a', 0)], [TICK, PING]],
  [
    'a save without its start',
    [saved('b', send('a'), send('a', 'sent', 'other')), deliver('b', 'a', 0)],
    ['sends ping to a', PING],
  ],
  ["another node's save", [timer('a', { save: 1 }), saved('b', { note: 'wins' })], [TICK, 'wins']],
  ['another save of the node', [timer('a', { save: 2 }), saved('a', { note: 'wins' })], [TICK, 'wins']],
  [
    'delays around one second',
    [deliver('b', 'a', -999_999), deliver('b', 'a', -999_999)],
    [PING, `${PING}, 1 s after it was sent`],
  ],
])('describes %s', (_, drafts, expected) => {
  expect(stepsBeforeTimer(drafts).map(({ words }) => words)).toEqual(expected);
});

it.each([
  [[], []],
  [[WRITES], [`${PING}; writes`]],
])('names a request in the step that serves it after a wait (first effects: %j)', (effects, first) => {
  const drafts = [deliver('b', 'a', 0, ...effects), timer('a', WAITED, WRITES, { note: 'wins' })];
  const steps = stepsBeforeTimer(drafts, { servedBy: () => traceOf(drafts)[0] });
  expect(steps.map(({ words }) => words)).toEqual([...first, 'writes for b (ping); wins']);
});

it("joins a save with its start, although another node's step lies between them", () => {
  const steps = stepsBeforeTimer([timer('a', { save: 2 }), timer('b'), saved('a', { note: 'wins' })]);
  expect(steps.map(({ node, words }) => `${node} ${words}`)).toEqual([`b ${TICK}`, `a ${TICK}; wins`]);
});

it('shows the last notes of the last step', () => {
  const notes = ['one', 'two', 'three', 'four', 'five'].map((note) => ({ note }));
  const [step] = chainSteps(traceOf([timer('a', WAITED, ...notes)]), VOCABULARY);
  expect(step?.words).toBe('two; three; four; five');
});
