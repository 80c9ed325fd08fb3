import { describe, expect, it } from 'vitest';
import { generateRun } from '../../generate/generate-run.ts';
import { openScenario } from '../../generate/testing/open-scenario.ts';
import { clusterOf } from '../../system/prepare.ts';
import type { Payload } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { preparedDisk } from '../testing/builders.ts';
import { stateOf } from '../testing/election.ts';
import { StepMonitor } from './step-monitor.ts';
import { raftRule, TIMERS } from './step.ts';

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
