import { isTestConfiguration } from '../../runner/replay/trace-of-test.ts';
import type { TestConfiguration } from '../../runner/replay/trace-of-test.ts';
import { TRACE_SCHEMA, TraceWriter, beginReplay } from '../../sim/index.ts';
import type { ProcessTypes, Replay, RunSpec, Trace, TraceHeader } from '../../sim/index.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { watchToEnd } from '../../runner/run/run-world.ts';

/** A writer of the trace of a gate's run. Its header holds the generated value, from which the run follows. */
export function gateTrace<T extends ProcessTypes>(
  location: TestLocation,
  input: unknown,
  { seed, plan }: RunSpec<T>,
  line: (text: string) => void,
): TraceWriter {
  const configuration: TestConfiguration = { system: 'gate', drawn: input, command: commandOf(location, {}) };
  const header: TraceHeader = {
    schema: TRACE_SCHEMA,
    lockstep: 'gate',
    scenario: location.test,
    seed,
    plan,
    configuration,
    codeDigest: 'unbundled',
  };
  return new TraceWriter(header, line);
}

/** Returns the generated input that a trace's header stores, or null if no gate wrote the trace. */
export function gateInputOf({ header }: Trace): { readonly input: unknown } | null {
  return isTestConfiguration(header.configuration) ? { input: header.configuration.drawn } : null;
}

/** Repeats the run of a gate's trace, and compares it event by event. */
export function replayGateTrace<D, T extends ProcessTypes>(
  trace: Trace,
  spec: (input: D) => RunSpec<T>,
): Replay {
  const found = gateInputOf(trace);
  if (found === null) throw new Error('the trace was not written by a gate');
  const { world, finish } = beginReplay(trace, () => spec(found.input as D));
  watchToEnd(world);
  return finish();
}
