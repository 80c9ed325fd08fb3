import { expect, it } from 'vitest';
import { inlineProgram } from '../testing/inline-program.ts';
import { profileOfRun } from './baseline-profile.ts';

it('combines what the running programs do, and counts delays from 50 ms to 20 s as timeouts', () => {
  const process = { ...inlineProgram(() => ({})), habits: (state: unknown) => state };
  const nodes = [...['a', 'b', 'down'].map((name) => ({ name, process })), { name: 'pure', process: {} }];
  const states = [
    { delays: [20_001, 20_000, 49], syncsFiles: true, connects: true, dependencies: [0], port: 80 },
    { delays: [50, 20_000], changesFiles: true, functions: ['f'] },
    undefined,
    {},
  ];
  expect(
    profileOfRun(
      { system: { nodes } } as never,
      { state: (node: number) => states[node] } as never,
      new Set([0, 3]),
    ),
  ).toEqual({
    nodes: ['a', 'b', 'down', 'pure'],
    delays: [50_000, 20_000_000],
    dependencies: ['a'],
    clockRereads: new Map(),
    syncing: ['a'],
    changing: ['b'],
    connecting: ['a'],
    silent: ['b', 'down'],
    functions: new Map([['b', ['f']]]),
  });
});
