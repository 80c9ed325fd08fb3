import { afterEach, expect, it, vi } from 'vitest';
import { createWorld } from '../../sim/index.ts';
import { specOf } from '../../sim/testing/scripted-run.ts';
import { watchToEnd } from '../run/run-world.ts';
import { showNextRun } from './visible-run.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

it("prints what a monitor logs, but not what a node's code logs while the monitor inspects it", () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const world = createWorld({
    ...specOf({}),
    watch: (view) => ({
      onEnd() {
        view.inspect?.(() => console.log('inspected'));
        console.log('judged');
      },
    }),
  });

  showNextRun();
  watchToEnd(world);

  const texts = log.mock.calls.map((values) => values.at(-1) as unknown);
  expect(texts).toEqual(['judged']);
});
