import { describe, expect, it } from 'vitest';
import type { MembershipNote } from '../../../core/controller/index.ts';
import { STEPS } from '../joining/join-progress.ts';
import type { JoinStep } from '../joining/join-progress.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { joinCoverage } from './joins.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';

const LEADER = 0;
const TARGET = 3;

type Outcome = Extract<MembershipNote, { kind: 'join-audit' }>['outcome'];

class Join extends MonitorFixture {
  constructor() {
    super(joinCoverage(), 4);
    this.startAll(4);
    this.send(LEADER, TARGET, { kind: 'join-check', cluster: 1, join: 7, layer: 'network' });
  }

  audit(layer: JoinStep, outcome: Outcome = 'passed'): this {
    const found = { found: '', remedy: '' };
    return this.note(LEADER, {
      kind: 'join-audit',
      cluster: 1,
      join: 7,
      node: TARGET,
      layer,
      outcome,
      ...found,
    });
  }

  /** Passes all steps before this one. */
  upTo(step: JoinStep): this {
    for (const each of STEPS.slice(0, STEPS.indexOf(step))) this.audit(each);
    return this;
  }

  ends(): this {
    const outcome = { outcome: 'TIMEOUT', found: '', remedy: '' } as const;
    return this.note(LEADER, { kind: 'join-ended', cluster: 1, join: 7, node: TARGET, ...outcome });
  }

  cut(from: number, to: number): this {
    this.world.setOneWay(from, to, { cut: true });
    return this.conditions();
  }

  mend(): this {
    this.world.setLink(LEADER, TARGET, { cut: false });
    return this.conditions();
  }

  get seen(): string[] {
    return [...this.exercised].flatMap(([id, times]) => Array.from({ length: times }, () => id));
  }
}

describe.each(STEPS)('the coverage property join-interrupted-at-%s', (step) => {
  const interrupted = [`join-interrupted-at-${step}`];

  it('is the only such property reached if the leader or the joining node crashes in that step of the join', () => {
    expect(new Join().upTo(step).seen).toEqual([]);
    expect(new Join().upTo(step).stop(LEADER).seen).toEqual(interrupted);
    expect(new Join().upTo(step).stop(TARGET).seen).toEqual(interrupted);
  });

  it('is reached once if the leader and the joining node lose contact in that step, in at least one direction', () => {
    expect(new Join().upTo(step).cut(LEADER, TARGET).cut(TARGET, LEADER).stop(TARGET).seen).toEqual(
      interrupted,
    );
    expect(new Join().upTo(step).cut(TARGET, LEADER).seen).toEqual(interrupted);
  });

  it('is not reached if another node crashes or is cut off', () => {
    expect(new Join().upTo(step).stop(1).cut(LEADER, 2).cut(2, TARGET).seen).toEqual([]);
  });

  it('is not reached if the leader and the joining node had no contact when the step began', () => {
    const b = new Join().upTo(step).cut(LEADER, TARGET);
    const next = STEPS[STEPS.indexOf(step) + 1];
    b.audit(step).stop(TARGET);
    expect(b.seen).toEqual(interrupted);
    if (next !== undefined) expect(new Join().upTo(next).stop(TARGET).seen).not.toEqual(interrupted);
  });

  it('is not reached if the previous step failed or the join has ended', () => {
    expect(new Join().upTo(step).audit(step, 'refused').stop(TARGET).seen).toEqual([]);
    expect(new Join().upTo(step).audit(step, 'unknown').stop(TARGET).seen).toEqual([]);
    expect(new Join().upTo(step).ends().stop(TARGET).seen).toEqual([]);
  });

  it('is not reached once the leader has stepped down', () => {
    const b = new Join()
      .upTo(step)
      .note(LEADER, { kind: 'leadership-lost', term: 2, reason: 'check-quorum' });
    expect(b.stop(TARGET).seen).toEqual([]);
  });
});

describe('the interruption of a join', () => {
  it('is counted again in a later step if contact was restored in between', () => {
    const b = new Join().upTo('state').cut(LEADER, TARGET).mend().audit('state').stop(TARGET);
    expect(b.seen).toEqual(['join-interrupted-at-state', 'join-interrupted-at-consistency']);
  });

  it('is not counted before a join begins or after it has succeeded', () => {
    expect(new Join().upTo('binding').audit('binding').stop(TARGET).seen).toEqual([]);
    const idle = new MonitorFixture(joinCoverage(), 4).startAll(4).stop(TARGET).stop(LEADER);
    expect(idle.exercised.size).toBe(0);
  });
});

testCases(
  'attributes a crash to the current step of its own join',
  {
    sent: { kind: 'join-check', layer: 'network' },
    note: { kind: 'join-audit', node: 0, layer: 'consistency', outcome: 'passed' },
    notedBy: 1,
    stopped: 0,
  },
  (s, bench) => {
    const monitor = bench.monitor(joinCoverage());
    for (const sent of [s.sent, s.sent]) monitor.onSend?.(1, 0, partial(sent));
    monitor.onNote?.(1, partial({ kind: 'join-audit', node: 0, layer: 'state', outcome: 'passed' }));
    monitor.onNote?.(s.notedBy, partial(s.note));
    monitor.onConditions?.();
    for (const node of [2, s.stopped, s.stopped]) monitor.onStop?.(node, null);
  },
  [
    ['at-reservation', {}, { stopped: 1 }],
    [
      'at-consistency',
      { notedBy: 2 },
      { 'note.node': 2 },
      { 'note.layer': 'network' },
      { 'note.kind': 'evicted' },
      { 'note.kind': 'join-ended', 'note.node': 2 },
    ],
    [
      SILENT,
      { stopped: 2 },
      { isolated: [0] },
      { 'sent.layer': 'state' },
      { 'sent.kind': 'join-bind' },
      { 'note.outcome': 'TIMEOUT' },
      { 'note.kind': 'join-ended' },
      { 'note.kind': 'join-given-up' },
      { 'note.kind': 'leadership-lost' },
    ],
  ],
);
