import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { ProcessTypes, StateFields, TraceEvent, Violation, WorldView } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import { withCauses } from './missing-causes.ts';
import { missedDeadline } from './missed-deadline.ts';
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
function chainOf(steps: readonly Step[], change: Partial<Violation> = {}, witnesses: readonly number[] = []) {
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
  const violation = {
    ...sampleViolation,
    node: 'a',
    others: [],
    event: steps.length,
    atMicros: at(steps.length),
    ...change,
  };
  const deadline = missedDeadline(violation, events.at(-1) ?? null);
  const run = {
    events: [...events, ...(deadline === null ? [] : [deadline])],
    planned: events.filter(({ e }) => e === 'fault'),
  };
  return causalChain(
    { ...run, events: [...withCauses(run.events)] },
    violation,
    { states: history, witnesses },
    plainVocabulary,
  );
}

const eventsOf = (...input: Parameters<typeof chainOf>): number[] => chainOf(...input).map(({ n }) => n);
const LAST = timer('a', 'election');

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
      chain.map(({ words, changes = [] }) => [words, ...changes.map(formatFieldChange)].join(' · ')),
    ).toEqual([
      'timer election fires · term: 1 → 2',
      'timer election fires; sends vote to a; clears timer election · heard: 0:00.000 → 0:02.000',
      'receives vote from b, sent at 0:00.400000; sends yes to d; returns ok; sets timer election to 2 s; not yet durable · term: none → 2',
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

  it('follows the messages back until one of another subsystem', () => {
    const relay = [
      timer('b', 'election', {}, send('c', 'noise')),
      deliver('b', 'c', 'noise', 1, send('d', 'u')),
      deliver('c', 'd', 'u', 2, send('a', 'v')),
      deliver('d', 'a', 'v', 3),
    ];
    expect(eventsOf(relay)).toEqual([3, 4]);
  });

  it('has the last two changes of each kind at the nodes involved, and none of other nodes', () => {
    const terms = (node: string) => times(3, (index) => timer(node, 'noise', { term: String(index) }));
    const steps = [timer('b', 'noise', { x: '1' }), ...terms('b'), ...terms('a'), ...terms('c'), LAST];
    expect(eventsOf(steps, { others: ['b'] })).toEqual([1, 3, 4, 6, 7, 11]);
  });

  it('has the latest inputs of the violating node, although they have changed nothing', () => {
    const steps = ['y1', 'y2', 'y3', 'noise'].map((message) => deliver('b', 'a', message, 0));
    expect(eventsOf([...steps, LAST])).toEqual([2, 3, 5]);
  });

  it('has the witnesses within the subsystem, but for a deadline only those of the named nodes', () => {
    const steps = [timer('c', 'election'), timer('d', 'noise'), LAST];
    expect(eventsOf(steps, {}, [1, 2])).toEqual([1, 3]);
    expect(eventsOf(steps, { atMicros: at(9) }, [1, 2])).toEqual([3, 4]);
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
    expect(chain.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0)).slice(0, 2)).toMatchObject([
      { words: 'receives v1 from b, sent at 0:00.000000 and overtaken by a later message' },
      { words: 'receives v2 from b' },
    ]);
    const first = { ...deliver('b', 'a', 'noise', 0), sets: { x: '1' } };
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
    [3, [3]],
    [undefined, []],
  ])('marks only the recorded event from which a deadline counts: event %s', (n, marked) => {
    const steps = [
      timer('a', 'noise', { x: '1' }),
      { e: 'fault', fault: { kind: 'isolate', node: 'b' } },
      timer('c', 'noise', { x: '1' }),
      LAST,
    ];
    const chain = chainOf(steps, { since: at(n ?? 1), sinceEvent: n, atMicros: at(9) });
    expect(
      chain
        .filter(({ words, isEvidence }) => isEvidence === true && words.endsWith('counts from here'))
        .map((step) => step.n),
    ).toEqual(marked);
  });
});
