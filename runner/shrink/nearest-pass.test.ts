import { expect, it } from 'vitest';
import { plainVocabulary } from '../../reports/index.ts';
import type { RunSpec } from '../../sim/index.ts';
import { registerRun } from '../../sim/testing/register-run.ts';
import type { RegisterTypes } from '../../sim/testing/replicated-register.ts';
import { nearestPass } from './nearest-pass.ts';

const SPEC = registerRun(7);

/** The same run without one of its faults. */
function without(position: number): RunSpec<RegisterTypes> {
  const faults = SPEC.plan.faults.toSpliced(position, 1);
  return { ...SPEC, plan: { ...SPEC.plan, faults } };
}

const compared = (...passing: RunSpec<RegisterTypes>[]): ReturnType<typeof nearestPass> =>
  nearestPass(SPEC, passing, plainVocabulary, () => Promise.resolve());

it('the nearest passing run is the one that diverges last, at the fault that it lacks', async () => {
  const nearest = await compared(without(0), without(6), without(3));
  expect(nearest?.event.at).toBe(SPEC.plan.faults[6]?.at);
  expect(nearest?.event.words).toMatch(/^FAULT /);
  expect(nearest?.instead.at).toBeGreaterThanOrEqual(nearest?.event.at ?? Infinity);
  expect(nearest?.instead.words).not.toBe(nearest?.event.words);
});

it('the nearest passing run is neither an identical run nor one that only ends earlier', async () => {
  const shorter = { ...SPEC, span: { ...SPEC.span, recovery: SPEC.span.recovery / 2 } };
  expect(await compared(SPEC, shorter)).toBeNull();
});
