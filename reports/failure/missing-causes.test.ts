import { expect, it } from 'vitest';
import { run } from '../../sim/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { BASIC, namesOf, smallRaft } from '../../sim/consensus/testing/small-raft.ts';
import { defineSystem } from '../../sim/system/define-system.ts';
import { withCauses } from './missing-causes.ts';

const names = namesOf(3);
const system = defineSystem({
  nodes: Object.fromEntries(names.map((name) => [name, smallRaft(names.length)])),
  consensus: BASIC,
  requests: { raft1: [{ kind: 'write' }] },
  duration: '10s',
});

it.each([1, 2, 3, 4, 5])('infers the causes that the world has recorded in seed %i', (seed) => {
  const recorded: TraceEvent[] = [];
  run({
    ...system.build(system.generate(seed), true),
    trace: { event: (event) => recorded.push(event) > 0 },
  });
  // A trace tells neither which of equal messages of one instant has arrived, nor which pause has held back a save's effects.
  const causesOf = (events: readonly TraceEvent[]): unknown[] =>
    events.map(({ e, cause }) => {
      const origin = recorded[Number(cause) - 1];
      return e === 'deliver' ? [origin?.t, origin?.['node']] : e !== 'resume' && cause;
    });

  const inferred = [...withCauses(recorded.map(({ cause: _, ...event }) => event))];

  expect(causesOf(inferred)).toEqual(causesOf(recorded));
  expect(recorded.filter(({ cause }) => cause !== undefined).length).toBeGreaterThan(recorded.length / 2);
});
