import { isMainThread } from 'node:worker_threads';
import { parseOptions } from './benchmark-options.ts';
import type { BenchOptions } from './benchmark-options.ts';
import { progressOn } from './benchmark-progress.ts';
import { tableOf } from './benchmark-table.ts';
import { serveMeasurements } from './benchmark-thread.ts';
import { benchmark, stepsOf } from './benchmark.ts';
import type { BenchmarkSize } from './benchmark.ts';
import { NO_BUG, bugTable, meanSeconds, measureAllBugs, measureBug } from './bug-benchmark.ts';
import type { BugSample } from './bug-benchmark.ts';
import { etcdSamples, etcdTable } from './etcd/etcd-benchmark.ts';
import { failoverTable } from './failovers/failover-table.ts';
import { failoverSamples } from './failovers/live-failovers.ts';
import { historySamples, historyTable } from './history-benchmark.ts';
import { FULL_VALUES, QUICK_VALUES, largeStateSample, largeStateTable } from './live/large-state.ts';
import { FULL_LIVE, QUICK_LIVE, liveSamples, liveTable } from './live/live-benchmark.ts';
import { overloadSamples, overloadTable } from './overload/overload-benchmark.ts';
import { pageSamples, pageTable } from './page-benchmark.ts';
import { buildEtcdProgram } from './peers/etcd-program.ts';
import { peerSamples } from './peers/peer-benchmark.ts';
import { peerTable } from './peers/peer-table.ts';
import { programSample, programTable } from './program-benchmark.ts';
import { ratioSamples, ratioTable } from './ratio-benchmark.ts';
import { reportOf } from './samples.ts';

/**
 * The length of one measurement in milliseconds. With many short rounds, some will be undisturbed even on a
 * busy machine.
 */
const FULL_MILLIS = 100;
const QUICK_MILLIS = 50;

const BAD_INPUT = 2;

async function main(args: readonly string[]): Promise<number> {
  const parsed = parseOptions(args);
  switch (parsed.kind) {
    case 'options': {
      const obstacle = parsed.options.peers ? buildEtcdProgram() : null;
      if (obstacle !== null) return refuse(obstacle, parsed.options.json);
      await print(parsed.options);
      return 0;
    }
    case 'help':
      process.stdout.write(parsed.text);
      return 0;
    case 'bad':
      return refuse(parsed.message, args.includes('--json'));
  }
}

/** Prints why the benchmark cannot run, and returns the exit code. */
function refuse(message: string, asJson: boolean): number {
  if (asJson) printJson({ schema: 1, error: { kind: 'option', message } });
  else process.stderr.write(`${message}\n`);
  return BAD_INPUT;
}

async function print(options: BenchOptions): Promise<void> {
  if (options.history) {
    const histories = historySamples(options.rounds, () => process.cpuUsage().user / 1000);
    if (options.json) printJson({ schema: 1, histories });
    else process.stdout.write(`${historyTable(histories)}\n`);
    return;
  }
  if (options.programs) {
    const programs = await programSample(options.rounds, () => process.cpuUsage().user / 1000);
    if (options.json) printJson({ schema: 1, programs });
    else process.stdout.write(`${programTable(programs)}\n`);
    return;
  }
  if (options.ratios) {
    const ratios = await ratioSamples(options.rounds, log);
    if (options.json) printJson({ schema: 1, ...ratios });
    else process.stdout.write(`${ratioTable(ratios)}\n`);
    return;
  }
  if (options.pages) {
    const pages = await pageSamples(options.rounds);
    if (options.json) printJson({ schema: 1, pages });
    else process.stdout.write(`${pageTable(pages)}\n`);
    return;
  }
  if (options.failovers) {
    const failovers = await failoverSamples(options.rounds, log);
    if (options.json) printJson({ schema: 1, failovers });
    else process.stdout.write(`${failoverTable(failovers)}\n`);
    return;
  }
  if (options.live) {
    const live = await liveSamples(options.rounds, options.quick ? QUICK_LIVE : FULL_LIVE, log);
    if (options.json) printJson({ schema: 1, live });
    else process.stdout.write(`${liveTable(live)}\n`);
    return;
  }
  if (options.largeState) {
    const largeState = await largeStateSample(options.quick ? QUICK_VALUES : FULL_VALUES, log);
    if (options.json) printJson({ schema: 1, largeState });
    else process.stdout.write(`${largeStateTable(largeState)}\n`);
    return;
  }
  if (options.overload) {
    const overload = await overloadSamples(log);
    if (options.json) printJson({ schema: 1, overload });
    else process.stdout.write(`${overloadTable(overload)}\n`);
    return;
  }
  if (options.peers) {
    const peers = peerSamples(options.rounds, log);
    if (options.json) printJson({ schema: 1, peers });
    else process.stdout.write(`${peerTable(peers)}\n`);
    return;
  }
  if (options.etcd) {
    const etcd = etcdSamples(options.rounds, options.quick, log);
    if (options.json) printJson({ schema: 1, etcd });
    else process.stdout.write(`${etcdTable(etcd)}\n`);
    return;
  }
  if (options.bugs) {
    const bugs = await bugSamples(options);
    if (options.json) printJson({ schema: 1, bugs, meanSeconds: meanSeconds(bugs) });
    else process.stdout.write(`${bugTable(options.scenario, bugs)}\n`);
    return;
  }
  const size: BenchmarkSize = { rounds: options.rounds, millis: options.quick ? QUICK_MILLIS : FULL_MILLIS };
  const entry = new URL(import.meta.url);
  const samples = await benchmark(size, progressOn(process.stderr, stepsOf(size)), entry);
  if (options.json) printJson(reportOf(samples));
  else process.stdout.write(`${tableOf(samples)}\n`);
}

function bugSamples(options: BenchOptions): Promise<readonly BugSample[]> {
  const { scenario, mutant, rounds } = options;
  if (mutant === null) return measureAllBugs(options, log);
  const cpuMs = (): number => process.cpuUsage().user / 1000;
  return Promise.resolve([measureBug(scenario, mutant === NO_BUG ? null : mutant, rounds, cpuMs)]);
}

function log(what: string): void {
  process.stderr.write(`${what}\n`);
}

function printJson(document: object): void {
  process.stdout.write(`${JSON.stringify(document)}\n`);
}

if (isMainThread) process.exitCode = await main(process.argv.slice(2));
else serveMeasurements();
