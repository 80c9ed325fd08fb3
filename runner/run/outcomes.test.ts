import { describe, expect, it } from 'vitest';
import {
  SECOND,
  TRACE_SCHEMA,
  TraceWriter,
  always,
  defineSystem,
  parseTrace,
  replayTrace,
  run,
} from '../../sim/index.ts';
import { inputOf } from '../system/scenario-input.ts';
import { differenceOf, isSameRun } from './nondeterminism.ts';

const HANGS = undefined;
const REJECTED = { error: 'refused' };

/** Returns a run whose only call has this outcome. */
function specWith(outcome: unknown) {
  const system = defineSystem({
    nodes: {
      server: {
        timers: [],
        start: () => 0,
        step(_state, input, _now, out) {
          if (input.kind === 'request' && outcome !== HANGS) out.respond(input.id, outcome);
          return 0;
        },
      },
    },
    properties: [always('holds', () => true)],
  });
  const requests = [{ at: 0, node: 'server', body: 'call' }];
  const scenario = {
    name: 'call',
    summary: '',
    system: '',
    duration: [SECOND, SECOND] as const,
    recovery: 0,
    requests,
  };
  return system.build(inputOf(scenario, 1, system), true);
}

describe.each([
  ['hangs', HANGS],
  ['returns', { result: 1 }],
])('a call that is rejected in one run and %s in another', (_name, outcome) => {
  it('makes the runs differ, although they have one hash', () => {
    const [first, second] = [run(specWith(REJECTED)), run(specWith(outcome))];
    expect(second.hash).toBe(first.hash);
    expect(isSameRun(first, run(specWith(REJECTED)))).toBe(true);
    expect(isSameRun(first, second)).toBe(false);
    expect(differenceOf('seed 1', first, second)).toContain('had another outcome');
  });

  it('makes a replay diverge', () => {
    const lines: string[] = [];
    const spec = specWith(REJECTED);
    const header = {
      schema: TRACE_SCHEMA,
      lockstep: '',
      scenario: '',
      seed: 1,
      plan: spec.plan,
      configuration: null,
      codeDigest: '',
    } as const;
    const writer = new TraceWriter(header, (line) => lines.push(line));
    writer.finish(run({ ...spec, trace: writer }));
    const { divergence } = replayTrace(parseTrace(lines.join('\n')), () => specWith(outcome));
    expect(divergence?.expected).toContain('refused');
  });
});

it('a call may return a value that refers to itself', () => {
  const cyclic: Record<string, unknown> = {};
  cyclic['self'] = cyclic;
  expect(isSameRun(run(specWith(cyclic)), run(specWith(cyclic)))).toBe(true);
});
