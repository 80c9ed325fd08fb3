import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { APPLICATIONS, APPLICATIONS_FOLDER, APPLICATIONS_NODE } from './applications/installed.ts';
import type { ProgramSample } from './program-benchmark.ts';
import { median } from './statistics.ts';

/** The benchmark is bundled into a folder below it. */
const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** Where an installed package is imitated. It finds its dependencies above itself. */
const PROJECT = join(ROOT, 'build/bench-project');
const PACKAGE = join(PROJECT, 'node_modules/lockstep');

/** Two things that are measured one after the other, in processes of their own. Each figure is the median of the rounds. */
export interface Ratio {
  readonly name: string;
  readonly ratio: number;
  readonly first: number;
  readonly second: number;
  readonly unit: string;
  readonly goal: number;
}

/** What a request to the lock service costs in a test, in microseconds. */
export interface RequestCost {
  readonly name: string;
  readonly cpuMicros: number;
  readonly realMicros: number;
}

/** What users notice of Lockstep's speed. */
export interface RatioSamples {
  readonly rounds: number;
  readonly ratios: readonly Ratio[];
  readonly requests: readonly RequestCost[];
}

type Pair = readonly [first: number, second: number];
type Cost = Omit<RequestCost, 'name'>;

/** As the scripts of a checkout start. */
const CHECKOUT = ['--max-semi-space-size=32', 'cli/launch.mjs'];

/** Has a process tell its CPU time, with that of all its threads. */
const TELLING_CPU = [
  '--import',
  "data:text/javascript,import { isMainThread } from 'node:worker_threads';" +
    "if (isMainThread) process.on('exit', () => console.error(process.cpuUsage().user + process.cpuUsage().system));",
];

/** A start is short, and so varies more than the rest: each round has so many. */
const STARTS = 3;

const FLEET = { workers: 1_000, seeds: 1_000_000, lost: { workers: 20, from: 5_000, to: 50_000 } };

/** Measures all of it so many times. `tell`: says what is measured now. */
export async function ratioSamples(rounds: number, tell: (what: string) => void): Promise<RatioSamples> {
  const repeated = async <R>(
    what: string,
    measure: (round: number) => Promise<R>,
    times = rounds,
  ): Promise<R[]> => {
    tell(what);
    const results: R[] = [];
    for (let round = 1; round <= times; round += 1) results.push(await measure(round));
    return results;
  };
  const programs = await repeated('programs', async () => {
    const printed = await printedBy<{ programs: ProgramSample }>(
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
    // The first one compiles.
    await start();
    return ratioOf(
      `--seed 42 / an empty Node, ${name}`,
      await repeated(`starts, ${name}`, start, STARTS * rounds),
      'ms',
      5,
    );
  };
  const started = [await starts('in a checkout', [...CHECKOUT, 'sim'])];
  if (existsSync(join(ROOT, 'dist/command.mjs.js'))) started.push(await starts('installed', [installed()]));
  else tell('the installed package is left out: npm run prepare makes it');
  rmSync(PROJECT, { recursive: true, force: true });
  // Threads have a cache of their own.
  await campaignSeconds(2, 20);
  const jobs = await repeated('jobs', async (): Promise<Pair> => [
    await campaignSeconds(2),
    await campaignSeconds(1),
  ]);
  const fleets = await repeated('fleets', async (seed): Promise<Pair> => {
    const { busyShare } = await fromSource<{ busyShare: number }>(
      'runner/campaign/queue/testing/print-fleet.ts',
      JSON.stringify({ ...FLEET, seed }),
    );
    return [busyShare * FLEET.workers, FLEET.workers];
  });
  const real = async (name: string, role: string): Promise<RequestCost> =>
    costOf(name, await repeated(name, () => fromSource<Cost>('dev/bench/programs/real-lock.ts', role)));
  const requests = programs.map(({ request, floorMicros }): Pair => [request.cpuMicros, floorMicros]);
  const runs = programs.map(({ firstRunMs, perSecond }): Pair => [firstRunMs, 1000 / perSecond]);
  return {
    rounds,
    ratios: [
      ratioOf("a request of a program / Node's http server in memory", requests, 'µs', 5),
      ratioOf('one of the first 40 runs of programs / a later one', runs, 'ms', 1.7),
      ...(await applicationRatios(rounds, tell)),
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

async function applicationRatios(rounds: number, tell: (what: string) => void): Promise<Ratio[]> {
  const ratios: Ratio[] = [];
  for (const name of Object.keys(APPLICATIONS)) {
    const isInstalled = existsSync(join(ROOT, APPLICATIONS_FOLDER, name, 'installed'));
    tell(isInstalled ? name : `${name} is left out: .ci/run applications installs it`);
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

async function printedBy<R>(...args: string[]): Promise<R> {
  return JSON.parse((await node(...args)).stdout) as R;
}

function fromSource<R>(file: string, argument: string): Promise<R> {
  return printedBy('--import', 'tsx', file, argument);
}

async function realMs(...args: string[]): Promise<number> {
  const start = performance.now();
  await node(...args);
  return performance.now() - start;
}

/** The CPU time of a campaign of `swarm`. As a part of a larger one, it need not see everything. */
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
  const { stderr } = await node(...TELLING_CPU, ...CHECKOUT, 'sim', ...campaign, '--quiet');
  return Number(stderr.trim().split('\n').at(-1)) / 1e6;
}

/** Copies what the command of the package needs. Returns its path. */
function installed(): string {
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

/** The same for people. */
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
