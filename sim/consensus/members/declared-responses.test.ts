import { expect, it } from 'vitest';
import { mergeClaims } from '../../checks/property/claim.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import { WHOLE_DEFINITION } from '../../checks/property/obligations.ts';
import { defineSystem } from '../../system/define-system.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { run } from '../../world/run.ts';
import { plannedOperation } from '../operations.ts';
import { WRITES_REFUSED } from '../properties/goal-judge.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';
import { BASIC, namesOf, smallRaft } from '../testing/small-raft.ts';

/** Runs a leader that applies an entry each second until `last`, whatever it is sent. It responds with `leader`. */
function tickingLeader(isServed: (response: unknown) => boolean, last = 200) {
  const ticks = Array.from({ length: last }, (_, index) => [
    index,
    { role: 'leader', applied: { index, command: 'tick' } },
  ]);
  const consensus = { ...BY_NAME, electionTimeout: SECOND, write: (serial: number) => ({ serial }) };
  return runCluster([Object.fromEntries(ticks)], { consensus, isServed, steps: ['commit'] });
}

testExcuse(WRITES_REFUSED, {
  alone: () => tickingLeader(() => false),
  withBug: () => tickingLeader(() => false, 10),
});

it('a leader with entries of its own commits if it serves the writes', () => {
  const { properties } = tickingLeader(() => true);

  expect(properties.find(({ id }) => id === 'leader-commits-again').status).toBe('held');
});

/** Returns whether each declared request was served, in a run in which a node gets the operation `snapshot`. */
function servedOptions(isServed: (response: unknown) => boolean, node = '@leader') {
  const system = defineSystem({
    nodes: Object.fromEntries(namesOf(3).map((name) => [name, smallRaft(3)])),
    network: { latency: '5ms', loss: 0 },
    consensus: { ...BASIC, write: (serial) => ({ serial }), operations: { snapshot: () => ({}) } },
    isServed,
    duration: 4 * SECOND,
  });
  const requests = [{ at: 3 * SECOND, node, body: plannedOperation('snapshot') }];
  const input = { ...system.generate(1), plan: { faults: [], requests }, acceptanceSteps: ['commit'] };
  const audit = system.audit(input, WHOLE_DEFINITION);
  const results = mergeClaims(
    audit.findings(run({ ...system.build(input, true), watch: audit.watches })).claims,
  );
  return Object.fromEntries<boolean>(
    results
      .filter(({ key }) => key.startsWith('consensus.'))
      .map(({ key, isMet = false }) => [key, isMet] as const),
  );
}

const isAccepted = (response: unknown) => response === 'accepted';

it.each([
  ['accepts the responses', isAccepted, true],
  ['rejects them', () => false, false],
  ['throws', (response: { body: { ok: boolean } }) => response.body.ok, false],
])('writes and operations have their obligations, if isServed %s', (_name, isServed, isMet) => {
  expect(servedOptions(isServed)).toEqual({
    'consensus.operations.snapshot': isMet,
    'consensus.write': isMet,
  });
});

it("a follower's refusal counts against no operation", () => {
  expect(servedOptions(isAccepted, '@follower')).toEqual({ 'consensus.write': true });
});
