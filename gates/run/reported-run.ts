import {
  FailureTimeline,
  failureReport,
  failureSummary,
  plainPaint,
  finalNodeStates,
  vocabularyOf,
} from '../../reports/index.ts';
import type { RunReport, Vocabulary } from '../../reports/index.ts';
import { createWorld } from '../../sim/index.ts';
import type { ProcessTypes, RunResult, RunSpec, TraceEvent, TraceSink } from '../../sim/index.ts';
import { watchToEnd } from '../../runner/run/run-world.ts';

/** The information that a gate's report needs besides the run itself. */
export interface ReportOptions {
  /** The gate's name. */
  readonly name: string;
  readonly vocabulary?: Vocabulary;
  readonly files: RunReport['files'];
  /** The command that replays the trace. */
  readonly replay: string;
  /** The command that generates and shrinks the inputs again. */
  readonly rerun: string | null;
}

/** The result of a run, with its formatted reports. */
export interface ReportedRun {
  readonly result: RunResult;
  /** The full report. Empty if nothing was violated. */
  readonly lines: readonly string[];
  /** The summary: the violation, its causal chain, and the replay command. */
  readonly summary: readonly string[];
}

/** Repeats a failing run, and reports the events that led to the violation. `sink` receives every event. */
export function reportedRun<T extends ProcessTypes>(
  spec: RunSpec<T>,
  { name, vocabulary, ...links }: ReportOptions,
  sink?: TraceSink,
): ReportedRun {
  const timeline = new FailureTimeline(vocabulary ?? vocabularyOf(spec.words), spec.plan);
  const world = createWorld({
    ...spec,
    trace: {
      event(record: TraceEvent) {
        timeline.add(record);
        return sink === undefined || sink.event(record);
      },
    },
  });
  const start = performance.now();
  watchToEnd(world);
  const realMs = performance.now() - start;
  const result = world.result();
  if (result.violation === null) return { result, lines: [], summary: [] };
  const context = timeline.context(result.violation, finalNodeStates(world.view, result.violation));
  const { seed, plan, system, families } = spec;
  const nodes = system.nodes.filter(({ group }) => group === 'member').length;
  const clients = system.nodes.length - nodes;
  const properties = families.flatMap((family) => family.properties);
  const report = { ...links, scenario: name, seed, nodes, clients, plan, properties, result, realMs };
  return {
    result,
    lines: failureReport(report, context, plainPaint),
    // Existing programs look for the command after the label "replay it".
    summary: failureSummary(report, context, plainPaint).map((line) =>
      line.replace(/^ {2}replay {3}/, '  replay it'),
    ),
  };
}
