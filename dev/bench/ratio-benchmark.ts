import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { APPLICATIONS, APPLICATIONS_FOLDER, APPLICATIONS_NODE } from './applications/installed.ts';
import type { ProgramSample } from './program-benchmark.ts';
import { median } from './statistics.ts';

/** The repository's root folder, relative to the benchmark's bundle in `build/`. */
const ROOT = fileURLToPath(new URL('..', import.meta.url));

/**
 * The project in which an installed package is imitated. Its dependencies resolve from the repository's
 * node_modules.
 */
const PROJECT = join(ROOT, 'build/bench-project');
const PACKAGE = join(PROJECT, 'node_modules/lockstep');

/**
 * A comparison of two measurements that are taken one after the other in separate processes. Each figure is
 * the median of the rounds.
 */
export interface Ratio {
  readonly name: string;
  readonly ratio: number;
  readonly first: number;
  readonly second: number;
  readonly unit: string;
  readonly goal: number;
}

/** The cost of one request to the lock service in a test, in microseconds. */
export interface RequestCost {
  readonly name: string;
  readonly cpuMicros: number;
  readonly realMicros: number;
}

/** The results of the ratio benchmark, which measures the overheads that users notice. */
export interface RatioSamples {
  readonly rounds: number;
  readonly ratios: readonly Ratio[];
  readonly requests: readonly RequestCost[];
}

type Pair = readonly [first: number, second: number];
type Cost = Omit<RequestCost, 'name'>;

/** The Node arguments with which a checkout's npm scripts start. */
const CHECKOUT = ['--max-semi-space-size=32', 'cli/launch.mjs'];

/** Node arguments that make a process print its CPU time, including all threads, when it exits. */
const PRINT_CPU_TIME = [
  '--import',
  "data:text/javascript,import { isMainThread } from 'node:worker_threads';" +
    "if (isMainThread) process.on('exit', () => console.error(process.cpuUsage().user + process.cpuUsage().system));",
];

/** The number of start-ups per round. A start-up is short, so it varies more than the other measurements. */
const STARTS = 3;

const FLEET = { workers: 1_000, seeds: 1_000_000, lost: { workers: 20, from: 5_000, to: 50_000 } };

/**
 * Measures all ratios for the given number of rounds. `log` receives the name of each measurement as it
 * starts.
 */
export async function ratioSamples(rounds: number, log: (what: string) => void): Promise<RatioSamples> {
  const repeat = async <R>(
    what: string,
    measure: (round: number) => Promise<R>,
    times = rounds,
  ): Promise<R[]> => {
    log(what);
    const results: R[] = [];
    for (let round = 1; round <= times; round += 1) results.push(await measure(round));
    return results;
  };
  const programs = await repeat('programs', async () => {
    const printed = await jsonOutputOf<{ programs: ProgramSample }>(
      ...CHECKOUT,
      'bench',
      '--programs',
      '--quick',
      '--json',
    );
    return printed.programs;
  });
  const starts = async (name: string, command: readonly string[]): Promise<Ratio> => {
    const start = async (): Promise<Pair> => [
      await realMs(...command, '--seed', '42'),
      await realMs('-e', '0'),
    ];
    // Discard the first start, which fills the code cache.
    await start();
    return ratioOf(
      `--seed 42 / an empty Node, ${name}`,
      await repeat(`starts, ${name}`, start, STARTS * rounds),
      'ms',
      5,
    );
  };
  const started = [await starts('in a checkout', [...CHECKOUT, 'sim'])];
  if (existsSync(join(ROOT, 'dist/command.mjs.js'))) started.push(await starts('installed', [copyPackage()]));
  else log('the installed package is left out: npm run prepare makes it');
  rmSync(PROJECT, { recursive: true, force: true });
  // Warm up the worker threads' separate code cache.
  await campaignSeconds(2, 20);
  const jobs = await repeat('jobs', async (): Promise<Pair> => [
    await campaignSeconds(2),
    await campaignSeconds(1),
  ]);
  const fleets = await repeat('fleets', async (seed): Promise<Pair> => {
    const { busyShare } = await fromSource<{ busyShare: number }>(
      'runner/campaign/queue/testing/print-fleet.ts',
      JSON.stringify({ ...FLEET, seed }),
    );
    return [busyShare * FLEET.workers, FLEET.workers];
  });
  const real = async (name: string, role: string): Promise<RequestCost> =>
    costOf(name, await repeat(name, () => fromSource<Cost>('dev/bench/programs/real-lock.ts', role)));
  const requests = programs.map(({ request, floorMicros }): Pair => [request.cpuMicros, floorMicros]);
  const runs = programs.map(({ firstRunMs, perSecond }): Pair => [firstRunMs, 1000 / perSecond]);
  return {
    rounds,
    ratios: [
      ratioOf("a request of a program / Node's http server in memory", requests, 'µs', 5),
      ratioOf('one of the first 40 runs of programs / a later one', runs, 'ms', 1.7),
      ...(await applicationRatios(rounds, log)),
      ...started,
      ratioOf('CPU time of two jobs / one, 200 seeds', jobs, 's', 1.15),
      ratioOf('busy threads / threads, a million seeds (simulated)', fleets, 'threads', 0.9),
    ],
    requests: [
      await real('three real processes', 'processes'),
      await real('one process with fake timers', 'fake-timers'),
      costOf(
        'simulated, with faults',
        programs.map(({ request }) => request),
      ),
    ],
  };
}

async function applicationRatios(rounds: number, log: (what: string) => void): Promise<Ratio[]> {
  const ratios: Ratio[] = [];
  for (const name of Object.keys(APPLICATIONS)) {
    const isInstalled = existsSync(join(ROOT, APPLICATIONS_FOLDER, name, 'installed'));
    log(isInstalled ? name : `${name} is left out: .ci/run applications installs it`);
    if (!isInstalled) continue;
    const args = [
      '--max-semi-space-size=32',
      '--import',
      'tsx',
      'dev/bench/applications/application-cost.ts',
    ];
    const { stdout } = await promisify(execFile)(APPLICATIONS_NODE, [...args, name, String(rounds)], {
      cwd: ROOT,
    });
    ratios.push(
      ratioOf(`a later run of ${name} / plain Node, CPU time`, JSON.parse(stdout) as Pair[], 'ms', 0.5),
    );
  }
  return ratios;
}

function ratioOf(name: string, pairs: readonly Pair[], unit: string, goal: number): Ratio {
  return {
    name,
    ratio: median(pairs.map(([first, second]) => first / second)),
    first: median(pairs.map(([first]) => first)),
    second: median(pairs.map(([, second]) => second)),
    unit,
    goal,
  };
}

function costOf(name: string, costs: readonly Cost[]): RequestCost {
  return {
    name,
    cpuMicros: median(costs.map(({ cpuMicros }) => cpuMicros)),
    realMicros: median(costs.map(({ realMicros }) => realMicros)),
  };
}

function node(...args: string[]): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(process.execPath, args, { cwd: ROOT });
}

async function jsonOutputOf<R>(...args: string[]): Promise<R> {
  return JSON.parse((await node(...args)).stdout) as R;
}

function fromSource<R>(file: string, argument: string): Promise<R> {
  return jsonOutputOf('--import', 'tsx', file, argument);
}

async function realMs(...args: string[]): Promise<number> {
  const start = performance.now();
  await node(...args);
  return performance.now() - start;
}

/**
 * Returns the CPU time of a `swarm` campaign in seconds. It runs as a shard, so it need not exercise every
 * property.
 */
async function campaignSeconds(jobs: number, seeds = 200): Promise<number> {
  const campaign = [
    '--scenario',
    'swarm',
    '--seeds',
    `1..${seeds}`,
    '--shard',
    '1/1',
    '--jobs',
    String(jobs),
    '--out',
    'build/bench-out',
  ];
  const { stderr } = await node(...PRINT_CPU_TIME, ...CHECKOUT, 'sim', ...campaign, '--quiet');
  return Number(stderr.trim().split('\n').at(-1)) / 1e6;
}

/**
 * Imitates an installation by copying the files that the CLI needs, and returns the path of its executable.
 */
function copyPackage(): string {
  const { files, bin } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly files: readonly string[];
    readonly bin: { readonly lockstep: string };
  };
  const within = (folder: string, name: RegExp): string[] =>
    readdirSync(join(ROOT, folder)).flatMap((each) => (name.test(each) ? [`${folder}/${each}`] : []));
  const launcher = files.filter((path) => path.startsWith('cli/'));
  mkdirSync(PACKAGE, { recursive: true });
  for (const path of [
    'package.json',
    ...launcher,
    ...within('dist', /^command\./),
    ...within('scenarios', /\.yaml$/),
  ])
    cpSync(join(ROOT, path), join(PACKAGE, path), { recursive: true });
  return join(PACKAGE, bin.lockstep);
}

/** Formats the ratios as a text table. */
export function ratioTable({ rounds, ratios, requests }: RatioSamples): string {
  const short = (value: number): string => Number(value.toPrecision(3)).toLocaleString('en-US');
  const row = (name: string, ...cells: string[]): string =>
    `${name.padEnd(56)}${cells.map((cell) => cell.padStart(12)).join('')}`;
  return [
    row(`Medians of ${rounds}`, 'ratio', 'goal'),
    ...ratios.map(
      ({ name, ratio, goal, first, second, unit }) =>
        `${row(`  ${name}`, short(ratio), String(goal))}   ${short(first)} / ${short(second)} ${unit}`,
    ),
    '',
    row('A request in a test of the lock service', 'CPU time', 'real time'),
    ...requests.map(({ name, cpuMicros, realMicros }) =>
      row(`  ${name}`, `${short(cpuMicros)} µs`, `${short(realMicros)} µs`),
    ),
  ].join('\n');
}
