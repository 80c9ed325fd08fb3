import { describe, expect, it } from 'vitest';
import type { Violation } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { deliver, send, timer, traceOf } from '../testing/trace-events.ts';
import type { Draft } from '../testing/trace-events.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { FailureTimeline } from './failure-timeline.ts';
import type { ViolationAnalysis } from './failure-timeline.ts';

/** Creates an event whose time does not matter, and equals its number. */
interface Untimed {
  readonly n: number;
  readonly e: string;
  readonly [field: string]: unknown;
}

const violation: Violation = { ...sampleViolation, node: 'a', others: ['b', 'a'] };

function contextOf(
  events: readonly Untimed[],
  about: Violation = violation,
): ReturnType<FailureTimeline['context']> {
  const timeline = new FailureTimeline(plainVocabulary);
  for (const event of events) timeline.add({ t: event.n, ...event });
  return timeline.context(about, []);
}

const numbers = (context: ReturnType<FailureTimeline['context']>): number[] =>
  context.events.map(({ n }) => n);
const routine = (n: number, node: string, from = 'z'): Untimed => ({
  n,
  e: 'deliver',
  node,
  from,
  message: {},
});
const turn = (n: number, node: string): Untimed => ({
  n,
  e: 'timer',
  node,
  timer: 'x',
  effects: [{ note: 'n' }],
});

describe('the context of a failure', () => {
  it('lists each node that the violation names once', () => {
    expect(contextOf([]).nodes).toEqual(['a', 'b']);
  });

  it("shows a process's deliberate misbehaviour as a fault, in a shrunk run even outside the chain", () => {
    const timeline = new FailureTimeline({
      ...plainVocabulary,
      note: String,
      isFault: (note) => note === 'errs',
    });
    for (const [n, node] of ['c', 'a'].entries())
      timeline.add({ ...turn(n, node), t: n, effects: [{ note: 'errs' }] });
    const faults = (isShrunk: boolean): string[] =>
      timeline
        .context({ ...violation, others: [], event: 1, atMicros: 1 }, [], { isShrunk })
        .chain.flatMap(({ node, words }) => (words.includes('errs') ? `${node ?? 'fault'}: ${words}` : []));
    expect({ original: faults(false), shrunk: faults(true) }).toEqual({
      original: ['fault: a errs'],
      shrunk: ['fault: c errs', 'fault: a errs'],
    });
  });

  it('shows the very last events of the named nodes, and only notable events before those', () => {
    const events: Untimed[] = [turn(1, 'a'), routine(2, 'a'), turn(3, 'c'), turn(4, 'b'), routine(5, 'c')];
    for (let n = 6; n < 14; n++) events.push(routine(n, 'b'));
    expect(numbers(contextOf(events))).toEqual([1, 4, 9, 10, 11, 12, 13]);
  });

  it('includes notable events at other nodes that a named node caused', () => {
    const events = [routine(1, 'c', 'a'), { ...turn(2, 'c'), from: 'a' }, { ...turn(3, 'c'), from: 'd' }];
    expect(numbers(contextOf(events))).toEqual([2]);
  });

  it('includes the faults that affect a named node or all nodes', () => {
    const fault = (n: number, target: string): Untimed => ({
      n,
      e: 'fault',
      fault: { kind: 'heal', target },
    });
    const context = contextOf([fault(1, 'a'), fault(2, 'c'), fault(3, 'all'), { n: 4, e: 'recovery' }]);
    expect(numbers(context)).toEqual([1, 3, 4]);
    expect(context.faults.map(({ n }) => n)).toEqual([1, 2, 3, 4]);
    expect(context.faultCount).toBe(4);
  });

  it('shows all nodes when no node is named', () => {
    const events: Untimed[] = [turn(1, 'a'), turn(2, 'c'), routine(3, 'd')];
    expect(numbers(contextOf(events, { ...violation, node: null, others: [] }))).toEqual([1, 2, 3]);
  });

  it('is bounded, however long the run was', () => {
    const events = Array.from({ length: 100_000 }, (_, n) => turn(n, 'a'));
    const context = contextOf(events);
    expect(context.events).toHaveLength(16);
    expect(context.events.at(-1)?.n).toBe(99_999);
    expect(contextOf(Array.from({ length: 50 }, (_, n) => ({ n, e: 'recovery' }))).faults).toHaveLength(6);
  });
});

describe('the chain of an analysed violation', () => {
  function chainOf(drafts: readonly Draft[], known: ViolationAnalysis, about: Partial<Violation> = {}) {
    const timeline = new FailureTimeline(plainVocabulary);
    for (const event of traceOf(drafts)) timeline.add(event);
    const last = drafts.length - 1;
    return timeline.context({ ...violation, event: last, atMicros: last, ...about }, [], known).chain;
  }
  const needing = (...events: number[]) => ({ steps: { events, changeOf: () => null } });
  const [PING, NOTED, START] = [deliver('b', 'a', 0), timer('a', { note: 'x' }), { e: 'start', node: 'a' }];
  const REQUEST = { e: 'request', node: 'a', from: null, body: 'put' };

  it.each<[string, Draft[], number[], number[]]>([
    ['only needed steps', [PING, NOTED, timer('b')], [0, 2], [0, 2]],
    ['each restart', [START, START, PING, START, NOTED], [2, 4], [1, 2, 3, 4]],
    ['the last of repeated messages', [PING, NOTED, PING], [0, 1, 2], [1, 2]],
    ['repeated steps with notes', [NOTED, PING, NOTED], [0, 1, 2], [0, 1, 2]],
    ['repeated requests of the plan', [REQUEST, NOTED, REQUEST], [0, 1, 2], [0, 1, 2]],
    ['both copies of a duplicate', [PING, { ...PING, duplicateOf: 0 }, NOTED, PING], [1, 2, 3], [0, 1, 2, 3]],
    ['the last of a row of timers', [timer('a', { note: 'y' }), NOTED], [0, 1], [1]],
    [
      'different timers',
      [{ ...NOTED, node: 'b' }, NOTED, { ...NOTED, timer: 'other' }],
      [0, 1, 2],
      [0, 1, 2],
    ],
  ])('has %s', (_, drafts, needed, shown) => {
    expect(chainOf(drafts, needing(...needed)).map(({ n }) => n)).toEqual(shown);
  });

  it('marks the evidence, and ends with the violation', () => {
    const chain = chainOf([PING, NOTED, START], needing(1), { event: 1, evidence: [0] });
    expect(chain.map(({ isEvidence }) => isEvidence)).toEqual([true, undefined]);
  });

  it.each([2, 9])('has the end of a needed save of %i µs only at its time', (save) => {
    const saved = { e: 'durable', node: 'a', t: 3, effects: [{ note: 'saved' }] };
    const chain = chainOf([START, timer('a', { save: 0 }, { save }), saved], needing(1));
    expect(chain.some(({ words }) => words.includes('notes: saved'))).toBe(save === 2);
  });

  it('shows a needed loss like a fault', () => {
    const sends = timer('b', send('c', 'lost', 'other'), send('a', 'sent', 'other'), send('a', 'lost'));
    const losses = [0, 1, 9].map((event) => ({ event, to: 'a' }));
    expect(chainOf([PING, sends, NOTED], { losses }).filter(({ node }) => node === null)).toEqual([
      { n: 1, at: 1, node: null, words: 'ping from b to a is lost (random packet loss)' },
    ]);
  });

  it('ends with a missed deadline and the event that came too late', () => {
    const deadline = { e: 'deadline', node: 'a', description: 'misses its deadline' };
    expect(chainOf([NOTED, deadline], { next: { ...PING, n: 5, t: 5 } }, { event: 0 })).toMatchObject([
      { n: 0 },
      { n: 1, words: 'misses its deadline', isEvidence: true, isDeadline: true },
      { n: 5, words: expect.stringMatching(/^later: .*ping/) as unknown },
    ]);
  });
});
