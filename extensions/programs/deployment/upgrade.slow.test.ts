import { describe, expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import type { DefinedSystem, RunResult, TimedFault } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { httpClient, program } from '../runtime/program.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { runSystem } from '../runtime/run-system.ts';
import { simulate } from '../script/simulate.ts';
import { runToEnd } from '../runtime/settle.ts';
import { migration } from './migration.ts';

const counter = (options: ProgramOptions = {}): ReturnType<typeof program> =>
  program('./testing/old-counter.ts', { next: './testing/next-counter.ts', ...options });

describe('a program with a next version', () => {
  it('shuts down gracefully, and continues with the other version on the same disk', async () => {
    await simulate(1, async (world) => {
      await world.start('server', counter({ restart: false }));
      const fetchCounter = async (): Promise<string> => (await world.fetch('http://server:8080')).text();
      expect(await fetchCounter()).toBe('old 1');
      await world.upgrade('server');
      expect(world.now).toBeLessThan(3 * SECOND);
      expect(await fetchCounter()).toBe('next 2');
      await world.restart('server');
      expect(await fetchCounter()).toMatch(/^next/);
      await world.downgrade('server');
      expect(await fetchCounter()).toMatch(/^old/);
      expect(world.logs('server')).toEqual(['old is told to end', 'next is told to end']);
    });
  });

  it('is killed ten seconds after SIGTERM', async () => {
    await simulate(1, async (world) => {
      await world.start('server', counter({ env: { STAYS: 'yes' } }));
      await world.upgrade('server');
      expect(Math.round(world.now / SECOND)).toBe(11);
    });
  });

  const counting = (env: Record<string, string>): DefinedSystem =>
    defineSystem({
      nodes: { server: counter({ env }), ann: httpClient() },
      requests: { ann: [{ url: 'http://server:8080' }] },
      faults: [],
      duration: 10 * SECOND,
      properties: [
        always<unknown, { body?: string }>('no number is given twice', ({ responses }) => {
          const numbers = responses.flatMap(({ response }) => response.body?.split(' ')[1] ?? []);
          return new Set(numbers).size === numbers.length;
        }),
      ],
    });

  it("violates a property in some runs if the next version ignores the old version's data, and in none otherwise", async () => {
    const [forgetful, right] = [counting({ FORGETS: 'yes' }), counting({})];
    expect((await runSystem(forgetful, 1)).violation?.versions).toEqual({ server: 'next' });
    for (const seed of [1, 2, 3]) expect((await runSystem(right, seed)).violation).toBeNull();
  });
});

describe('a program as a migration', () => {
  it('waits for its deployment step, runs again after a crash, and does not run again once it has succeeded', async () => {
    await simulate(1, async (world) => {
      await world.start('job', migration('./testing/make-folder.ts', { env: { AGAIN: 'yes' } }));
      await world.sleep('2s');
      expect(world.logs('job')).toEqual([]);
      await world.inject({ kind: 'restart', node: 'job', version: 'next' });
      await world.sleep('500ms');
      await world.restart('job');
      await world.upgrade('job');
      await world.restart('job');
      await world.sleep('3s');
      expect(world.logs('job')).toEqual(['begins', 'begins']);
    });
  });

  async function runInterrupted(again: string): Promise<RunResult> {
    const system = defineSystem({
      nodes: { job: migration('./testing/make-folder.ts', { env: { AGAIN: again } }), server: counter() },
      deployment: ['job', 'server'],
      properties: [always('nothing else', () => true)],
    });
    await loadPrograms(system);
    const faults: TimedFault[] = [
      { at: SECOND, fault: { kind: 'restart', node: 'job', version: 'next' } },
      { at: SECOND, fault: { kind: 'restart', node: 'server', version: 'next' } },
      { at: 1.5 * SECOND, fault: { kind: 'crash', node: 'job', signal: 'SIGKILL' } },
    ];
    const world = createWorld(system.build({ ...system.generate(1), plan: { faults, requests: [] } }));
    await runToEnd(world);
    return world.result();
  }

  it("blocks the servers' deployment and fails the run if it is not idempotent", async () => {
    const { violation } = await runInterrupted('no');
    expect(violation).toMatchObject({
      property: 'migration-succeeds',
      versions: { job: 'migrating', server: 'old' },
    });
    expect(violation?.message).toMatch(/^job fails repeatedly: .*EEXIST/);
    const { properties } = await runInterrupted('yes');
    expect(properties.find(({ id }) => id === 'deployment-completes')?.status).toBe('held');
  });
});
