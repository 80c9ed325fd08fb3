import { expect, it } from 'vitest';
import { decidingOutcome } from './without-faults.ts';

const passed = { violation: null, properties: [{ id: 'answers' }] };
const OUTCOMES = {
  passed: { result: passed },
  slow: { result: passed, findings: [{ kind: 'slow-recovery', key: 'answers' }] },
  undecided: { result: { ...passed, properties: [{ id: 'answers', undecided: 'the wait has ended' }] } },
  violated: { result: { ...passed, violation: {} } },
};

it.each([
  ['passed', 'passed', 'first'],
  ['passed', 'slow', 'second'],
  ['passed', 'undecided', 'second'],
  ['undecided', 'slow', 'first'],
  ['undecided', 'violated', 'second'],
] as const)('of the outcomes %s and %s, the %s decides the seed', async (first, second, expected) => {
  const { name } = await decidingOutcome(
    { ...OUTCOMES[first], name: 'first', suspectedFaults: { kind: 'all' } },
    () => Promise.resolve({ ...OUTCOMES[second], name: 'second' }),
  );

  expect(name).toBe(expected);
});
