import { expect, it } from 'vitest';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptTypes } from '../../testing/scripted-process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import type { World } from '../../world/world.ts';
import { ChosenSteps } from './chosen-steps.ts';

/** The member a and the client x send b two pings at each tick. Only a tick sets the next timer. */
const spec = specOf({
  members: ['a', 'b'],
  clients: ['x'],
  chaos: 400,
  network: { latency: [1, 90], order: 'fifo' },
  requests: [{ at: 5, node: 'b', body: payloadOf('') }],
  script: {
    timers: ['tick', 'unused'],
    start: (self, out) => self !== 1 && out.setTimer(0, 0, 0),
    input(input, out) {
      if (input.kind !== 'timer') return;
      for (const n of [1, 2]) out.send(1, payloadOf('ping', n));
      out.setTimer(0, 20, 60);
    },
  },
});
const finish = (world: World<ScriptTypes> | null) => {
  while (world?.step());
};

function recorded() {
  const steps = new ChosenSteps<ScriptTypes>(1);
  finish(steps.whole(spec));
  const rerun = (keys: string[]) => {
    const happened = new Set<string>();
    finish(steps.some(spec, new Set(keys), happened));
    return [...happened].sort();
  };
  return { rerun, keys: steps.seen.map(({ key }) => key), seen: steps.seen };
}

it('repeats every step at its original time', () => {
  const { rerun, keys, seen } = recorded();
  expect(seen.slice(0, 2)).toEqual([
    { key: '0 0 timer 0 0', event: 4 },
    { key: '2 0 timer 0 0', event: 5 },
  ]);
  expect(rerun(keys)).toEqual(keys.toSorted());
});

it('loses only the messages of an omitted step, and delays the others as before', () => {
  const { rerun, keys } = recorded();
  const lost = keys.filter((key) => key.includes('receive 0')).slice(0, 2);
  const happened = rerun(keys.slice(1));
  const withoutIndex = (some: string[]) => some.map((key) => key.replace(/\d+$/, '')).sort();
  expect(withoutIndex([...happened, ...lost])).toEqual(withoutIndex(keys.slice(1)));
});

it('refuses a system with a program', () => {
  expect(new ChosenSteps<ScriptTypes>(1).whole(specOf({ programs: { a: {} } }))).toBeNull();
});
