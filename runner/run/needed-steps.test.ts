import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, SystemRun, TraceEvent } from '../../sim/index.ts';
import { neededSteps } from './needed-steps.ts';

interface Types {
  State: { readonly value: number; readonly confirmed: number; readonly beats: number };
  Durable: { readonly value: number };
  Message: 'copy' | 'copied' | 'beat';
  Request: 'write';
  Response: never;
  Note: never;
}

const BLANK = { value: 0, confirmed: 0, beats: 0 };

/** Replicates each write to two other nodes, and sends heartbeats. */
const primary: Process<Types> = {
  timers: ['beat'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer(0, 10 * MILLISECOND, 90 * MILLISECOND);
    return BLANK;
  },
  step(state, input, _now, out) {
    if (input.kind === 'receive') return { ...state, confirmed: state.confirmed + 1 };
    for (const to of [1, 2]) out.send(to, input.kind === 'timer' ? 'beat' : 'copy');
    if (input.kind === 'timer') out.setTimer(0, 10 * MILLISECOND, 90 * MILLISECOND);
    return input.kind === 'timer' ? state : { ...state, value: 1 };
  },
};

/** Confirms a copy before it has saved it. */
const backup: Process<Types> = {
  timers: [],
  start: () => BLANK,
  step(state, input, _now, out) {
    if (input.kind !== 'receive') return state;
    if (input.message === 'beat') return { ...state, beats: state.beats + 1 };
    out.send(0, 'copied');
    out.save({ value: 1 });
    return { ...state, value: 1 };
  },
};

const system = defineSystem({
  nodes: { primary, backup1: backup, backup2: backup },
  properties: [
    always<Types['State']>('what is confirmed is saved', (world) => {
      const isSaved = world.state('backup1')?.value === 1 && world.state('backup2')?.value === 1;
      return world.state('primary')?.confirmed !== 2 || isSaved || { seen: 'it is not' };
    }),
  ],
});

it('finds the steps that the violation depends on, and no heartbeats, for any delays', async () => {
  const generated = system.generate(1);
  const network = { latency: [MILLISECOND, 5 * MILLISECOND], loss: 0, duplicate: 0, order: 'fifo' } as const;
  const profile = { ...generated.profile, network, disk: { latency: [SECOND, SECOND] } } as const;
  const plan = { faults: [], requests: [{ at: SECOND, node: 'primary', body: 'write' }] };
  for (let seed = 1; seed <= 10; seed += 1) {
    const run: Pick<SystemRun<ProcessTypes>, 'spec'> = {
      spec: () => system.build({ ...generated, seed, profile, plan }),
    };
    const events: TraceEvent[] = [];
    const world = createWorld({ ...run.spec(), trace: { event: (event) => events.push(event) > 0 } });
    while (world.step());
    const { violation } = world.result();
    if (violation === null) throw new Error('nothing is violated');
    const steps = await neededSteps(run, violation, [], () => Promise.resolve());
    const told = events.filter(({ n }) => steps?.includes(n));
    expect(told.map((event) => `${event.e} ${String(event['node'])}`).sort()).toEqual([
      'deliver backup1',
      'deliver backup2',
      'deliver primary',
      'deliver primary',
      'request primary',
    ]);
    expect(told.some(({ message }) => message === 'beat')).toBe(false);
  }
});

it("analyses a run whose monitor also reports on another family's property", async () => {
  const input = {
    ...system.generate(1),
    plan: { faults: [], requests: [{ at: 1, node: 'primary', body: 'write' }] },
  };
  const failing = always('it fails', () => false);
  const monitor: typeof failing.monitor = (view, report, ids) => {
    const own = failing.monitor(view, report, ids);
    return { ...own, onStart: () => report.exercise('other') };
  };
  const spec = () => ({
    ...system.build(input),
    families: [always('other', () => true), { ...failing, monitor }],
  });
  const world = createWorld(spec());
  while (world.step());
  const { violation } = world.result();
  if (violation === null) throw new Error('nothing is violated');
  await expect(neededSteps({ spec }, violation, [], () => Promise.resolve())).resolves.not.toBeUndefined();
});

it('needs all steps of a fixed order except for the automatic starts, in runs of up to 5,000 events', async () => {
  const nodes = ['a', 'b', 'c', 'off'].map((name) => ({ name, autostart: name !== 'off' }));
  const order = [
    { node: 'a', kind: 'timer' },
    { node: 'b', kind: 'start' },
  ];
  const stepsUpTo = (event: number) =>
    neededSteps({ spec: () => ({ order, system: { nodes } }) as never }, { event } as never, [], () =>
      Promise.resolve(),
    );
  expect(await Promise.all([1, 4, 5_001].map(stepsUpTo))).toEqual([[1], [3, 4], null]);
  expect(await stepsUpTo(5_000)).toHaveLength(4_998);
});
