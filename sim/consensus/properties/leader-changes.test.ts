import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { WHOLE_DEFINITION } from '../../checks/property/obligations.ts';
import { defineSystem } from '../../system/define-system.ts';
import { run } from '../../world/run.ts';
import { BASIC, namesOf, smallRaft } from '../testing/small-raft.ts';

const correct = smallRaft(3);

/** A leader that resigns instead of sending a heartbeat, once it has sent this many. */
const resigningAfter = (heartbeats: number): typeof correct => ({
  ...correct,
  step(state, input, now, out) {
    const { sent = 0 } = state as { sent?: number };
    if (state.role !== 'leader' || input.kind !== 'timer' || correct.timers[input.timer] !== 'heartbeat')
      return correct.step(state, input, now, out);
    if (sent < heartbeats) return { ...correct.step(state, input, now, out), sent: sent + 1 };
    out.setTimer('election', SECOND, 2 * SECOND);
    return { ...state, role: 'follower', sent: 0 };
  },
});

/** Returns the number of seeds with the warning. */
function warnedSeeds(member: typeof correct, seeds: number): number {
  const system = defineSystem({
    nodes: Object.fromEntries(namesOf(3).map((name) => [name, member])),
    consensus: { ...BASIC, electionTimeout: '600ms' },
    network: { latency: '1ms..50ms' },
  });
  return Array.from({ length: seeds }, (_, seed) => system.generate(seed)).filter((input) => {
    const audit = system.audit(input, WHOLE_DEFINITION);
    const result = run({ ...system.build(input, true), watch: audit.watches });
    return audit.findings(result).claims.some(({ key }) => key === 'a connected majority');
  }).length;
}

it('warns of a leader that resigns every few seconds', () => {
  expect(warnedSeeds(resigningAfter(10), 8)).toBeGreaterThan(0);
});

it('does not warn of the elections that faults cause', () => {
  expect(warnedSeeds(correct, 8)).toBe(0);
});
