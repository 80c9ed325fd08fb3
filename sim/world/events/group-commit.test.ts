import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { worldFidelity } from '../../checks/fidelity/world-fidelity.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { runScripted, specOf } from '../../testing/scripted-run.ts';

const SAVE = 100;

/** Runs a node that saves before each response. The fidelity monitor expects the model that `expected` names. */
function run(arrivals: readonly number[], groupCommit: boolean, expected = groupCommit) {
  const profileWith = (isGrouped: boolean) => ({
    ...specOf({}).profile,
    disk: { latency: [SAVE, SAVE] as const, groupCommit: isGrouped },
  });
  const responses: number[] = [];
  const { result } = runScripted({
    members: ['a'],
    requests: arrivals.map((at) => ({ at, node: 'a', body: payloadOf('write') })),
    script: {
      input(input, out) {
        if (input.kind !== 'request') return;
        out.save(input.body);
        out.respond(input.id, input.body);
      },
    },
    families: [worldFidelity(profileWith(expected))],
    spec: {
      profile: profileWith(groupCommit),
      watch: (view) => ({ onRespond: () => responses.push(view.now) }),
    },
  });
  return { responses, verdict: result.verdict };
}

/** Returns the times of the responses of a runtime that handles all waiting inputs, and then saves once. */
function batchedResponses(arrivals: readonly number[]): number[] {
  let began = -Infinity;
  return arrivals.map((at) => {
    if (at > began) began = Math.max(at, began + SAVE);
    return began + SAVE;
  });
}

describe('group commit', () => {
  it('responds when a runtime that saves each batch once would', async () => {
    // No request arrives at the instant at which a save ends.
    const times = fc.uniqueArray(fc.integer({ min: 1, max: 2000 }), {
      maxLength: 40,
      size: 'max',
      selector: (at) => at % SAVE,
    });
    await fc.assert(
      fc.property(times, (unsorted) => {
        const arrivals = unsorted.toSorted((a, b) => a - b);
        expect(run(arrivals, true)).toEqual({ responses: batchedResponses(arrivals), verdict: 'passed' });
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('is optional: without it, each save takes its own time', () => {
    expect(run([1, 2, 3], false).responses).toEqual([101, 201, 301]);
  });

  it('violates world-fidelity unless the profile has it', () => {
    expect(run([1, 2, 3], true, false).verdict).toBe('violated');
  });
});
