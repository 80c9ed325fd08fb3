import { expect, it } from 'vitest';
import type { Outbox, ProcessTypes } from '../../primitives/process/process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { run } from '../../world/run.ts';
import { strictly, withFrozenEffects } from './strict-run.ts';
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

it.each<[string, () => object, (value: never) => unknown, string]>([
  [
    'typed array',
    () => new Uint8Array(2),
    (value: Uint8Array) => value.fill(1),
    'A typed array from a was changed',
  ],
  ['Date', () => new Date(0), (value: Date) => value.setUTCHours(1), 'Cannot change a Date'],
])('rejects a change of a %s in the state', (_name, create, change, message) => {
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
  expect(() => run(strictly({ ...spec, system }))).toThrow(message);
});

function runOn(members: readonly string[], process: object): void {
  const spec = specOf({ members });
  const nodes = spec.system.nodes.map((node) => ({ ...node, process }));
  run(strictly({ ...spec, system: { ...spec.system, nodes } } as typeof spec));
}

it('finds a saved typed array that has changed, when the node of a quick run restarts', () => {
  const spec = specOf({ members: ['a'] });
  const bytes = new Uint8Array(2);
  const out = { save() {} } as never;
  const start = (...values: unknown[]) => (values.at(-1) as Outbox<ProcessTypes>).save({ bytes });
  const nodes = spec.system.nodes.map((node) => ({ ...node, process: { timers: [], start } }));
  const frozen = withFrozenEffects({ ...spec, system: { ...spec.system, nodes } } as typeof spec);
  const { process } = frozen.system.nodes[0] ?? expect.unreachable();
  process.start(0, null, 1, 0, out);
  bytes.fill(1);
  expect(() => process.start(0, { bytes }, 2, 1, out)).toThrow('A typed array from a was changed');
});

it('names the sender of a typed array that has changed on its way', () => {
  const start = (
    self: number,
    _disk: unknown,
    _incarnation: number,
    _now: number,
    out: Outbox<ProcessTypes>,
  ) => {
    const bytes = new Uint8Array(2);
    if (self === 0) out.send(1, { word: 'ping', n: 0, bytes });
    bytes.fill(1);
    return {};
  };
  expect(() => runOn(['a', 'b'], { timers: [], start, step: () => ({}) })).toThrow(
    'A typed array from a was changed in place, by that node or by a receiver, no later than when b receives',
  );
});

it('finds a changed message at a node whose large state is seldom compared', () => {
  const start = (self: number, ...values: unknown[]) => {
    const message = { word: 'ping', n: 0, bytes: new Uint8Array(2) };
    if (self === 0) (values.at(-1) as Outbox<ProcessTypes>).send(1, message);
    return Array.from({ length: 1000 }, () => ({}));
  };
  const step = (state: object, { message }: { message: { bytes: Uint8Array } }) => (
    message.bytes.fill(1),
    state
  );
  expect(() => runOn(['a', 'b'], { timers: [], start, step })).toThrow('A typed array from a');
});

it('reads a growing state with typed arrays a few times for each step, and still finds a change', () => {
  let reads = 0;
  const entry = () => {
    const bytes = new Uint8Array(1);
    return {
      get bytes() {
        reads += 1;
        return bytes;
      },
    };
  };
  type Log = readonly ReturnType<typeof entry>[];
  const tick = (log: Log, out: Outbox<ProcessTypes>): Log => {
    out.setTimer(0, 1, 1);
    if (log.length === 1000) log[0].bytes.fill(1);
    return [...log, entry()];
  };
  const process = {
    timers: ['tick'],
    start: (...values: unknown[]) => tick([], values.at(-1) as never),
    step: (log: Log, _input: unknown, _now: number, out: Outbox<ProcessTypes>) => tick(log, out),
  };
  expect(() => runOn(['a'], process)).toThrow('A typed array from a');
  expect(reads).toBeLessThan(50 * 1000);
});
