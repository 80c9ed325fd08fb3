import { createHook } from 'node:async_hooks';
import childProcess from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { once } from 'node:events';
import fs, { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { loadCode } from '../load-programs.ts';
import { library } from '../../../../platform/source/libraries.ts';
import { program } from '../program.ts';
import { inStartedProgram } from '../../node/testing/started-program.ts';
import { runToEnd } from '../settle.ts';

/** These functions are synchronous, so Node creates no async resource for them that a hook could see. */
const WITH_SYNCHRONOUS_CALLS = [fs, childProcess] as object[] as Record<string, () => unknown>[];

/** Returns which of those functions are called during an action. */
async function synchronousCallsOf(action: () => Promise<void>): Promise<readonly string[]> {
  const spies = WITH_SYNCHRONOUS_CALLS.flatMap((module) =>
    Object.keys(module)
      .filter((name) => name.endsWith('Sync') && typeof module[name] === 'function')
      .map((name) => ({ name, spy: vi.spyOn(module, name) })),
  );
  syncBuiltinESMExports();
  try {
    await action();
    return spies.filter(({ spy }) => spy.mock.calls.length > 0).map(({ name }) => name);
  } finally {
    for (const { spy } of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

interface Resources {
  /** Returns the types of the async resources that Node creates during an action. */
  readonly made: ReadonlySet<string>;
  /** The types of the resources whose callbacks have run. */
  readonly used: ReadonlySet<string>;
}

async function resourcesOf(action: () => Promise<void>): Promise<Resources> {
  const kinds = new Map<number, string>();
  const used = new Set<string>();
  const hook = createHook({
    init: (id, kind) => kinds.set(id, kind),
    before: (id) => used.add(kinds.get(id) ?? 'PROMISE'),
  }).enable();
  try {
    await action();
  } finally {
    hook.disable();
  }
  return { made: new Set(kinds.values()), used };
}

/**
 * The resource types that stay within the thread. Any other stands for a socket, a file, a DNS query, a
 * process or another thread.
 */
const HARMLESS = [
  'PROMISE',
  'Microtask',
  'TickObject',
  'Immediate',
  'HTTPINCOMINGMESSAGE',
  'HTTPCLIENTREQUEST',
];

/**
 * Synchronous calls also create these resources, which never call back. Node's HTTP server sets a timer,
 * which is cancelled at once.
 */
const UNUSED = ['ZLIB', 'PBKDF2REQUEST', 'SCRYPTREQUEST', 'Timeout'];

const without = (kinds: ReadonlySet<string>, ...allowed: string[]): string[] =>
  [...kinds].filter((kind) => !allowed.includes(kind));

describe('a program', async () => {
  const state = ({ leaks, found }: { leaks: string[]; found: unknown[] }): object => ({ leaks, found });
  const system = defineSystem({
    nodes: { server: program('../../testing/isolation-probe.mjs', { state }) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  // There is no warm-up run, because work that it left pending would end this run.
  await loadCode(system);
  // The program's eval needs the parser, which Lockstep reads from the disk on first use.
  library('oxc-parser');
  const input = system.generate(1, 5_000_000);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults: [] } }));
  let resources: Resources = { made: new Set(), used: new Set() };
  const calls = await synchronousCallsOf(async () => {
    resources = await resourcesOf(() => runToEnd(world));
  });

  it('gets the simulated globals, however it accesses them', () => {
    expect(world.result().violation).toBeNull();
    expect(world.view.state(0)).toEqual({
      leaks: [],
      found: ['served', '10.0.0.1', ['10.0.0.1'], 'ENOTFOUND', 'text', true, 4, 4, 4],
    });
  });

  it('opens no real socket or file, and reads nothing from the real machine', () => {
    expect(without(resources.made, ...HARMLESS, ...UNUSED)).toEqual([]);
    expect(without(resources.used, ...HARMLESS)).toEqual([]);
    expect(calls).toEqual([]);
  });

  it('has its own binding for every global of Node, so that none reaches the real machine', async () => {
    // This runs in a separate process, because the test runner adds globals such as __vitest_worker__.
    const list = join(import.meta.dirname, '../../testing/global-names.mjs');
    const names = JSON.parse(String(childProcess.execFileSync(process.execPath, [list]))) as string[];
    expect(names).toContain('process');
    const global = await inStartedProgram((rootOf) => ({
      names: Object.getOwnPropertyNames(rootOf('globalThis')),
    }));
    expect(names.filter((name) => !global.names.includes(name))).toEqual([]);
  });

  it('cannot reach the real machine unnoticed: the detectors of these tests see real file and socket calls', async () => {
    const calls = await synchronousCallsOf(() => {
      existsSync(import.meta.filename);
      return Promise.resolve();
    });
    expect(calls).toEqual(['existsSync']);
    const own = await resourcesOf(async () => {
      await readFile(import.meta.filename);
      const server = createServer().listen(0, '127.0.0.1');
      await once(server, 'listening');
      server.close();
      await promisify(pbkdf2)('a', 'b', 1, 4, 'sha256');
      await wait(1);
    });
    const files = expect.stringMatching(/^FSREQ/) as string;
    expect(without(own.made, ...HARMLESS)).toEqual(expect.arrayContaining([files, 'TCPSERVERWRAP']));
    expect(without(own.used, ...HARMLESS)).toEqual(expect.arrayContaining(['PBKDF2REQUEST', 'Timeout']));
  });
});

it("keeps a program's replacements of Date.now and Math.random private to that program", async () => {
  const { now } = Date;
  const state = ({ seen }: { seen: unknown }): unknown => seen;
  const node = program('../../testing/replaces-clock.mjs', { state });
  const system = defineSystem({
    nodes: { a: node, b: node },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadCode(system);
  const input = system.generate(1, 1_000_000);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults: [] } }));
  await runToEnd(world);
  const seen = { before: [false, false], after: [true, true] };
  expect(world.view.state(0)).toEqual(seen);
  expect(world.view.state(1)).toEqual(seen);
  expect(Date.now).toBe(now);
});
