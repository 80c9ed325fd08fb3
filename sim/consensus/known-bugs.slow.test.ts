import { expect, it } from 'vitest';
import { defineSystem } from '../system/define-system.ts';
import { run } from '../world/run.ts';
import type { Consensus } from './declaration.ts';
import { BASIC, FULL, namesOf, smallRaft } from './testing/small-raft.ts';
import type { RaftBug } from './testing/small-raft.ts';

interface Campaign {
  readonly size?: number;
  readonly bug?: RaftBug;
  readonly consensus: Consensus;
  readonly last: number;
  readonly properties?: readonly string[];
}

/** Returns the first property that the default seeds up to `last` violate. */
function firstViolation({ size = 3, bug, consensus, last, properties }: Campaign): string | null {
  const names = namesOf(size);
  const system = defineSystem({
    nodes: Object.fromEntries(names.map((name) => [name, smallRaft(size, bug)])),
    requests: Object.fromEntries(names.map((name) => [name, [{ kind: 'write' }]])),
    consensus,
  });
  for (let seed = 1; seed <= last; seed += 1) {
    const { violation } = run({ ...system.build(system.generate(seed), true), properties });
    if (violation !== null) return violation.property;
  }
  return null;
}

it.each([3, 5])('a correct Raft with %i members passes', (size) => {
  expect(firstViolation({ size, consensus: FULL, last: 20 })).toBeNull();
});

it.each([
  ['vote-not-saved', 'one-leader-per-term'],
  ['stale-vote-counts', 'one-leader-per-term'],
  ['votes-for-shorter-log', 'equal-entries'],
  ['no-second-election', 'leader-returns'],
  ['needs-every-vote', 'leader-returns'],
  ['refuses-shorter-log', 'leader-returns'],
  ['successor-refuses', 'leader-commits-again'],
  ['never-backs-up', 'leader-commits-again'],
])('role, term and applied entries show the bug %s, by %s', (bug, property) => {
  expect(firstViolation({ bug, consensus: BASIC, last: 100 })).toBe(property);
});

it('followers-catch-up alone shows the bug never-backs-up', () => {
  const properties = ['followers-catch-up'];

  expect(firstViolation({ bug: 'never-backs-up', consensus: BASIC, last: 100, properties })).toBe(
    properties[0],
  );
});

it.each([
  ['vote-not-saved', 'one-vote-per-term'],
  ['votes-for-shorter-log', 'election-restriction'],
  ['no-truncation', 'log-matching'],
  ['commits-older-term', 'leader-completeness'],
])('votes and logs show the bug %s, by %s', (bug, property) => {
  expect(firstViolation({ bug, consensus: FULL, last: 100 })).toBe(property);
});
