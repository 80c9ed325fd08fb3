import { expect, it } from 'vitest';
import { decodeRecorded } from '../page-file.ts';
import { ELECTION, PASSED, failedAt, stepAt } from '../testing/scripted-run.ts';
import { hashOf, viewIn } from './view.ts';

const peaks = [
  { measure: 'waitMs', value: 3, at: 300_000, event: 5 },
  { measure: 'openMs', value: 3, at: 300_000 },
];
const runs = new Map([
  ['found', { ...decodeRecorded(PASSED, ELECTION), peaks }],
  ['shrunk', decodeRecorded(failedAt([stepAt(15, 'cem')]), ELECTION)],
]);

it.each([
  '#event=1',
  '#run=found&event=2&peak=waitMs',
  '#run=found&event=15',
  '#event=4&state=bob&zoom=1000..5000',
  '#event=4&node=ann&kind=deliver&from=1&to=2&words=a+%26+b',
])('writes back the fragment %s', (hash) => {
  expect(hashOf(viewIn(hash, runs), runs)).toBe(hash);
});

it.each([
  ['#event=0', 'This run has no event "0".'],
  ['#event=16', 'This run has no event "16".'],
  ['#event=1.5', 'This run has no event "1.5".'],
  ['#peak=x', 'This run has no measure "x".'],
  ['#run=other&event=1', 'This report has no run "other".'],
])('says what %s lacks', (hash, problem) => {
  expect(viewIn(hash, runs).problem).toBe(problem);
});

it('starts at the violation of the shrunk run', () => {
  expect(viewIn('', runs)).toMatchObject({ role: 'shrunk', event: 15 });
});

it('leads to the event that has ended the highest value of a measure, or else to the last one before its end', () => {
  expect(['waitMs', 'openMs'].map((name) => viewIn(`#run=found&peak=${name}`, runs).event)).toEqual([5, 7]);
});
