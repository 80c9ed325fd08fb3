import { describe, expect, it } from 'vitest';
import type { Fault, TraceEvent, Violation } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import { chainSteps } from './chain-steps.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Numbers the events by their position, starting at 1. */
const numbered = (events: readonly (readonly [t: number, e: string, fields: Fields])[]): TraceEvent[] =>
  events.map(([t, e, fields], i) => ({ n: i + 1, t, e, ...fields }));

const send = (to: string, message: unknown): Fields => ({ send: to, message, fate: 'sent' });
const fault = (what: Fault, ...effects: Fields[]): Fields => ({ fault: what, effects });

/** The numbers of the events that led to a violation at this node, by its last event or at a later time. */
function chainTo(
  node: string,
  events: readonly TraceEvent[],
  atMicros?: number,
  others: readonly string[] = [],
): number[] {
  const last = events.at(-1);
  const violation: Violation = {
    ...sampleViolation,
    node,
    others,
    event: last?.n ?? 0,
    atMicros: atMicros ?? last?.t ?? 0,
  };
  return causalChain(events, violation).map(({ n }) => n);
}

it('shows the faults that were active when a liveness property timed out', () => {
  const crash = (node: string, seconds: number): Fields => fault({ kind: 'crash', node, for: seconds });
  const events = numbered([
    [1, 'fault', crash('a', 2)],
    [5, 'fault', crash('b', 50)],
    [9, 'request', { node: 'ann', from: null, id: 1, body: 'lamp' }],
    [12, 'deliver', { node: 'c', from: 'b', sentAt: 4, message: 'late' }],
  ]);
  const violation = { ...sampleViolation, node: 'ann', others: [], event: 4, atMicros: 30, evidence: [3] };
  expect(causalChain(events, violation).map(({ n }) => n)).toEqual([2, 3]);
});

describe('the chain from a fault to a violation', () => {
  it('includes the step that triggered a crash which waited for a save or send, and the messages sent before it', () => {
    const crash: Fault = { kind: 'crash', node: 'keeper', when: { on: 'save', n: 1 }, for: 5 };
    const events = numbered([
      [0, 'start', { node: 'keeper', disk: 'blank' }],
      [5, 'fault', fault(crash)],
      [9, 'timer', { node: 'keeper', timer: 'decide', effects: [send('a', 'commit'), { down: 'keeper' }] }],
      [14, 'start', { node: 'keeper', disk: 'blank' }],
      [20, 'timer', { node: 'keeper', timer: 'decide', effects: [send('b', 'abort')] }],
      [21, 'deliver', { node: 'b', from: 'keeper', sentAt: 20, message: 'abort' }],
    ]);
    expect(chainTo('b', events)).toEqual([2, 3, 4, 5, 6]);
    const steps = chainSteps(events.slice(1), plainVocabulary).map(({ words }) => words);
    expect(steps[1]).toBe('timer decide fires; sends commit to a; goes down');
  });

  it('leads from a node that lost its disk through its response to the receiver', () => {
    const events = numbered([
      [0, 'start', { node: 'keeper', disk: 'blank' }],
      [5, 'timer', { node: 'a', timer: 'ask', effects: [send('keeper', 'ask')] }],
      [6, 'request', { node: 'keeper', from: 'a', body: 'ask', effects: [send('a', 'yes')] }],
      [7, 'deliver', { node: 'a', from: 'keeper', sentAt: 6, message: 'yes' }],
      [10, 'fault', fault({ kind: 'crash', node: 'keeper', for: 5 }, { down: 'keeper', reason: null })],
      [15, 'start', { node: 'keeper', disk: 'blank' }],
      [20, 'timer', { node: 'b', timer: 'ask', effects: [send('keeper', 'ask')] }],
      [21, 'request', { node: 'keeper', from: 'b', body: 'ask', effects: [send('b', 'yes')] }],
      [22, 'deliver', { node: 'b', from: 'keeper', sentAt: 21, message: 'yes' }],
    ]);
    expect(chainTo('b', events)).toEqual([5, 6, 8, 9]);
  });

  it('ends with the loss of the disk that a member did not survive', () => {
    const events = numbered([
      [7, 'timer', { node: 'keeper', timer: 'decide', effects: [{ note: 'committed' }] }],
      [8, 'fault', fault({ kind: 'diskWipe', node: 'a', for: 5 })],
      [9, 'fault', fault({ kind: 'diskWipe', node: 'keeper', for: 50 })],
      [10, 'timer', { node: 'b', timer: 'tick' }],
    ]);
    expect(chainTo('keeper', events, 20)).toEqual([1, 3]);
  });

  it('includes the sending of a message that a pause delayed, but no fault without an effect', () => {
    const events = numbered([
      [5, 'fault', fault({ kind: 'pause', node: 'b', for: 50 })],
      [10, 'timer', { node: 'a', timer: 'x', effects: [send('b', { m: 1 }), send('b', { m: 2 })] }],
      [11, 'timer', { node: 'a', timer: 'x', effects: [send('b', { m: 1 })] }],
      [12, 'fault', fault({ kind: 'pause', node: 'b', for: 50 }, { skipped: 'no effect' })],
      [55, 'resume', { node: 'b' }],
      [55, 'deliver', { node: 'b', from: 'a', sentAt: 10, message: { m: 2 } }],
    ]);
    expect(chainTo('b', events)).toEqual([1, 2, 6]);
  });

  it.each<[string, Fault, boolean]>([
    ['a partition', { kind: 'partition', groups: [['leader'], ['a', 'b']], for: 100 }, true],
    ['a crash', { kind: 'crash', node: 'leader', for: 100 }, true],
    ['a cut link', { kind: 'cut', link: { from: 'leader', to: 'a' }, for: 100 }, true],
    ['not the link the other way', { kind: 'cut', link: { from: 'a', to: 'leader' }, for: 100 }, false],
    ['not a partition of others', { kind: 'partition', groups: [['b'], ['a']], for: 100 }, false],
    [
      'not one that lets the leader send',
      { kind: 'partition', groups: [['leader'], ['a']], oneWay: true },
      false,
    ],
  ])(
    'blames a fault for a timeout only if it blocked the messages that used to reset the timer: %s',
    (_, what, isCause) => {
      const beat = (t: number): [number, string, Fields] => {
        const effects = [{ timer: 'election', due: t + 30 }];
        return [t, 'deliver', { node: 'a', from: 'leader', sentAt: t - 1, message: 'beat', effects }];
      };
      const events = numbered([
        beat(10),
        beat(20),
        [25, 'fault', fault(what)],
        [50, 'timer', { node: 'a', timer: 'election', effects: [{ note: 'stands' }, send('b', 'vote')] }],
        [51, 'deliver', { node: 'b', from: 'a', sentAt: 50, message: 'vote', effects: [{ save: 2 }] }],
        [53, 'durable', { node: 'b', effects: [send('a', 'granted')] }],
      ]);
      // Where no fault is the cause, the chain begins with the message that the timer was set with.
      expect(chainTo('b', events)).toEqual(isCause ? [3, 4, 5, 6] : [2, 4, 5, 6]);
    },
  );

  it('leads from a timer to the lost message that it waited for, and to the preceding request', () => {
    const lost = { ...send('b', 'outcome'), fate: 'lost' };
    const events = numbered([
      [1, 'timer', { node: 'client', timer: 'begin', effects: [send('a', 'begin')] }],
      [2, 'request', { node: 'a', from: 'client', body: 'begin', effects: [send('b', 'prepare')] }],
      [3, 'deliver', { node: 'b', from: 'a', sentAt: 2, message: 'prepare', effects: [{ save: 1 }] }],
      [4, 'durable', { node: 'b', effects: [send('a', 'yes'), { timer: 'wait', due: 9 }] }],
      [5, 'deliver', { node: 'a', from: 'b', sentAt: 4, message: 'yes', effects: [lost] }],
      [6, 'timer', { node: 'client', timer: 'begin' }],
      [9, 'timer', { node: 'b', timer: 'wait', effects: [{ save: 1 }] }],
    ]);
    expect(chainTo('b', events)).toEqual([1, 2, 3, 4, 5, 7]);
    expect(
      chainSteps(
        [events[4], events[6]].flatMap((event) => event ?? []),
        plainVocabulary,
      )[0]?.words,
    ).toBe('receives yes from b; sends outcome to b (lost)');
  });

  it('includes the last iteration of a loop and its initial request, but no unrelated lost response', () => {
    const asks = (round: number): Fields => send('queue', `ask ${round}`);
    const answered = (round: number, t: number): [number, string, Fields][] => [
      [
        t,
        'deliver',
        {
          node: 'queue',
          from: 'a',
          sentAt: t - 1,
          message: `ask ${round}`,
          effects: [send('a', `job ${round}`)],
        },
      ],
      [t + 1, 'deliver', { node: 'a', from: 'queue', sentAt: t, message: `job ${round}` }],
    ];
    const goesOn = (round: number, t: number, since: number): [number, string, Fields] => [
      t,
      'timer',
      { node: 'a', timer: 'wake', effects: [{ since }, asks(round)] },
    ];
    const alive = { ...send('a', 'alive'), fate: 'lost' };
    const events = numbered([
      [1, 'request', { node: 'a', from: null, body: 'work', effects: [asks(1)] }],
      ...answered(1, 2),
      goesOn(2, 14, 3),
      ...answered(2, 15),
      goesOn(3, 24, 6),
      ...answered(3, 25),
      [30, 'deliver', { node: 'queue', from: 'b', sentAt: 29, message: 'beat', effects: [alive] }],
      goesOn(4, 34, 9),
      ...answered(4, 35),
    ]);
    expect(chainTo('a', events)).toEqual([1, 11, 12, 13]);
  });

  it('leads to each event that the property needs to see, and includes the conflicting changes to a file', () => {
    const did = (kind: string, how: 'reads' | 'changes') => ({ did: { kind }, [how]: ['/lock'] });
    const events = numbered([
      [1, 'request', { node: 'a', from: null, body: 'work', effects: [send('nas', 'take')] }],
      [
        2,
        'deliver',
        {
          node: 'nas',
          from: 'a',
          sentAt: 1,
          message: 'take',
          effects: [did('folder', 'changes'), send('a', 'yes')],
        },
      ],
      [3, 'deliver', { node: 'a', from: 'nas', sentAt: 2, message: 'yes' }],
      [4, 'timer', { node: 'a', timer: 'beat' }],
      [5, 'timer', { node: 'nas', timer: 'wake', effects: [{ since: 2 }, did('remove', 'changes')] }],
      [6, 'request', { node: 'b', from: null, body: 'work', effects: [send('nas', 'take')] }],
      [
        7,
        'deliver',
        {
          node: 'nas',
          from: 'b',
          sentAt: 6,
          message: 'take',
          effects: [did('folder', 'changes'), send('b', 'yes')],
        },
      ],
      [8, 'deliver', { node: 'b', from: 'nas', sentAt: 7, message: 'yes' }],
    ]);
    const violation = { ...sampleViolation, node: 'b', others: ['a'], event: 8, atMicros: 8 };
    expect(causalChain(events, violation, [3]).map(({ n }) => n)).toEqual([1, 2, 3, 5, 6, 7, 8]);
  });

  it('includes the write to a file, however often others have read it since', () => {
    const uses = (how: 'reads' | 'changes'): Fields => ({
      node: 'nas',
      from: null,
      body: how,
      effects: [{ did: {}, [how]: ['/lock'] }],
    });
    const looks = Array.from({ length: 40 }, (_, at) => [4 + at, 'request', uses('reads')] as const);
    const events = numbered([
      [1, 'request', uses('changes')],
      [2, 'request', uses('changes')],
      [3, 'request', uses('changes')],
      ...looks,
    ]);
    expect(chainTo('nas', events)).toEqual([1, 2, 3, 42, 43]);
  });

  it('follows a retransmission to the fault that affected the other of two conflicting nodes', () => {
    const lost = { ...send('keeper', 'ask'), fate: 'cut' };
    const events = numbered([
      [5, 'fault', fault({ kind: 'isolate', node: 'keeper', for: 5 })],
      [6, 'request', { node: 'a', from: null, body: 'go', effects: [lost] }],
      [12, 'timer', { node: 'a', timer: 'again', effects: [send('keeper', 'ask')] }],
      [13, 'deliver', { node: 'keeper', from: 'a', sentAt: 12, message: 'ask', effects: [send('a', 'yes')] }],
      [14, 'deliver', { node: 'a', from: 'keeper', sentAt: 13, message: 'yes' }],
      [15, 'request', { node: 'b', from: null, body: 'go' }],
    ]);
    expect(chainTo('b', events, 15, ['a'])).toEqual([1, 3, 4, 5, 6]);
    const routine = { ...plainVocabulary, isRoutine: (message: unknown) => message === 'ask' };
    const steps = chainSteps(events.slice(2), routine).map(({ words }) => words);
    expect(steps).toEqual(['receives yes from keeper', 'receives request go from the workload']);
  });

  it('ends with the event that violated the property, at whichever node it occurred', () => {
    const events = numbered([
      [1, 'timer', { node: 'a', timer: 'x', effects: [send('client', 'written')] }],
      [1, 'start', { node: 'b', disk: 'blank' }],
      [2, 'deliver', { node: 'client', from: 'a', sentAt: 1, message: 'written' }],
    ]);
    expect(chainTo('b', events)).toEqual([1, 3]);
  });

  it('ends with the last state change if a liveness property timed out', () => {
    const events = numbered([
      [5, 'fault', fault({ kind: 'crash', node: 'a', for: 5 }, { down: 'a', reason: null })],
      [10, 'start', { node: 'a', disk: 'durable', effects: [{ note: 'alone' }] }],
      [20, 'timer', { node: 'a', timer: 'x' }],
    ]);
    expect(chainTo('a', events, 1_000)).toEqual([1, 2]);
    expect(chainTo('a', events)).toEqual([1, 2, 3]);
  });

  it('is empty where there is no event to end with', () => {
    expect(chainTo('a', [])).toEqual([]);
    expect(chainTo('a', numbered([[5, 'recovery', {}]]))).toEqual([]);
  });
});

it.each([
  ['diskWipe', 'a', 2, [1, 2]],
  ['diskCorrupt', 'a', 2, [1, 2]],
  ['pause', 'a', 2, [1]],
  ['diskWipe', 'b', 2, [1]],
  ['diskWipe', 'a', 1, [1]],
] as const)(
  "adds the loss of a node's disk up to the violation: %s of %s, event %i",
  (kind, node, event, chain) => {
    const events = numbered([
      [1, 'timer', { node: 'a' }],
      [2, 'fault', fault({ kind, node, for: 1 })],
      [3, 'timer', { node: 'a' }],
    ]);
    const violation = { ...sampleViolation, node: 'a', others: [], event, atMicros: event };
    expect(causalChain(events, violation).map(({ n }) => n)).toEqual(chain);
  },
);

it('counts a fault as active from its start until just before its end', () => {
  const pause = fault({ kind: 'pause', node: 'b', for: 1 });
  const events = numbered([
    [1, 'fault', pause],
    [2, 'fault', pause],
    [2, 'timer', { node: 'a' }],
    [3, 'timer', { node: 'a' }],
    [4, 'fault', pause],
  ]);
  const violation = { ...sampleViolation, event: 5, evidence: [3, 4] };
  expect(causalChain(events, violation).map(({ n }) => n)).toEqual([2, 3, 4]);
});

it("adds the other side of a race, and the plan's request behind it", () => {
  const events = numbered([
    [1, 'request', { node: 'b', from: null, effects: [send('a', 'put')] }],
    [2, 'deliver', { node: 'a', from: 'b', message: 'put', effects: [{ timer: 'flush' }] }],
    [3, 'timer', { node: 'a', timer: 'flush', effects: [{ changes: ['f'] }] }],
    [4, 'timer', { node: 'a', timer: 'other', effects: [{ changes: ['f'] }] }],
  ]);
  expect(chainTo('a', events)).toEqual([1, 3, 4]);
});
