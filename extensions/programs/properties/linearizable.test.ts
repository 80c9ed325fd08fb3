import { expect, it } from 'vitest';
import { defineSystem, register } from '../../../sim/index.ts';
import type { Process, ProcessTypes } from '../../../sim/index.ts';
import { runProgram } from '../testing/run-program.ts';
import { linearizable } from './linearizable.ts';
import { ANN, BOB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

interface Teller extends ProcessTypes {
  readonly State: number;
  readonly Note: object;
}

/** The client performs one operation per second: it writes 1, 2, 3 and 4, and then reads 3. */
const told = [
  ...[1, 2, 3, 4].flatMap((value) => [
    { kind: 'operation', id: value, input: { kind: 'write', value } },
    { kind: 'operation-ok', id: value, output: null },
  ]),
  { kind: 'operation', id: 5, input: { kind: 'read' } },
  { kind: 'operation-ok', id: 5, output: 3 },
];

const teller: Process<Teller> = {
  timers: ['next'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer(0, 1_000_000, 1_000_000);
    return 0;
  },
  step(count, _input, _now, out) {
    const note = told[count];
    if (note !== undefined) out.note(note);
    out.setTimer(0, 1_000_000, 1_000_000);
    return count + 1;
  },
};

it('a violation names the events of the last operations that cannot be linearized', async () => {
  const system = defineSystem({ nodes: { ann: teller }, properties: [linearizable(register)] });
  const { result } = await runProgram(system, 1);
  // The events after the node's start are the last write and the read.
  expect(result.violation).toMatchObject({ event: 11, evidence: [8, 9, 10, 11] });
});

it.each([
  ['has failed', false, 1, '1'],
  ['was pending when its node stopped', true, 1, undefined],
  ['had another value', true, 2, '2'],
])('a read after a write that %s', (_name, stops, output, seen) => {
  const world = new MockWorld(linearizable(register));
  world.note(ANN, { kind: 'operation', id: 1, input: { kind: 'write', value: 1 } });
  world.note(BOB, { kind: 'operation', id: 1, input: { kind: 'read' } }, { kind: 'other', id: 1 });
  if (stops) world.emit('onStop', ANN);
  world.note(ANN, { kind: 'operation-failed', id: 1 }, { kind: 'operation-ok', id: 1 });
  world.note(BOB, { kind: 'operation-ok', id: 1, output });
  expect(world.exercised).toBe(1);
  expect(world.violation?.seen).toEqual(seen);
  expect(world.violation?.evidence).toEqual(seen && [2, world.view.events]);
});
