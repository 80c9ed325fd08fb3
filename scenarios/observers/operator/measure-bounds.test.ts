import { describe, expect, it } from 'vitest';
import { generateRun } from '../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { measureBounds } from './operator-watch.ts';

const generated = generateRun(openScenario('status-convergence'), 1);
const held = [
  { id: 'converges-in-3s', requirements: ['S1.6'], kind: 'eventually', status: 'held', exercised: 9 },
] as const;

function boundOf(
  of: GeneratedRun,
  results: Parameters<typeof measureBounds>[1],
  name = 'statusConvergenceMs',
): unknown {
  return measureBounds(of, results).find(({ measure }) => measure === name);
}

describe('the bound on status convergence in the report (S1.6)', () => {
  it('is reported as 3 s if the convergence property was checked', () => {
    const measure = 'checkedConvergenceMs';
    expect(boundOf(generated, held, measure)).toEqual({ measure, bound: 3000 });
    expect(boundOf(generated, [], measure)).toEqual({ measure, bound: null });
  });

  it.each(['statusConvergenceMs', 'statusAccuracy'])(
    'does not apply to %s, which includes exempt changes',
    (measure) => {
      expect(boundOf(generated, held, measure)).toEqual({ measure, bound: null });
    },
  );

  it('follows the heartbeat settings', () => {
    const { controller } = generated;
    if (controller === undefined) throw new Error('the scenario has no controllers');
    const heartbeat = { ...controller.heartbeat, baseTimeout: 10_000_000 };
    const other = { ...generated, controller: { ...controller, heartbeat } };
    expect(boundOf(other, held, 'checkedConvergenceMs')?.bound).toBe(10_700);
  });
});
