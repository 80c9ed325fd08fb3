import { existsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { resolve } from 'node:path';
import { isFetch } from '../programs/api/simulation.ts';
import { COMMAND, plainPaint } from '../../reports/index.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { expectWritable } from '../../runner/files/output-file.ts';
import { addStepSummary } from '../../runner/files/step-summary.ts';
import { REAL_FILES_WARNING, isMachineDisposable } from '../programs/api/sandbox.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import { interruptible } from '../../runner/host/interrupt.ts';
import type { Interrupt } from '../../runner/host/interrupt.ts';
import { isSettling } from '../../sim/index.ts';
import { acceptFileOf, addToAcceptFile, readAcceptFile } from './accept-file.ts';
import type { Accepted } from './accept-file.ts';
import { unusedEntries } from './check-verdict.ts';
import { withFindingsAccepted } from './check-report.ts';
import type { CheckReport } from './check-report.ts';
import { coverageGaps, leftOut } from './experiments/lab/gap.ts';
import { isService, serverNodes } from './experiments/lab/simulated/lab-system.ts';
import { checkInPlace } from './in-place/check-in-place.ts';
import type { InPlaceOptions } from './in-place/check-in-place.ts';
import type { Variables } from './project/env-file.ts';
import { showingMigrations } from './record/command-output.ts';
import { recordTests } from './record/record-tests.ts';
import { readTestRecording, recordingPathOf } from './record/recording-file.ts';
import type { TestRecording } from './record/test-recording.ts';
import { dialogueOf, hasData, requestOf, stepsOf } from './recorded-steps.ts';
import { checkSummary } from './report/check-summary.ts';
import { checkThreads, loadChecked, localWorker } from './search/check-threads.ts';
import { proveFindings } from './search/prove-findings.ts';
import { Search } from './search/search.ts';
import type { CheckShard } from './shard.ts';
import { setUpService, suggestInPlace } from './setup/set-up-service.ts';
import { knownSecrets, noteCredentials } from '../../platform/secrets/secrets.ts';
import { envFilesLoadedBy } from '../../platform/secrets/env-files.ts';

/** The arguments of the `check` command. */
export interface CheckRequest {
  /** The path of the system's module, or null for `lockstep/system.ts`. */
  readonly system: string | null;
  /** The test command whose requests are recorded. It is empty if none was given. */
  readonly tests: readonly string[];
  /** The budget in real time; it may be infinite. */
  readonly forMs: number;
  /** The budget in experiments; null if there is none. */
  readonly maxExperiments: number | null;
  readonly jobs: number | null;
  readonly shard: CheckShard | null;
  readonly out: string;
  readonly accepts: boolean;
  readonly keeps: boolean;
  /** Null: the service is simulated. */
  readonly inPlace: InPlaceOptions | null;
}

/** The path at which `init` writes a system. */
export const USUAL_SYSTEM = 'lockstep/system.ts';

/** The memory that one worker needs, because it runs its own copy of the service and its databases. */
const BYTES_PER_WORKER = 1.5 * 2 ** 30;

/** A summary in the output proves nothing: it may list failures, and a later command of the script has not run. */
const NO_EXIT =
  "the recorded tests did not exit on their own: if they hang at the end, close their pools and servers, or use an option such as Jest's --forceExit";

/** Where the requests of a check come from. */
interface Source {
  readonly source: CheckReport['source'];
  readonly recording: TestRecording | null;
}

/** Finds races and half-finished requests in a service. */
export async function check(request: CheckRequest, host: Host): Promise<CheckReport> {
  const path = request.system ?? USUAL_SYSTEM;
  knownSecrets().addFolder(host.directory);
  for (const file of envFilesLoadedBy(request.tests.join(' '), host.directory)) knownSecrets().addFile(file);
  const accepted = readAcceptFile(acceptFileOf(path), host.directory);
  expectWritable(resolve(host.directory, request.out));
  const { inPlace } = request;
  const found = await (inPlace === null
    ? checkSimulated(request, accepted, host)
    : interruptible(host, (interrupt) =>
        checkInPlace({ ...request, ...inPlace, accepted, acceptFile: acceptFileOf(path) }, host, interrupt),
      ));
  const warned = isMachineDisposable()
    ? { ...found, warnings: [REAL_FILES_WARNING, ...(found.warnings ?? [])] }
    : found;
  const listed = { ...warned, unusedEntries: (inPlace?.only ?? null) === null ? unusedEntries(warned) : [] };
  const report = request.accepts ? withFindingsAccepted(listed) : listed;
  if (report.addedEntries?.[0] !== undefined)
    addToAcceptFile(report.acceptFile, host.directory, report.addedEntries);
  if (report.findings.length > 0) addStepSummary(checkSummary(report, plainPaint, false), host, [path]);
  return report;
}

async function checkSimulated(request: CheckRequest, accepted: Accepted, host: Host): Promise<CheckReport> {
  const path = request.system ?? USUAL_SYSTEM;
  const isNew = request.system === null && !existsSync(resolve(host.directory, path));
  const loaded = isNew
    ? (await setUpService(host, request.tests.join(' '))).loaded
    : await showingMigrations(host.progress, () => loadChecked(path, host));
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
      : { source: 'tests', recording: await recordTests(tests, loaded, host).catch(suggestInPlace) };
  return interruptible(host, (interrupt) =>
    searched(request, { loaded, accepted, ...source }, host, interrupt),
  );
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
      `Or export a flow from ${path}: see docs/your-code/check.md.`,
    ],
  });
}

/**
 * Obtains the steps, searches them, and proves the findings on the same workers. The dispatcher's `startsAt`
 * and `variables` are only initial values here: `runFlow` replaces the first, and for recorded steps `run`
 * replaces the second.
 */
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
  knownSecrets().addPossibleOrigins(recording?.filesRead ?? []);
  const { forMs, maxExperiments, jobs, shard, out, keeps } = request;
  const size = jobs ?? Math.min(host.processors, Math.ceil(totalmem() / BYTES_PER_WORKER));
  const workers =
    size > 1 && host.startThreads !== null
      ? await checkThreads(size, loaded.path, host.startThreads)
      : localWorker(loaded, host);
  interrupt.onPress(() => workers.stop());
  const progress = host.progress.work({
    total: maxExperiments,
    forMs: Number.isFinite(forMs) ? forMs : null,
    what: 'experiments',
    atMost: maxExperiments !== null,
  });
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
    maxExperiments,
    shard,
    allowsTwoInstances,
    isStopped,
  });
  try {
    const { dispatcher, results } = search;
    dispatcher.startsAt = recording?.requests.at(-1)?.time ?? 0;
    dispatcher.variables = withoutNodeEnv(recording?.variables ?? {});
    search.dialogue = recording === null ? [] : dialogueOf(recording);
    // A recording without data is run as a flow.
    const steps =
      recording !== null && hasData(recording)
        ? stepsOf(recording)
        : await search.runFlow(recording?.requests.map(requestOf) ?? null);
    for (const step of steps) noteCredentials(JSON.stringify(step.request), true);
    await search.run(steps, recording?.variables);
    const proven = await proveFindings(search, { system: loaded.path, out, keeps }, host);
    const exitCode = recording?.exitCode ?? 0;
    const failed = `what the recorded tests may have left out, because they have failed (exit code ${exitCode})`;
    const omissions = [
      ...(exitCode === 0 ? [] : [leftOut(failed)]),
      ...dispatcher.failures.gaps(accepted.accept),
      ...dispatcher.coverage.flatMap(coverageGaps),
      ...dispatcher.gaps,
      ...search.background.unreadDatabases.map((name) =>
        leftOut(`the data of ${name} is not compared: check a system in which it has no replicas`),
      ),
    ];
    const unclaimed = dispatcher.coverage.flatMap(({ id, kind }) => (kind === 'unclaimed' ? id : []));
    return {
      system: loaded.path,
      source,
      requests: steps.length,
      cutShort: recording?.cutShort ?? (recording?.exitCode === null ? NO_EXIT : undefined),
      ...(recording?.untestedRoutes && { untestedRoutes: recording.untestedRoutes }),
      ...proven,
      ...results.report(dispatcher.whyLeft),
      acceptFile: acceptFileOf(loaded.path),
      backgroundTables: search.background.tables,
      uncompared: [...search.background.uncompared, ...results.noise],
      missingHosts: dispatcher.missingHosts,
      notes: unclaimed.length === 0 ? [] : [`properties that need runs with seeds: ${unclaimed.join(', ')}`],
      omissions,
      experiments: dispatcher.experiments,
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

function withoutNodeEnv(variables: Variables): Variables {
  return Object.fromEntries(Object.entries(variables).filter(([name]) => name !== 'NODE_ENV'));
}
