import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script } from '../../testing/scripted-process.ts';
import { eventsOfKind, runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRunResult, ScriptedRun } from '../../testing/scripted-run.ts';

const TICK = 10 * MILLISECOND;

/** Records the inputs of node `a`, in true time and in local time since its first start. */
interface Observed {
  readonly run: ScriptedRunResult;
  /** The true times at which its timer fired. */
  readonly ticks: readonly number[];
  /** The reading of its local clock at each input. */
  readonly clock: readonly number[];
}

function observed(faults: readonly (readonly [number, Fault])[], rest: ScriptedRun = {}): Observed {
  const clock: number[] = [];
  let first = -1;
  const script: Script = {
    timers: ['tick'],
    start(self, out, _state, now) {
      if (self !== 0) return;
      if (first < 0) first = now;
      out.setTimer(0, TICK, TICK);
    },
    input(input, out, state, now) {
      if (state.self !== 0) return;
      clock.push(now - first);
      if (input.kind === 'timer') out.setTimer(0, TICK, TICK);
    },
  };
  const run = runScripted({ script, faults, ...rest });
  const ticks = eventsOfKind(run, 'timer').flatMap(([at, node]) => (node === 'a' ? [at] : []));
  return { run, ticks, clock };
}

const suspend = (lasts: number): Fault => ({ kind: 'pause', node: 'a', for: lasts, clock: 'stopped' });

describe('a suspended machine', () => {
  it('processes nothing while its clock is stopped, and its timers resume with their remaining time', () => {
    const { run, ticks, clock } = observed([[506_000, suspend(100_000)]]);
    const at = ticks.indexOf(500_000);
    // 4 of 10 ms were left.
    expect(ticks.slice(at, at + 3)).toEqual([500_000, 610_000, 620_000]);
    expect(clock.slice(at, at + 3)).toEqual([500_000, 510_000, 520_000]);
    expect(eventsOfKind(run, 'resume')).toEqual([[606_000, 'a']]);
    expect(run.result.counts.faults).toEqual({ suspend: 1 });
  });

  it('handles the messages that arrived in the meantime before its clock advances', () => {
    const requests = [{ at: 550_000, node: 'a', body: payloadOf('ask') }];
    const { run, clock } = observed([[506_000, suspend(100_000)]], { requests });
    expect(eventsOfKind(run, 'request')).toEqual([[606_000, 'a']]);
    expect(clock).toContain(506_000);
  });

  it('is resumed, with its clock, by heal: all', () => {
    const { ticks } = observed([
      [506_000, suspend(400_000)],
      [526_000, { kind: 'heal', target: 'all' }],
    ]);
    const at = ticks.indexOf(500_000);
    expect(ticks.slice(at, at + 3)).toEqual([500_000, 530_000, 540_000]);
  });

  it('restarts after a crash, with a clock that lacks the suspended time', () => {
    const { ticks, clock } = observed([
      [506_000, suspend(400_000)],
      [526_000, { kind: 'crash', node: 'a', for: 10_000 }],
    ]);
    const at = ticks.indexOf(500_000);
    expect(ticks.slice(at, at + 3)).toEqual([500_000, 546_000, 556_000]);
    expect(clock.slice(at, at + 2)).toEqual([500_000, 526_000]);
  });

  it('can stay paused for longer while its clock runs again', () => {
    for (const faults of [
      [[506_000, suspend(20_000)] as const, [510_000, { kind: 'pause', node: 'a', for: 90_000 }] as const],
      [[500_500, { kind: 'pause', node: 'a', for: 99_500 }] as const, [506_000, suspend(20_000)] as const],
    ]) {
      const { ticks, clock } = observed(faults);
      const at = ticks.indexOf(500_000);
      expect(ticks[at + 1]).toBe(600_000);
      expect(clock[at + 1]).toBe(580_000);
    }
  });

  it('can also drift, from the time at which it resumes', () => {
    const { ticks } = observed([
      [500_500, suspend(100_000)],
      [550_000, { kind: 'drift', node: 'a', ppm: 100_000 }],
    ]);
    const at = ticks.indexOf(500_000);
    // 9.5 ms of its own clock are 8.637 ms of true time.
    expect(ticks[at + 1]).toBe(609_137);
  });

  it('has no effect on a node that is down, or suspended for longer', () => {
    const { run } = observed([
      [300_000, { kind: 'crash', node: 'a', for: 100_000 }],
      [350_000, suspend(10_000)],
      [500_000, suspend(100_000)],
      [550_000, suspend(10_000)],
    ]);
    expect(run.result.counts.faults).toEqual({ crash: 1, suspend: 1 });
  });

  it('is stored as a pause with one additional field', () => {
    const odd = JSON.parse('{"kind":"pause","node":"a","for":5,"clock":"slow"}') as Fault;
    expect(() => runScripted({ faults: [[SECOND / 2, odd]] })).toThrow(
      'plan.faults[0].fault.clock: must be "stopped" or absent, found "slow"',
    );
  });
});
