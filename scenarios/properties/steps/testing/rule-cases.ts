import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { asLeader, follower, noop, preparedDisk, withEntries } from '../../testing/builders.ts';
import { STEP_RULES } from '../step-rules.ts';
import { TRAITS, traitsOf } from '../step.ts';
import type { ControllerStep } from '../step.ts';

export const HOLDS = '(holds)';
export const SKIPPED = '(does not apply)';
export const NOW = 1_000_000;

/** The first of three voters, in term 2. Its entries 1 to 4 have the terms 1, 1, 2 and 2, and the first is committed. */
export const FOLLOWER = follower(0, withEntries(preparedDisk(0), noop(1), noop(2), noop(2)));

/** The same member as a leader in round 5, whose peers have its log up to entry 2. */
export const LEADER = asLeader(FOLLOWER, [0, 2, 2], { firstIndex: 3, round: 5 });

/** Returns a log whose entries from index 2 onwards have these terms. */
export const logOf = (...terms: number[]): object => withEntries(preparedDisk(0), ...terms.map(noop)).log;

/** Returns a sent message. It needs only the fields that the rule reads. */
export const to = (node: number, kind: string, fields: object = {}): object => ({
  to: node,
  message: { kind, ...fields },
});

/**
 * Builds a step in which ctrl1, a {@link FOLLOWER}, gets an input from ctrl2. The states `after` and `is` start as
 * the patched `before` and `was`.
 */
export function stepOf(...patches: readonly Patch[]): ControllerStep {
  const changes = patches.flatMap((patch) => Object.entries(patch));
  const select = (isResult: boolean): Patch[] =>
    changes
      .filter(([path]) => /^(after|is)\b/.test(path) === isResult)
      .map(([path, value]) => ({ [path]: value }));
  const defaults: Partial<ControllerStep> = {
    node: 0,
    from: 1,
    now: NOW,
    before: FOLLOWER,
    sent: [],
    notes: [],
    set: 0,
    name: (node) => `ctrl${node + 1}`,
  };
  const step = patched(defaults as ControllerStep, ...select(false));
  return patched(
    step,
    { after: step.before, is: step.was, cause: step.message?.kind ?? step.cause },
    ...select(true),
  );
}

/**
 * Tests that a rule accepts a correct step, and how it judges variations of that step. Each case is {@link HOLDS},
 * {@link SKIPPED} or a part of the violation's message, followed by the variations that each have this outcome.
 */
export function testRule(
  id: string,
  situation: string,
  correct: Patch,
  cases: readonly (readonly [string, ...Patch[]])[],
): void {
  const outcomeOf = (step: ControllerStep): string => {
    const rule = [...STEP_RULES.raft, ...STEP_RULES.controller].find(({ info }) => info.id === id);
    if (rule === undefined) throw new Error(`There is no rule ${id}.`);
    const hasTrait = rule.only === undefined || (traitsOf(step) & TRAITS[rule.only]) !== 0;
    return hasTrait && rule.when?.(step) !== false ? (rule.check(step) ?? HOLDS) : SKIPPED;
  };
  it(`${id} judges ${situation}`, () => {
    expect(outcomeOf(stepOf(correct))).toBe(HOLDS);
    for (const [outcome, ...variations] of cases)
      for (const variation of variations)
        expect.soft(outcomeOf(stepOf(correct, variation)), JSON.stringify(variation)).toContain(outcome);
  });
}
