import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Violation } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { deliver, inject, send, timer, traceOf } from '../testing/trace-events.ts';
import type { Draft } from '../testing/trace-events.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import type { ViolationAnalysis } from './causal-chain.ts';
import type { ChainStep } from './chain-steps.ts';
import { missedDeadline } from './missed-deadline.ts';
import { isFromPlan } from './trace-fields.ts';

const VOCABULARY = {
  ...plainVocabulary,
  note: String,
  action: String,
  hasFailed: (did: unknown) => did === 'fails',
};

/** Explains a violation at node a, by default in the last event. Events are numbered from 0. */
function chainOf(drafts: readonly Draft[], about: Partial<Violation> = {}, known: ViolationAnalysis = {}) {
  const events = traceOf(drafts);
  const last = drafts.length - 1;
  const texts = { message: '', expected: '', seen: '' };
  const violation = {
    ...sampleViolation,
    ...texts,
    node: 'a',
    others: [],
    event: last,
    atMicros: last,
    ...about,
  };
  const deadline = missedDeadline(violation, events.at(-1) ?? null);
  const run = {
    events: [...events, ...(deadline === null ? [] : [deadline])],
    planned: events.filter(isFromPlan),
  };
  return causalChain(run, violation, known, VOCABULARY);
}

const numbers = (chain: readonly ChainStep[]): number[] => chain.map(({ n }) => n);
const ranked = (chain: readonly ChainStep[]): number[] =>
  numbers(chain.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0)));
const times = (length: number, draft: Draft): Draft[] => Array.from({ length }, () => draft);
const writes = (what: string, more: object = {}): object => ({
  did: `writes ${what}`,
  changes: [what],
  ...more,
});
const reads = (what: string, more: object = {}): object => ({ did: `reads ${what}`, reads: [what], ...more });
const logs = (node: string, note: string): Draft => timer(node, { since: -1 }, { note });
/** A step of a program that no earlier step has triggered. */
const acts = (node: string, ...effects: object[]): Draft => timer(node, { since: -1 }, ...effects);
const START = { e: 'start', node: 'a', disk: 'durable' };

describe('the subject of a violation', () => {
  const noise = Array.from({ length: 26 }, (_, at) => logs('b', String.fromCharCode(97 + at).repeat(3)));

  it('is the stuck node that it states: its last steps come first', () => {
    const drafts = [deliver('b', 'c', 'snapshot'), deliver('b', 'c', 'ping'), ...noise];
    const chain = chainOf(drafts, { node: null, subject: ['c'], atMicros: 99 });
    expect(ranked(chain.filter(({ node }) => node !== null)).slice(0, 2)).toEqual([1, 0]);
  });

  it('has the last change of role of a node that is not involved otherwise', () => {
    const drafts = [logs('c', 'runs'), logs('c', 'leads'), ...noise, logs('a', 'fails')];
    const chain = chainOf(drafts, {}, { changesRole: (event) => event < 2 });
    expect(numbers(chain.filter(({ node }) => node === 'c'))).toEqual([1]);
  });

  it('has a cited response, with what it returned, even if its request is not cited', () => {
    const drafts = [acts('c', { respond: 1, body: 'old' }, { note: 'reads' }), ...noise, logs('a', 'fails')];
    expect(chainOf(drafts, { evidence: [0] })[0]).toMatchObject({
      n: 0,
      words: 'reads; returns old',
      rank: 1,
    });
  });

  it('is a file that the last step read: its writers are shown, and no node that never touched it', () => {
    const shared = { on: 'disk' };
    const drafts = [
      acts('b', writes('f', shared)),
      acts('c', writes('g', shared)),
      acts('d', writes('f')),
      acts('a', reads('f', shared)),
    ];
    expect(numbers(chainOf(drafts))).toEqual([0, 3]);
  });

  it('has the write before the cited one, however many have followed', () => {
    const [torn, cited] = [acts('a', writes('f')), acts('a', writes('f'))];
    const drafts = [torn, cited, ...times(50, acts('a', writes('f'))), acts('a', reads('f'))];
    expect(ranked(chainOf(drafts, { evidence: [1] })).slice(0, 5)).toContain(0);
  });

  it('has the read that a write relied on, but not the reads of a poller', () => {
    const shared = { on: 'disk' };
    const drafts = [
      acts('b', reads('lock', shared)),
      ...times(30, acts('c', reads('lock', shared))),
      timer('b', { since: 0 }, writes('lock', shared)),
      acts('a', writes('lock', shared)),
    ];
    expect(numbers(chainOf(drafts))).toEqual([0, 31, 32]);
  });

  it('has the reads of both transactions of a race, and no step on other rows', () => {
    const on = (id: number): string => `items where id = ${id}`;
    const drafts = [
      acts('db', reads(on(1), { of: 'first' })),
      acts('db', reads(on(1), { of: 'second' })),
      acts('db', writes(on(2), { of: 'third' })),
      acts('db', writes(on(1), { of: 'first' })),
      acts('db', writes(on(1), { of: 'second' })),
    ];
    expect(
      ranked(chainOf(drafts, { node: 'db' }))
        .slice(0, 4)
        .sort(),
    ).toEqual([0, 1, 3, 4]);
  });

  it('has the failed action that led to the violation, before the changes that it ran into', () => {
    const rejected = acts('db', reads('orders', { did: 'fails' }), send('a'));
    const drafts = [
      acts('db', writes('orders')),
      acts('db', writes('items')),
      rejected,
      deliver('db', 'a', 2),
    ];
    expect(ranked(chainOf(drafts))).toEqual([3, 2, 0, 1]);
  });

  it.each([
    ['job-7 is not done', 'claims job-7', 'claims job-71'],
    ['letter 99 is gone', 'stores {"letter":99}', 'stores {"parcel":99}'],
    ['the stream "orders" is gone', 'deletes orders', 'deletes reorders'],
    ['/data/a.log is empty', 'empties /data/a.log', 'empties /data/aslog'],
  ])('is what the text "%s" names, at any node', (seen, about, other) => {
    expect(
      numbers(chainOf([logs('b', about), logs('c', other), acts('a', { note: 'fails' })], { seen })),
    ).toEqual([0, 2]);
  });
});

describe('the moment of a violation', () => {
  it('is the last change of its subject if the property is judged after a wait, which is one line', () => {
    const idle = (word: string): Draft[] =>
      [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => logs('a', word + letter));
    const drafts = [...idle('before'), logs('a', 'deletes job7'), ...idle('soon'), ...idle('late')];
    const chain = chainOf(drafts, { seen: 'job7 is not done', atMicros: 60_000_034 });
    expect(ranked(chain.slice(0, -1))[0]).toBe(26);
    expect(chain.filter(({ words }) => words.includes('late') && !words.includes('wait'))).toEqual([]);
    expect(chain.at(-1)).toMatchObject({
      isDeadline: true,
      words: expect.stringMatching(/^1 min later/) as unknown,
    });
  });

  it('follows from the messages that led to it, and from the lost one that a timeout waited for', () => {
    const drafts = [timer('c', send('b')), timer('d'), deliver('c', 'b', 0, send('a', 'lost')), timer('a')];
    expect(chainOf(drafts).map(({ words }) => words)).toEqual([
      'timer tick fires',
      'receives ping from c; sends ping to a (lost)',
      'timer tick fires',
    ]);
  });

  it('comes with the restart of a node that it involves, but not with its initial start', () => {
    expect(numbers(chainOf([START, START, logs('a', 'fails')], {}, { needed: [2] }))).toEqual([1, 2]);
  });

  it('is followed by the event that came too late', () => {
    const next = { ...deliver('b', 'a', 0), n: 5, t: 5 };
    expect(chainOf([logs('a', 'fails')], {}, { next }).at(-1)?.words).toBe('later: receives ping from b');
  });
});

describe('the chain of an analysed violation', () => {
  it('has every needed step that changes something, and no step that is not needed', () => {
    const drafts = [...times(30, logs('b', 'counts')), logs('a', 'waits'), logs('a', 'fails')];
    const needed = [...drafts.keys()].filter((n) => n !== 30);
    expect(numbers(chainOf(drafts, {}, { needed }))).toEqual(needed);
  });

  it('shows a needed loss like a fault', () => {
    const sends = timer('b', send('c', 'lost', 'other'), send('a', 'sent', 'other'), send('a', 'lost'));
    const losses = [0, 1, 9].map((event) => ({ event, to: 'a' }));
    const chain = chainOf([timer('c'), sends, logs('a', 'fails')], {}, { losses });
    expect(chain.filter(({ node }) => node === null)).toEqual([
      { n: 1, at: 1, node: null, words: 'ping from b to a is lost (random packet loss)' },
    ]);
  });

  it('ends with the values that the property has read', () => {
    const values = [{ node: 'a', fields: { holds: 'true' }, details: {} }];
    expect(chainOf([logs('a', 'fails')], {}, { values }).at(-1)?.states).toEqual(values);
  });
});

it('has, of a long plan, the fault before each cited step and the last four at the nodes involved', () => {
  const pause = (node: string, micros: number): Draft => inject({ kind: 'pause', node, for: micros });
  const later = [3, 4, 5, 6, 7, 8, 9, 10, 11].map((micros) => pause('a', micros));
  const drafts = [
    pause('a', 1),
    pause('a', 2),
    logs('a', 'stores'),
    ...later,
    pause('c', 1),
    logs('a', 'fails'),
  ];
  const faults = chainOf(drafts, { evidence: [2] }).filter(({ node }) => node === null);
  expect(numbers(faults)).toEqual([1, 8, 9, 10, 11]);
});

it('has every cited step of any run, in order, and a bounded number of others', async () => {
  const node = fc.constantFrom('a', 'b', 'c');
  const effect = fc.constantFrom(
    writes('f'),
    reads('f'),
    writes('g', { on: 'disk' }),
    { note: 'job7' },
    send('a'),
    send('b', 'lost'),
  );
  const draft = fc
    .tuple(node, fc.array(effect, { maxLength: 2 }))
    .map(([name, effects]) => timer(name, ...effects));
  const isComplete = fc.property(
    fc.array(draft, { minLength: 1, maxLength: 80, size: 'max' }),
    fc.nat(),
    (drafts, drawn) => {
      const cited = drawn % drafts.length;
      const shown = numbers(chainOf(drafts, { evidence: [cited], seen: 'job7 is lost' }));
      expect(shown).toEqual(expect.arrayContaining([cited, drafts.length - 1]));
      expect(shown).toEqual([...new Set(shown)].sort((a, b) => a - b));
      expect(shown.length).toBeLessThanOrEqual(16);
    },
  );
  await fc.assert(isComplete, { seed: 1, numRuns: 100 });
});
