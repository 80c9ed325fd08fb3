import { readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { always } from '../../../sim/index.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { program } from '../runtime/program.ts';
import type { ScriptWorld } from './script-world.ts';
import { simulate } from './simulate.ts';
import { inlineProgram } from '../testing/inline-program.ts';
import { ProgramError } from '../../../platform/programs/program-error.ts';

const echo = (): ProgramProcess => program('../testing/echo-server.ts');
const ADDRESS = 'http://server:8080/a';

/** Runs a script and returns the error that it fails with. */
async function failure(script: (world: ScriptWorld) => Promise<unknown>): Promise<string> {
  const error = await simulate(1, script).then(
    () => new Error('it has passed'),
    (thrown: unknown) => thrown as Error,
  );
  expect(error.stack).toContain(error.message);
  return error.message;
}

const FILES = join('reports', 'out', 'simulate');

afterAll(() => {
  for (const name of readdirSync(FILES))
    if (name.startsWith('simulate.test-')) rmSync(join(FILES, name), { recursive: true });
});

describe('a script', () => {
  it('starts programs, and sends them HTTP requests', async () => {
    const seen: unknown[] = [];
    await simulate(1, async (world) => {
      await world.start('server', echo());
      const response = await world.fetch(ADDRESS, { method: 'POST', body: 'hello' });
      seen.push(response.status, await response.json(), world.logs('server'));
    });
    const body = { method: 'POST', url: '/a', body: 'hello', served: 1 };
    expect(seen).toEqual([200, body, ['listening on 8080']]);
  });

  it('produces the same run with the same seed, and a different run with another', async () => {
    const hashOf = async (seed: number): Promise<string> => {
      const { hash } = await simulate(seed, async (world) => {
        await world.start('server', echo());
        await world.fetch(ADDRESS);
      });
      return hash;
    };
    const [first, again, other] = [await hashOf(1), await hashOf(1), await hashOf(2)];
    expect(again).toBe(first);
    expect(other).not.toBe(first);
  });

  it('injects node and network faults', async () => {
    const seen: string[] = [];
    await simulate(3, async (world) => {
      const probeServer = async (): Promise<void> => {
        const response = world.fetch(ADDRESS, { timeout: '3s' });
        seen.push(await response.then(({ status }) => String(status), String));
      };
      await world.start('server', echo());
      await world.partition('server', 'test');
      await probeServer();
      await world.heal();
      await probeServer();
      await world.crash('server');
      seen.push(String(world.state('server')));
      await world.restart('server');
      await probeServer();
      await world.kill('server');
      await probeServer();
      await world.until(async () => (await world.fetch(ADDRESS)).ok);
    });
    const timeout = 'TimeoutError: The operation was aborted due to timeout';
    expect(seen).toEqual([timeout, '200', 'undefined', '200', 'TypeError: fetch failed']);
  });

  it('calls the functions that programs export', async () => {
    await simulate(1, async (world) => {
      await world.start('ledger', program('../../../examples/lock-service/ledger.ts'));
      await world.start('server', program('../../../examples/lock-service/server.ts'));
      await world.start('ann', program('../../../examples/lock-service/client.ts', { args: ['ann'] }));
      expect(await world.call('ann', 'work')).toBe('refused');
      await world.sleep('2s');
      expect(await world.call('ann', 'work')).toBe('done');
      await expect(world.call('ann', 'rest')).rejects.toThrow("the program exports no function 'rest'");
    });
  });

  it('isolates a node from nodes that start later too', async () => {
    await simulate(1, async (world) => {
      await world.start('ledger', program('../../../examples/lock-service/ledger.ts'));
      await world.start('server', program('../../../examples/lock-service/server.ts'));
      await world.isolate('server');
      await world.start('ann', program('../../../examples/lock-service/client.ts', { args: ['ann'] }));
      await expect(world.call('ann', 'work')).rejects.toThrow('timeout');
      await world.heal();
      expect(await world.call('ann', 'work')).toBe('done');
    });
  });
});

describe('a script fails', () => {
  it('on its own assertion, with the seed, the last events and a trace', async () => {
    const message = await failure(async (world) => {
      await world.start('server', echo());
      expect((await world.fetch(ADDRESS)).status).toBe(201);
    });
    expect(message).toMatch(/^expected 200 to be 201.*\n\nseed 1, after [\d.]+ ms of virtual time/);
    expect(message).toMatch(/server +receives GET \/a from test\n/);
    const [, file = ''] = /All events: (.*\.jsonl)$/.exec(message) ?? [];
    expect(readFileSync(file, 'utf8')).toContain('"e":"start"');
  });

  it('with a message whose last events show which files were synced', async () => {
    const message = await failure(async (world) => {
      await world.start('server', program('../testing/journal-server.ts'));
      await world.fetch('http://server/hello');
      throw new Error('enough');
    });
    expect(message).toMatch(/^enough\n/);
    expect(message).toMatch(/ server .*syncs journal\n/);
    expect(message).toMatch(/ server .*finishes syncing journal\n/);
  });

  it('on an assertion in a program, and on an invariant', async () => {
    const message = await failure(async (world) => {
      await world.start('a', program('../testing/asserting.ts', { env: { LIES: 'assertion' } }));
      await world.sleep('10s');
    });
    expect(message).toMatch(/^a violates assertions-hold: Assertion failed: turns are counted\n\nseed 1, /);
    const few = always('there are at most two nodes', ({ nodes }) => nodes.length <= 2);
    const crowded = simulate(
      1,
      async (world) => {
        await world.start('a', echo());
        await world.start('b', echo());
      },
      { properties: [few] },
    );
    await expect(crowded).rejects.toThrow('violates there-are-at-most-two-nodes');
  });

  it('if it waits for something outside the simulation', async () => {
    const awaitsReal = async (world: ScriptWorld): Promise<void> => {
      // Something must keep the simulation busy meanwhile, or its time limit would be reached at once.
      await world.start('a', program('../testing/asserting.ts'));
      await new Promise((resolve) => setImmediate(resolve));
    };
    const before = await failure(async (world) => {
      await awaitsReal(world);
      await world.sleep(5);
    });
    expect(before).toMatch(
      /^world\.sleep is reached after something outside the simulation, so the run could/,
    );
    expect(await failure(awaitsReal)).toMatch(/^the end of the script is reached after something outside/);
    expect(await failure(() => new Promise(() => {}))).toMatch(
      /^the script did not finish\. It may be waiting for/,
    );
  });

  it('if it names something that does not exist', async () => {
    const missing = program('./nowhere.ts');
    expect(await failure((world) => world.start('a', missing))).toMatch(
      /nowhere\.ts: there is no such program\n/,
    );
    expect(await failure((world) => world.crash('a'))).toMatch(/there is no node "a"; available: test\n/);
    expect(await failure((world) => world.call('a', 'b'))).toMatch(/there is no node 'a'; available: test\n/);
  });
});

const idle = (): ProgramProcess => inlineProgram(() => ({ hang: () => new Promise(() => {}) }));

it('rejects actions that cannot be performed', async () => {
  await expect(simulate(1, (world) => world.sleep(1), { timeout: 'soon' as never })).rejects.toThrow(
    'timeout must be a duration',
  );
  await simulate(1, async (world) => {
    await world.start('a', idle());
    await expect(world.start('a', idle())).rejects.toThrow("a node named 'a' already exists");
    await expect(world.upgrade('a')).rejects.toThrow('a has one version');
    await expect(world.sleep('soon' as never)).rejects.toThrow('world.sleep must be a duration');
    await expect(simulate(1, () => world.sleep(1))).rejects.toThrow('a script cannot simulate another one');
    for (const [error, message] of [
      ['e', 'e'],
      [new Error('e'), 'e'],
      [new ProgramError('e', { file: 'f', line: 1 }), 'f:1: e'],
    ] as const)
      await expect(
        world.start('b', { ...idle(), load: () => Promise.reject(error as Error) }),
      ).rejects.toHaveProperty('message', message);
    await world.crash('a');
    await expect(world.call('a', 'hang')).rejects.toThrow('a is down, and hang cannot be called');
  });
});

it('ends only the calls of a node that goes down', () =>
  simulate(1, async (world) => {
    const errors: string[] = [];
    for (const name of ['a', 'b']) await world.start(name, idle());
    for (const name of ['a', 'b'])
      world.call(name, 'hang').catch((error: Error) => errors.push(error.message));
    await expect(world.call('b', 'other')).rejects.toThrow('no function');
    await world.partition(['a'], ['b']);
    await world.restart('a');
    expect(errors).toEqual(['a: hang: the node went down before it responded']);
    expect(world.state('a')).toStrictEqual({});
  }));

it('polls a condition every 10 ms until its timeout, and keeps its last error', () =>
  simulate(1, async (world) => {
    let polls = 0;
    await expect(
      world.until(() => Promise.reject(new Error(String((polls += 1)))), '50ms'),
    ).rejects.toMatchObject({
      message: 'the condition did not become true within 50ms',
      cause: new Error('6'),
    });
    await world.sleep(5);
    expect(world.now).toBe(55_000);
  }));

it('fails if the machine of the script goes down', async () => {
  expect(await failure((world) => world.crash('test'))).toContain(
    'violates the-machine-of-the-script-runs-on',
  );
});
