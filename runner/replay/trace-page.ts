import { resolve } from 'node:path';
import {
  FailureTimeline,
  RunRecorder,
  evidenceIn,
  pageFile,
  pageRunOf,
  replayCommand,
  replayRunCommand,
  withBuild,
  withCauses,
} from '../../reports/index.ts';
import type { ViolationAnalysis, PageRun, PagedRun, RecordedRun } from '../../reports/index.ts';
import { SpecError, isShrunk } from '../../sim/index.ts';
import type { Trace, TraceEvent } from '../../sim/index.ts';
import type { TraceRequest } from '../backend/run-request.ts';
import type { OpenTrace } from '../backend/simulation-backend.ts';
import { contentLike, writeFileWhole } from '../files/output-file.ts';
import { buildName } from '../host/build-name.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { YieldNow } from '../host/slices.ts';
import { viewerCode } from '../run/viewer-code.ts';
import { besideTrace } from './beside-trace.ts';
import { maskShownJson } from '../../platform/secrets/secrets.ts';

/** The number of events between yields, so that Ctrl-C is noticed. */
const EVENTS_PER_YIELD = 2_000;

/** A run with everything that its HTML report needs. */
export interface ShownRun {
  readonly result: PagedRun['result'];
  readonly recorded: RecordedRun;
  readonly timeline: FailureTimeline;
  /** The analysis of the run's violation. Absent if the run was not repeated. */
  readonly known?: ViolationAnalysis;
  /** The run's observations beyond its verdict. Absent if the run was not repeated. */
  readonly observed?: Pick<PagedRun, 'findings' | 'account' | 'service' | 'attempts' | 'latency'>;
}

/** An HTML report that was written for a trace. */
export interface TracePage {
  /** The report's path, relative to the current directory. */
  readonly path: string;
  /** The command that replays the trace. */
  readonly replay: string;
}

/**
 * Writes the HTML report of a trace beside it. `curve` gives the failure rate along the run, if it was
 * measured.
 */
export async function writeTracePage(
  { file, mutant }: TraceRequest,
  { prepared }: OpenTrace,
  { result, recorded, timeline, known, observed }: ShownRun,
  host: Host,
  curve?: PageRun['curve'],
): Promise<TracePage> {
  const replay =
    host.gate === undefined ? replayCommand(file, mutant ?? undefined) : replayRunCommand(file, host.gate);
  const { violation } = result;
  const context =
    violation === null
      ? null
      : timeline.context(violation, [], { isShrunk: isShrunk(prepared.scenario), ...known });
  const run = pageRunOf(
    { ...prepared, ...observed, result, files: {}, rerun: null, replay },
    context,
    'found',
  );
  const path = besideTrace(file, 'html', host.directory);
  const text = pageFile(
    await viewerCode(),
    curve === undefined ? run : { ...run, curve },
    recorded,
    maskShownJson,
  );
  writeFileWhole(
    resolve(host.directory, path),
    withBuild(text, buildName(host)),
    contentLike(resolve(host.directory, file), 'masked'),
  );
  return { path, replay };
}

/**
 * Repeats the run of a trace to record its states. Returns null if the result differs, or if the run is no
 * longer valid.
 */
export async function repeatedRun(
  { trace: { footer }, prepared }: OpenTrace,
  yieldNow: YieldNow,
  records: true | 'roles' = true,
): Promise<ShownRun | null> {
  const timeline = new FailureTimeline(prepared.vocabulary, prepared.plan);
  try {
    const outcome = await prepared.trace(null, (event) => timeline.add(event), yieldNow, {
      records,
      expectsPass: footer.violation === null,
    });
    const { result, recorded, analysis: known, account } = outcome;
    const isSame = result.hash === footer.hash && result.events === footer.events;
    const observed = { ...evidenceIn(outcome), ...(account && { account }) };
    return isSame && recorded !== undefined ? { result, recorded, timeline, known, observed } : null;
  } catch (error) {
    const isOther = error instanceof SpecError || (error instanceof CommandError && error.kind === 'system');
    if (isOther) return null;
    throw error;
  }
}

/**
 * Repeats the run of a trace like {@link repeatedRun}, for commands that cannot do without it.
 *
 * @throws {CommandError} of kind `divergence` if the run cannot be reproduced
 */
export async function expectReproducedRun(
  file: string,
  opened: OpenTrace,
  yieldNow: YieldNow,
): Promise<ShownRun> {
  const run = await repeatedRun(opened, yieldNow);
  if (run !== null) return run;
  const message = 'the run diverges from the trace: the code has changed since it was written';
  throw new CommandError('divergence', message, { position: { file } });
}

/** Builds a run from a trace's events alone, without any states. */
export async function runFromTraceEvents(
  { trace, prepared }: OpenTrace,
  yieldNow: YieldNow,
): Promise<ShownRun> {
  const timeline = new FailureTimeline(prepared.vocabulary, prepared.plan);
  const recorder = new RunRecorder({}, prepared.vocabulary);
  let virtualMicros = 0;
  for (const event of withCauses(eventsOf(trace))) {
    timeline.add(event);
    recorder.event(event);
    virtualMicros = event.t;
    if (event.n % EVENTS_PER_YIELD === 0) await yieldNow({ now: event.t, events: event.n });
  }
  const { verdict, hash, violation, measures } = trace.footer;
  const result = { verdict, hash, violation, measures, virtualMicros, properties: [], waitingFor: null };
  return { result, recorded: recorder.finish(), timeline };
}

/** The events of a trace, in order. */
export function* eventsOf({ events }: Trace): Generator<TraceEvent> {
  for (let i = 0; i < events.count; i += 1) {
    const event = events.at(i);
    if (event !== undefined) yield event;
  }
}
