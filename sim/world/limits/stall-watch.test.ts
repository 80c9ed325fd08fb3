import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import { chatterScript } from '../../testing/chatter-script.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';

const talking: ScriptedRun = {
  script: chatterScript,
  chaos: SECOND,
  recovery: 10 * SECOND,
  stall: 500 * MILLISECOND,
};

describe('a run whose system makes no progress', () => {
  it('ends early in the recovery, after the final checks, and reports what it waits for', () => {
    let judgedAt = -1;
    const { result } = runScripted({
      ...talking,
      progress: (view) => Math.min(view.now, 3 * SECOND),
      pending: () => 'an answer to everything',
      families: [
        {
          name: 'judge',
          properties: [{ id: 'judged', sentence: 'It is judged.', requirements: [], kind: 'eventually' }],
          monitor: (view) => ({
            onEnd: () => {
              judgedAt = view.now;
            },
          }),
        },
      ],
    });
    expect(result).toMatchObject({ stalled: true, waitingFor: 'an answer to everything', verdict: 'passed' });
    expect(result.virtualMicros).toBe(3_500 * MILLISECOND);
    expect(judgedAt).toBe(result.virtualMicros);
  });

  it('continues while there is progress, and always through the whole chaos phase', () => {
    const lively = runScripted({ ...talking, progress: (view) => view.events }).result;
    expect(lively.stalled).toBeUndefined();
    expect(lively.virtualMicros).toBe(11 * SECOND);
    const dead = runScripted({ ...talking, chaos: 20 * SECOND, progress: () => 0 }).result;
    expect(dead.stalled).toBe(true);
    expect(dead.virtualMicros).toBe(20.5 * SECOND);
  });

  it('cannot have a stall limit if the system does not report its progress', () => {
    expect(() => runScripted(talking)).toThrow('span.stall: needs a system that reports its progress');
  });
});
