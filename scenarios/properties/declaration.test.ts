import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { run } from '../../sim/index.ts';
import type { PropertyTier } from '../../sim/index.ts';
import { GROUPS } from '../input/file/exercise.ts';
import { ALL_PROPERTIES } from '../system/known-properties.ts';
import { prepare } from '../system/prepare.ts';
import { CALM_RUN } from '../testing/fake-cluster.ts';
import { declared } from './declaration.ts';

const inTier = (wanted: PropertyTier) => ALL_PROPERTIES.filter(({ tier }) => tier === wanted);

it('the tier "documented" has the four properties of the design card', () => {
  expect(
    inTier('documented')
      .map(({ id }) => id)
      .toSorted(),
  ).toEqual(['converges-in-3s', 'join-rejects-initialised', 'one-leader-per-term', 'warns-when-leaderless']);
});

it('each conformance rule names a file that has it', () => {
  const misplaced = inTier('conformance').filter(
    ({ id, ruleFile = '' }) =>
      !readFileSync(new URL(`../../${ruleFile}`, import.meta.url), 'utf8').includes(`'${id}'`),
  );
  expect(misplaced).toEqual([]);
});

it('no property has the name of a group', () => {
  expect(ALL_PROPERTIES.filter(({ id }) => GROUPS.includes(id))).toEqual([]);
});

it.each([
  { tier: 'conformance', clue: /^conformance: .* update rules\.ts$/ },
  { tier: 'lemma', clue: /^$/ },
] as const)('a violation in the tier $tier has the clue $clue', ({ tier, clue }) => {
  const properties = declared({ tier, subject: 'cluster', ruleFile: 'rules.ts' }, [
    { id: 'rule', sentence: 'Nothing starts.', requirements: [], kind: 'always' },
  ]);
  const { violation } = run({
    ...prepare(CALM_RUN),
    families: [
      {
        name: 'rules',
        properties,
        monitor: (_view, report) => ({
          onStart: (node) =>
            report.violate('rule', { node, message: 'It starts.', expected: 'no', seen: 'yes' }),
        }),
      },
    ],
  });
  expect(violation?.property).toBe('rule');
  expect(violation?.clues?.flatMap(({ lines }) => lines).join() ?? '').toMatch(clue);
});
