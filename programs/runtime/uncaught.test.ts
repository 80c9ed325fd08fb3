import { expect, it } from 'vitest';
import { always, defineSystem } from '../../sim/index.ts';
import { program } from './program.ts';
import { runProgram } from '../testing/run-program.ts';

it('calls the handlers for uncaught errors, which may exit the program', async () => {
  const of = (way: string): ReturnType<typeof program> =>
    program('../testing/uncaught-handlers.mjs', {
      args: [way],
      restart: '60s',
      state: ({ seen }: { seen: object }) => ({ seen }),
    });
  const system = defineSystem({
    nodes: { exits: of('exits'), fails: of('fails'), rejected: of('rejected'), both: of('both') },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { view } = await runProgram(system, 1, [], 1_000_000);
  expect([0, 1, 2, 3].map((node) => view.state(node))).toEqual([
    { exitCode: 3 },
    { exitCode: 7 },
    { seen: ['rejected lost true', 'goes on'] },
    { seen: ['unhandledRejection lost', 'goes on'] },
  ]);
});
