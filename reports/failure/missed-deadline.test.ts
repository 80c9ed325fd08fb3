import { expect, it } from 'vitest';
import { moment } from '../../sim/format/text/number-format.ts';
import { sampleViolation } from '../testing/sample.ts';
import { missedDeadline } from './missed-deadline.ts';

const LAST = { n: 7, t: 5000, e: 'timer', node: 'a' };
const VIOLATION = { ...sampleViolation, event: 7, node: 'a', atMicros: 6000 };
const CLOCK = `after the clock started at ${moment(1000)}`;

it.each([
  ['a', 6000, 1000, `misses its deadline, 5 ms ${CLOCK}`],
  ['a', 5000, 1000, null],
  ['b', 5000, 1000, `misses its deadline, 4 ms ${CLOCK}`],
  [null, 5000, 1000, `the deadline passes, 4 ms ${CLOCK}`],
  ['b', 5000, undefined, null],
  [null, 8000, undefined, 'the wait ends, and the property does not hold'],
])('describes a violation of %s at %i, since %s, as %j', (node, atMicros, since, description) => {
  expect(missedDeadline({ ...VIOLATION, node, atMicros, since }, LAST)).toEqual(
    description === null ? null : { n: 8, t: atMicros, e: 'deadline', node: node ?? undefined, description },
  );
});

it('speaks of no wait if a safety property without a deadline is checked between two steps', () => {
  const entry = missedDeadline(VIOLATION, LAST, [{ id: VIOLATION.property, kind: 'always' }]);
  expect(entry).toMatchObject({ description: 'the property is checked, and does not hold' });
});

it('needs a violation and a last event', () => {
  expect(missedDeadline(null, LAST)).toBeNull();
  expect(missedDeadline(VIOLATION, null)).toBeNull();
});
