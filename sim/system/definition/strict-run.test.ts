import { expect, it } from 'vitest';
import type { Outbox, ProcessTypes } from '../../primitives/process/process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { run } from '../../world/run.ts';
import { strictly } from './strict-run.ts';
import type { StepObserver } from './strict-run.ts';

const impure: StepObserver = (step, called) => {
  for (const name of ['Date.now', 'Math.random']) called({ name, remedy: '', at: new Error() });
  return step();
};

it('rejects the first impure call of a process, even if the step then throws', () => {
  for (const script of [{}, { start: (self: number) => BigInt(self / 2) }])
    expect(() => run(strictly(specOf({ script, programs: { a: {} } }), impure))).toThrow(
      'b calls Date.now when it starts',
    );
});

it.each<[string, () => object, (value: never) => unknown]>([
  ['typed array', () => new Uint8Array(2), (value: Uint8Array) => value.fill(1)],
  ['Date', () => new Date(0), (value: Date) => value.setUTCHours(1)],
])('rejects a change of a %s in the state', (name, create, change) => {
  const spec = specOf({ members: ['a'] });
  const process = {
    timers: ['tick'],
    start: (_self, _disk, _incarnation, _now, out: Outbox<ProcessTypes>) => (
      out.setTimer(0, 1, 1),
      { held: [create()] }
    ),
    step: (state: { held: never[] }) => (change(state.held[0]), { held: [] }),
  };
  const system = { ...spec.system, nodes: spec.system.nodes.map((node) => ({ ...node, process })) };
  expect(() => run(strictly({ ...spec, system }))).toThrow(`Cannot change a ${name} that is in use`);
});
