import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { keyValueStore } from '../../../sim/checks/linearizability/models/key-value-store.ts';
import { postgres } from '../databases/postgres/postgres.ts';
import { linearizable } from '../properties/linearizable.ts';
import { converges } from '../properties/ready-made/converges.ts';
import { inTheEnd } from '../properties/recovery/in-the-end.ts';
import { simulate } from '../script/simulate.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { temporaryProject, writeTree } from '../../../platform/testing/temporary-project.ts';
import { buildGoPackage } from './compile/build.ts';
import { goProgram } from './go-program.ts';
import type { GoProgramOptions } from './go-program.ts';
import { Toolchain } from './compile/toolchain.ts';

/** A node that runs one command of `testing/probe`. Its state is all that it reports. */
function probe(command: string, options: GoProgramOptions = {}): ReturnType<typeof goProgram> {
  const folder = join(import.meta.dirname, 'testing/probe');
  return goProgram(folder, { args: [command], state: (reported) => reported, ...options });
}

/** The state of the probe after it has run a command for two seconds. */
async function stateAfter(args: readonly string[], seed = 1): Promise<unknown> {
  let state: unknown;
  await simulate(seed, async (world) => {
    await world.start('app', probe('', { args }));
    await world.sleep('2s');
    state = world.state('app');
  });
  return state;
}

describe('the scheduler', () => {
  it.each(['atomic', 'pointer', 'lock', 'channel', 'select', 'go'])(
    'switches goroutines at an operation of the kind %s in some seeds',
    async (kind) => {
      const states = [];
      for (let seed = 1; seed <= 8; seed += 1) states.push(await stateAfter(['interleave', kind], seed));

      expect(states).toContainEqual({ isInterleaved: true });
    },
  );

  it.each([1, 2, 3, 4])(
    'lets timers and the network go on while a goroutine spins, with seed %i',
    async (seed) => {
      expect(await stateAfter(['spin'], seed)).toEqual({ waited: '100ms', hasAccepted: true });
    },
  );

  it.each([1, 2, 3, 4])('lets the holder of a spin lock continue soon, with seed %i', async (seed) => {
    expect(await stateAfter(['contend'], seed)).toEqual({ count: 60_000 });
  });
});

describe('a Go program', () => {
  it('gets the requests of a ready-made property that have only a path', async () => {
    const nodes = { one: probe('serve'), two: probe('serve') };
    const properties = [converges({ read: { url: '/owner' } })];
    const { responses } = await observedRun(
      defineSystem({ nodes, faults: [], duration: SECOND, properties }),
    );

    expect(responses).toMatchObject([{ body: 'GET /owner ' }, { body: 'GET /owner ' }]);
  });

  it('finds a file whose name lies above 2 GiB', async () => {
    expect(await stateAfter(['high-memory'])).toEqual({ isFound: true });
  });

  it.each(['v0.4.3-default-no-op', 'v0.7.2', 'v0.8.0'])(
    "violates a false assertion of Antithesis's SDK %s",
    async (version) => {
      const sdk = 'github.com/antithesishq/antithesis-sdk-go';
      const folder = temporaryProject({
        'go.mod': `module example.com/app\n\ngo 1.27\n\nrequire ${sdk} ${version}\n`,
        'main.go': `package main\n\nimport "${sdk}/assert"\n\nfunc main() { assert.Always(false, "it holds", nil) }\n`,
      });
      execFileSync('go', ['mod', 'tidy'], { cwd: folder, stdio: 'ignore' });
      const system = defineSystem({ nodes: { app: goProgram(folder) }, faults: [], duration: SECOND });

      expect((await observedRun(system)).violation?.property).toBe('assertions-hold');
    },
  );

  it('serves HTTP', async () => {
    let text = '';
    await simulate(1, async (world) => {
      await world.start('server', probe('serve'));
      const response = await world.fetch('http://server:8080/orders', { method: 'POST', body: 'lamp' });
      text = await response.text();
    });

    expect(text).toBe('POST /orders lamp');
  });

  it('serves HTTP/2 with compressed headers to a Node program', async () => {
    const client = programWith(`
      import { once } from 'node:events';
      const session = (await import('node:http2')).connect('http://server:8080');
      export async function order(item) {
        const stream = session.request({ 'x-order': item }).resume();
        const [[headers], [trailers]] = await Promise.all([once(stream, 'response'), once(stream, 'trailers')]);
        return [headers[':status'], headers['x-order'], trailers['x-result']];
      }`);
    const items = ['a lamp', 'a chair', 'a lamp'];
    const responses: unknown[] = [];
    await simulate(1, async (world) => {
      await world.start('server', probe('http2'));
      await world.start('client', client);
      for (const item of items) responses.push(await world.call('client', 'order', item));
    });

    expect(responses).toEqual(items.map((item) => [200, item, item]));
  });

  it('is offered no TLS by PostgreSQL, whose simulated TLS it could not speak', async () => {
    let state: unknown;
    await simulate(1, async (world) => {
      await world.start('db', postgres());
      await world.sleep('5s');
      await world.start('app', probe('postgres'));
      await world.sleep('5s');
      state = world.state('app');
    });

    expect(state).toEqual({ reply: 'N' });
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
    const system = defineSystem({ nodes: { app: probe('fill') }, properties: [seen], duration: 3 * SECOND });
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
    const system = defineSystem({ nodes: { app: probe('panic') }, faults: [], duration: 5 * SECOND });
    const result = await observedRun(system);
    const { violation } = result;

    expect(violation?.property).toBe('no-crash');
    expect(JSON.stringify(result)).toMatch(/main\.waitForever \(probe\/main\.go:\d+\) in chan send/);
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

  it('fails the run if it can never start again', async () => {
    const system = defineSystem({ nodes: { app: probe('once', { restart: '1s' }) }, duration: 5 * SECOND });
    const { violation } = await observedRun(system, {
      faults: [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }],
    });

    expect(violation?.property).toBe('programs-restart');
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

  it('runs its files for Linux, with time zones, the default dialer and signal handlers', async () => {
    let state: unknown;
    const seen = always('the state is recorded', (world) => (state = world.state('app')) !== null);
    const system = defineSystem({ nodes: { app: probe('linux') }, properties: [seen], duration: 3 * SECOND });
    await observedRun(system, {
      faults: [{ at: SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGTERM' } }],
    });

    expect(state).toEqual({ system: 'linux', zone: 9, hasDialer: true, hangup: true, terminated: true });
  });

  it('gets ENOSYS for a system call that is not simulated, and the report names the call', async () => {
    const system = defineSystem({ nodes: { app: probe('unsimulated') }, faults: [], duration: SECOND });
    const text = JSON.stringify(await observedRun(system));

    expect(text).toContain('app used the system call inotify_init1, which is not simulated');
    expect(text).toContain('app used the system call clone, which is not simulated');
  });

  it('ends the run without a verdict if a recursion is too deep for WebAssembly', async () => {
    const system = defineSystem({ nodes: { app: probe('recurse') }, faults: [], duration: SECOND });

    await expect(observedRun(system)).rejects.toThrow(/a recursion of thousands of calls in Go/);
  });

  it('has its timers waited for at the end, and shows its goroutines if it is stuck', async () => {
    const run = (...args: readonly string[]): ReturnType<typeof observedRun> => {
      const done = inTheEnd<{ isDone?: boolean }>(
        'it is done',
        (world) => world.state('app')?.isDone === true,
      );
      const app = probe('', { args: ['deadlock', ...args] });
      return observedRun(defineSystem({ nodes: { app }, faults: [], duration: SECOND, properties: [done] }));
    };

    expect((await run()).violation).toBeNull();
    expect(JSON.stringify(await run('forever'))).toMatch(
      /app: main\.deadlock \(probe\/linux\.go:\d+\) in sync\.Mutex\.Lock for.*(?:holds that lock itself|the lock was taken in)/,
    );
  });

  it('reports operations by printing lines, and is told about a wrong line', async () => {
    const run = (...lines: readonly object[]): ReturnType<typeof observedRun> => {
      const app = probe('', { args: ['print', ...lines.map((line) => JSON.stringify(line))] });
      return observedRun(
        defineSystem({
          nodes: { app },
          faults: [],
          duration: SECOND,
          properties: [linearizable(keyValueStore)],
        }),
      );
    };
    const get = { lockstep: 'operation', id: 1, input: { kind: 'get', key: 'a' } };

    expect((await run(get, { lockstep: 'ok', id: 1, result: null })).violation).toBeNull();
    expect((await run(get, { lockstep: 'ok', id: 1, result: 'x' })).violation?.property).toBe('linearizable');
    await expect(run(get, { lockstep: 'ok', id: 2 })).rejects.toThrow(/Nothing with its id is in progress/);
  });
});

describe('the build', () => {
  const MODULE = { 'go.mod': 'module example.com/app\n\ngo 1.27\n' };
  const mainThat = (statement: string): string => `package main\n\nfunc main() { ${statement} }\n`;
  const WITH_CGO = 'package main\n\nimport "C"\n\nfunc answer() {}\n';
  const build = (folder: string): ReturnType<typeof buildGoPackage> =>
    buildGoPackage(folder, { ...process.env, XDG_CACHE_HOME: join(folder, '.cache'), GOCACHE: goCache });
  const goCache = new Toolchain(join(import.meta.dirname, 'testing/probe'), process.env)
    .run(['env', 'GOCACHE'])
    .trim();

  it('has a digest that follows the sources, and not their folder', async () => {
    const tree = { ...MODULE, 'main.go': mainThat('println(1)') };
    const folder = temporaryProject(tree);
    const { digest } = await build(folder);

    expect((await build(folder)).digest).toBe(digest);
    expect((await build(temporaryProject(tree))).digest).toBe(digest);
    writeTree(folder, { 'main.go': mainThat('println(2)') });
    expect((await build(folder)).digest).not.toBe(digest);
    // A toolchain that Go has downloaded also gets its links there.
    const builds = readdirSync(join(folder, '.cache/lockstep/go')).filter(
      (name) => !name.startsWith('root-'),
    );
    expect(builds).toEqual([expect.stringMatching(/\.wasm$/)]);
  });

  it.each([
    [
      'cgo',
      { ...MODULE, 'main.go': mainThat('answer()'), 'c.go': WITH_CGO },
      /example\.com\/app uses cgo in c\.go/,
    ],
    ['only cgo', { ...MODULE, 'c.go': WITH_CGO }, /example\.com\/app uses cgo in c\.go/],
    [
      'a compile error',
      { ...MODULE, 'main.go': mainThat('missing()') },
      /main\.go:3:\d+: undefined: missing/,
    ],
    [
      'a compile error in a file for Linux',
      { ...MODULE, 'main_linux.go': mainThat('missing()') },
      /\nmain_linux\.go:3:\d+: undefined: missing/,
    ],
    ['a library', { ...MODULE, 'a.go': 'package store\n' }, /this is package store/],
    ['no Go files', MODULE, /no Go files/],
    ['no module', { 'main.go': mainThat('') }, /in no Go module/],
  ])('refuses a folder with %s', async (_name, tree, message) => {
    await expect(build(temporaryProject(tree))).rejects.toThrow(message);
  });

  const LIBRARY = {
    'lib/go.mod': 'module example.com/lib\n\ngo 1.27\n',
    'lib/answer_linux.go': 'package lib\n\nfunc Answer() int { return 42 }\n',
  };
  const USER = 'package main\n\nimport "example.com/lib"\n\nfunc main() { println(lib.Answer()) }\n';
  const REQUIRES = `${MODULE['go.mod']}require example.com/lib v1.0.0\nreplace example.com/lib => ./lib\n`;

  it('compiles the files for Linux of a vendored module', async () => {
    const folder = temporaryProject({ ...LIBRARY, 'go.mod': REQUIRES, 'main.go': USER });
    execFileSync('go', ['mod', 'vendor'], { cwd: folder });
    rmSync(join(folder, 'lib/answer_linux.go'));

    expect((await build(folder)).packages).toContain('example.com/lib');
  });

  it("compiles the files for Linux of a workspace's modules, and of those in the module cache", async () => {
    const store = join(import.meta.dirname, '../../../examples/hashicorp-raft/store');
    const [unix = ''] = /golang\.org\/x\/sys v\S+/.exec(readFileSync(join(store, 'go.mod'), 'utf8')) ?? [];
    const folder = temporaryProject({
      ...LIBRARY,
      'go.work': 'go 1.27\n\nuse (\n\t.\n\t./lib\n)\n',
      'go.mod': `${MODULE['go.mod']}require ${unix}\n`,
      'go.sum': readFileSync(join(store, 'go.sum'), 'utf8'),
      'main.go': USER,
      'pid.go': 'package main\n\nimport "golang.org/x/sys/unix"\n\nvar pid = unix.Gettid()\n',
    });

    expect([...(await build(folder)).packages].sort()).toEqual([
      'example.com/app',
      'example.com/lib',
      'golang.org/x/sys/unix',
    ]);
  });

  it('names a package that has only assembly, and the remedy', async () => {
    const assembly = 'TEXT ·Answer(SB),0,$0-8\n\tRET\n';
    const folder = temporaryProject({
      ...LIBRARY,
      'lib/answer_linux.go': 'package lib\n\nfunc Answer() int\n',
      'lib/answer_linux.s': assembly,
      'go.mod': REQUIRES,
      'main.go': USER,
    });

    await expect(build(folder)).rejects.toThrow(/example\.com\/lib has assembly.*-tags=purego/);
  });

  it('accepts a function without a body in a package that has an empty assembly file for Linux', async () => {
    const folder = temporaryProject({
      ...LIBRARY,
      'lib/unused_linux.go': 'package lib\n\nfunc unused()\n',
      'lib/empty_linux.s': '',
      'go.mod': REQUIRES,
      'main.go': USER,
    });

    expect((await build(folder)).packages).toContain('example.com/lib');
  });

  it('accepts cgo that the program does not need', async () => {
    const tree = { ...MODULE, 'main.go': mainThat(''), 'c.go': WITH_CGO };

    expect((await build(temporaryProject(tree))).digest).toMatch(/^[0-9a-f]{16}$/);
  });

  it('accepts cgo that has a fallback', async () => {
    const fallback = '//go:build !cgo\n\npackage main\n\nfunc answer() {}\n';
    const tree = { ...MODULE, 'main.go': mainThat('answer()'), 'c.go': WITH_CGO, 'pure.go': fallback };

    expect((await build(temporaryProject(tree))).digest).toMatch(/^[0-9a-f]{16}$/);
  });
});

it('compares each entry that a member of a cluster prints within one step', async () => {
  const folder = temporaryProject({
    'go.mod': 'module example.com/member\n\ngo 1.27\n',
    'main.go': `package main

import ("fmt"; "os"; "time")

func main() {
	for at, command := range os.Args[1:] {
		fmt.Printf("{\\"index\\":%d,\\"command\\":%q}\\n", at+1, command)
	}
	time.Sleep(time.Hour)
}
`,
  });
  const member = (...args: string[]) => goProgram(folder, { args, state: (reported) => reported });
  const system = defineSystem({
    nodes: { a: member('x', 'y', 'z'), b: member('x', 'other', 'z') },
    consensus: { role: () => 'follower', term: () => 1, applied: (state: object) => state },
  });
  const { violation } = await observedRun(system, { faults: [] });

  expect(violation).toMatchObject({
    property: 'equal-entries',
    message: expect.stringContaining('at index 2') as unknown,
  });
});
