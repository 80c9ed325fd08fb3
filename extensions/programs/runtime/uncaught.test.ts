import { join } from 'node:path';
import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../sim/index.ts';
import { program } from './program.ts';
import { runProgram } from '../testing/run-program.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';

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

it.each([
  ['undefined', 'undefined'],
  ['null', 'null'],
  ["Symbol('odd')", 'Symbol(odd)'],
  ['Object.create(null)', '[object Object]'],
  ['{ toString() { throw 1; } }', '[object Object]'],
])('violates no-crash if a program throws %s', async (value, message) => {
  const folder = temporaryProject({ 'main.cjs': `setTimeout(() => { throw ${value}; });` });
  const system = defineSystem({
    nodes: { app: program(join(folder, 'main.cjs')) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { result } = await runProgram(system, 1, [], 1_000_000);
  expect(result.violation).toMatchObject({ property: 'no-crash', message });
});
