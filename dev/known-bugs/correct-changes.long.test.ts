import { expect, it } from 'vitest';
import { CORRECT_CHANGES } from '../../scenarios/mutants/testing/correct-changes.ts';
import { tryCorrectChange } from './testing/correct-change.ts';

const SEEDS = 20;

it.each(CORRECT_CHANGES)(
  `$id changes a run, and ${SEEDS} default seeds find no fault with it`,
  async (change) => {
    const result = await tryCorrectChange(change, SEEDS);

    expect(result).toEqual({ changesRun: true, violations: [] });
  },
);
