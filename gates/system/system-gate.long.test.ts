import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { command } from '../../cli/command.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { ROOT, block } from '../../dev/documents/testing/readme.ts';
import { lockSystem } from '../../examples/lock.ts';
import { program } from '../../extensions/programs/runtime/program.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes } from '../../sim/index.ts';
import type { EnvironmentOverrides } from '../environment-overrides.ts';
import { directoryOf } from '../run/counterexample-files.ts';
import { Project, failureOf } from '../testing/project.ts';
import { runGate } from './system-gate.ts';
import type { SystemGate } from './system-gate.ts';

const WHERE = { file: 'gates/system/system-gate.long.test.ts', test: 'a gate of the test' };
const NO_WISHES: EnvironmentOverrides = { replay: null, seed: null, runs: null, shard: null };

/** Returns a gate's error message, or null if it passes. */
function said(
  system: DefinedSystem | string,
  options: SystemGate,
  overrides: Partial<EnvironmentOverrides> = {},
): Promise<string | null> {
  return runGate(system, options, { ...NO_WISHES, ...overrides }, WHERE);
}

interface Sender extends ProcessTypes {
  readonly State: object;
}

/** A node that sends itself something once, and a property that holds. */
function sending(value: () => unknown, autostart = true): DefinedSystem {
  const process: Process<Sender> = {
    timers: ['work'],
    start(_self, _disk, _incarnation, _now, out) {
      out.setTimer(0, 1_000_000, 2_000_000);
      return {};
    },
    step(state, input, _now, out) {
      if (input.kind === 'timer') out.send(0, { value: value() });
      return state;
    },
  };
  return defineSystem({
    nodes: { a: process, b: { process, autostart } },
    requests: { b: ['hello'] },
    responses: 'none',
    faults: [],
    properties: [always('all is well', () => true)],
  });
}

afterEach(() => {
  vi.restoreAllMocks();
  const directory = directoryOf(WHERE);
  rmSync(directory, { recursive: true, force: true });
});

/** The trace of the failure before shrinking: it is beside its report, which is the last one that a gate names. */
function traceOf(said: string | null): string {
  const [, folder = ''] = [...(said ?? '').matchAll(/^ {2}report +(.*)report\.txt$/gm)].at(-1) ?? [];
  return `${folder}trace.jsonl`;
}

describe('a gate over a system', () => {
  it('runs the requested number of seeds, and one of them twice', async () => {
    const generated: (number | string)[] = [];
    const system = sending(() => 0);
    const counted: DefinedSystem = {
      ...system,
      generate(seed, chaos) {
        generated.push(seed);
        return system.generate(seed, chaos);
      },
    };
    expect(await said(counted, { runs: 3 })).toBeNull();
    expect(generated).toEqual([1, 1, 2, 3]);
    generated.length = 0;
    expect(await said(counted, { runs: 3, seed: 7 }, { runs: 2 })).toBeNull();
    expect(generated).toEqual([7, 7, 8]);
    generated.length = 0;
    expect(await said(counted, { runs: 3, budget: '1us' })).toBeNull();
    expect(generated).toEqual([1, 1]);
  });

  it('names the source location of an impure process', async () => {
    expect(
      await said(
        sending(() => Math.random()),
        { runs: 3 },
      ),
    ).toMatch(
      /^gates\/system\/system-gate\.long\.test\.ts:\d+:\d+: [ab] calls Math\.random when it handles its timer work: /,
    );
    const list: number[] = [];
    expect(
      await said(
        sending(() => (list.push(1), list)),
        { runs: 3 },
      ),
    ).toMatch(/^gates\/system\/system-gate\.long\.test\.ts:\d+:\d+: [ab] changes a value in place when /);
  });

  it('fails if a process keeps anything outside its state', async () => {
    let times = 0;
    expect(
      await said(
        sending(() => (times += 1)),
        { runs: 3 },
      ),
    ).toMatch(
      /^seed 1 gave a different result when it was run again: first passed after.*\nIt reads no clock .* outside/,
    );
  });

  it('fails if a property of programs keeps anything outside its monitor', async () => {
    let latest = 0;
    const goesOn = always('time goes on', ({ now }) => {
      const before = latest;
      latest = now;
      return now >= before;
    });
    const system = defineSystem({
      nodes: { a: program('../../extensions/programs/testing/echo-server.ts') },
      requests: { a: [{ url: '/' }] },
      faults: [],
      properties: [goesOn],
    });
    expect(await said(system, { runs: 3 })).toContain(
      'Usually a property keeps data in a module-level variable',
    );
  });

  it('does not pass if no request reaches its node', async () => {
    expect(
      await said(
        sending(() => 0, false),
        { runs: 3 },
      ),
    ).toMatch(/^VACUOUS .*: 3 runs, [^]* never exercised, but is required: A\s+workload\s+request\s+reaches/);
  });

  it('moves the files of an older failure aside', async () => {
    const system = lockSystem({ saves: false });
    const first = await said(system, { runs: 1, seed: 4 });
    const trace = traceOf(first);
    const before = readFileSync(trace, 'utf8');
    await said(system, { runs: 1, seed: 4 });
    expect(readFileSync(trace, 'utf8')).toBe(before);
    expect(readFileSync(trace.replace('/trace.jsonl', '.old/trace.jsonl'), 'utf8')).toBe(before);
    expect(existsSync(trace.replace('/trace.jsonl', '.old2'))).toBe(false);
  });

  it('runs a shrunk scenario as a regression test', async () => {
    const first = await said(lockSystem({ saves: false }), { runs: 1, seed: 4 });
    // The file holds the seed.
    const [, scenario = ''] = /^ {2}run +npm run sim -- --scenario (.*)$/m.exec(first ?? '') ?? [];
    const [, seed = ''] = /^seed: (\d+)$/m.exec(readFileSync(scenario, 'utf8')) ?? [];
    expect(await said(scenario, { runs: 1, seed })).toMatch(/^VIOLATED {2}at-most-one-client-holds-the-lock/);
    const calm = readFileSync(scenario, 'utf8').replace(/faults:\n.*\n/, '');
    // The origin would still have the faults.
    writeFileSync(scenario, calm.replace(/ {2}origin: .*\n/, ''));
    expect(await said(scenario, { runs: 2, seed })).toBeNull();
  });

  it('runs the inputs that a system generates itself, and repeats them', async () => {
    const late = (requests: () => unknown): DefinedSystem =>
      defineSystem({
        nodes: { a: { timers: [], start: () => ({}), step: (state) => state } },
        properties: [always('all is well', () => true)],
        generate: () => ({ faults: [], requests: [{ at: 0, node: 'a', body: requests() }] }),
      });
    expect(
      await said(
        late(() => 'hello'),
        { runs: 3 },
      ),
    ).toBeNull();
    const hour = (): number => Math.floor(Date.now() / 3_600_000);
    expect(await said(late(hour), { runs: 3 })).toContain('Date.now is called: only the seed may determine');
  });

  it('replays the trace that it is given instead, with the system as the test has it', async () => {
    const first = await said(lockSystem({ saves: false }), { runs: 1, seed: 4 });
    const replay = traceOf(first);
    const again = await said(lockSystem({ saves: false }), {}, { replay });
    expect(again).toMatch(/^Reproduced: every event matches the trace\.\n\nVIOLATED/);
    const log = vi.spyOn(console, 'log').mockReturnValue();
    expect(await said(lockSystem({ saves: true }), {}, { replay })).toBeNull();
    expect(log.mock.calls[0]?.[0]).toMatch(/^The code has changed since .* the run diverges at line \d+/);
  });
});

const RING = block('ring.ts', readFileSync(join(ROOT, 'docs/your-code/systems.md'), 'utf8'));
const PROPERTY = 'at-most-one-node-holds-the-token';

const TEST = `
import { always, defineSystem } from 'lockstep';
import { gate } from 'lockstep/vitest';
import ring from './ring.ts';

gate('has one token', ring, { runs: 20 });

const process = { timers: [], start: (_self, _disk, incarnation) => ({ incarnation }), step: (state) => state };
const never = always('no node starts again', (world) => (world.state('a')?.incarnation ?? 0) < 2);
gate('is defined here', defineSystem({ nodes: { a: process }, properties: [never] }), { runs: 20 });

const fine = always('all is well', () => true);
gate('passes', defineSystem({ nodes: { a: process }, properties: [fine] }), { runs: 20 });
`;

describe('a test file with gates', () => {
  let project: Project;
  let stdout: string;
  beforeAll(() => {
    project = new Project({ 'ring.ts': RING, 'token.test.ts': TEST });
    ({ stdout } = project.typed('npx vitest run token.test.ts'));
  }, 120_000);
  afterAll(() => {
    project.remove();
  });

  it('prints the violation and its seed before the report', () => {
    expect(stdout).toMatch(/has one token: seed \d+ violates \S+; shrinking it\n {2}found [^]*VIOLATED/);
  });

  /** Runs a command from a report in the project's folder. */
  async function lockstep(line: string): Promise<{ code: number; said: string }> {
    const sandbox = new Sandbox();
    const host = { ...sandbox.host(), directory: project.directory };
    const words = line.replace('npm run sim -- ', '').split(' ');
    const code = await command(words, host, createBackend(host));
    sandbox.remove();
    return { code, said: sandbox.stdout + sandbox.stderr };
  }

  function commandsIn(report: string, name: string): string[] {
    return [...report.matchAll(new RegExp(`^ {2}${name} {2,}(.*)$`, 'gm'))].map(([, line = '']) => line);
  }

  it('runs each gate as a test of its own', () => {
    expect(stdout).toContain('2 failed | 1 passed (3)');
  });

  it("names the run's HTML report in an annotation of the test", () => {
    const pages = [...stdout.matchAll(/HTML report: (reports\/out\/gates\/\S+\/report\.html)/g)];
    expect(pages.length).toBeGreaterThanOrEqual(2);
    for (const [, page = ''] of pages) expect(existsSync(join(project.directory, page)), page).toBe(true);
  });

  it('fails with a trace and a shrunk scenario, which the command repeats event for event', async () => {
    const report = failureOf('has one token', stdout);
    expect(report).toContain(`VIOLATED  ${PROPERTY}`);
    const replays = commandsIn(report, 'replay');
    expect(replays).toHaveLength(2);
    for (const line of replays) {
      const { code, said } = await lockstep(line);
      expect(said).toMatch(/^Reproduced: every event matches the trace\./);
      expect(said).toContain(`VIOLATED  ${PROPERTY}`);
      expect(code).toBe(1);
    }
    const [scenario = ''] = commandsIn(report, 'run');
    expect((await lockstep(`${scenario} --no-shrink --quiet`)).code).toBe(1);
  });

  it('shows the shrunk run and its replay command first, and then the original run', () => {
    const report = failureOf('has one token', stdout);
    expect(report).toMatch(
      /VIOLATED {2}.*\n {2}ring, seed \d+, shrunk to [^]*?\n {2}actual [^]*?\n {2}replay +\S.*\/shrunk\/trace\.jsonl\n/,
    );
    const [shrunk = '', found = ''] = report.split(/^Shrunk in .* Original run:$/m);
    expect(commandsIn(shrunk, 'replay')).toHaveLength(1);
    expect(commandsIn(found, 'run')).toEqual([expect.stringMatching(/ --system \.\/ring\.ts$/)]);
  });

  it('runs shards, which the command merges', async () => {
    const { stdout, status } = project.typed(
      "LOCKSTEP_SHARD=1/1 LOCKSTEP_GATE_RUNS=4 npx vitest run token.test.ts -t 'passes'",
    );
    expect(stdout).toContain('Shard 1 of 1: reports/out/gates/token-passes/');
    expect(status).toBe(0);
    const { code, said } = await lockstep('merge reports/out');
    expect(said).toMatch(/^PASSED {2}token: 4 runs \(seeds 1\.\.4\)/);
    expect(code).toBe(0);
  });

  it('tells the user to replay through the test if only the test defines the system', () => {
    const [replay = ''] = commandsIn(failureOf('is defined here', stdout), 'replay');
    const [, trace = ''] =
      /^LOCKSTEP_REPLAY=(\S+) npx vitest run token\.test\.ts -t 'is defined here'$/.exec(replay) ?? [];
    expect(project.read(trace)).toContain('"module":"./token.test.ts"');
  });
});
