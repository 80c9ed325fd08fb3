import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { expectDebugger } from '../../platform/debugger.ts';
import {
  COMMAND,
  FailureTimeline,
  evidenceIn,
  otherGoNote,
  recheckResult,
  replayRunCommand,
  runDirectory,
  shellQuote,
  substituteOf,
} from '../../reports/index.ts';
import type { FailureContext, RunReport, Seed } from '../../reports/index.ts';
import { joinPath } from '../../reports/paths.ts';
import { SpecError } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';
import { openTrace } from '../backend/expect-mutants.ts';
import type { ReplayRequest } from '../backend/run-request.ts';
import type {
  Divergence,
  OpenTrace,
  PreparedRun,
  ReplayOutcome,
  SimulationBackend,
  StoredFailure,
} from '../backend/simulation-backend.ts';
import { withCode } from '../code/locate-code.ts';
import { visibleReplay } from '../debug/visible-replay.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import { withTestedSuspicions } from '../../platform/programs/control-run.ts';
import { UNKNOWN_CODE } from '../host/host.ts';
import type { Host } from '../host/host.ts';
import { listenForInterrupt } from '../host/interrupt.ts';
import { metered } from '../host/progress.ts';
import type { YieldNow } from '../host/slices.ts';
import type { ExecutedRun } from '../run/execute.ts';
import { recheck } from '../fix/recheck.ts';
import type { Recheck } from '../fix/recheck.ts';
import { describeMissing } from '../../platform/secrets/secrets.ts';

/** The result of a replay. */
export interface ReplayResult extends Pick<ExecutedRun, 'report' | 'context'> {
  /** Says whether the run matched the trace, whether the code has changed since, and what nearby runs have shown. */
  readonly comparison: string;
}

/**
 * Repeats the run of a trace, and compares each event with its line. If the trace has a failure and the run now passes,
 * it checks the fix, and reports the first run that fails instead. `onOpened` is
 * called when the trace has been read.
 *
 * @throws {CommandError} of kind `divergence` if the run differs although the code is the same, or `trace` if the file is invalid
 */
export async function replayTrace(
  request: ReplayRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
  onOpened: (scenario: string, seed: Seed) => void = () => undefined,
): Promise<ReplayResult> {
  expectDebugger(request.breakAt !== undefined);
  const interrupt = listenForInterrupt(host);
  const meter = host.progress.run('replaying');
  try {
    const yieldNow = metered(meter, interrupt.yieldNow);
    const open = (each: ReplayRequest): Promise<OpenTrace> =>
      openTrace(each, () => yieldNow({ now: 0, events: 0 }), host, backend);
    const trace = await open(request);
    onOpened(trace.prepared.scenario, trace.prepared.seed);
    const visibly = (): Promise<ReplayOutcome> => visibleReplay(trace, request, host, yieldNow);
    const file = originalOf(request.file, host);
    const originBeside = async (): Promise<Pick<StoredFailure, 'origin'>> =>
      file === null ? {} : { origin: await originIn(open({ ...request, file })) };
    return await replayOpened({ ...trace, originBeside }, visibly, request, host, yieldNow);
  } finally {
    meter.end();
    interrupt.stopListening();
  }
}

/** Returns the trace of the run that this one was shrunk from, if its report's folder still has it. */
function originalOf(file: string, { directory }: Host): string | null {
  const original = file.replace(/(?<=^|[/\\])shrunk[/\\](?=trace\.jsonl$)/, '');
  return original !== file && existsSync(resolve(directory, original)) ? original : null;
}

async function originIn(opening: Promise<OpenTrace>): Promise<NonNullable<StoredFailure['origin']>> {
  try {
    const { prepared } = await opening;
    return { original: { prepare: () => prepared } };
  } catch (error) {
    if (!(error instanceof CommandError) || error.kind !== 'trace') throw error;
    return { obstacle: error.message };
  }
}

interface ReplayedTrace extends OpenTrace {
  /** Opens the original run in the report's folder. It is the fallback for a shrunk trace without an origin. */
  readonly originBeside: () => Promise<Pick<StoredFailure, 'origin'>>;
}

async function replayOpened(
  trace: ReplayedTrace,
  replay: () => Promise<ReplayOutcome>,
  request: ReplayRequest,
  host: Host,
  yieldNow: YieldNow,
): Promise<ReplayResult> {
  const { file } = request;
  const start = host.clock();
  const own = await guarded(file, replay);
  const realMs = host.clock() - start;
  const { divergence } = own;
  const sameCode =
    isKnown(trace, host.codeDigest) && trace.codeDigest === host.codeDigest && trace.changed === undefined;
  // Changed code may legitimately diverge, but never in the header: a difference there means that the file
  // was edited.
  // So may a run whose secrets have other values.
  const { secrets } = trace;
  if (divergence !== null && ((sameCode && secrets === undefined) || divergence.line === 1))
    throw divergenceError(file, divergence);
  const missing = divergence === null ? null : describeMissing(secrets ?? []);
  if (missing !== null) throw new CommandError('trace', missing, { position: { file } });

  const { prepared } = trace;
  const { result } = own;
  const nearby =
    result.violation === null
      ? await guarded(file, () => recheckTrace(trace, request, host, yieldNow))
      : null;
  const comparison = [
    ...(trace.stored?.go === undefined ? [] : [otherGoNote(trace.stored.go)]),
    comparisonOf(own, trace, host.codeDigest, nearby !== null),
    ...(nearby === null ? [] : recheckResult(nearby.report)),
  ].join('\n');
  if (nearby?.failed) return { ...nearby.failed, comparison };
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
    ...(prepared.required && { required: prepared.required }),
    result,
    realMs,
    rerun: null,
    ...(host.gate === undefined ? {} : { replay: replayRunCommand(file, host.gate) }),
    files: { trace: file },
    ...(nearby && { recheck: nearby.report }),
    ...(request.mutant !== null && { mutant: request.mutant }),
    ...evidenceIn(
      await guarded(file, () =>
        withTestedSuspicions(own, (control) => prepared.runControl?.(control, yieldNow)),
      ),
    ),
    ...(own.operator === undefined ? {} : { operator: own.operator }),
    ...(own.account === undefined ? {} : { account: own.account }),
  };
  return { report, context: await contextOf(file, prepared, result, yieldNow), comparison };
}

/** Searches the nearby runs of a trace's failure. Returns null if it has none. */
async function recheckTrace(
  { stored, prepared: { scenario, seed }, originBeside }: ReplayedTrace,
  request: ReplayRequest,
  host: Host,
  yieldNow: YieldNow,
): Promise<Recheck | null> {
  const { file, mutant, out } = request;
  if (stored === undefined) return null;
  const rerun = mutant === null ? [] : ['--mutant', mutant];
  const whole = stored.origin === undefined ? { ...stored, ...(await originBeside()) } : stored;
  const found = await recheck(whole, request, {
    host: { ...host, mutant },
    scenario,
    seed,
    rerun,
    command: replayRunCommand(file, host.gate ?? rerun),
    inputs: new ProtectedFiles([file], host.directory),
    out,
    directory: joinPath(out, `${runDirectory(scenario, seed)}-nearby`),
    trace: false,
    watched: true,
    yieldNow,
    wantsFiles: () => true,
  });
  if (found.failed?.context !== null) return found;
  const notes = recheckResult(found.report);
  throw new CommandError('interrupted', 'interrupted before the report of a nearby run was written', {
    notes,
  });
}

/** Whether both the trace's and the current code digest are known. Tests run without one. */
function isKnown({ codeDigest }: OpenTrace, ours: string): boolean {
  return codeDigest !== UNKNOWN_CODE && ours !== UNKNOWN_CODE;
}

function comparisonOf(
  { divergence, result }: ReplayOutcome,
  trace: OpenTrace,
  ours: string,
  isRechecked: boolean,
): string {
  const { codeDigest: theirs, changed, secrets } = trace;
  const known = isKnown(trace, ours);
  const isSameCode = changed === undefined && (!known || theirs === ours);
  if (isSameCode && divergence === null) return 'Reproduced: every event matches the trace.';
  const other =
    isSameCode && secrets !== undefined
      ? `The trace does not hold the value of ${secrets.join(', ')}, which may have changed since.`
      : changed === undefined
        ? !known
          ? 'The code has changed since the trace was written.'
          : `The trace was written by other code or with another --mutant (digest ${theirs}; this is ${ours}).`
        : `The code has changed since the trace was written: ${changed} or a file that it uses is different now.`;
  if (divergence === null) return `${other} Every event still matches the trace.`;
  const stillFails = trace.stored !== undefined && result.violation?.property === trace.stored.property;
  const verdict = stillFails ? 'The run still fails:' : 'Current verdict:';
  // A difference in the footer begins with the name of its field, such as "measures".
  const [field] = /^"\w+"/.exec(divergence.expected) ?? [];
  if (field !== undefined && !isRechecked)
    return `${other} Every event still matches the trace, but the result differs in ${field}. ${verdict}`;
  const event = divergence.event === null ? '' : `, event ${divergence.event}`;
  const diverges = `${other} Its plan was run again: the run diverges at line ${divergence.line} of the trace${event}.`;
  return isRechecked ? diverges : `${diverges} ${verdict}`;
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
        : [
            'For programs, use the version of Node that wrote the trace. Other causes: docs/guides/debugging.md.',
          ]),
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
    prepared.trace(null, (event) => timeline.add(event), yieldNow),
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
