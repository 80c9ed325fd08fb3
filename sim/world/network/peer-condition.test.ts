import { expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { HostOutbox } from '../../primitives/process/host-outbox.ts';
import { runHosts } from '../../testing/host-run.ts';
import type { ScriptTypes } from '../../testing/scripted-process.ts';

const link = { from: 'c', to: 'a' };

it.each<[Fault, object]>([
  [{ kind: 'slow', target: link, latency: [5, 2000] }, { latency: [1000, 2000] }],
  [{ kind: 'lossy', target: link, loss: 0.5 }, { loss: 0.5 }],
  [{ kind: 'lossy', target: link, loss: 1 }, { isReached: false }],
  [{ kind: 'cut', link }, { isReached: false }],
  [{ kind: 'clog', link, for: 50 }, { isReached: false }],
  [{ kind: 'pause', node: 'c', for: 50 }, { isReached: false }],
  [
    { kind: 'crash', node: 'c' },
    { isReached: false, isPoweredOff: true },
  ],
])('shows the effect of %j', (fault, changes) => {
  expect(runHosts({ faults: [[0, fault]] }, [0, 'a', (out) => out.peer(2)]).returned).toMatchObject([
    { isReached: true, isPoweredOff: false, ...changes },
  ]);
});

it('counts a node that has never run as reached only at the very start', () => {
  const reached: boolean[] = [];
  runHosts({
    script: {
      start: (_self, out) => reached.push((out as Required<HostOutbox<ScriptTypes>>).peer(2).isReached),
    },
  });
  expect(reached).toEqual([true, true, true]);
  expect(runHosts({ off: ['c'] }, [1, 'a', (out) => out.peer(2)]).returned).toMatchObject([
    { isReached: false, isPoweredOff: false },
  ]);
});
