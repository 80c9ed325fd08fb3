import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import { simulate } from '../script/simulate.ts';
import { observedRun } from '../testing/observed-run.ts';
import { temporaryProject, writeTree } from '../testing/temporary-project.ts';
import { buildGoPackage } from './build.ts';
import { goProgram } from './go-program.ts';
import type { GoProgramOptions } from './go-program.ts';
import { Toolchain } from './toolchain.ts';

/** A node that runs one command of `testing/probe`. Its state is all that it reports. */
function probe(command: string, options: GoProgramOptions = {}): ReturnType<typeof goProgram> {
  const folder = join(import.meta.dirname, 'testing/probe');
  return goProgram(folder, { args: [command], state: (reported) => reported, ...options });
}

describe('a Go program', () => {
  it('serves HTTP', async () => {
    let text = '';
    await simulate(1, async (world) => {
      await world.start('server', probe('serve'));
      const response = await world.fetch('http://server:8080/orders', { method: 'POST', body: 'lamp' });
      text = await response.text();
    });

    expect(text).toBe('POST /orders lamp');
  });

  it('has the arguments, environment, files, name and clock of its machine', async () => {
    let state: unknown;
    const options = { env: { GREETING: 'grüß dich' }, files: { 'config.txt': 'port=1' } };
    await simulate(
      1,
      async (world) => {
        await world.start('app', probe('machine', options));
        await world.sleep('11min');
        state = world.state('app');
      },
      { timeout: '20min' },
    );

    expect(state).toEqual({
      args: ['/probe', 'machine'],
      greeting: 'grüß dich',
      file: 'port=1',
      hostname: 'app',
      addresses: '[127.0.0.1/8 10.0.0.2/24]',
      self: ['10.0.0.2'],
      slept: '10m0s',
    });
  });

  it('uses TCP, UDP and name lookups, and gets the errors of Linux', async () => {
    let state: unknown;
    await simulate(1, async (world) => {
      await world.start('echo', probe('echo'));
      await world.start('client', probe('sockets'));
      await world.sleep('30s');
      state = world.state('client');
    });

    expect(state).toEqual({
      refused: true,
      unknownHost: true,
      inUse: true,
      closed: true,
      peer: '10.0.0.2:7',
      deadline: true,
      echoed: true,
      datagram: 'trun',
      tls: 'TLS 1.3',
    });
  });

  it('takes the order of its goroutines and its random numbers from the seed', async () => {
    const run = async (seed: number): Promise<Record<string, string>> => {
      let state = {};
      const { hash } = await simulate(seed, async (world) => {
        await world.start('app', probe('orders'));
        await world.sleep('1s');
        state = world.state('app') ?? {};
      });
      return { ...state, hash };
    };
    const runs = [await run(1), await run(2), await run(3)];

    expect(await run(1)).toEqual(runs[0]);
    expect(new Set(runs.map(({ goroutines }) => goroutines)).size).toBe(3);
    expect(new Set(runs.map(({ random }) => random)).size).toBe(3);
  });

  it('keeps its synced files through a crash', async () => {
    let state: unknown;
    await simulate(1, async (world) => {
      await world.start('app', probe('count'));
      await world.sleep('1s');
      await world.crash('app');
      await world.restart('app');
      await world.sleep('1s');
      state = world.state('app');
    });

    expect(state).toEqual({ starts: 2 });
  });

  it('gets the errors of a write and of a sync', async () => {
    let state: unknown;
    const seen = always('the state is recorded', (world) => (state = world.state('app')) !== null);
    const system = defineSystem({ nodes: { app: probe('fill') }, properties: [seen], chaos: 3 * SECOND });
    await observedRun(system, { faults: [{ at: SECOND, fault: { kind: 'diskFull', node: 'app' } }] });

    expect(state).toEqual({ isFull: true, closed: true });
  });

  it('finds nothing of an earlier process in its memory', async () => {
    const states: unknown[] = [];
    await simulate(1, async (world) => {
      await world.start('app', probe('memory'));
      for (let start = 0; start < 2; start += 1) {
        await world.sleep('1s');
        states.push(world.state('app'));
        await world.crash('app');
        await world.restart('app');
      }
    });

    expect(states).toEqual([{ isClean: true }, { isClean: true }]);
  });

  it('fails the run when it panics, and the report names the Go function', async () => {
    const system = defineSystem({ nodes: { app: probe('panic') }, faults: [], chaos: 5 * SECOND });
    const { violation } = await observedRun(system);

    expect(violation?.property).toBe('no-crash');
    expect(JSON.stringify(violation)).toContain('assignment to entry in nil map');
    expect(JSON.stringify(violation)).toMatch(
      /main\.crash \(example\.com\/probe\/main\.go:\d+\), called by main\.main/,
    );
  });

  it('exits with code 2 and starts again after a panic, if it has a restart delay', async () => {
    const states: unknown[] = [];
    let logs = '';
    await simulate(1, async (world) => {
      await world.start('app', probe('panic', { restart: '2s' }));
      for (const time of ['3s', '2s'] as const) {
        await world.sleep(time);
        states.push(world.state('app'));
      }
      logs = world.logs('app').join('\n');
    });

    expect(states).toEqual([{ exitCode: 2 }, {}]);
    expect(logs).toMatch(
      /panic: assignment to entry in nil map\s+goroutine 1 \[running\]:\s+main\.crash\(\)/,
    );
  });

  it('has not panicked just because it prints that word', async () => {
    let seen: unknown;
    await simulate(1, async (world) => {
      await world.start('app', probe('exit', { restart: false }));
      await world.sleep('1s');
      seen = [world.state('app'), world.logs('app')];
    });

    expect(seen).toEqual([{ exitCode: 2 }, ['panic: only a log line']]);
  });
});

describe('the build', () => {
  const MODULE = { 'go.mod': 'module example.com/app\n\ngo 1.26\n' };
  const mainThat = (statement: string): string => `package main\n\nfunc main() { ${statement} }\n`;
  const WITH_CGO = 'package main\n\nimport "C"\n\nfunc answer() {}\n';
  const build = (folder: string): ReturnType<typeof buildGoPackage> =>
    buildGoPackage(folder, { ...process.env, XDG_CACHE_HOME: join(folder, '.cache'), GOCACHE: goCache });
  const goCache = new Toolchain(join(import.meta.dirname, 'testing/probe'), process.env)
    .run(['env', 'GOCACHE'])
    .trim();

  it('has a digest that follows the sources, and not their folder', () => {
    const tree = { ...MODULE, 'main.go': mainThat('println(1)') };
    const folder = temporaryProject(tree);
    const { digest } = build(folder);

    expect(build(folder).digest).toBe(digest);
    expect(build(temporaryProject(tree)).digest).toBe(digest);
    writeTree(folder, { 'main.go': mainThat('println(2)') });
    expect(build(folder).digest).not.toBe(digest);
    expect(readdirSync(join(folder, '.cache/lockstep/go'))).toEqual([expect.stringMatching(/\.wasm$/)]);
  });

  it.each([
    ['cgo', { ...MODULE, 'main.go': mainThat(''), 'c.go': WITH_CGO }, /example\.com\/app uses cgo in c\.go/],
    ['only cgo', { ...MODULE, 'c.go': WITH_CGO }, /example\.com\/app uses cgo in c\.go/],
    [
      'a compile error',
      { ...MODULE, 'main.go': mainThat('missing()') },
      /main\.go:3:\d+: undefined: missing/,
    ],
    ['a library', { ...MODULE, 'a.go': 'package store\n' }, /this is package store/],
    ['no Go files', MODULE, /no Go files/],
    ['no module', { 'main.go': mainThat('') }, /in no Go module/],
  ])('refuses a folder with %s', (_name, tree, message) => {
    expect(() => build(temporaryProject(tree))).toThrow(message);
  });

  it('accepts cgo that has a fallback', () => {
    const fallback = '//go:build !cgo\n\npackage main\n\nfunc answer() {}\n';
    const tree = { ...MODULE, 'main.go': mainThat('answer()'), 'c.go': WITH_CGO, 'pure.go': fallback };

    expect(build(temporaryProject(tree)).digest).toMatch(/^[0-9a-f]{16}$/);
  });
});
