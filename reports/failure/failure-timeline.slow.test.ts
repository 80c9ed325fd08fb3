import { describe, expect, it } from 'vitest';
import type { Violation } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { FailureTimeline } from './failure-timeline.ts';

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

  it.each([
    { isLate: true, last: 0 },
    { isLate: false, last: 1 },
  ])('ends its chain at the evidence only if the violation is noticed late: %j', ({ isLate, last }) => {
    const timeline = new FailureTimeline({ ...plainVocabulary, isNoticedLate: () => isLate });
    for (const n of [0, 1]) timeline.add({ ...turn(n, 'a'), t: n });

    const { chain } = timeline.context(
      { ...violation, others: [], event: 1, atMicros: 1, evidence: [0] },
      [],
    );

    expect(chain.at(-1)?.n).toBe(last);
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

  it("has the last change of a violation's subject, although a long wait with a repeating error has followed", () => {
    const logs = (n: number, note: string): Untimed => ({ ...turn(n, 'c'), effects: [{ note }] });
    const wait = Array.from({ length: 50_000 }, (_, at) =>
      at % 100 === 0 ? logs(at + 2, 'finds no job7') : routine(at + 2, 'a'),
    );
    const overdue = { ...violation, seen: 'job7 is not done', event: 50_001, atMicros: 60_000 };
    const { chain } = contextOf([logs(1, 'deletes job7'), ...wait], overdue);
    expect(chain.slice(0, 2).map(({ n }) => n)).toEqual([1, 2]);
  });

  it('is bounded, however long the run was', () => {
    const events = Array.from({ length: 100_000 }, (_, n) => turn(n, 'a'));
    const context = contextOf(events);
    expect(context.events).toHaveLength(16);
    expect(context.events.at(-1)?.n).toBe(99_999);
    expect(contextOf(Array.from({ length: 50 }, (_, n) => ({ n, e: 'recovery' }))).faults).toHaveLength(6);
  });
});
