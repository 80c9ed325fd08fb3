import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

/** Returns the order in which timers fire, for each of several seeds. */
async function orders(): Promise<string[]> {
  const system = defineSystem({
    nodes: {
      a: program('../../testing/set-timers.ts', { state: ({ fired }: { fired: string[] }) => fired }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    recovery: 0,
  });
  const found: string[] = [];
  for (let seed = 1; seed <= 20; seed += 1) {
    const { view } = await runProgram(system, seed, [], 1_000_000);
    found.push((view.state(0) as string[]).join(' '));
  }
  return found;
}

it('fires timers that are due together in any order, except that those with the same delay keep their order', async () => {
  const found = await orders();
  expect(new Set(found).size).toBeGreaterThan(1);
  for (const order of found) expect(order.replace('other ', '').replace(' other', '')).toBe('first second');
  expect(await orders()).toEqual(found);
});
