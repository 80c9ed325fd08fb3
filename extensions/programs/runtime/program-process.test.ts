import { expect, it } from 'vitest';
import { simulate } from '../script/simulate.ts';
import { inlineProgram } from '../testing/inline-program.ts';
import { programWith } from '../testing/observed-run.ts';
import { program } from './current.ts';
import type { RunningProgram } from './running-program.ts';

it('exposes a state only if it is an object, and keeps that object while it is unchanged', async () => {
  const app = programWith('export let value; export const set = (next) => void (value = next);', {
    state: ({ value }: { value: unknown }) => value,
  });
  const states: unknown[] = [];
  const run = simulate(1, async (world) => {
    await world.start('app', app);
    for (const value of [null, { a: 1 }, { a: 1 }, {}, 5]) {
      await world.call('app', 'set', value);
      states.push(world.state('app'));
    }
  });
  await expect(run).rejects.toThrow('must return an object, not 5');
  expect(states).toEqual([undefined, { a: 1 }, { a: 1 }, {}]);
  expect(states[2]).toBe(states[1]);
  expect(() => app.habits({})).toThrow('this is not the state of a program');
});

it('counts a program as terminated after a signal or a power loss, and as called only after a request', () =>
  simulate(1, async (world) => {
    const starts: RunningProgram[] = [];
    const app = inlineProgram((running) => {
      starts.push(running);
      return { facts: () => [program().kernel.isObserved, program().kernel.sharesFiles] };
    });
    await world.start('a', app);
    await world.restart('a');
    await world.start('b', app);
    await world.kill('b');
    expect(await world.call('a', 'facts')).toEqual([false, false]);
    await expect(world.call('b', 'facts')).rejects.toThrow('the program has ended');
    expect(starts.map(({ hasTerminated, wasCalled }) => [hasTerminated, wasCalled])).toEqual([
      [true, false],
      [false, true],
      [true, false],
    ]);
  }));

it('ignores an error of the option `state` only while the module is loading', async () => {
  const state = ({ text }: { text?: string }) => {
    throw new Error(text ?? 'too early');
  };
  const app = programWith("await new Promise(setImmediate); export const text = 'loaded', keep = () => {};", {
    state,
  });
  await expect(simulate(1, (world) => world.start('app', app))).rejects.toThrow(/^[^\n]*loaded/);
});
