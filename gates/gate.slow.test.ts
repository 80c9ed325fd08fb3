import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { command } from '../cli/command.ts';
import { createBackend } from '../runner/create-backend.ts';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { SECOND } from '../sim/index.ts';
import type { FaultPlan, RunSpec } from '../sim/index.ts';
import { Counterexample } from './counterexample.ts';
import { gate } from './gate.ts';
import type { Gate } from './run/gate-options.ts';
import { faultPlans } from './plan/fault-plans.ts';
import { seeds } from './plan/world-profiles.ts';
import { ringSpec } from './testing/ring-protocol.ts';
import type { Ring } from './testing/ring-protocol.ts';

interface GateInput {
  readonly seed: number;
  readonly plan: FaultPlan;
}

const SPAN = 10 * SECOND;
const of = fc.record({
  seed: seeds(),
  plan: faultPlans({
    nodes: ['a', 'b', 'c'],
    span: SPAN,
    timeout: SECOND / 10,
    kinds: ['crash', 'pause', 'slow'],
  }),
});
const broken: Gate<GateInput, Ring> = {
  of,
  spec: (input) => ({ ...ringSpec(input.seed), ...input }),
  runs: 200,
};
/** Without faults nothing goes wrong in it. */
const sound: Gate<GateInput, Ring> = {
  ...broken,
  of: fc.record({ seed: seeds(), plan: fc.constant({ faults: [], requests: [] }) }),
  runs: 5,
};

/** The ring takes no requests. */
const inVain: FaultPlan = { faults: [], requests: [{ at: SECOND, node: 'a', body: 'hello' }] };

/** Any of the crashes makes a second token. */
const threeCrashes: GateInput = {
  seed: 5,
  plan: {
    faults: [1, 2, 3].map((second) => {
      return { at: second * SECOND + 7, fault: { kind: 'crash', node: 'a', for: 1_000 } };
    }),
    requests: [],
  },
};

const written: string[] = [];
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  for (const file of written.splice(0)) {
    for (const aside of ['', '.old', '.old2'])
      rmSync(`${dirname(file)}${aside}`, { recursive: true, force: true });
  }
});

/** Returns the message of a failing gate. */
function failure<D>(given: Gate<D, Ring>): string {
  try {
    gate(given);
  } catch (error) {
    if (!(error instanceof Counterexample)) throw error;
    const file = traceOf(error.message);
    if (file !== 'none') written.push(file);
    return error.message;
  }
  throw new Error('the gate let everything pass');
}

function traceOf(report: string): string {
  return /^ {2}replay it +LOCKSTEP_REPLAY=(\S+) /m.exec(report)?.[1] ?? 'none';
}

function hashOf(report: string): string {
  const footer = readFileSync(traceOf(report), 'utf8').trimEnd().split('\n').at(-1) ?? '';
  return (JSON.parse(footer) as { readonly hash: string }).hash;
}

/** Returns the shrunk plan as the report shows it. */
function planIn(report: string): FaultPlan {
  const { plan } = JSON.parse(/^\{[^]*?^\}$/m.exec(report)?.[0] ?? '') as GateInput;
  return plan;
}

describe('a gate', () => {
  it('passes if the properties hold, and reports how often they were exercised', () => {
    const { runs, exercised, hashes } = gate({ ...sound, exercise: ['one-holder'] });
    expect(runs).toBe(5);
    expect(exercised['one-holder']).toBeGreaterThan(500);
    expect(new Set(hashes).size).toBe(5);
  });

  it('generates the same values each time, and different ones from another seed', () => {
    const { hashes } = gate(sound);
    expect(gate(sound).hashes).toEqual(hashes);
    const others = gate({ ...sound, seed: 1 }).hashes;
    expect(others).not.toEqual(hashes);
    vi.stubEnv('LOCKSTEP_GATE_SEED', '1');
    expect(gate(sound).hashes).toEqual(others);
    vi.stubEnv('LOCKSTEP_GATE_RUNS', '7');
    expect(gate(sound).hashes).toHaveLength(7);
  });

  it('runs each value in exactly one shard', () => {
    const whole = gate(sound).hashes;
    const hashes = [1, 2, 3, 4, 5, 6].map((number) => {
      vi.stubEnv('LOCKSTEP_SHARD', `${number}/6`);
      return gate({ ...sound, exercise: ['one-holder'] }).hashes;
    });
    expect(hashes).toEqual([...whole.map((hash) => [hash]), []]);
    vi.stubEnv('LOCKSTEP_SHARD', '2/2');
    expect(gate(sound).hashes).toEqual([whole[1], whole[3]]);
  });

  it('fails only in the affected shard, and says how to rerun it', () => {
    const parts = [1, 2].map((number) => {
      vi.stubEnv('LOCKSTEP_SHARD', `${number}/2`);
      return failure(broken);
    });
    expect(parts[0]).toMatch(/^ {2}run +LOCKSTEP_SHARD=1\/2 npx vitest run /m);
    expect(parts[1]).toMatch(/^Run \d+ of 100 was the first to fail/m);
  });

  it('stops shrinking when the time for that is up', () => {
    expect(failure({ ...broken, shrinkFor: '1us' })).toContain('After 0 runs of shrinking, the max allowed');
  });

  it('ends when its time is up, after one run at least', () => {
    expect(gate({ ...sound, budget: '1us' }).runs).toBe(1);
    expect(gate({ ...sound, budget: '1h' }).runs).toBe(5);
  });

  it('warns if its plans have requests but none reaches a node', () => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    const asking = { ...sound, spec: (input: GateInput) => ({ ...sound.spec(input), plan: inVain }) };
    gate(asking);
    expect(log.mock.calls).toEqual([[expect.stringMatching(/no request of any plan reached a\s+node/)]]);
  });

  it('logs an undecided check, and fails for it only if completeness is required', () => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    const open: RunSpec<Ring>['families'][number] = {
      name: 'open',
      properties: [{ id: 'open', sentence: '', requirements: [], kind: 'eventually' }],
      monitor: (_view, report) => ({ onEnd: () => report.undecided?.('open', 'time was short') }),
    };
    const undecided = { ...sound, spec: (input: GateInput) => ({ ...sound.spec(input), families: [open] }) };
    gate(undecided);
    expect(log.mock.calls).toEqual([
      [expect.stringMatching(/INCOMPLETE[^]*open, time was short \(5 runs, e\.g\. seed \d+\)/)],
    ]);
    expect(failure({ ...undecided, requireComplete: true })).toContain('INCOMPLETE');
    expect(failure({ ...undecided, exercise: ['open'] })).toContain('VACUOUS');
  });

  it('names the cause if a passing run is not deterministic', () => {
    const spec = (input: GateInput): RunSpec<Ring> => ({ ...sound.spec(input), seed: Math.random() });
    expect(() => gate({ ...sound, spec })).toThrow(
      /different result when it was run again: .*\n.*Math\.random is called: /,
    );
  });

  it('does not take a run that is not deterministic for a counterexample', () => {
    const spec = (input: GateInput): RunSpec<Ring> => ({ ...sound.spec(input), seed: Math.random() });
    expect(() => gate({ ...sound, spec })).toThrow(expect.not.objectContaining({ name: 'Counterexample' }));
  });

  it('makes no run if it is asked for none', () => {
    const spec = vi.fn((input: GateInput) => broken.spec(input));
    expect(() => gate({ ...broken, spec, runs: 0, requireComplete: true })).toThrow(/its option runs is 0/);
    expect(spec).not.toHaveBeenCalled();
  });

  it('applies its budget to its examples too', () => {
    const examples = Array.from({ length: 1000 }, (_, seed) => ({
      seed,
      plan: { faults: [], requests: [] },
    }));
    expect(gate({ ...sound, examples, budget: '1ms' }).runs).toBeLessThan(1000);
  });

  it('does not pass if a required property was never exercised', () => {
    const message = failure({ ...sound, exercise: ['one-holder', 'no-such'] });
    expect(message).toMatch(
      /^VACUOUS .*: 5 runs, [^]*no-such was never exercised, but is required: There\s+is\s+no\s+such\s+property\.$/,
    );
  });

  it('reports an invalid run as an error, and not as a violation', () => {
    const spec = (input: GateInput): RunSpec<Ring> => ({
      ...broken.spec(input),
      span: { chaos: -1, recovery: 0 },
    });
    expect(() => gate({ ...broken, spec })).toThrow(/^span\.chaos: must be a whole number/);
  });
});

describe('a gate that fails', () => {
  it('shows the shrunk run with its report and the paths of its files', () => {
    const report = failure(broken);
    expect(report).toMatch(
      /^VIOLATED {2}one-holder\n[^]*?\n {2}property {3}At most one node holds the token\./,
    );
    expect(planIn(report).faults.length).toBeLessThanOrEqual(2);
    const file = /^ {2}report +(.*)$/m.exec(report)?.[1] ?? '';
    const whole = readFileSync(file, 'utf8');
    expect(whole).toContain('Node states at the failure');
    expect(planIn(whole)).toEqual(planIn(report));
    expect(report).toContain(`LOCKSTEP_REPLAY=${traceOf(report)} npx vitest run gates/gate.slow.test.ts -t `);
  });

  it('has a trace for which lockstep replay names the command that replays it', async () => {
    const report = failure(broken);
    const sandbox = new Sandbox();
    const host = { ...sandbox.host(), directory: process.cwd() };
    expect(await command(['replay', traceOf(report)], host, createBackend(host))).toBe(2);
    const [, replay = ''] = /^ {2}replay it +(LOCKSTEP_REPLAY=.*)$/m.exec(report) ?? [];
    expect(sandbox.stderr).toContain(
      `this run comes from a test, which replays it\nReplay it with: ${replay}\n`,
    );
    sandbox.remove();
  });

  it('stays within its limit of shrinking runs', () => {
    let runs = 0;
    const spec = (input: GateInput): RunSpec<Ring> => {
      runs += 1;
      return broken.spec(input);
    };
    const report = failure({ ...broken, spec, shrinkRuns: 3 });
    expect(report).toContain('After 3 runs of shrinking, the max allowed, this remains:');
    const few = runs;
    runs = 0;
    failure({ ...broken, spec });
    expect(few).toBeLessThan(runs / 3);
  });

  it('does not switch to a different failure while it shrinks', () => {
    // The other one is violated as soon as nothing crashes any more.
    const spec = (input: GateInput): RunSpec<Ring> => {
      const given = broken.spec(input);
      if (input.plan.faults.some(({ fault }) => fault.kind === 'crash')) return given;
      const [family] = given.families;
      if (family === undefined) throw new Error('there is one');
      const rename = family.properties.map((each) => ({ ...each, id: 'no-crash-at-all' }));
      const monitor: typeof family.monitor = (_view, report) => ({
        onStep(node) {
          report.violate('no-crash-at-all', { node, message: 'Nothing.', expected: 'a crash', seen: 'none' });
        },
      });
      return { ...given, families: [{ ...family, properties: rename, monitor }] };
    };
    const report = failure({ ...broken, spec, examples: [threeCrashes] });
    expect(report).toMatch(/^VIOLATED {2}one-holder/);
  });

  it('detects a process that is not deterministic', () => {
    let times = 0;
    const spec = (input: GateInput): RunSpec<Ring> => {
      times += 1;
      return { ...broken.spec(input), seed: input.seed + times };
    };
    expect(() => gate({ ...broken, spec })).toThrow(/gave a different result when it was run again/);
  });

  it('moves the files of an older counterexample aside', () => {
    const trace = traceOf(failure(broken));
    const before = readFileSync(trace, 'utf8');
    failure({ ...broken, examples: [threeCrashes] });
    expect(readFileSync(trace, 'utf8')).not.toBe(before);
    expect(readFileSync(`${dirname(trace)}.old/trace.jsonl`, 'utf8')).toBe(before);
  });

  it('tries examples first, and shrinks them', () => {
    const report = failure({ ...broken, examples: [threeCrashes] });
    expect(report).toContain('Run 1 of 201 was the first to fail, with 3 faults.');
    expect(planIn(report).faults).toHaveLength(1);
  });
});

describe('the replay of a counterexample', () => {
  it('repeats the same run', () => {
    const report = failure(broken);
    vi.stubEnv('LOCKSTEP_REPLAY', traceOf(report));
    const again = failure(broken);
    expect(again).toMatch(/^Reproduced: every event matches the trace\.\n\nVIOLATED {2}one-holder/);
  });

  it('prints the output of one execution', () => {
    vi.stubEnv('LOCKSTEP_REPLAY', traceOf(failure(broken)));
    const said = vi.spyOn(console, 'log').mockReturnValue();
    let events = 0;
    function event(): boolean {
      events += 1;
      if (events === 20) console.log('an event');
      return true;
    }
    failure({ ...broken, spec: (input) => ({ ...broken.spec(input), trace: { event } }) });
    expect(said.mock.calls.join('\n')).toMatch(/^\[.*\].*an event$/);
  });

  it('passes once the code is fixed, and names the first event that differs', () => {
    const report = failure(broken);
    const corrected = {
      ...broken,
      spec: (input: GateInput) => ({ ...ringSpec(input.seed, false), ...input }),
    };
    vi.stubEnv('LOCKSTEP_REPLAY', traceOf(report));
    const said = vi.spyOn(console, 'log').mockReturnValue();
    const { runs, hashes } = gate(corrected);
    const lines = String(said.mock.calls[0]?.[0]);
    said.mockRestore();
    expect(runs).toBe(1);
    expect(hashes).not.toEqual([hashOf(report)]);
    const [, line = ''] =
      /^The code has changed: the run diverges at .*:(\d+)\.\n {2}in the trace {2}(.*)/.exec(lines) ?? [];
    const text = readFileSync(traceOf(report), 'utf8').split('\n')[Number(line) - 1] ?? '';
    expect(lines).toContain(`in the trace  ${text}`);
    expect(lines).toContain('Current verdict:\n\nINCOMPLETE');
    expect(lines).toContain('the fix, because other timings can hide a bug');
  });

  it('rejects a trace of another test, and a file that is not a trace', () => {
    const report = failure(broken);
    const file = traceOf(report);
    const text = readFileSync(file, 'utf8');
    expect(text).toContain('"system":"gate"');
    writeFileSync(file, text.replace('"scenario":"', '"scenario":"another '));
    vi.stubEnv('LOCKSTEP_REPLAY', file);
    expect(() => gate(broken)).toThrow(/is a trace of "another the replay/);
    vi.stubEnv('LOCKSTEP_REPLAY', 'README.md');
    expect(() => gate(broken)).toThrow(/found/);
    vi.stubEnv('LOCKSTEP_REPLAY', 'cli/nothing.jsonl');
    expect(() => gate(broken)).toThrow(/cannot read the trace/);
  });
});
