import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SECOND, createWorld, defineSystem, nodesOfFault } from '../../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, World } from '../../../sim/index.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { loadPrograms } from './load-programs.ts';
import { program } from './program.ts';
import { runToEnd } from './settle.ts';

const FILES = {
  'plain.mjs': 'export const size = process.argv[2]; setInterval(() => {}, 500);',
  'asserting.mjs': "import { always } from 'lockstep/assert'; always('it holds', false);",
  'busy.mjs': `
    import { writeFileSync } from 'node:fs';
    import { connect, createServer } from 'node:net';
    createServer((socket) => socket.on('error', () => {})).listen(80);
    setTimeout(() => connect(80, process.argv[2]).on('error', () => {}), 500);
    setTimeout(() => writeFileSync('times', String(Date.now() - Date.now()), { flush: true }), 500);`,
};

/** A system whose program and its argument depend on the settings. */
function systemWithSettings({ upgrades = false } = {}): DefinedSystem {
  const folder = temporaryProject(FILES);
  return defineSystem({
    settings: {
      file: { kind: 'text', default: 'plain.mjs', summary: 'The program.' },
      size: { kind: 'count', default: 1, summary: 'Its argument.' },
    },
    nodes: ({ file, size }) => ({
      app: program(join(folder, file), {
        args: [String(size)],
        state: (exported: { size?: string }) => ({ size: exported.size }),
        ...(upgrades && { next: join(folder, file) }),
      }),
    }),
    faults: [],
    recovery: SECOND,
  });
}

async function run(
  system: DefinedSystem,
  settings: Record<string, string | number>,
): Promise<World<ProcessTypes>> {
  await loadPrograms(system);
  const world = createWorld(system.build(system.generate(1, SECOND, settings), true));
  await runToEnd(world);
  return world;
}

describe('the programs that a system creates for its settings', () => {
  it('run with other values, and with the defaults again', async () => {
    const system = systemWithSettings();

    for (const size of [2, 1, 3])
      expect((await run(system, { size })).view.state(0)).toEqual({ size: `${size}` });
  });

  it('give the same result before and after they are loaded', async () => {
    const system = systemWithSettings();
    const first = await run(system, { size: 2 });

    expect((await run(system, { size: 2 })).result()).toEqual(first.result());
  });

  it('have their assertions checked, although the default program has none', async () => {
    const world = await run(systemWithSettings(), { file: 'asserting.mjs' });

    expect(world.result().violation?.property).toBe('assertions-hold');
  });

  it('are refused if they do not exist, or take part in an upgrade', async () => {
    await expect(run(systemWithSettings(), { file: 'missing.mjs' })).rejects.toThrow(/no such program/);
    await expect(run(systemWithSettings({ upgrades: true }), { size: 2 })).rejects.toThrow(
      /outside the function/,
    );
  });
});

it('aims no fault at a profiled node that the settings of a run leave out', async () => {
  const file = join(temporaryProject(FILES), 'busy.mjs');
  const [a, b, c] = ['b', 'a', 'a'].map((peer) => program(file, { args: [peer] }));
  const system = defineSystem({
    settings: { size: { kind: 'count', from: 2, to: 3, default: 3, summary: 'The number of nodes.' } },
    nodes: ({ size }) => ({ a, b, ...(size === 3 && { c }) }),
  });
  await loadPrograms(system);
  const kindsAimedAtC = (size: number) =>
    Array.from({ length: 100 }, (_, seed) => system.generate(seed, undefined, { size }).plan.faults)
      .flat()
      .filter(({ fault }) => nodesOfFault(fault).includes('c'))
      .map(({ fault }) => ('when' in fault ? `${fault.kind} on ${fault.when?.on}` : fault.kind));

  const [withC, withoutC] = [kindsAimedAtC(3), kindsAimedAtC(2)];

  expect(withC).toEqual(expect.arrayContaining(['blackhole', 'pause on clock']));
  expect(withoutC).toEqual([]);
});
