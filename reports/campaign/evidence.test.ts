import { expect, it } from 'vitest';
import { EvidenceTally, evidenceFields, evidenceIn, evidenceOf } from './evidence.ts';

it('copies only the fields that are set', () => {
  const fields = {
    attempts: [],
    programs: [],
    findings: [],
    counts: {},
    service: {},
    isRoutine: true,
    latency: [1, 2],
    duration: 0,
  };
  expect(evidenceIn({ ...fields, other: 1 })).toStrictEqual(fields);
  expect(evidenceIn({})).toStrictEqual({});
  expect(evidenceFields(evidenceOf({}))).toStrictEqual({});
});

it('sums the starts of a program, and counts the runs in which it never ran', () => {
  const [lastError, neverStarted] = [{ message: 'no', place: null }, { log: [] }];
  const tally = new EvidenceTally();
  for (const run of [{ ends: 0, neverStarted }, { ends: 2, lastError }, { ends: 3 }])
    tally.add({ programs: [{ node: 'app', starts: 3, lastError: null, ...run }] });
  expect(evidenceFields(tally.evidence)).toEqual({
    programs: [{ node: 'app', starts: 9, ends: 5, runs: 3, endedRuns: 2, lastError, neverStarted }],
  });
});
