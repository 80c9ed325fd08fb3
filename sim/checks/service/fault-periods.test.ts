import { expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { ANY_CLIENT } from './client-waits.ts';
import type { ClientTerms } from './client-waits.ts';
import { FaultPeriods } from './fault-periods.ts';

function recorder(terms: Partial<ClientTerms> = {}) {
  const { view } = manualWorld();
  const periods = new FaultPeriods(view, { ...ANY_CLIENT, ...terms });
  return {
    at(this: void, now: number) {
      view.now = now;
      return periods;
    },
    all: () => periods.all.map(({ name, from, until }) => `${name}: ${from} to ${until}`),
  };
}

it('records a fault until its planned or reported end, whichever is first', () => {
  const { at, all } = recorder();
  const ending: Fault[] = [
    { kind: 'cut', link: { from: 'a', to: 'b' } },
    { kind: 'pause', node: 'a', for: 2 },
    { kind: 'drift', node: 'a', ppm: 1 },
    { kind: 'blackhole', node: 'a' },
  ];
  for (const fault of ending) {
    at(1).onFault(fault, false);
    at(5).onFault(fault, true);
  }
  at(6).onFault({ kind: 'partition', groups: [['a'], ['b']] }, false);
  expect(all()).toEqual([
    'cut a → b: 1 to 5',
    'pause a: 1 to 3',
    'blackhole a: 1 to 1',
    'partition: 6 to Infinity',
  ]);
  expect(at(6).onNote).toBeUndefined();
});

it('records a crash until its process runs again, and a signal that stops nothing as an instant', () => {
  const { at, all } = recorder({ runsAfter: (note) => note as boolean | undefined });
  const crash = { kind: 'crash', node: 'a' } as const;
  at(1).onStop(0);
  at(1).onFault(crash, false);
  at(2).onNote?.(0, undefined);
  at(3).onStart(0);
  at(4).onFault(crash, false);
  at(4).onNote?.(0, undefined);
  at(5).onFault(crash, false);
  at(6).onNote?.(0, false);
  at(7).onNote?.(0, true);
  expect(all()).toEqual(['crash a: 1 to 3', 'crash a: 4 to 4', 'crash a: 5 to 7']);
});

it('records the faults that a node injects itself', () => {
  const { at, all } = recorder({ faultIn: String });
  at(1).onNote?.(1, 'timeout');
  expect(all()).toEqual(['timeout b: 1 to 1']);
});
