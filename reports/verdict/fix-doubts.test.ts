import { expect, it } from 'vitest';
import { failure, suspected } from '../../sim/checks/property/claim.ts';
import { passedResult } from '../testing/sample.ts';
import { runVerdict } from './run-verdict.ts';

it.each([
  ['failure', 1],
  ['gap', 0],
])('the check of a fix keeps a suspicion only if it is confirmed: %s', (severity, kept) => {
  const suspicion = suspected(failure('it', 'which lasted'), 'served', { kind: 'prolonged', cause: '' });
  const recheck = { property: 'served', runs: 20, decided: 20, withFaults: 20, failedIn: 1 };
  const run = { result: passedResult, claims: [{ ...suspicion, severity }], recheck };
  const { observed, undecided } = runVerdict(run);
  expect([...observed, ...undecided].filter(({ key }) => key === 'it')).toHaveLength(kept);
});
