import { expect, it } from 'vitest';
import { subjectOf } from './subject.ts';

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
