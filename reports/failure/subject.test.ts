import { expect, it } from 'vitest';
import { timer, traceOf } from '../testing/trace-events.ts';
import { RunSteps } from './run-steps.ts';
import { onOtherRows, subjectOf } from './subject.ts';

const mentions = (seen: string, step: string): boolean =>
  subjectOf({ others: [], message: '', expected: '', seen }, ['app1']).things.some((name) => name.test(step));

it.each([
  ['job-7 is lost', 'claims job-7'],
  ['letter 99 is missing', 'sends {"letter":99}'],
  ['the key "my key" is missing', 'DEL my key'],
  ["the key 'größe' is missing", 'DEL größe'],
  ['the body is "{"order-7": 1}"', 'deletes order-7'],
])('takes the subject of "%s" to occur in "%s"', (seen, step) => {
  expect(mentions(seen, step)).toBe(true);
});

it.each([
  ['job-7 is lost', 'claims job-70'],
  ['app1 has lost it', 'sends to app1'],
  ["the store's value isn't there", 'reads s value isn'],
])('does not take the subject of "%s" to occur in "%s"', (seen, step) => {
  expect(mentions(seen, step)).toBe(false);
});

it('takes a stated subject literally, and ignores the texts', () => {
  const violation = { node: 'a', others: [], seen: 'job-7 is lost', subject: ['b', 'cart (x*)'] };

  const { nodes, things } = subjectOf(violation, ['a', 'b', 'c']);

  expect(nodes).toEqual(['a', 'b']);
  const steps = ['fills cart (x*)', 'fills cart x', 'claims job-7'];
  expect(steps.filter((step) => things.some((thing) => thing.test(step)))).toEqual(['fills cart (x*)']);
});

it.each([
  ['another row of the table', { changes: ["shows where id = 'opera'"] }, /jazz/, true],
  ['the named row', { reads: ["shows where id = 'jazz'"] }, /jazz/, false],
  ['rows that may include it', { changes: ['shows where free = 0'] }, /jazz/, false],
  ['another table', { changes: ['bookings where id = 1'] }, /jazz/, true],
  [
    'another row in its transaction',
    { changes: ["shows where id = 'opera'"], of: 'transaction 1' },
    /jazz/,
    false,
  ],
  ['any row, if the violation names none', { changes: ["shows where id = 'opera'"] }, /total/, false],
])('tells whether a step is unrelated that uses %s', (_title, use, thing, isUnrelated) => {
  const violating = { did: {}, changes: ["shows where id = 'jazz'"], of: 'transaction 1' };
  const run = new RunSteps(traceOf([timer('db', { did: {}, ...use }), timer('db', violating)]));

  expect([...onOtherRows(run, [thing])]).toEqual(isUnrelated ? [run.all[0]] : []);
});
