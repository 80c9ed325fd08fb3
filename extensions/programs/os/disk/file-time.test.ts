import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { Fault } from '../../../../sim/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const user = program('./testing/file-user.ts', { files: { data: 'old' } });
const PIECE = 512 * 1024;

describe.each(['sync', 'async'])('a write (%s)', (how) => {
  it('takes longer on a slow disk, and with more data', async () => {
    await simulate(1, async (world) => {
      await world.start('app', user);
      const time = async (bytes: number): Promise<number> =>
        (await world.call('app', 'timeOfWrite', 'file', bytes, how)) as number;
      const usual = await time(1);
      expect(usual).toBeGreaterThan(0);
      expect(usual).toBeLessThan(15);
      await world.inject({ kind: 'diskSlow', node: 'app', latency: [2 * SECOND, 2 * SECOND] });
      const asked = world.now;
      const small = await time(1);
      expect(small).toBeGreaterThan(400);
      expect(world.now - asked).toBeGreaterThan(400_000);
      expect(await time(PIECE)).toBeGreaterThan(small + 100);
    });
  });
});

describe('a crash that is triggered by a file change', () => {
  /**
   * Returns what remains on disk after a program crashes while it locks, truncates, writes twice and unlocks.
   */
  async function leftBy(crash: Partial<Fault & { kind: 'crash' }>, seed = 1): Promise<unknown> {
    let left: unknown;
    await simulate(seed, async (world) => {
      await world.start('app', user);
      await world.inject({ kind: 'crash', node: 'app', for: SECOND, ...crash });
      let isAnswered = false;
      const answered = (): boolean => (isAnswered = true);
      void world.call('app', 'writeLocked', 'data', PIECE + 1).then(answered, () => undefined);
      await world.sleep('3s');
      expect(isAnswered).toBe(false);
      left = await world.call('app', 'inspectFile', 'data');
    });
    return left;
  }

  it.each(['SIGKILL', 'SIGTERM'] as const)(
    'kills the program between two synchronous file calls, with %s',
    async (signal) => {
      const left = [];
      for (const n of [1, 2, 3, 4, 5])
        left.push(await leftBy({ signal, when: { on: 'save', of: 'change', n } }));
      expect(left).toEqual([
        { size: 3, isLocked: true },
        { size: 0, isLocked: true },
        { size: PIECE, isLocked: true },
        { size: PIECE + 1, isLocked: true },
        { size: PIECE + 1, isLocked: false },
      ]);
    },
  );

  it('also kills a program during a synchronous sync', async () => {
    const left = await leftBy({ signal: 'SIGKILL', when: { on: 'saved', n: 1 } });
    expect(left).toEqual({ size: PIECE + 1, isLocked: true });
  });

  it('cuts the power before any later write happens', async () => {
    const sizes = new Set();
    for (let seed = 1; seed <= 8; seed += 1)
      sizes.add(
        ((await leftBy({ when: { on: 'save', of: 'change', n: 2 } }, seed)) as { size: number }).size,
      );
    expect(sizes).toEqual(new Set([0, 3]));
  });

  it('is planned only for programs that change files', async () => {
    const system = defineSystem({
      nodes: { writer: user, reader: user },
      requests: {
        writer: [{ call: 'writeLocked', with: ['data', 1] }],
        reader: [{ call: 'read', with: ['data'] }],
      },
      faults: ['crash'],
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    });
    await loadPrograms(system);
    const aimed = [1, 2, 3, 4, 5, 6]
      .flatMap((seed) => system.generate(seed).plan.faults)
      .flatMap(({ fault }) =>
        fault.kind === 'crash' && fault.when !== undefined && 'of' in fault.when ? [fault.node] : [],
      );
    expect(new Set(aimed)).toEqual(new Set(['writer']));
  });
});
