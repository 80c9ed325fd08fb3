import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import type {
  FailureFiles,
  FailureContext,
  NearestPass,
  Rerun,
  RunFiles,
  RunReport,
  Seed,
} from '../../reports/index.ts';
import {
  campaignCommand,
  evidenceIn,
  FailureTimeline,
  failureReport,
  isRelevantDivergence,
  pageFile,
  pageRunOf,
  plainPaint,
  replayRunCommand,
  runCommand,
  runDirectory,
  withBuild,
  withRun,
  substituteOf,
  printableFile,
} from '../../reports/index.ts';
import type { RunResult, TraceEvent, Violation } from '../../sim/index.ts';
import { SpecError } from '../../sim/index.ts';
import { withCode } from '../code/locate-code.ts';
import { buildName } from '../host/build-name.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import { setAside } from '../files/earlier-output.ts';
import type { ProtectedFiles } from '../files/protected-files.ts';
import { differenceOf, isSameRun } from './nondeterminism.ts';
import { writeFileWhole } from '../files/output-file.ts';
import type { YieldNow } from '../host/slices.ts';
import type { Host } from '../host/host.ts';
import type { Outcome, PreparedRun, TracedOutcome } from '../backend/simulation-backend.ts';
import { viewerCode } from './viewer-code.ts';
import { withTestedSuspicions } from '../../platform/programs/control-run.ts';
import { endsWorse } from './without-faults.ts';
import { TraceOutput } from '../files/trace-output.ts';
import { maskShownJson } from '../../platform/secrets/secrets.ts';

const BRIEF_NOTE = 'This report is brief. Replay its trace for a fuller causal chain, with source lines.';

const RERUN_NOTE = 'Run it again with: ';

/** A finished run, with its report. */
export interface ExecutedRun {
  readonly prepared: PreparedRun;
  readonly report: RunReport;
  readonly observations: Outcome['observations'];
  /** The waits of clients up to the planned end of the run, if known. */
  readonly waits?: Outcome['waits'];
  readonly reached?: Outcome['reached'];
  /** Set if a variant is reported in place of the seed's own run. */
  readonly isVariant?: true;
  /**
   * The explanation of the violation. Null if there was none, if its files were not wanted, or if Ctrl-C came
   * first.
   */
  readonly context: FailureContext | null;
}

/** The settings for executing one run: which run it is, and where its files go. */
export interface Execution {
  readonly host: Host;
  readonly scenario: string;
  readonly seed: Seed;
  /** The options that, together with the seed, repeat this run. */
  readonly rerun: Rerun;
  /** The command that repeats this run, if no seed does. */
  readonly command?: string;
  /** The input files that the run's output must not replace. */
  readonly inputs: ProtectedFiles;
  /** Output directory, as given. */
  readonly out: string;
  /**
   * The directory for the run's files. Default: a subdirectory of {@link Execution.out} named after the
   * scenario and the seed.
   */
  readonly directory?: string;
  /**
   * Whether a trace is written even if nothing is violated. With `lines`, that run keeps nothing for a report, and a
   * violation costs a second one.
   */
  readonly trace: boolean | 'lines';
  /** Whether an HTML report is written even if nothing is violated. A violation then costs a second run. Default: false. */
  readonly page?: boolean;
  /**
   * For a shrunk run, the path of the original run's HTML report, to which it is added. If absent, the run
   * gets its own report.
   */
  readonly joins?: string;
  /** For a shrunk run, the run that it was shrunk from. */
  readonly original?: { readonly scenario: string; readonly seed: Seed };
  /** The point at which the nearest passing run diverges from this one, if one is known. */
  readonly nearestPass?: NearestPass;
  /** The time limit for analysing a violation, in milliseconds. Default: 30 seconds. */
  readonly explainMs?: number;
  /** Set if a violation is explained from its traced run alone, without the reruns that find its evidence and source lines. */
  readonly isBrief?: true;
  /** Whether the report includes what operators would have seen. */
  readonly watched: boolean;
  /** Yields to the event loop during the run, so that Ctrl-C is noticed. */
  readonly yieldNow: YieldNow;
  /** Called as soon as a violation is known, before the run is repeated for its files. */
  violated?(report: RunReport): void;
  /** Whether a trace and a report should be written for a violation. */
  wantsFiles(violation: Violation): boolean;
}

/**
 * Executes a run. A run that violates a property is repeated with a trace to explain the violation, and must
 * give the same result.
 *
 * @throws {CommandError} of kind `internal` for a bug in Lockstep, `nondeterminism`, `output`, or
 *   `interrupted` if Ctrl-C came before the verdict
 */
export async function execute(prepare: () => PreparedRun, execution: Execution): Promise<ExecutedRun> {
  const { host } = execution;
  const prepared = await guarded(execution, () => Promise.resolve(prepare()));
  const start = host.clock();
  const traced = execution.trace === true ? await tracedRun(prepared, execution) : null;
  const written = execution.trace === 'lines' ? await recordedRun(prepared, execution) : traced;
  const outcome: Outcome =
    written ?? (await guarded(execution, () => prepared.run(execution.yieldNow, execution.watched)));
  const realMs = host.clock() - start;
  const { result, observations, reached } = outcome;
  const preferred = await preferredRun(prepared, outcome, execution);
  if (preferred !== null) return { ...(await execute(() => preferred, execution)), isVariant: true };
  const tested = await guarded(execution, () =>
    withTestedSuspicions(outcome, (control) => prepared.runControl?.(control, execution.yieldNow)),
  );
  const report = { ...reportOf(prepared, tested, realMs, execution), files: written?.files ?? {} };
  if (result.violation === null || !execution.wantsFiles(result.violation)) {
    const page = execution.page === true ? await writePage(report, null, traced, execution) : {};
    const files = { ...report.files, ...page };
    const waits = result.violation === null ? outcome.waits : undefined;
    return { prepared, report: { ...report, files }, observations, reached, waits, context: null };
  }
  execution.violated?.(report);
  const run = { prepared, report, observations, reached, context: null };
  return withFailureFiles(run, execution, execution.page === true ? null : traced);
}

/**
 * Explains a failed run, and writes its files, in place of any that it has. Returns the run unchanged if Ctrl-C comes first.
 *
 * @throws {CommandError} as {@link execute} does
 */
export async function withFailureFiles(
  run: ExecutedRun,
  execution: Execution,
  traced: TracedRun | null = null,
): Promise<ExecutedRun> {
  try {
    return { ...run, ...(await writeFailureFiles(run.report, run.prepared, execution, traced)) };
  } catch (error) {
    if (!(error instanceof CommandError) || error.kind !== 'interrupted') throw error;
    return run;
  }
}

/**
 * Repeats a failed run with a trace, checks that it gives the same result, and writes its files.
 *
 * @throws {CommandError} as {@link execute} does
 */
export async function repeatWithFiles(
  prepare: () => PreparedRun,
  { result, realMs, isVariant }: Pick<RunReport, 'result' | 'realMs'> & Pick<ExecutedRun, 'isVariant'>,
  execution: Execution,
): Promise<FailureFiles> {
  const whole = await guarded(execution, () => Promise.resolve(prepare()));
  const first = isVariant === true ? await guarded(execution, () => whole.run(execution.yieldNow)) : null;
  const prepared = (first && variantOf(whole, first)) ?? whole;
  const before = reportOf(prepared, { result }, realMs, execution);
  const { report, context } = await writeFailureFiles(before, prepared, execution, null);
  return { ...report.files, chain: context.chain };
}

/** Returns the variant of a run that is reported in its place, because it fails or ends worse. */
async function preferredRun(
  prepared: PreparedRun,
  first: Outcome,
  execution: Execution,
): Promise<PreparedRun | null> {
  const variant = variantOf(prepared, first);
  if (variant === null) return null;
  const second = await guarded(execution, () => variant.run(execution.yieldNow));
  return second.result.violation !== null || endsWorse(second, first) ? variant : null;
}

/** Returns the variant of a run that has passed, if it has one: the run without the faults that may have hidden a bug. */
function variantOf(
  prepared: PreparedRun,
  { result: { violation }, suspectedFaults }: Outcome,
): PreparedRun | null {
  if (violation !== null) return null;
  return (suspectedFaults && prepared.withoutFaults?.(suspectedFaults)) ?? null;
}

function reportOf(
  prepared: PreparedRun,
  outcome: Omit<Outcome, 'observations'>,
  realMs: number,
  execution: Execution,
): RunReport {
  const { mutant } = execution.host;
  const { result, operator, account } = outcome;
  return {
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
    rerun: rerunCommand(execution),
    files: {},
    ...evidenceIn(outcome),
    ...(mutant === null ? {} : { mutant }),
    ...(operator === undefined ? {} : { operator }),
    ...(account === undefined ? {} : { account }),
  };
}

/** Writes trace and report of a run that violated a property; repeats the run if it has no trace yet. */
async function writeFailureFiles(
  report: RunReport,
  prepared: PreparedRun,
  execution: Execution,
  traced: TracedRun | null,
): Promise<{ report: RunReport; context: FailureContext }> {
  const { violation } = report.result;
  if (violation === null) throw new Error(`nothing was violated by seed ${execution.seed}`);
  try {
    const failed = traced ?? (await tracedRun(prepared, execution, report));
    const explained = failed.timeline.context(violation, failed.nodeStates, failed.analysis);
    const subject = { violation, subsystem: failed.analysis.states?.subsystem, stacks: failed.stacks };
    const context =
      execution.isBrief === true
        ? explained
        : await guarded(execution, () => withCode(explained, prepared, subject, execution.yieldNow));
    const path = fileOf(prepared, execution, 'report.txt');
    const { gate } = execution.host;
    const replay = gate === undefined ? undefined : replayRunCommand(failed.files.trace, gate);
    const whole = {
      // A campaign keeps only the result of each run, so the findings come from the traced rerun.
      ...reportOf(prepared, failed, report.realMs, execution),
      ...report,
      files: { ...failed.files, report: path },
      ...(replay === undefined ? {} : { replay }),
    };
    const ending = [...(execution.isBrief === true ? [BRIEF_NOTE] : []), buildName(execution.host)];
    const text = printableFile([...failureReport(whole, context, plainPaint), '', ...ending]);
    writeFileWhole(resolve(execution.host.directory, path), text);
    const files = { ...whole.files, ...(await writePage(whole, context, failed, execution)) };
    return { report: { ...whole, files }, context };
  } catch (error) {
    if (!(error instanceof CommandError) || error.kind !== 'output') throw error;
    // The verdict must not be lost with its files.
    const found = `Seed ${execution.seed} of ${execution.scenario} violated ${violation.property}: ${violation.message}`;
    const notes = [found, `${RERUN_NOTE}${rerunCommand(execution)}`];
    throw new CommandError('output', error.message, { notes, cause: error });
  }
}

/**
 * Writes the HTML report of a run whose states were recorded, or adds a shrunk run to the original's report.
 */
async function writePage(
  report: RunReport,
  context: FailureContext | null,
  traced: TracedRun | null,
  execution: Execution,
): Promise<Pick<RunFiles, 'page'>> {
  if (traced?.recorded === undefined) return {};
  const { recorded } = traced;
  const { host, joins, original, nearestPass } = execution;
  const page = joins ?? fileOf(report, execution, 'report.html');
  const path = resolve(host.directory, page);
  const paged = {
    ...pageRunOf(report, context, joins === undefined ? 'found' : 'shrunk'),
    ...(original && { original }),
  };
  const run =
    nearestPass !== undefined && isRelevantDivergence(nearestPass, context?.chain ?? [])
      ? { ...paged, nearestPass }
      : paged;
  const text =
    joins === undefined || !existsSync(path)
      ? withBuild(pageFile(await viewerCode(), run, recorded, maskShownJson), buildName(host))
      : withRun(readFileSync(path, 'utf8'), run, recorded, maskShownJson);
  writeFileWhole(path, text, 'masked');
  return { page };
}

/** Returns the path of one of the run's files, relative to the current directory. */
function fileOf(
  { scenario, seed }: Pick<RunReport, 'scenario' | 'seed'>,
  execution: Execution,
  name: string,
): string {
  const { out, directory = joinPath(out, runDirectory(scenario, seed)), inputs, host } = execution;
  const free = inputs.unprotectedPath(resolve(host.directory, directory, name));
  return joinPath(directory, basename(free));
}

/** Returns the command that repeats a run. */
export function rerunCommand({
  seed,
  rerun,
  host,
  command,
}: Pick<Execution, 'seed' | 'rerun' | 'host' | 'command'>): string {
  return command ?? runCommand(seed, host.gate ?? rerun);
}

interface TracedRun extends TracedOutcome {
  readonly files: { readonly trace: string };
  readonly timeline: FailureTimeline;
}

/** Executes a run and writes its trace, which stays even if a violation then turns out not to repeat. */
async function recordedRun(
  prepared: PreparedRun,
  execution: Execution,
): Promise<Outcome & { files: RunFiles }> {
  const { file, trace, keep } = openTrace(prepared, execution);
  try {
    const outcome = await guarded(execution, () => prepared.record(file.line, execution.yieldNow));
    keep();
    return { ...outcome, files: { trace } };
  } finally {
    file.abandon();
  }
}

/** Executes a run and writes its trace. If its `first` execution is given, the result must match that. */
async function tracedRun(prepared: PreparedRun, execution: Execution, first?: RunReport): Promise<TracedRun> {
  const before = first?.result;
  const { file, trace, keep } = openTrace(prepared, execution);
  try {
    const timeline = new FailureTimeline(prepared.vocabulary, prepared.plan);
    const onEvent = (event: TraceEvent): void => timeline.add(event);
    const brief = execution.isBrief === true ? (before?.violation ?? undefined) : undefined;
    const outcome = await guarded(execution, () =>
      prepared.trace(file.line, onEvent, execution.yieldNow, {
        records: true,
        explainMs: execution.explainMs,
        brief,
        expectsPass: before === undefined ? execution.page === true : before.violation === null,
      }),
    );
    if (before !== undefined) {
      await expectSame(execution, before, outcome.result, () => causesOfNondeterminism(prepared));
      await expectSameWhenReloaded(execution, before, prepared);
    }
    if (first?.files.trace === undefined) keep();
    else file.finish();
    return { ...outcome, files: { trace }, timeline };
  } finally {
    file.abandon();
  }
}

/** Opens the trace of a run. `keep` puts it in the place of an earlier run's files. */
function openTrace(
  prepared: PreparedRun,
  execution: Execution,
): { file: TraceOutput; trace: string; keep: () => void } {
  const trace = fileOf(prepared, execution, 'trace.jsonl');
  const path = resolve(execution.host.directory, trace);
  const file = new TraceOutput(path, prepared.vocabulary, prepared.system.kind !== 'built-in');
  const keep = (): void => {
    setAside(dirname(path), execution.inputs);
    file.finish();
  };
  return { file, trace, keep };
}

/**
 * Checks that two executions of a run gave the same result.
 *
 * @throws {CommandError} of kind `nondeterminism`, with possible causes, if they differ
 */
export async function expectSame(
  execution: Pick<Execution, 'scenario' | 'seed' | 'rerun' | 'host'>,
  first: RunResult,
  second: RunResult,
  causes: () => readonly string[] | Promise<readonly string[]>,
): Promise<void> {
  if (isSameRun(first, second)) return;
  const { scenario, seed } = execution;
  throw new CommandError('nondeterminism', differenceOf(`seed ${seed} of ${scenario}`, first, second), {
    notes: [...(await causes()), `${RERUN_NOTE}${rerunCommand(execution)}`],
  });
}

/**
 * Returns an error of a campaign's runs with the command that repeats these seeds in one thread, if {@link expectSame} has
 * thrown it. The difference may come from the runs before, and a single run that passes is never repeated.
 */
export function withCampaignCommand(error: unknown, from: number, to: number, rerun: Rerun): unknown {
  if (!(error instanceof CommandError) || error.kind !== 'nondeterminism') return error;
  if (error.notes.at(-1)?.startsWith(RERUN_NOTE) !== true) return error;
  const command = campaignCommand(from, to, 'test' in rerun ? rerun : [...rerun, '--jobs', '1']);
  return new CommandError(error.kind, error.message, { notes: error.notes.with(-1, RERUN_NOTE + command) });
}

/** Describes why two runs of one seed may have differed, as far as the kind of system allows. */
export async function causesOfNondeterminism({ system }: PreparedRun): Promise<readonly string[]> {
  switch (system.kind) {
    case 'built-in':
      return [];
    case 'processes':
      return system.repeat().causes;
    case 'programs':
      return system.causesOfDifference();
  }
}

/**
 * Repeats a failed run with a newly loaded module. Data that earlier runs have left in module-level variables can cause a violation
 * every time, although the run passes on its own.
 *
 * @throws {CommandError} as {@link expectSame} does
 */
export async function expectSameWhenReloaded(
  execution: Pick<Execution, 'scenario' | 'seed' | 'rerun' | 'host'>,
  first: RunResult,
  { system }: PreparedRun,
): Promise<void> {
  const alone = system.kind === 'processes' ? system.repeatReloaded() : null;
  if (alone !== null) await expectSame(execution, first, alone.result, () => alone.causes);
}

/** Runs an action, and converts unexpected errors into internal errors that say how to reproduce them. */
async function guarded<T>(execution: Execution, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof CommandError) throw error;
    const { scenario, seed } = execution;
    if (error instanceof SpecError)
      throw new CommandError('scenario', `${scenario} cannot be run: ${error.message}`);
    throw new CommandError(
      'internal',
      `internal error in Lockstep, in seed ${seed} of ${scenario}: ${messageOf(error)}`,
      { cause: error, notes: [`Reproduce it with: ${rerunCommand(execution)}`] },
    );
  }
}
