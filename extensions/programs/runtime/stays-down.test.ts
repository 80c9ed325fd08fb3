import { describe, expect, it } from 'vitest';
import { SECOND, createWorld, defineSystem } from '../../../sim/index.ts';
import type { Fault, TimedFault } from '../../../sim/index.ts';
import { earlyRestarts } from '../properties/early-restarts.ts';
import { programWith } from '../testing/observed-run.ts';
import { loadPrograms } from './load-programs.ts';
import { runToEnd } from './settle.ts';
import { runsAfter } from './termination.ts';

const KILL = { kind: 'crash', node: 'app', signal: 'SIGKILL' } as const;

/** Crashes a program after 1 s. Returns the seconds at which it restarts, and the warnings. The recovery starts at 10 s. */
async function restartsAfter(fault: Fault, later: readonly TimedFault[] = [], setup = '') {
  const app = programWith(
    `const timer = setInterval(() => fs.writeFileSync('tick', ''), 100); import fs from 'node:fs'; ${setup}`,
    { tolerate: ['exit code 1'] },
  );
  const system = defineSystem({ nodes: { app }, objectives: { outage: '1min' } });
  await loadPrograms(system);
  const plan = { faults: [{ at: SECOND, fault }, ...later], requests: [] };
  const input = { ...system.generate(1), plan, span: { chaos: 10 * SECOND, recovery: 2 * SECOND } };
  const observer = earlyRestarts();
  const restarts: number[] = [];
  const world = createWorld({
    ...system.build(input, true),
    watch: [
      ...observer.watches,
      (view) => ({
        onNote(_node, note) {
          if (runsAfter(note) === true) restarts.push(Math.round(view.now / SECOND));
        },
      }),
    ],
  });
  await runToEnd(world);
  return { restarts, warnings: (observer.findings(world.result()).findings ?? []).map(({ kind }) => kind) };
}

describe('a crash with a signal', () => {
  it.each<[Fault, readonly string[]]>([
    [KILL, ['early-restart']],
    [{ ...KILL, for: 5 * SECOND }, ['early-restart']],
    [{ ...KILL, for: SECOND }, []],
  ])(
    'lets the program restart by itself, with a warning unless `for` says so: %j',
    async (fault, warnings) => {
      expect(await restartsAfter(fault)).toEqual({ restarts: [2], warnings });
    },
  );

  it.each<[string, Partial<Fault & { kind: 'crash' }>, Fault | null, number]>([
    ['the recovery', {}, null, 10],
    ['`for` is over', { for: 5 * SECOND }, null, 6],
    [
      '`for` is over, after a trigger',
      { for: 5 * SECOND, when: { on: 'save', of: 'change', n: 1 } },
      null,
      6,
    ],
    ['a restart', { signal: 'SIGTERM', for: 8 * SECOND }, { kind: 'restart', node: 'app' }, 4],
    ['everything is healed', {}, { kind: 'heal', target: 'all' }, 4],
  ])('and `stays: down` keeps it down until %s', async (_name, fields, repair, second) => {
    const later = repair === null ? [] : [{ at: 4 * SECOND, fault: repair }];
    expect(await restartsAfter({ ...KILL, stays: 'down', ...fields }, later)).toEqual({
      restarts: [second],
      warnings: [],
    });
  });

  it.each([
    ['process.exit(0)', 6],
    ['process.exit(1)', 6],
    ['clearInterval(timer)', 6],
    ['setTimeout(() => clearInterval(timer), 7000)', 9],
  ])('and `stays: down` restarts a program that shuts down with %s', async (shutdown, second) => {
    const fault = { ...KILL, signal: 'SIGTERM', stays: 'down', for: 5 * SECOND } as const;
    const { restarts } = await restartsAfter(fault, [], `process.on('SIGTERM', () => ${shutdown});`);
    expect(restarts).toEqual([second]);
  });
});
