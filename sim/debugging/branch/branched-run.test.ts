import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { registerRun } from '../../testing/register-run.ts';
import { createWorld } from '../../world/run.ts';
import type { KeptPlan } from '../../world/events/agenda.ts';
import type { TraceEvent } from '../../world/spec/run-spec.ts';
import { BranchedRun } from './branched-run.ts';

function eventsOf(after: number, seed: string, until = Infinity, kept?: KeptPlan): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  const trace = { event: (event: TraceEvent) => events.push(event) > 0 };
  const branch = { after, seed, until, ...(kept && { kept }) };
  const run = new BranchedRun(createWorld({ ...registerRun(7), trace }), branch);
  while (run.step());
  return events;
}

it('matches the original run up to the branch point, and then diverges without later faults', () => {
  const whole = eventsOf(Infinity, 'any');
  const [one, again, other] = [eventsOf(300, 'one'), eventsOf(300, 'one'), eventsOf(300, 'other')];
  expect(one.slice(0, 300)).toEqual(whole.slice(0, 300));
  expect(one.slice(300)).not.toEqual(whole.slice(300));
  expect(other.slice(300)).not.toEqual(one.slice(300));
  expect(again).toEqual(one);
  const faultsLater = (events: readonly TraceEvent[]): number =>
    events.filter(({ n, e }) => n > 300 && e === 'fault').length;
  expect(faultsLater(whole)).toBeGreaterThan(5);
  expect(faultsLater(one)).toBe(0);
});

it('ends with the first event after the given time', () => {
  const times = eventsOf(300, 'one', 20 * SECOND).map(({ t }) => t);
  expect(times.at(-2)).toBeLessThanOrEqual(20 * SECOND);
  expect(times.at(-1)).toBeGreaterThan(20 * SECOND);
});

it('after the branch point, injects only the planned faults that the branch keeps, and heals all others', () => {
  const strikes = (events: readonly TraceEvent[]): unknown[] =>
    events.filter(({ n, e }) => n > 300 && e === 'fault').map(({ position }) => position);
  const later = strikes(
    eventsOf(300, 'one', Infinity, { faults: new Set(registerRun(7).plan.faults.keys()) }),
  );
  expect(later).toEqual(strikes(eventsOf(Infinity, 'any')));
  expect(strikes(eventsOf(300, 'one', Infinity, { faults: new Set([Number(later[1])]) }))).toEqual([
    later[1],
  ]);
  for (let seed = 1; seed <= 30; seed += 1) {
    // The fidelity property does not know about faults that a branch cancels.
    const world = createWorld({ ...registerRun(seed), families: [] });
    const { view } = world;
    const run = new BranchedRun(world, {
      after: 400,
      seed: 'one',
      until: Infinity,
      kept: { faults: new Set() },
    });
    while (view.events < 400 && run.step());
    const [from, nodes] = [view.now, Array.from({ length: view.nodeCount }, (_, node) => node)];
    while (view.now <= from + SECOND && run.step());
    expect(view.now).toBeGreaterThan(from + SECOND);
    for (const node of nodes) {
      expect({ isUp: view.isUp(node), isPaused: view.isPaused(node) }, `seed ${seed}`).toEqual({
        isUp: true,
        isPaused: false,
      });
      for (const other of nodes)
        if (other !== node)
          expect(view.link(node, other)).toMatchObject({ cut: false, clogged: false, loss: 0.02 });
    }
  }
});
