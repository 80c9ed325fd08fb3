import { expectDebugger } from '../../programs/runtime/debugger.ts';
import {
  COMMAND,
  FailureTimeline,
  evidenceIn,
  otherGoNote,
  recheckResult,
  replayRunCommand,
  shellQuote,
  substituteOf,
} from '../../reports/index.ts';
import type { FailureContext, RecheckReport, RunReport, Seed } from '../../reports/index.ts';
import { SpecError } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';
import { openTrace } from '../backend/expect-mutants.ts';
import type { TraceRequest } from '../backend/run-request.ts';
import type {
  Divergence,
  OpenTrace,
  PreparedRun,
  ReplayOutcome,
  SimulationBackend,
} from '../backend/simulation-backend.ts';
import { withCode } from '../code/locate-code.ts';
import { visibleReplay } from '../debug/visible-replay.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import { UNKNOWN_CODE } from '../host/host.ts';
import type { Host } from '../host/host.ts';
import { listenForInterrupt } from '../host/interrupt.ts';
import { metered } from '../host/progress.ts';
import type { YieldNow } from '../host/slices.ts';
import type { ExecutedRun } from '../run/execute.ts';
import { recheck } from '../shrink/recheck.ts';

/** The result of a replay. */
export interface ReplayResult extends Pick<ExecutedRun, 'report' | 'context'> {
  /** A sentence that says whether the run matched the trace, and whether the code has changed since. */
  readonly comparison: string;
}

/**
 * Repeats the run of a trace, and compares each event with its line. `onOpened` is called when the trace has been read.
 *
 * @throws {CommandError} of kind `divergence` if the run differs although the code is the same, or `trace` if the file is invalid
 */
export async function replayTrace(
  request: TraceRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
  onOpened: (scenario: string, seed: Seed) => void = () => undefined,
): Promise<ReplayResult> {
  expectDebugger(request.breakAt !== undefined);
  const interrupt = listenForInterrupt(host);
  const meter = host.progress.run('replaying');
  try {
    const yieldNow = metered(meter, interrupt.yieldNow);
    const trace = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    onOpened(trace.prepared.scenario, trace.prepared.seed);
    return await replayOpened(trace, request, host, yieldNow);
  } finally {
    meter.end();
    interrupt.stopListening();
  }
}

async function replayOpened(
  trace: OpenTrace,
  request: TraceRequest,
  host: Host,
  yieldNow: YieldNow,
): Promise<ReplayResult> {
  const { file } = request;
  const start = host.clock();
  const own = await guarded(file, () => visibleReplay(trace, request, host, yieldNow));
  const realMs = host.clock() - start;
  const { divergence } = own;
  const sameCode =
    isKnown(trace, host.codeDigest) && trace.codeDigest === host.codeDigest && trace.changed === undefined;
  // Changed code may legitimately diverge, but never in the header: a difference there means that the file
  // was edited.
  if (divergence !== null && (sameCode || divergence.line === 1)) throw divergenceError(file, divergence);

  const nearby =
    own.result.violation === null ? await guarded(file, () => searchNearby(trace, yieldNow)) : null;
  const { prepared, replayed } = nearby?.failure ?? { prepared: trace.prepared, replayed: own };
  const { result } = replayed;
  const report: RunReport = {
    scenario: prepared.scenario,
    ...substituteOf(prepared),
    seed: prepared.seed,
    nodes: prepared.nodes,
    clients: prepared.clients,
    ...(prepared.clientNodes !== undefined && { clientNodes: prepared.clientNodes }),
    ...(prepared.nodeNoun !== undefined && { nodeNoun: prepared.nodeNoun }),
    plan: prepared.plan,
    properties: prepared.properties,
    result,
    realMs,
    rerun: null,
    ...(host.gate === undefined ? {} : { replay: replayRunCommand(file, host.gate) }),
    files: { trace: file },
    ...(nearby && { recheck: nearby.report }),
    ...(request.mutant !== null && { mutant: request.mutant }),
    ...evidenceIn(replayed),
    ...(replayed.operator === undefined ? {} : { operator: replayed.operator }),
    ...(replayed.account === undefined ? {} : { account: replayed.account }),
  };
  const context = await contextOf(file, prepared, result, yieldNow);
  const sentences = [
    ...(trace.stale?.go === undefined ? [] : [otherGoNote(trace.stale.go)]),
    nearby === null ? comparisonOf(own, trace, host.codeDigest) : recheckResult(nearby.report),
  ];
  return { report, context, comparison: sentences.join(' ') };
}

/** The result of a search for a trace's failure in nearby runs, with the first run that has it. */
interface NearbyRuns {
  readonly report: RecheckReport;
  readonly failure?: { readonly prepared: PreparedRun; readonly replayed: Omit<ReplayOutcome, 'divergence'> };
}

/** Returns null unless the trace is stale. */
async function searchNearby({ stale }: OpenTrace, yieldNow: YieldNow): Promise<NearbyRuns | null> {
  if (stale === undefined) return null;
  const report = await recheck(stale, yieldNow);
  if (!report.reproduced) return { report };
  const prepared = stale.varied.prepare(report.runs);
  return { report, failure: { prepared, replayed: await prepared.run(yieldNow) } };
}

/** Whether both the trace's and the current code digest are known. Tests run without one. */
function isKnown({ codeDigest }: OpenTrace, ours: string): boolean {
  return codeDigest !== UNKNOWN_CODE && ours !== UNKNOWN_CODE;
}

function comparisonOf({ divergence }: ReplayOutcome, trace: OpenTrace, ours: string): string {
  const { codeDigest: theirs, changed } = trace;
  const known = isKnown(trace, ours);
  if (changed === undefined && (known ? theirs === ours : divergence === null))
    return 'Reproduced: every event matches the trace.';
  const other =
    changed === undefined
      ? !known
        ? 'The code has changed since the trace was written.'
        : `The trace was written by other code or with another --mutant (digest ${theirs}; this is ${ours}).`
      : `The code has changed since the trace was written: ${changed} or a file that it uses is different now.`;
  if (divergence === null) return `${other} Every event still matches the trace.`;
  const event = divergence.event === null ? '' : `, event ${divergence.event}`;
  return `${other} Its plan was run again: the run diverges at line ${divergence.line} of the trace${event}. Current verdict:`;
}

function divergenceError(file: string, { line, event, expected, seen }: Divergence): CommandError {
  const where = event === null ? `line ${line}` : `event ${event}`;
  return new CommandError('divergence', `the run diverges from the trace at ${where}`, {
    position: { file, line },
    notes: [
      `  in the trace  ${expected}`,
      `  in this run   ${seen}`,
      ...(event === null
        ? []
        : ['For programs, use the version of Node that wrote the trace. Other causes: docs/debugging.md.']),
    ],
  });
}

/** Explains a reproduced violation by repeating the run with every event recorded. */
async function contextOf(
  file: string,
  prepared: PreparedRun,
  { violation }: RunResult,
  yieldNow: YieldNow,
): Promise<FailureContext | null> {
  if (violation === null) return null;
  const timeline = new FailureTimeline(prepared.vocabulary, prepared.plan);
  const { nodeStates, analysis, stacks } = await guarded(file, () =>
    prepared.trace(
      () => undefined,
      (event) => {
        timeline.add(event);
      },
      yieldNow,
    ),
  );
  const context = timeline.context(violation, nodeStates, analysis);
  return guarded(file, () =>
    withCode(context, prepared, { violation, subsystem: analysis.states?.subsystem, stacks }, yieldNow),
  );
}

async function guarded<T>(file: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof CommandError) throw error;
    if (error instanceof SpecError) {
      const position = { file, line: 1 };
      throw new CommandError('trace', `the trace header describes an invalid run: ${error.message}`, {
        position,
      });
    }
    throw new CommandError(
      'internal',
      `internal error in Lockstep, in the replay of ${file}: ${messageOf(error)}`,
      {
        cause: error,
        notes: [`Reproduce it with: ${COMMAND} replay ${shellQuote(file)}`],
      },
    );
  }
}
