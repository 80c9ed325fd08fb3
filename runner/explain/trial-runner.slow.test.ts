import { expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import type { SystemInput, Trial, TrialOutcome } from '../../sim/index.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { createBackend } from '../create-backend.ts';
import { specOf } from '../system/system-run.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { TrialRunner } from './trial-runner.ts';

function inputOf(seed: number): SystemInput {
  const sandbox = new Sandbox();
  const changes = { nodes: null, durationMicros: 30 * SECOND, properties: null, config: null };
  const { experiments } = createBackend(sandbox.host()).open('chaos', changes).prepare(seed, true);
  sandbox.remove();
  return experiments?.input ?? expect.unreachable();
}

/** Runs the trials in turn, and counts the worlds that this takes. */
async function outcomesOf(trials: readonly Trial[], canRewind: boolean) {
  let worlds = 0;
  const runner = new TrialRunner(
    (input) => {
      worlds += 1;
      return specOf(DEFAULT_SYSTEM.loaded, { input, selected: null });
    },
    DEFAULT_SYSTEM.loaded.system.clientTerms ?? expect.unreachable(),
    canRewind,
  );
  const outcomes: TrialOutcome[] = [];
  for (const trial of trials) outcomes.push(await runner.run(trial, () => Promise.resolve()));
  return { outcomes, worlds };
}

/** Returns trials from two branch points in turn, with and without faults, until just after the faults' end. */
function trialsOf(input: SystemInput, points: readonly number[]): Trial[] {
  const until = input.span.chaos + input.span.recovery + SECOND;
  return [true, false, true].flatMap((hasFaults, draw) =>
    points.map((after) => {
      const kept = { faults: new Set(hasFaults ? input.plan.faults.keys() : []) };
      return { input, branch: { after, seed: `draw ${draw}`, until, kept } };
    }),
  );
}

it.each([1, 2, 3, 4])(
  'gives the outcomes of new worlds with one world for each branch point, seed %i',
  async (seed) => {
    const trials = trialsOf(inputOf(seed), [200, 600]);
    const { outcomes } = await outcomesOf(trials, false);
    expect(await outcomesOf(trials, true)).toEqual({ outcomes, worlds: 2 });
  },
);

it('does not rewind to a branch point after the faults', async () => {
  const input = inputOf(1);
  const [whole] = (await outcomesOf([{ input, branch: null }], false)).outcomes;
  const late = whole?.waits.find(({ from }) => from > input.span.chaos) ?? expect.unreachable();
  expect((await outcomesOf(trialsOf(input, [late.after]), true)).worlds).toBe(3);
});
