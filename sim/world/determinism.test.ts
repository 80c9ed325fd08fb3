import { describe, expect, it } from 'vitest';
import { SECOND } from '../primitives/clock/micros.ts';
import { durability } from '../testing/replicated-register.ts';
import { registerRun } from '../testing/register-run.ts';
import { payloadOf } from '../testing/scripted-process.ts';
import { runScripted } from '../testing/scripted-run.ts';
import { createWorld, run } from './run.ts';

describe('a run', () => {
  it('produces the same events every time', () => {
    for (const seed of [1, 2, 'three']) expect(run(registerRun(seed))).toEqual(run(registerRun(seed)));
  });

  it('has a different hash for every seed', () => {
    const hashes = Array.from({ length: 100 }, (_, seed) => run(registerRun(seed)).hash);
    expect(new Set(hashes).size).toBe(100);
    for (const hash of hashes) expect(hash).toMatch(/^[0-9a-f]{16}$/);
  });

  it('has the same hash whichever properties are checked, and whether it is traced or not', () => {
    const spec = registerRun(7);
    const { hash, events } = run(spec);
    const traced = run({ ...spec, trace: { event: () => true } });
    expect(traced.hash).toEqual(hash);
    expect(traced.events).toEqual(events);
    const unchecked = run({ ...spec, families: [] });
    expect(unchecked.hash).toEqual(hash);
    expect(unchecked.events).toEqual(events);
    const wakeful = run({
      ...spec,
      families: [
        {
          name: 'wakeful',
          properties: durability.properties,
          monitor: (view, report) => ({
            onStep: () => {
              report.wakeAt(view.now + 1_000);
            },
            onWake: () => {
              view.state(0);
            },
          }),
        },
      ],
    });
    expect(wakeful.hash).toEqual(hash);
    expect(wakeful.events).toEqual(events);
  });

  it('has a different hash if one message, request or timer differs', () => {
    const hashOf = (said: number, asked: number, timer: number): string =>
      runScripted({
        script: {
          timers: ['one', 'other'],
          start: (_self, out) => {
            out.setTimer(timer, 5_000, 5_000);
          },
          input(input, out) {
            if (input.kind === 'request') out.send(1, payloadOf('word', said));
          },
        },
        requests: [{ at: 1_000, node: 'a', body: payloadOf('go', asked) }],
      }).result.hash;
    const hashes = [hashOf(1, 1, 0), hashOf(2, 1, 0), hashOf(1, 2, 0), hashOf(1, 1, 1)];
    expect(new Set(hashes).size).toBe(4);
    expect(hashOf(1, 1, 0)).toBe(hashes[0]);
  });

  it('is the same alone and after other runs, including its incarnations', () => {
    const restarts = { faults: [[5_000, { kind: 'crash', node: 'a', for: 1_000 }]] } as const;
    const alone = runScripted({ ...restarts, seed: 7 }).events;
    expect(alone.filter(({ e }) => e === 'start')).toHaveLength(4);
    runScripted({ ...restarts, seed: 8 });
    expect(runScripted({ ...restarts, seed: 7 }).events).toEqual(alone);
  });

  it('wakes its monitors in every hour of a long run', () => {
    const woken: number[] = [];
    const hour = 3_600 * SECOND;
    runScripted({
      chaos: 3 * hour,
      families: [
        {
          name: 'hourly',
          properties: durability.properties,
          monitor: (view, report) => {
            for (let minute = 0; minute < 180; minute += 1) report.wakeAt(minute * 60 * SECOND);
            return {
              onWake: () => {
                woken.push(view.now);
              },
            };
          },
        },
      ],
    });
    expect(woken).toEqual(Array.from({ length: 180 }, (_, minute) => minute * 60 * SECOND));
  });

  it('can be executed step by step', () => {
    const world = createWorld(registerRun(3));
    let steps = 0;
    while (world.step()) steps += 1;
    expect(world.result()).toEqual(run(registerRun(3)));
    expect(steps).toBe(world.result().events);
    expect(world.step()).toBe(false);
  });

  it('stops when its trace sink returns false', () => {
    let told = 0;
    const result = run({
      ...registerRun(1),
      trace: {
        event: () => {
          told += 1;
          return told < 10;
        },
      },
    });
    expect(told).toBe(10);
    expect(result.events).toBe(10);
    expect(result.verdict).toBe('passed');
  });

  it('reports what it is still waiting for at the end', () => {
    expect(runScripted({ pending: (view) => `${view.nodeCount} nodes to agree` }).result.waitingFor).toBe(
      '3 nodes to agree',
    );
    expect(runScripted({}).result.waitingFor).toBe(null);
  });

  it('does not depend on the draws of an unrelated random stream', () => {
    // An additional member that no node talks to has its own clock, disk and incarnation, and shifts no other
    // draw.
    const spec = registerRun(5);
    const { nodes } = spec.system;
    const [, backup] = nodes;
    if (backup === undefined) throw new Error('there is a backup');
    const idle = { ...backup, name: 'idle', group: 'client' as const, autostart: false };
    const larger = run({ ...spec, families: [], system: { ...spec.system, nodes: [...nodes, idle] } });
    expect(larger.events).toBe(run({ ...spec, families: [] }).events);
  });
});
