import { describe, expect, it } from 'vitest';
import { createWorld, defineSystem, always, register } from '../../../sim/index.ts';
import type {
  DefinedSystem,
  Process,
  ProcessTypes,
  PropertyFamily,
  RunResult,
  WorldView,
} from '../../../sim/index.ts';
import { loadPrograms } from './load-programs.ts';
import { httpClient, program } from './program.ts';
import { sometimes } from '../properties/assertions.ts';
import { linearizable } from '../properties/linearizable.ts';
import { runSystem } from './run-system.ts';
import { runToEnd } from './settle.ts';
import { programLabels } from './labels/labels.ts';

const idle: Process<ProcessTypes> = { timers: [], start: () => ({}), step: (state) => state };
const nothing = always('there are nodes', ({ nodes }) => nodes.length > 0);

async function run(
  system: DefinedSystem,
  seed: number,
): Promise<{ result: RunResult; view: WorldView<ProcessTypes> }> {
  await loadPrograms(system);
  const input = system.generate(seed, 30_000_000);
  const calm = { ...input, plan: { ...input.plan, faults: [] } };
  const world = createWorld(system.build(calm));
  await runToEnd(world);
  return { result: world.result(), view: world.view };
}

describe('an ordinary Node program', () => {
  const system = defineSystem({
    nodes: {
      server: program('../testing/echo-server.ts'),
      tester: program('../testing/try-everything.ts', {
        args: ['hello'],
        env: { NAME: 'value' },
        state: ({ seen }: { seen: object }) => seen,
      }),
      stopped: { process: idle, autostart: false },
    },
    properties: [nothing],
  });

  it('runs unchanged, on simulated clocks and a simulated network', async () => {
    const { result, view } = await run(system, 1);
    expect(result.violation).toBeNull();
    expect(view.state(1)).toMatchObject({
      answer: { method: 'POST', url: '/path?a=1', body: 'hello ö', served: 1 },
      date: 'Thu, 01 Jan 2026',
      refused: 'ECONNREFUSED',
      unknown: 'ENOTFOUND',
      aborted: 'TimeoutError',
      order: 'microtask tick immediate timeout',
      globals: [true, { NAME: 'value' }, true, true],
      done: true,
    });
    const { waited, large } = view.state(1) as { waited: number; large: number };
    expect(waited).toBeGreaterThanOrEqual(999);
    expect(waited).toBeLessThan(1100);
    expect(large).toBeGreaterThan(300_000);
  });

  it('behaves identically with the same seed, and differently with another', async () => {
    const hashes = [];
    for (const seed of [2, 2, 3]) hashes.push((await run(system, seed)).result.hash);
    expect(hashes[0]).toBe(hashes[1]);
    expect(hashes[0]).not.toBe(hashes[2]);
  });
});

describe("a plan's request to a program", () => {
  const system = defineSystem({
    nodes: { server: program('../testing/echo-server.ts'), ann: httpClient() },
    properties: [nothing],
    requests: { ann: [{ url: 'http://server:8080/a', json: { x: 1 } }], server: [{ url: '/own' }] },
  });

  it("is sent over HTTP from the node's machine", async () => {
    const input = system.generate(1, 10_000_000);
    const requests = [
      { at: 1_000_000, node: 'ann', body: { url: 'http://server:8080/a', json: { x: 1 } } },
      { at: 2_000_000, node: 'server', body: { url: '/own' } },
      { at: 3_000_000, node: 'ann', body: { url: 'http://server:99/a' } },
    ];
    const answers: unknown[] = [];
    await loadPrograms(system);
    const spec = system.build({ ...input, plan: { faults: [], requests } });
    const listening: PropertyFamily<ProcessTypes> = {
      name: 'listening',
      properties: [{ id: 'listening', sentence: 'Answers.', requirements: [], kind: 'always' }],
      monitor: () => ({ onRespond: (_node, _id, body) => answers.push(body) }),
    };
    await runToEnd(createWorld({ ...spec, families: [...spec.families, listening] }));
    expect(answers).toEqual([
      {
        status: 200,
        method: 'POST',
        url: 'http://server:8080/a',
        body: { method: 'POST', url: '/a', body: '{"x":1}', served: 1 },
      },
      {
        status: 200,
        method: 'GET',
        url: '/own',
        body: { method: 'GET', url: '/own', body: '', served: 2 },
      },
      { error: 'connect ECONNREFUSED 10.0.0.1:99', method: 'GET', url: 'http://server:99/a' },
    ]);
  });

  it('appears in the report as an HTTP request or as a call', () => {
    const words = (request: unknown): string | undefined => programLabels.message?.(request);
    expect(words({ url: 'http://server:8080/a', json: { x: 1 } })).toBe('POST http://server:8080/a {"x":1}');
    expect(words({ url: '/own' })).toBe('GET /own');
    expect(words({ call: 'work', with: [1, 'a'] })).toBe('work(1, "a")');
    const asked = { method: 'GET', url: '/own' };
    expect(words({ ...asked, status: 201, body: { id: 1 } })).toBe('201 (GET /own) {"id":1}');
    expect(words({ ...asked, error: 'no answer' })).toBe('error (GET /own) "no answer"');
    const data = 'HTTP/1.1 200 OK\r\n\r\n7';
    const response = { kind: 'data', connection: '1', to: 'client', received: 1, room: 1, at: 0, data };
    expect(words({ ...response, request: 'GET /own' })).toBe('200 OK (GET /own) 7');
  });

  it('finds the state undefined until the program has exported the values that the option state reads', async () => {
    const seen = new Set<unknown>();
    const { result } = await run(
      defineSystem({
        nodes: {
          late: program('../testing/late-export.ts', { state: ({ answer }: { answer: unknown }) => answer }),
          plain: program('../testing/late-export.ts'),
        },
        properties: [
          always('it is known', (world) => {
            seen.add(JSON.stringify(world.state('late')));
            return (JSON.stringify(world.state('plain')) ?? '{}') === '{}';
          }),
        ],
      }),
      1,
    );
    expect(result.violation).toBeNull();
    expect([...seen]).toEqual([undefined, '{"is":42}']);
  });

  it('appears in the report together with signals and the data lost in a power loss', () => {
    const lost = { kind: 'lost', files: ['/a', '/b', '/c'], more: 2 };
    expect(programLabels.note?.(lost)).toBe('loses unsynced changes to /a, /b, /c, 2 more');
    expect(programLabels.timer?.('SIGTERM')).toBe('receives SIGTERM');
  });

  it('keeps arriving throughout the run, like real user traffic', () => {
    const { requests } = system.generate(1).plan;
    expect(requests.length).toBeGreaterThanOrEqual(60);
  });
});

describe('a misconfigured system of programs', () => {
  const broken = (file: string): DefinedSystem =>
    defineSystem({ nodes: { a: program(file) }, properties: [nothing] });

  it('is rejected with the source location of the error', async () => {
    await expect(loadPrograms(broken('../testing/nowhere.ts'))).rejects.toMatchObject({
      message: 'there is no such program',
      position: { file: expect.stringMatching(/[\\/]programs[\\/]testing[\\/]nowhere\.ts$/) as string },
    });
    await expect(loadPrograms(broken('../testing/broken.xyz'))).rejects.toMatchObject({
      message: 'Expected ";" but found "program"',
      position: { line: 1, column: 4 },
    });
  });

  it.each<[string, object, string]>([
    ['whose timeout is not a duration', { timeout: '15' }, 'timeout must be a duration'],
    [
      'with an unknown part',
      { methd: 'PUT' },
      "a request has no field 'methd'; available: url, method, headers",
    ],
  ])('rejects a request %s', async (_, part, sentence) => {
    const system = defineSystem({
      nodes: { server: program('../testing/echo-server.ts'), ann: httpClient() },
      properties: [nothing],
      requests: { ann: [{ url: 'http://server:8080/', ...part }] },
    });
    const outcome = runSystem(system, 1).then(({ violation }) => violation?.message);
    await expect(outcome.catch(String)).resolves.toContain(sentence);
  });

  it.each<[string, object, string]>([
    [
      'that the program does not export',
      { call: 'tern' },
      "the program exports no function 'tern'; it exports: ",
    ],
    [
      'with an unknown part',
      { call: 'tern', args: [1] },
      "a request has no field 'args'; available: call, with",
    ],
  ])('rejects a call %s', async (_, request, sentence) => {
    const system = defineSystem({
      nodes: { server: program('../testing/echo-server.ts') },
      properties: [nothing],
      requests: { server: [request] },
    });
    const { violation } = await runSystem(system, 1);
    expect(violation).toMatchObject({
      property: 'no-crash',
      message: expect.stringContaining(sentence) as string,
    });
  });

  it('leaves the property requests-answered unexercised if every request goes to a host that does not exist', async () => {
    const isExercised = async (host: string): Promise<boolean> => {
      const system = defineSystem({
        nodes: { server: program('../testing/echo-server.ts'), ann: httpClient() },
        properties: [nothing],
        requests: { ann: [{ url: `http://${host}:8080/` }] },
      });
      const { properties } = await runSystem(system, 1);
      return (properties.find(({ id }) => id === 'requests-answered')?.exercised ?? 0) > 0;
    };
    expect(await isExercised('server')).toBe(true);
    expect(await isExercised('servr')).toBe(false);
  });
});

describe('assertions in programs', () => {
  const system = (lies: string): DefinedSystem =>
    defineSystem({
      nodes: { a: program('../testing/asserting.ts', { env: { LIES: lies } }) },
      properties: [sometimes('a turn comes'), linearizable(register)],
    });

  it('are checked, as are operation histories', async () => {
    const { result } = await run(system('no'), 1);
    expect(result.violation).toBeNull();
    expect(result.properties.filter(({ exercised }) => exercised > 0).map(({ id }) => id)).toEqual([
      'no-crash',
      'no-storm',
      'a-turn-comes',
      'linearizable',
      'assertions-hold',
    ]);
  });

  it.each([
    ['assertion', 'assertions-hold', 'Assertion failed: turns are counted'],
    ['read', 'linearizable', 'No order of the operations explains this response'],
    ['throw', 'no-crash', 'a lie'],
    ['reject', 'no-crash', 'a lie'],
  ])('violate a property when a program misbehaves in the way "%s"', async (lies, property, message) => {
    const { result } = await run(system(lies), 1);
    expect(result.violation).toMatchObject({ property, message, node: 'a' });
  });

  it('report where an uncaught error was thrown', async () => {
    const { result } = await run(system('throw'), 1);
    expect(result.violation?.seen).toMatch(/^it threw at .*\(?asserting\.ts:\d+:\d+\)?/);
  });
});

it('rejects an unknown option', () => {
  const misspelt: object = { environment: { PORT: '8080' } };
  expect(() => program('./server.ts', misspelt)).toThrow(
    "program: there is no option 'environment'; available: args",
  );
  expect(() => httpClient(misspelt)).toThrow(
    "httpClient: there is no option 'environment'; available: env, files",
  );
});
