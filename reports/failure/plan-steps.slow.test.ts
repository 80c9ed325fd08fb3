import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../sim/index.ts';
import { sampleViolation } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { FailureTimeline } from './failure-timeline.ts';
import { withCauses } from './missing-causes.ts';
import { MAX_PLAN_STEPS } from './plan-steps.ts';

type Fields = Readonly<Record<string, unknown>>;
type Event = readonly [t: number, e: string, fields: Fields];

/** Returns the reported steps of a run that fails at node `ann`, each as `time node description`. */
function stepsOf(events: readonly Event[], isShrunk = true, plan?: object): string[] {
  const timeline = new FailureTimeline(plainVocabulary, plan);
  const traced = events.map(([t, e, fields], i) => ({ n: i + 1, t, e, ...fields }));
  for (const event of withCauses(traced)) timeline.add(event);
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

describe('the faults and requests of a shrunk plan', () => {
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

  it('are shown for a run that was not shrunk only if its plan is short', () => {
    const load = Array.from({ length: MAX_PLAN_STEPS }, (_, id) => asked(1, 'cid', id, `write ${id}`));
    expect(stepsOf(events, false)).toEqual(stepsOf(events));
    expect(stepsOf([...load, ...events], false)).toEqual([
      '20 ann receives request read from the workload; returns old',
    ]);
  });

  it('include equal faults as one step, however long the plan of a run that was not shrunk is', () => {
    const load = Array.from({ length: MAX_PLAN_STEPS }, (_, id) => asked(1, 'cid', id, `write ${id}`));
    const faults = [2, 3, 4].map((t) => fault(t, full));
    expect(stepsOf([...load, ...faults, ...events], false)).toEqual([
      '2 fault 4 × fill the disk of server; the last at 0:00.000005',
      '20 ann receives request read from the workload; returns old',
    ]);
  });

  it('are not repeated if the chain has them', () => {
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
      '5 bob receives request begin from the workload',
      '6 server receives begin from bob',
      '7 fault pause ann for 20 µs',
      '27 ann receives go from server',
    ]);
  });

  const last = asked(900, 'ann', 1, 'read');
  const cut = (to: string, message: string): Fields => ({ send: to, message, fate: 'cut' });

  it('have their own response, even if a later step shows an equal one', () => {
    const steps = stepsOf([1, 2].map((id) => asked(id, 'ann', id, 'read', { respond: id, body: 'old' })));
    expect(steps).toEqual([1, 2].map((t) => `${t} ann receives request read from the workload; returns old`));
  });

  it('say which messages a fault has dropped', () => {
    const steps = stepsOf([
      fault(1, { kind: 'isolate', node: 'bob', for: 5 }),
      fault(1, { kind: 'crash', node: 'cid', for: 5 }),
      [2, 'timer', { node: 'bob', timer: 'x', effects: [cut('dan', 'vote'), { send: 'dan', fate: 'lost' }] }],
      [3, 'drop', { node: 'cid', from: 'dan', why: 'down' }],
      [4, 'drop', { node: 'cid', from: 'dan', why: 'down' }],
      [9, 'timer', { node: 'bob', timer: 'x', effects: [cut('dan', 'late')] }],
      last,
    ]);
    expect(steps.slice(0, -1)).toEqual([
      '1 fault isolate bob for 5 µs; drops vote from bob',
      '1 fault crash cid, back after 5 µs; drops 2 messages',
    ]);
  });

  it('include those that were skipped or dropped', () => {
    const dropped: Event = [2, 'drop', { node: 'bob', from: null, why: 'down' }];
    expect(stepsOf([fault(1, full, { skipped: 'no effect' }), dropped, last]).slice(0, -1)).toEqual([
      '1 fault fill the disk of server; skipped: no effect',
      '2 bob drops a workload request: node is down',
    ]);
  });

  it('include a request from before the events that are kept', () => {
    const ticks = Array.from({ length: 40_000 }, (): Event => [2, 'timer', { node: 'bob', timer: 'x' }]);
    expect(stepsOf([asked(1, 'cid', 1, 'write'), ...ticks, last])[0]).toMatch(
      /^1 cid receives request write/,
    );
  });

  it('do not include the requests with which a property has probed for a recovery', () => {
    const probes = [2, 3, 4, 5].map((id) => asked(id, 'cid', id, 'probe'));
    const plan = { requests: [{ at: 1 }, { at: 900 }] };
    expect(stepsOf([asked(1, 'cid', 1, 'write'), ...probes, last], true, plan)).toEqual([
      '1 cid receives request write from the workload',
      '900 ann receives request read from the workload',
    ]);
  });

  it('count the skipped faults of a group', () => {
    const faults = [1, 2, 3, 4].map((t) => fault(t, full, ...(t === 2 ? [{ skipped: 'no effect' }] : [])));
    expect(stepsOf([...faults, last])[0]).toContain('4 × fill the disk of server (1 skipped); the last');
  });

  it('give the outcome of the last one in a group', () => {
    const load = [1, 2, 3, 4].map((id) => asked(id, 'cid', id, 'put', { respond: id, body: 'error' }));
    expect(stepsOf([...load, last])[0]).toBe(
      '1 cid 4 × receives request put from the workload; the last at 0:00.000004 returns error (the same for 4 of 4)',
    );
  });

  it('are grouped if they repeat, and by kind if there are too many', () => {
    const pauses = [1, 2, 3, 4].map((t) => fault(t, { kind: 'pause', node: 'bob', for: 1 }));
    const load = Array.from({ length: 20 }, (_, id) =>
      asked(10 + id, id % 2 ? 'cid' : 'dan', id, `put ${id}`),
    );
    expect(stepsOf([...pauses, fault(5, full), ...load, last])).toEqual([
      '1 fault 4 × pause bob for 1 µs; the last at 0:00.000004',
      '5 fault fill the disk of server',
      '10 workload 20 × request at dan, cid; the last at 0:00.000029',
      '900 ann receives request read from the workload',
    ]);
  });

  it('are all counted exactly once, in a few steps', async () => {
    const node = fc.constantFrom('ann', 'bob', 'cid');
    const kind = fc.constantFrom('pause' as const, 'crash' as const, 'isolate' as const, null);
    const plans = fc.array(fc.record({ node, kind, value: fc.nat(3) }), { maxLength: 60, size: 'max' });
    const counted = fc.property(plans, (plan) => {
      const items = plan.map(({ node, kind, value }, t) =>
        kind === null ? asked(t, node, t, `put ${value}`) : fault(t, { kind, node, for: value + 1 }),
      );
      const steps = stepsOf([...items, last]);
      const count = steps.reduce((sum, step) => sum + Number(/(\d+) × /.exec(step)?.[1] ?? 1), 0);
      expect(count).toBe(plan.length + 1);
      expect(steps.length).toBeLessThanOrEqual(MAX_PLAN_STEPS);
    });
    await fc.assert(counted, { seed: 1, numRuns: 200 });
  });
});
