import { expect, it } from 'vitest';
import type { PropertyFamily } from '../../checks/property/property.ts';
import type { Violation } from '../../checks/property/violation.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptTypes } from '../../testing/scripted-process.ts';
import { runScripted, specOf } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import type { RunResult, TraceEvent } from '../../world/spec/run-spec.ts';
import { replayTrace } from './replay.ts';
import { footerOf } from './trace-format.ts';
import type { TraceHeader } from './trace-format.ts';

function traceOf(events: readonly TraceEvent[], result: RunResult) {
  return {
    header: {} as TraceHeader,
    headerDigest: '',
    footer: footerOf(result, ''),
    events: { count: events.length, at: (at: number) => events[at] },
  };
}

function failingWith(details: object) {
  const family: PropertyFamily<ScriptTypes> = {
    name: 'p',
    properties: [{ id: 'p', sentence: '', requirements: [], kind: 'always' }],
    monitor: (_view, report) => ({
      onEnd: () => report.violate('p', { node: null, message: '', expected: '', seen: '', ...details }),
    }),
  };
  return { families: [family] };
}

it.each<keyof Violation>(['cause', 'remedy', 'pattern', 'protects', 'since', 'request'])(
  'compares the %s of a violation only if the trace has it',
  (field) => {
    const divergence = (recorded: object, now: object) => {
      const { events, result } = runScripted(failingWith(recorded));
      return replayTrace(traceOf(events, result), () => specOf(failingWith(now))).divergence;
    };
    expect(divergence({ [field]: 1 }, { [field]: 1 })).toBeNull();
    expect(divergence({}, { [field]: 1 })).toBeNull();
    expect(divergence({ [field]: 1 }, { [field]: 2 })?.seen).toContain(`"${field}":2`);
    expect(divergence({ [field]: 1 }, {})?.seen).not.toContain(field);
  },
);

it('reproduces a trace that lacks the effects of its step that throws', () => {
  const crashing: ScriptedRun = {
    script: {
      start(_self, out) {
        out.note(payloadOf('checksum'));
        out.send(1, payloadOf('word'));
        throw new Error('the log has a hole');
      },
    },
  };
  const { events, result } = runScripted(crashing);
  const withoutEffects = events.map(({ effects: _effects, ...event }) => event);
  expect(replayTrace(traceOf(withoutEffects, result), () => specOf(crashing)).divergence).toBeNull();
});
