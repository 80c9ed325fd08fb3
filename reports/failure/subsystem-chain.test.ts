import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { ProcessTypes, StateFields, TraceEvent, Violation, WorldView } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { subsystemChain } from './subsystem-chain.ts';
import { SubsystemHistory, formatFieldChange } from './subsystem-history.ts';

/** An event with the fields that it sets at its node. Event n occurs at n/10 seconds. */
type Step = Record<string, unknown> & { e: string; node?: string; sets?: object };

const at = (n: number): number => (n * SECOND) / 10;
const send = (to: string, message: string) => ({ send: to, message, fate: 'sent' });
const timer = (node: string, name: string, sets: object = {}, ...effects: object[]): Step => ({
  e: 'timer',
  node,
  timer: name,
  sets,
  effects,
});
const deliver = (
  from: string,
  node: string,
  message: string,
  sentIn: number,
  ...effects: object[]
): Step => ({ e: 'deliver', node, from, message, sentAt: at(sentIn), effects });
const times = (length: number, step: (index: number) => Step): Step[] =>
  Array.from({ length }, (_, index) => step(index));

/** Explains a violation at node a. Whatever is named `noise` is outside the subsystem, and the field `heard` is a detail. */
function chainOf(
  steps: readonly Step[],
  change: Partial<Violation> = {},
  findings: Partial<Parameters<typeof subsystemChain>[4]> = {},
) {
  const history = new SubsystemHistory({
    timers: ['election'],
    includes: (payload) => payload !== 'noise',
    state: ({ heard: _, ...fields }: StateFields) => fields,
    details: ({ heard }: { heard?: number }, time) => ({
      heard: heard === undefined ? 'never' : time(heard),
    }),
  });
  // The clocks of the nodes are one second ahead.
  const view = {
    events: 0,
    now: SECOND,
    name: (node: number) => 'abcd'.charAt(node),
    localClock: (_: number) => 2 * SECOND,
  };
  const watch = history.watch(view as WorldView<ProcessTypes>, { wakeAt: () => undefined });
  const states: Record<string, object> = {};
  const events = steps.map(({ sets, ...event }): TraceEvent => {
    const { node } = event;
    view.events += 1;
    if (node !== undefined)
      watch.onStep?.('abcd'.indexOf(node), states[node], (states[node] = { ...states[node], ...sets }), null);
    return { n: view.events, t: at(view.events), ...event };
  });
  const violation = { ...sampleViolation, node: 'a', others: [], event: steps.length, ...change };
  return subsystemChain(events, violation, history, plainVocabulary, {
    generic: [],
    ending: [],
    witnesses: [],
    ...findings,
  });
}

const eventsOf = (...input: Parameters<typeof chainOf>): number[] => chainOf(...input).map(({ n }) => n);
const LAST = timer('a', 'election');
const ending = [{ n: 99, at: at(99), node: 'a', words: 'misses its deadline' }];

describe('the chain within a subsystem', () => {
  it('describes only the effects and fields that matter to each step', () => {
    const chain = chainOf([
      { e: 'start', node: 'b', t: 0, sets: { term: '1' } },
      timer('b', 'election', { term: '2', heard: SECOND }, { clear: 'election' }, send('c', 'vote')),
      timer('b', 'election', {}, { save: 5 }, { clear: 'election' }),
      {
        e: 'durable',
        node: 'b',
        sets: { heard: 3 * SECOND },
        effects: [send('a', 'vote'), send('c', 'vote'), send('a', 'noise')],
      },
      ...times(9, () => timer('a', 'noise')),
      {
        ...deliver(
          'b',
          'a',
          'vote',
          4,
          send('d', 'yes'),
          { note: 'noise' },
          { respond: 1, body: 'ok' },
          { clear: 'election' },
          { timer: 'election', due: at(34) },
          { clear: 'noise' },
          { save: 5 },
        ),
        sets: { term: '2' },
      },
    ]);
    expect(
      chain.map(({ n, words, changes = [], isEvidence, isNeeded }) => [
        n,
        words,
        changes.map(formatFieldChange),
        { isEvidence, isNeeded },
      ]),
    ).toEqual([
      [2, 'timer election fires', ['term: 1 → 2'], { isNeeded: true }],
      [
        4,
        'timer election fires; sends vote to a; clears timer election',
        ['heard: 0:00.000 → 0:02.000'],
        { isNeeded: true },
      ],
      [
        14,
        'receives vote from b, sent at 0:00.400000; sends yes to d; returns ok; sets timer election to 2 s; not yet durable',
        ['term: none → 2'],
        { isEvidence: true },
      ],
    ]);
    expect(chain.map(({ states }) => states)).toEqual([
      undefined,
      undefined,
      [
        { node: 'a', fields: { term: '2' }, details: { heard: 'never' } },
        { node: 'b', fields: { term: '2' }, details: { heard: '0:02.000' } },
      ],
    ]);
  });

  it('follows four messages back, but none of another subsystem', () => {
    const relay = (messages: readonly string[]): Step[] =>
      messages.map((message, index) => {
        const [from = '', node = '', next = ''] = [
          'bcbcbcad'[index],
          'bcbcbcad'[index + 1],
          'bcbcbcad'[index + 2],
        ];
        return deliver(from, node, message, index, send(next, messages[index + 1] ?? 'noise'));
      });
    const chain = chainOf(relay(['u', 'v', 'w', 'x', 'y', 'z']));
    expect(chain.map(({ n }) => n)).toEqual([2, 3, 4, 5, 6]);
    expect(chain.at(-1)?.states?.map(({ node }) => node)).toEqual(['a', 'c']);
    expect(eventsOf(relay(['u', 'v', 'w', 'noise', 'y', 'noise']))).toEqual([4, 5, 6]);
  });

  it('has the latest changes: two of a kind at the violating node, and one at the others', () => {
    const terms = (node: string) => times(3, (index) => timer(node, 'noise', { term: String(index) }));
    const steps = [
      timer('b', 'noise', { x: '1' }),
      timer('b', 'noise', { y: '1' }),
      ...terms('b'),
      ...terms('a'),
      ...terms('c'),
      LAST,
    ];
    expect(eventsOf(steps, { others: ['b'] })).toEqual([2, 5, 7, 8, 12]);
    expect(chainOf(steps, { others: ['b', 'c'] }).at(-1)?.states).toHaveLength(3);
    expect(eventsOf(steps, { node: null }, { ending })).toEqual([2, 5, 8, 10, 11, 99]);
  });

  it('has the last change of each field, within twelve steps', () => {
    expect(eventsOf([...times(13, (index) => timer('a', 'noise', { [index]: 'set' })), LAST])).toEqual([
      3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
    ]);
    expect(
      eventsOf([...times(8, (index) => timer('a', 'noise', { [index >> 1]: String(index) })), LAST]),
    ).toEqual([2, 4, 5, 6, 7, 8, 9]);
  });

  it('has the latest inputs of different kinds from the nodes involved', () => {
    const steps = [
      ...['w', 'x', 'y1', 'y2', 'noise'].map((message) => deliver('b', 'a', message, 0)),
      deliver('c', 'a', 'z', 0),
      { ...deliver('b', 'a', 'y2', 0), duplicateOf: 4 },
      LAST,
    ];
    expect(eventsOf(steps, { others: ['b'] })).toEqual([4, 8]);
    expect(eventsOf(steps, { others: ['b'] }, { ending })).toEqual([2, 4, 8, 99]);
    expect(eventsOf(steps)).toEqual([6, 8]);
  });

  it('has the last four relevant witnesses, and the changes on the generic chain', () => {
    const steps = [
      ...times(4, () => timer('c', 'election')),
      timer('c', 'noise', { heard: SECOND }),
      timer('c', 'noise'),
      timer('d', 'noise', { x: '1' }),
      LAST,
    ];
    const findings = {
      witnesses: [1, 2, 3, 4, 5, 6],
      generic: [6, 7].map((n) => ({ n, at: at(n), node: 'd', words: '' })),
    };
    expect(eventsOf(steps, {}, findings)).toEqual([2, 3, 4, 5, 7, 8]);
    expect(eventsOf(steps, {}, { ...findings, ending })).toEqual([8, 99]);
  });

  it('ends at the evidence that the property names', () => {
    expect(
      eventsOf([timer('c', 'noise'), timer('d', 'noise', {}, { note: 'won' }), timer('a', 'noise'), LAST], {
        evidence: [1, 2, 3],
      }),
    ).toEqual([2, 3]);
  });

  it('shows the message that overtook the decisive one, and the first copy of a duplicate', () => {
    const chain = chainOf(
      [
        deliver('b', 'a', 'v2', 0.5),
        deliver('b', 'a', 'noise', 1),
        deliver('b', 'c', 'v3', 1),
        deliver('d', 'a', 'v4', 1),
        deliver('b', 'a', 'v0', 0),
        deliver('b', 'a', 'v1', 0),
      ],
      { others: ['b'] },
    );
    expect(chain.map(({ words }) => words)).toEqual([
      'receives v2 from b',
      'receives v1 from b, sent at 0:00.000000 and overtaken by a later message',
    ]);
    const first = { ...deliver('b', 'a', 'noise', 0), sets: { x: '1' } };
    expect(eventsOf([first, { ...first, duplicateOf: 1 }, LAST])).toEqual([1, 2, 3]);
    expect(
      eventsOf([
        { ...first, sets: {} },
        { ...first, duplicateOf: 1 },
      ]),
    ).toEqual([1, 2]);
  });

  it.each([
    [1, [1]],
    [2, [2]],
    [3, []],
    [4, []],
  ])('marks a change or fault from which a deadline counts: event %i', (n, marked) => {
    const steps = [
      timer('a', 'noise', { x: '1' }),
      { e: 'fault', fault: { kind: 'isolate', node: 'b' } },
      timer('c', 'noise', { x: '1' }),
      LAST,
    ];
    const chain = chainOf(
      steps,
      { since: at(n) },
      { ending, generic: [{ n: 2, at: at(2), node: null, words: 'isolate b' }] },
    );
    expect(chain.map((step) => step.n)).toEqual([1, 2, 4, 99]);
    expect(
      chain
        .filter(({ words, isEvidence }) => isEvidence === true && words.endsWith('counts from here'))
        .map((step) => step.n),
    ).toEqual(marked);
  });
});
