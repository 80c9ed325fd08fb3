import { SECOND } from '../../primitives/clock/micros.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { NamedProcess, ProcessTypes } from '../../primitives/process/process.ts';
import type { FactRecorder } from '../../checks/property/report-formatters.ts';
import { defineSystem } from '../../system/define-system.ts';
import type { SystemParts } from '../../system/definition/system-definition.ts';
import { run } from '../../world/run.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';
import type { ParsedConsensus } from '../declaration.ts';

/** The fields that a member changes, by the second of the run. With `tells`, it sends a message to that node. */
export type Timeline = Readonly<Record<number, Readonly<Record<string, unknown>>>>;

/** The declaration that reads each field under its own name. */
export const BY_NAME: ParsedConsensus = {
  role: (state: { role: string }) => state.role,
  term: (state: { term: number }) => state.term,
  applied: (state: { applied: object }) => state.applied,
  vote: (state: { vote: string }) => state.vote,
  log: (state: { log: [] }) => state.log,
};

/** Returns a log from index 1 on, with these terms. */
export const logOf = (...terms: readonly number[]): object[] =>
  terms.map((term, at) => ({ index: at + 1, term }));

/** A member that starts as a follower in term 1, and then follows a timeline. It responds to requests with its role. */
function scriptedMember(
  timeline: Timeline,
): NamedProcess<ProcessTypes & { State: { second: number; role: unknown } }> {
  let startedAt: number | undefined;
  return {
    timers: ['tick'],
    start(_self, _disk, _incarnation, now, out) {
      out.setTimer('tick', SECOND, SECOND);
      startedAt ??= now;
      return { role: 'follower', term: 1, ...timeline[0], second: Math.floor((now - startedAt) / SECOND) };
    },
    step(state, input, _now, out) {
      if (input.kind === 'request') out.respond(input.id, state.role);
      if (input.kind !== 'timer') return state;
      const second = state.second + 1;
      const { tells, ...changes } = timeline[second] ?? {};
      if (typeof tells === 'number') out.send(tells, { kind: 'vote' });
      out.setTimer('tick', SECOND, SECOND);
      return { ...state, ...changes, second };
    },
  };
}

/** What a run has besides its members. */
export interface Circumstances extends Partial<Omit<SystemParts, 'faults' | 'requests'>> {
  readonly faults?: readonly TimedFault[];
  readonly requests?: readonly TimedRequest[];
  /** The ids of the properties to check. Default: all. */
  readonly only?: readonly string[];
  /** The steps of the acceptance phase. With them, the run has no generated operations. Default: those of the seed. */
  readonly steps?: readonly string[];
  /** Gets the facts that a report would show of the run's violation. */
  readonly onFacts?: (facts: readonly Clue[]) => void;
}

/** Runs the members `a`, `b`, `c` and so on for 20 s of faults and 10 s of recovery. */
export function runCluster(
  timelines: readonly Timeline[],
  { faults = [], requests = [], only, steps, onFacts, ...parts }: Circumstances = {},
): RunResult {
  const system = defineSystem({
    nodes: Object.fromEntries(
      timelines.map((timeline, at) => ['abcde'.charAt(at), scriptedMember(timeline)]),
    ),
    consensus: BY_NAME,
    duration: 20 * SECOND,
    network: { latency: '1ms', loss: 0, duplicate: 0 },
    generate: () => ({ faults, requests, clocks: { driftPpm: 0 } }),
    ...parts,
  });
  const input = {
    ...system.generate(1),
    ...(steps && { acceptanceSteps: steps, plan: { faults, requests } }),
  };
  let recorder: FactRecorder | undefined;
  const result = run({
    ...system.build(input, true),
    ...(only && { properties: only }),
    ...(onFacts && { watch: (view) => (recorder = system.words?.facts?.(view)) ?? {} }),
  });
  if (result.violation !== null) onFacts?.(recorder?.factsOf(result.violation) ?? []);
  return result;
}
