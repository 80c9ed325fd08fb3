import { describe, expect, it } from 'vitest';
import { HOUR, SECOND } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from './generate-run.ts';

const plain: Scenario = { name: 'short', summary: '', duration: [SECOND, SECOND] };
const FULL = generateRun(plain, 1).span.recovery;

const recoveriesOf = (scenario: Partial<Scenario>, seeds: number): number[] =>
  Array.from({ length: seeds }, (_, seed) => generateRun({ ...plain, ...scenario }, seed).span.recovery);

describe('chaos.fullRecovery', () => {
  it('gives that share of the runs the default recovery, and the others the stated one', () => {
    const recoveries = recoveriesOf({ recovery: SECOND, chaos: { fullRecovery: 0.1 } }, 200);
    expect(new Set(recoveries)).toEqual(new Set([SECOND, FULL]));
    expect(recoveries.filter((recovery) => recovery === FULL).length / 200).toBeCloseTo(0.1, 1);
  });

  it('never shortens the stated recovery', () => {
    expect(recoveriesOf({ recovery: HOUR, chaos: { fullRecovery: 1 } }, 1)).toEqual([HOUR]);
  });

  it('applies to no run by default', () => {
    expect(new Set(recoveriesOf({ recovery: SECOND, chaos: {} }, 30))).toEqual(new Set([SECOND]));
  });
});
