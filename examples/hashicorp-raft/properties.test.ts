import { SECOND, defineSystem, runSystem } from 'lockstep';
import type { Process, ProcessTypes } from 'lockstep';
import { expect, it } from 'vitest';
import { raftSafety } from './properties.ts';
import type { Member } from './properties.ts';

/** A node that reports these states, one each second. */
function reporting(states: readonly Member[]): Process<ProcessTypes> {
  return {
    timers: ['next'],
    start(_self, _disk, _incarnation, _now, out) {
      out.setTimer('next', SECOND, SECOND);
      return { count: 0 };
    },
    step(state, _input, _now, out) {
      const { count } = state as { count: number };
      if (count + 1 < states.length) out.setTimer('next', SECOND, SECOND);
      return { ...states[count], count: count + 1 };
    },
  };
}

it.each<[string | undefined, Member[], Member[]]>([
  ['one-leader-per-term', [{ lastLedTerm: 2 }], [{ lastLedTerm: 2 }]],
  ['terms-never-decrease', [{ durableTerm: 3 }, {}, { durableTerm: 2 }], [{}]],
  ['equal-logs', [{ applied: 1, checksum: 7 }], [{ applied: 1, checksum: 8 }]],
  [
    undefined,
    [{ lastLedTerm: 2, durableTerm: 2, applied: 1, checksum: 7 }, { durableTerm: 3 }],
    [{ lastLedTerm: 3, durableTerm: 3, applied: 1, checksum: 7 }],
  ],
])('finds the violation %s in %j and %j', async (expected, first, second) => {
  const nodes = { raft1: reporting(first), raft2: reporting(second) };
  const system = defineSystem({ nodes, faults: [], properties: [raftSafety] });

  expect((await runSystem(system, 1)).violation?.property).toBe(expected);
});
