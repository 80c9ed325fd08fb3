import { describe, expect, it } from 'vitest';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { clusterOf } from '../../system/prepare.ts';
import { patched } from '../../testing/patch.ts';
import { Bench, LEADING, partial } from '../testing/checker-cases.ts';
import type { MemberState, Payload } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { preparedDisk } from '../testing/builders.ts';
import { ControllerFixture } from '../testing/controllers.ts';
import { stateOf } from '../testing/election.ts';
import { StepMonitor } from './step-monitor.ts';
import { BIT, raftRule, TIMERS, TRAITS } from './step.ts';
import type { RaftStep } from './step.ts';
import { FOLLOWER } from './testing/rule-cases.ts';

const word = (term: number): Payload => ({ kind: 'timeout-now', term, to: 2 });

/**
 * A fixture with one rule, which records every step of the election timer and rejects any message of term 9.
 */
function watched(): { readonly fixture: MonitorFixture; readonly steps: unknown[] } {
  const steps: unknown[] = [];
  const rule = raftRule({
    id: 'rule',
    sentence: 'No message has term 9.',
    on: ['election timer'],
    check({ node, now, sent }) {
      const terms = sent.map(({ message }) => (message.kind === 'timeout-now' ? message.term : 0));
      steps.push({ node, now, terms });
      return terms.includes(9) ? 'sends term 9' : null;
    },
    expected: 'another term',
  });
  const fixture = new MonitorFixture({
    name: 'steps',
    properties: [rule.info],
    monitor: (view, report) => new StepMonitor({ raft: [rule], controller: [] }, view, report),
  });
  return { fixture: fixture.startAll(), steps };
}

describe('the step monitor', () => {
  it('combines the messages sent before and after a save into one step, with the time of its start', () => {
    const { fixture, steps } = watched();
    const now = fixture.pass(5).world.localClock(0);
    fixture.send(0, 1, word(1)).saving(0, preparedDisk(0)).pass(100);
    fixture.release(0, stateOf(fixture, 0)).send(0, 1, word(2)).pass(0);
    expect(steps).toEqual([{ node: 0, now, terms: [1, 2] }]);
  });

  it('keeps steps of the same instant apart', () => {
    const { fixture, steps } = watched();
    fixture.release(0, stateOf(fixture, 0)).send(0, 1, word(1));
    fixture.world.events += 1;
    fixture.send(0, 1, word(2)).release(0, stateOf(fixture, 0));
    fixture.release(1, stateOf(fixture, 1)).send(1, 0, word(3)).pass(0);
    expect(steps).toMatchObject([{ terms: [1] }, { terms: [2] }, { node: 1, terms: [3] }]);
  });

  it('does not check a step that a crash interrupts', () => {
    const { fixture, steps } = watched();
    fixture.release(0, stateOf(fixture, 0)).send(0, 1, word(9)).stop(0).start(0, preparedDisk(0));
    fixture.release(0, stateOf(fixture, 0)).pass(0);
    expect(steps).toMatchObject([{ terms: [] }]);
  });

  it('checks only the first few routine steps of each kind, such as heartbeats, and starts again after a link or node changes', () => {
    const { fixture, steps } = watched();
    const repeat = (): number => {
      for (let i = 0; i < 10; i += 1)
        fixture
          .release(0, stateOf(fixture, 0))
          .send(0, 1, word(i % 3))
          .pass(1);
      return steps.length;
    };
    expect(repeat()).toBe(3);
    fixture.conditions();
    expect(repeat()).toBe(6);
    expect(steps.at(-3)).toMatchObject({ terms: [0] });
  });

  it('describes the step that violates a rule', () => {
    const { fixture } = watched();
    fixture.release(0, stateOf(fixture, 0)).send(0, 1, word(9)).pass(0);
    expect(fixture.violations.map(({ detail }) => detail)).toMatchObject([
      { message: 'ctrl1 sends term 9.', seen: 'election timer: follower in term 1; sent timeout-now' },
    ]);
  });

  it("numbers the timers as a controller's process does", () => {
    const [first] = clusterOf(generateRun(openScenario('eviction'), 1)).nodes;
    expect(first?.process.timers).toEqual(TIMERS);
  });
});

describe('the steps that a rule receives', () => {
  const ELECTION = { kind: 'timer', timer: 0 } as const;
  const RECEIVED = partial({ kind: 'receive', from: 0, message: word(2) });

  /** Returns a monitor whose only rule records a part of each step, and rejects the step. */
  function recording(read: (step: RaftStep) => unknown, fields: object = {}) {
    const bench = new Bench();
    const { world, report } = bench;
    const seen: unknown[] = [];
    const details: unknown[] = [];
    const check = (step: RaftStep): string => `fails check ${seen.push(read(step))}`;
    const rule = raftRule({ id: 'rule', sentence: '', expected: '', check, ...fields });
    const monitor = new StepMonitor({ raft: [rule], controller: [] }, world, {
      ...report,
      violate: (_, detail) => void details.push(detail),
    });
    const take: StepMonitor['onStep'] = (...step) => {
      monitor.onStep(...step);
      bench.runUntil(world.now);
      world.events += 1;
    };
    return { bench, world, monitor, take, seen, details };
  }

  it('show the timers that they have set', () => {
    const { monitor, take, seen } = recording((step) => [step.set, step.min(BIT.apply), step.max(BIT.apply)]);
    for (const timer of [0, 1, 3]) monitor.onTimerSet(0, timer, 10 + timer, 20 + timer);
    take(0, FOLLOWER, FOLLOWER, ELECTION);
    take(0, FOLLOWER, FOLLOWER, RECEIVED);
    expect(seen).toEqual([
      [0b1011, 13, 23],
      [0, 13, 23],
    ]);
  });

  it("are dated to their first save, and unaffected by other nodes' saves and crashes", () => {
    const { bench, world, monitor, seen } = recording(({ now }) => now);
    for (const node of [0, 0, 4]) {
      monitor.onSaving(node);
      world.now += 5;
    }
    monitor.onStep(0, FOLLOWER, FOLLOWER, ELECTION);
    for (const node of [1, 4]) monitor.onStop(node);
    bench.runUntil(world.now);
    expect(seen).toEqual([0]);
  });

  it.each([
    [{}, ['start', 'election timer', 'timeout-now']],
    [{ on: ['start'] }, ['start']],
    [{ only: 'leader' }, ['election timer']],
    [{ when: ({ from }: RaftStep) => from === 0 }, ['timeout-now']],
  ])('are selected by %o', (fields, causes) => {
    const { take, seen } = recording(({ cause }) => cause, fields);
    take(1, undefined, FOLLOWER, null);
    take(1, FOLLOWER, LEADING, ELECTION);
    take(1, LEADING, FOLLOWER, RECEIVED);
    expect(seen).toEqual(causes);
  });

  it.each([{ leader: 1 }, { 'role.kind': 'candidate' }])(
    "include a leader's first three routine steps per member, and the step that sets %j",
    (change) => {
      const { take, seen } = recording(() => null);
      for (let i = 0; i < 12; i += 1) take(0, LEADING, LEADING, ELECTION);
      take(0, LEADING, patched(LEADING, change), ELECTION);
      expect(seen).toHaveLength(3 * 3 + 1);
    },
  );

  it("exclude a blank controller's messages, and show a restart of its Raft as a start", () => {
    const member = new ControllerFixture({ name: 'none', properties: [], monitor: () => ({}) })
      .startController(1)
      .controller(1);
    const blank = { ...member, cluster: 0 };
    const { take, seen } = recording(({ cause }) => cause);
    take(1, blank, blank, RECEIVED);
    take(1, blank, blank, ELECTION);
    take(1, blank, patched(member, { 'raft.fixed.self': 1 }), RECEIVED);
    take(1, member, member, RECEIVED);
    expect(seen).toEqual(['election timer', 'start', 'timeout-now']);
  });

  it('lack the refusal of a request that an earlier step has forwarded', () => {
    const member = new ControllerFixture({ name: 'none', properties: [], monitor: () => ({}) })
      .startController(1)
      .controller(1);
    const waiting = { ...member, forwarded: { count: 1, pending: [{ tag: 4096, request: { tag: 5 } }] } };
    const { monitor, take, seen } = recording(({ sent }) => sent.map(({ to }) => to));
    monitor.onSend(1, 2, word(2));
    monitor.onSend(1, 7, { kind: 'refused', tag: 5, reason: 'BUSY', leader: null });
    take(1, waiting, member, RECEIVED);
    expect(seen).toEqual([[2]]);
  });

  it('are reported with their sender, their change of role and the property at risk', () => {
    const { take, details } = recording(() => null, { protects: () => 'safety' });
    take(1, LEADING, FOLLOWER, RECEIVED);
    take(1, FOLLOWER, FOLLOWER, partial({ kind: 'request', body: { kind: 'read' } }));
    expect(details).toMatchObject([
      {
        protects: 'safety',
        others: [0],
        seen: 'timeout-now from ctrl1: leader in term 2 → follower in term 2; sent nothing',
      },
      { others: [], seen: 'request: follower in term 2; sent nothing' },
    ]);
  });

  it.each<{ step: string; before?: MemberState; after: MemberState; setsTimer?: true; traits: string[] }>([
    { step: 'changes nothing', before: FOLLOWER, after: FOLLOWER, traits: [] },
    { step: 'sets a timer', before: FOLLOWER, after: FOLLOWER, setsTimer: true, traits: ['sets a timer'] },
    { step: 'starts the member', after: FOLLOWER, traits: ['new role'] },
    {
      step: 'changes the term',
      before: FOLLOWER,
      after: patched(FOLLOWER, { 'durable.term': 3 }),
      traits: ['new role'],
    },
    {
      step: 'wins an election',
      before: FOLLOWER,
      after: { ...FOLLOWER, role: LEADING.role },
      traits: ['leader', 'new role'],
    },
    {
      step: 'begins a transfer',
      before: LEADING,
      after: patched(LEADING, { 'role.transfer': {} }),
      traits: ['leader', 'transfer'],
    },
    {
      step: 'changes the log',
      before: FOLLOWER,
      after: patched(FOLLOWER, { 'durable.log.length': 1 }),
      traits: ['new log'],
    },
    {
      step: 'follows a removal',
      before: patched(FOLLOWER, { 'durable.removed': true }),
      after: FOLLOWER,
      traits: ['removed'],
    },
  ])(
    'include a step that $step only if the rule is restricted to one of $traits',
    ({ before, after, setsTimer, traits }) => {
      const receivers = Object.keys(TRAITS).filter((only) => {
        const { monitor, take, seen } = recording(() => null, { only });
        if (setsTimer) monitor.onTimerSet(0, 0, 10, 20);
        take(0, before, after, before === undefined ? null : RECEIVED);
        return seen.length > 0;
      });
      expect(receivers).toEqual(traits);
    },
  );
});
