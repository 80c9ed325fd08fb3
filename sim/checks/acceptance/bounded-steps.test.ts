import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { AcceptanceResult } from '../property/acceptance-result.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptTypes } from '../../testing/scripted-process.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import type { AcceptanceControls, Routine } from '../../world/spec/acceptance.ts';
import { BoundedSteps, concurrently } from './bounded-steps.ts';

const GOAL = { name: 'goal', description: 'the goal', within: SECOND };
const STUCK = { nodes: [0], what: 'it is stuck' };

/** Runs a routine from 2 s on, on nodes that respond to each request with its double. */
function runRoutine(
  routineOf: (steps: BoundedSteps<ScriptTypes>, controls: AcceptanceControls<ScriptTypes>) => Routine,
) {
  const results: AcceptanceResult[] = [];
  const { result } = runScripted({
    recovery: SECOND,
    script: {
      input(input, out) {
        if (input.kind === 'request') out.respond(input.id, payloadOf('pong', 2 * input.body.n));
      },
    },
    system: { acceptance: (controls) => ({ routine: routineOf(new BoundedSteps(controls), controls) }) },
    spec: { watch: () => ({ onAcceptance: (each) => results.push(each) }) },
  });
  return { results, end: result.virtualMicros };
}

describe('an acceptance phase', () => {
  it('begins after the recovery, and extends the run until its goal is reached', () => {
    const reachedAt = 2500 * MILLISECOND;
    const outcome = runRoutine((steps, { view }) =>
      steps.reach(GOAL, () => (view.now < reachedAt ? STUCK : null)),
    );
    expect(outcome).toMatchObject({ results: [{ kind: 'reached', since: 2 * SECOND }], end: reachedAt });
  });

  it('ends at the bound of a missed goal', () => {
    const outcome = runRoutine(function* (steps) {
      yield* steps.reach(GOAL, () => STUCK);
      yield* steps.reach(GOAL, () => null);
    });
    expect(outcome).toMatchObject({ results: [{ kind: 'missed', obstacle: STUCK }], end: 3 * SECOND });
  });

  it('ends at once at a final obstacle, even beside another routine', () => {
    const outcome = runRoutine((steps) =>
      concurrently(
        steps.reach(GOAL, () => STUCK),
        steps.reach(GOAL, () => ({ ...STUCK, isFinal: true })),
      ),
    );
    expect(outcome).toMatchObject({ results: [{ kind: 'missed' }], end: 2 * SECOND });
  });

  it('gets the response to each of its requests', () => {
    const responses: unknown[] = [];
    runRoutine(function* (_steps, controls) {
      const sent = [1, 2].map((n) => controls.request(n, payloadOf('ping', n)));
      yield;
      responses.push(...sent.map((response) => response()?.n));
    });
    expect(responses).toEqual([2, 4]);
  });

  it('tries an excluded step again after the others, and then skips it', () => {
    const done = new Set(['start']);
    const step = (name: string, needs: string) => ({
      name,
      *perform() {
        yield;
        if (done.has(needs)) done.add(name);
        return done.has(name);
      },
    });
    const { results } = runRoutine(function* (steps) {
      yield* steps.perform([step('remove', 'join'), step('crash', 'majority'), step('join', 'start')]);
    });
    expect(results).toEqual([
      { kind: 'completed', step: 'join' },
      { kind: 'completed', step: 'remove' },
      { kind: 'skipped', step: 'crash' },
    ]);
  });
});
