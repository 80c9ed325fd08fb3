import { existsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { resolve } from 'node:path';
import { isService, serverNodes } from '../../programs/check/lab/lab-system.ts';
import { isFetch } from '../../programs/runtime/requests/requests.ts';
import { COMMAND, emptySuite, plainPaint } from '../../reports/index.ts';
import { isSettling } from '../../sim/index.ts';
import { CommandError } from '../command-error.ts';
import type { ExitCode } from '../exit-code.ts';
import type { Host } from '../host.ts';
import { setUpService } from '../init/service/set-up-service.ts';
import { interruptible } from '../interrupt.ts';
import type { Interrupt } from '../interrupt.ts';
import type { JunitOptions } from '../options/command-request.ts';
import { expectWritable } from '../output/output-file.ts';
import { progressOf } from '../output/progress.ts';
import type { Show } from '../output/show.ts';
import { addStepSummary } from '../output/step-summary.ts';
import { recordTests } from '../record/record-tests.ts';
import { readTestRecording, recordingPathOf } from '../record/recording-file.ts';
import type { TestRecording } from '../record/test-recording.ts';
import type { Request } from '../subcommand.ts';
import type { LoadedSystem } from '../system/loaded-system.ts';
import { acceptFileOf, addToAcceptFile, readAcceptFile } from './accept-file.ts';
import type { Accepted } from './accept-file.ts';
import { proveFindings, reported } from './prove-findings.ts';
import { hasData, requestOf, stepsOf } from './recorded-steps.ts';
import { checkDocument } from './report/check-document.ts';
import { exitCodeOf } from './report/check-report.ts';
import type { CheckReport } from './report/check-report.ts';
import { CHECK_SUITE, checkSuite } from './report/check-suite.ts';
import { checkSummary, checkVerdictLine } from './report/check-summary.ts';
import { loadChecked, localWorker } from './search/check-threads.ts';
import { Search } from './search/search.ts';
import type { CheckShard } from './search/shard.ts';

/** What `check` is asked for. */
export interface CheckRequest extends Request, JunitOptions {
  /** The path of the system's module; null: the usual one. */
  readonly system: string | null;
  /** The command whose requests are recorded; empty: none. */
  readonly tests: readonly string[];
  readonly forMs: number;
  readonly jobs: number | null;
  readonly shard: CheckShard | null;
  readonly out: string;
  readonly accepts: boolean;
  readonly keeps: boolean;
}

/** Where `init` writes a system. */
export const USUAL_SYSTEM = 'lockstep/system.ts';

/** Each worker runs its own copy of the service and its databases. */
const BYTES_PER_WORKER = 1.5 * 2 ** 30;

/** Where the requests of a check come from. */
interface Source {
  readonly source: CheckReport['source'];
  readonly recording: TestRecording | null;
}

/** Finds races and half-finished requests in a service, and shows them. */
export async function check(request: CheckRequest, show: Show, host: Host): Promise<ExitCode> {
  show.suiteSoFar(() => emptySuite(CHECK_SUITE));
  const path = request.system ?? USUAL_SYSTEM;
  const accepted = readAcceptFile(acceptFileOf(path), host.directory);
  expectWritable(resolve(host.directory, request.out));
  const isNew = request.system === null && !existsSync(resolve(host.directory, path));
  const loaded = isNew ? (await setUpService(show, host)).loaded : await loadChecked(path, host);
  if (!serverNodes(loaded.system).some(isService))
    throw new CommandError(
      'system',
      'check needs a service: a node such as program(…) that listens for HTTP requests',
      { position: { file: path } },
    );
  const { tests } = request;
  const source: Source =
    tests.length === 0
      ? sourceOf(loaded, host)
      : { source: 'tests', recording: await recordTests(tests, loaded, show, host) };
  const found = await interruptible(host, (interrupt) =>
    searched(request, { loaded, accepted, ...source }, host, interrupt),
  );
  const report = request.accepts ? acceptAll(found, host) : found;
  show.suite(() => checkSuite(report));
  if (show.json) show.document(checkDocument(report));
  else
    show.lines(
      show.quiet
        ? [checkVerdictLine(report, show.paint)]
        : checkSummary(report, show.paint, request.verbose === true),
    );
  if (report.findings.length > 0) addStepSummary(checkSummary(report, plainPaint, false), host, [path]);
  return exitCodeOf(report);
}

function sourceOf({ path, flow, system }: LoadedSystem, host: Host): Source {
  if (flow !== undefined) return { source: 'flow', recording: null };
  const file = recordingPathOf(resolve(host.directory, path));
  if (existsSync(file)) return { source: 'recording', recording: readTestRecording(file) };
  if (Object.values(system.requests ?? {}).some((list) => list.some(isFetch)))
    return { source: 'requests', recording: null };
  throw new CommandError('usage', 'check has no requests to try', {
    notes: [
      `Record those of your tests with: ${COMMAND} check -- npm test`,
      `Or export a flow from ${path}: see docs/check.md.`,
    ],
  });
}

async function searched(
  request: CheckRequest,
  {
    loaded,
    accepted,
    source,
    recording,
  }: Source & { readonly loaded: LoadedSystem; readonly accepted: Accepted },
  host: Host,
  interrupt: Interrupt,
): Promise<CheckReport> {
  const began = host.clock();
  const { forMs, jobs, shard, out, keeps } = request;
  const size = jobs ?? Math.min(host.processors, Math.ceil(totalmem() / BYTES_PER_WORKER));
  const workers =
    (size > 1 ? await host.startCheck?.(size, loaded.path) : undefined) ?? localWorker(loaded, host);
  interrupt.onPress(() => workers.stop());
  const progress = progressOf({ ...request, from: 1, to: null }, host, 'experiments');
  // Two instances on one machine would need the same port.
  const allowsTwoInstances = serverNodes(loaded.system)
    .filter(isService)
    .every(({ process }) => isSettling(process) && process.machine === undefined);
  const isStopped = (): boolean => interrupt.pressed();
  const search = new Search({
    workers,
    host,
    progress,
    accepted,
    forMs,
    shard,
    allowsTwoInstances,
    isStopped,
  });
  try {
    search.startsAt = recording?.requests.at(-1)?.time ?? 0;
    const steps =
      recording !== null && hasData(recording)
        ? stepsOf(recording)
        : await search.runFlow(recording?.requests.map(requestOf) ?? null);
    await search.run(steps);
    const { findings, unproven } = await proveFindings(search, { system: loaded.path, out, keeps }, host);
    const worst = [...search.candidates.values()]
      .flatMap((all) => all.slice(0, 1))
      .sort((a, b) => (a.finding.id < b.finding.id ? -1 : 1));
    const isAccepted = (id: string): boolean => accepted.accept.includes(id);
    return {
      ...{ system: loaded.path, source, requests: steps.length, findings, unproven },
      checkedRoutes: [...search.checked].sort(),
      unchecked: [...search.unchecked.values()].sort((a, b) => (a.route < b.route ? -1 : 1)),
      minor: worst.filter(({ finding }) => finding.harm === 0 && !isAccepted(finding.id)).map(reported),
      accepted: worst.map(({ finding }) => finding.id).filter(isAccepted),
      acceptFile: acceptFileOf(loaded.path),
      backgroundTables: search.background,
      notes: search.lacksSecondInstance
        ? ['two instances of the service, although it serializes some requests in its own memory']
        : [],
      experiments: search.experiments,
      probes: { done: search.probes, left: search.waiting.length },
      shard: shard === null ? null : { ...shard, probesElsewhere: search.elsewhere },
      isInterrupted: interrupt.pressed(),
      realMs: host.clock() - began,
    };
  } finally {
    progress.end();
    workers.stop();
    await workers.close();
  }
}

function acceptAll(report: CheckReport, host: Host): CheckReport {
  const ids = report.findings.map(({ id }) => id);
  if (ids.length > 0) addToAcceptFile(report.acceptFile, host.directory, ids);
  return { ...report, findings: [], accepted: [...report.accepted, ...ids] };
}
