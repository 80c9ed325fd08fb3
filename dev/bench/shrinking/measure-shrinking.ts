import type { ShrunkReport } from '../../../reports/index.ts';
import type { ShrinkSearch } from '../../../runner/backend/simulation-backend.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { UNKNOWN_CODE } from '../../../runner/host/host.ts';
import type { Host } from '../../../runner/host/host.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { smallestRun } from '../../../runner/shrink/smallest-run.ts';

/** What shrinking one failure has reached, and what it has cost. */
export interface Measurement {
  readonly seed: number;
  readonly property: string;
  readonly faultsBefore: number;
  readonly faults: number;
  readonly requests: number;
  readonly nodes: number;
  /** The simulated work, which is the same on every machine. */
  readonly runs: number;
  readonly events: number;
  readonly cpuSeconds: number;
  readonly ending: ShrunkReport['ending'];
}

/** A host with one thread, whose clock shows the CPU time of the process. */
const HOST: Host = {
  environment: {},
  directory: process.cwd(),
  version: '0.0.0',
  codeDigest: UNKNOWN_CODE,
  programDigest: UNKNOWN_CODE,
  mutant: null,
  progress: NO_PROGRESS,
  launch: () => Promise.reject(new Error('shrinking starts no process')),
  startThreads: null,
  processors: 1,
  clock() {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  },
  drawSeed: () => 1,
  yieldNow: () => Promise.resolve(),
  onInterrupt: () => () => undefined,
};

/** The last seed that is tried. The default scenario finds each of its known bugs by then. */
const LAST_SEED = 60;

/** Shrinks the first failure among the default seeds. Returns null if all pass. */
export async function measureFirstFailure(): Promise<Measurement | null> {
  for (let seed = 1; seed <= LAST_SEED; seed += 1) {
    const measurement = await measureShrinking(seed);
    if (measurement !== null) return measurement;
  }
  return null;
}

/**
 * Shrinks the failure of a default seed as the command does, within the default budget. The cost includes the search for
 * robust timings, but neither the original run nor the reports. Returns null if the seed passes.
 */
async function measureShrinking(seed: number): Promise<Measurement | null> {
  const unchanged = { nodes: null, durationMicros: null, properties: null, config: null };
  const opened = createBackend(HOST).open('chaos', unchanged);
  const prepared = opened.prepare(seed);
  const { violation } = (await prepared.run(() => HOST.yieldNow())).result;
  if (violation === null) return null;
  const search: ShrinkSearch = opened.shrink(seed, violation, HOST.directory, undefined, []);
  const found = await smallestRun(
    { prepared, violation },
    { scenario: { ...opened, shrink: () => search }, rerun: [], directory: HOST.directory },
    { shrinkMs: null },
    HOST,
    { pressed: () => false },
  );
  if ('obstacle' in found) throw new Error(`seed ${seed} is not shrunk: ${found.obstacle}`);
  const { before, after, realMs, ending } = found.smallest;
  const { faults, requests, nodes } = after;
  const sizes = { faultsBefore: before.faults, faults, requests, nodes };
  return {
    seed,
    property: violation.property,
    ...sizes,
    ...search.effort,
    cpuSeconds: realMs / 1000,
    ending,
  };
}
