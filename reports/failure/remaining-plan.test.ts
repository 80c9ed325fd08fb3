import { describe, expect, it } from 'vitest';
import type { Fault } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { FailureTimeline } from './failure-timeline.ts';

type Fields = Readonly<Record<string, unknown>>;
type Event = readonly [t: number, e: string, fields: Fields];

/** Returns the reported steps of a run that fails at node `ann`, each as `time node description`. */
function stepsOf(events: readonly Event[], isShrunk = true): string[] {
  const timeline = new FailureTimeline(plainVocabulary);
  for (const [i, [t, e, fields]] of events.entries()) timeline.add({ n: i + 1, t, e, ...fields });
  const end = { event: events.length, atMicros: events.at(-1)?.[0] ?? 0 };
  const { chain } = timeline.context({ ...sampleViolation, node: 'ann', others: [], ...end }, [], {
    isShrunk,
  });
  return chain.map(({ at, node, words }) => `${at} ${node ?? 'fault'} ${words}`);
}

const fault = (t: number, what: Fault, ...effects: Fields[]): Event => [t, 'fault', { fault: what, effects }];
const asked = (t: number, node: string, id: number, body: string, ...effects: Fields[]): Event => [
  t,
  'request',
  { node, from: null, id, body, effects },
];
const full: Fault = { kind: 'diskFull', node: 'server' };

describe('the remaining faults and requests of a shrunk plan', () => {
  const events = [
    fault(5, full),
    asked(10, 'bob', 1, 'write'),
    [14, 'timer', { node: 'bob', timer: 'wait', effects: [{ respond: 1, body: 'done' }] }],
    asked(20, 'ann', 1, 'read', { respond: 1, body: 'old' }),
  ] as const;

  it('are shown with their responses, even if the causal chain does not lead to them', () => {
    expect(stepsOf(events)).toEqual([
      '5 fault fill the disk of server',
      '10 bob receives request write from the workload; after 4 µs returns done',
      '20 ann receives request read from the workload; returns old',
    ]);
  });

  it('are not shown for a run that was not shrunk, whose plan is mostly irrelevant', () => {
    expect(stepsOf(events, false)).toEqual(['20 ann receives request read from the workload; returns old']);
  });

  it('are not repeated if the chain has them or follows from them', () => {
    const send = (to: string, message: string): Fields => ({ send: to, message, fate: 'sent' });
    const steps = stepsOf([
      asked(5, 'bob', 1, 'begin', send('server', 'begin')),
      [
        6,
        'deliver',
        { node: 'server', from: 'bob', sentAt: 5, message: 'begin', effects: [send('ann', 'go')] },
      ],
      fault(7, { kind: 'pause', node: 'ann', for: 20 }),
      [27, 'deliver', { node: 'ann', from: 'server', sentAt: 6, message: 'go' }],
    ]);
    expect(steps).toEqual([
      '6 server sends go to ann',
      '7 fault pause ann for 20 µs',
      '27 ann receives go from server',
    ]);
  });

  it('include the requests as steps that a shortened chain keeps', () => {
    const timeline = new FailureTimeline(plainVocabulary);
    timeline.add({ n: 1, t: 1, e: 'request', node: 'ann', from: null, id: 1, body: 'read' });
    const violation = { ...sampleViolation, node: 'ann', others: [], event: 1, atMicros: 1 };
    const isKept = (isShrunk: boolean): boolean[] =>
      timeline.context(violation, [], { isShrunk }).chain.map(({ isNeeded }) => isNeeded === true);
    expect({ shrunk: isKept(true), original: isKept(false) }).toEqual({ shrunk: [true], original: [false] });
  });

  it('are limited to the last three faults at the involved nodes, and to at most three requests', () => {
    const paused: Fault = { kind: 'pause', node: 'ann', for: 1 };
    const steps = stepsOf([
      fault(1, full, { skipped: 'no effect' }),
      fault(2, full),
      ...[3, 4, 5, 6].map((t) => fault(t, paused)),
      fault(7, full),
      ...[11, 12, 13, 14].map((t) => asked(t, 'bob', t, 'write')),
      asked(20, 'ann', 1, 'read'),
    ]);
    expect(steps).toEqual([
      '2 fault 3 more faults',
      ...[4, 5, 6].map((t) => `${t} fault pause ann for 1 µs`),
      '20 ann receives request read from the workload',
    ]);
  });
});
