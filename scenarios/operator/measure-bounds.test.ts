import { describe, expect, it } from 'vitest';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import { measureBounds } from './operator-watch.ts';
import { patched } from '../testing/patch.ts';

const generated = generateRun(openScenario('status-convergence'), 1);
const held = [
  { id: 'converges-in-3s', requirements: ['S1.6'], kind: 'eventually', status: 'held', exercised: 9 },
] as const;

function boundOf(of: GeneratedRun, results: Parameters<typeof measureBounds>[1]): unknown {
  return measureBounds(of, results).find(({ measure }) => measure === 'statusConvergenceMs');
}

describe('the bound on status convergence in the report (S1.6)', () => {
  it('is reported as 3 s if the convergence property was checked', () => {
    expect(boundOf(generated, held)).toEqual({ measure: 'statusConvergenceMs', bound: 3000 });
    expect(boundOf(generated, [])).toEqual({ measure: 'statusConvergenceMs', bound: null });
  });

  it('is omitted if the heartbeat settings are not the documented ones, and the report says why', () => {
    const { controller } = generated;
    if (controller === undefined) throw new Error('the scenario has no controllers');
    const heartbeat = { ...controller.heartbeat, baseTimeout: 10_000_000 };
    const why = 'not the documented settings';
    const other = { ...generated, controller: { ...controller, heartbeat } };
    expect(boundOf(other, [])).toEqual({ measure: 'statusConvergenceMs', bound: null, why });
  });
});

it.each([
  [0, 'held', {}, 1],
  [0, 'not-exercised', {}, null],
  [0.01, 'not-exercised', {}, 0.999],
  [0.9, 'held', {}, null],
  [0.01, 'held', { controller: undefined }, null],
] as const)(
  'bounds the accuracy with a loss of %d, convergence %s and %o by %s',
  (loss, status, change, bound) => {
    const bounds = measureBounds(patched(generated, { 'profile.network.loss': loss }, change), [
      { ...held[0], status },
      { ...held[0], id: 'other' },
    ]);
    expect(bounds).toContainEqual({ measure: 'statusAccuracy', bound });
  },
);
