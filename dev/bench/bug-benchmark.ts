import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import controllerCluster from '../../scenarios/index.ts';
import { scenarioForm } from '../../scenarios/system/scenario-form.ts';
import { createWorld } from '../../sim/index.ts';
import type { BenchOptions } from './benchmark-options.ts';
import { MEASURED_BUGS } from './known-bugs.ts';
import type { MeasuredScenario } from './known-bugs.ts';

/**
 * The distance between the first seeds of two searches. A search gives up after `SEEDS` seeds, and its whole
 * time counts.
 */
const SEED_SPACING = 1_000;
const SEEDS = 100;

/**
 * The number of unmeasured seeds that run first, so that V8 has optimised most of the code, as in a campaign.
 */
const WARM_UP = 3;

/** The max number of bugs that `--quick` measures. Of a longer list, it takes evenly spaced ones. */
const QUICK_BUGS = 30;

/** The measurements of the searches for one known bug, or of complete runs without a bug. */
export interface BugSample {
  /** The id of the known bug, or null for the unmodified code. */
  readonly bug: string | null;
  /** CPU time of each search, in seconds. */
  readonly seconds: readonly number[];
  /** The number of seeds that each search ran. */
  readonly seeds: readonly number[];
  /** The number of searches that found the bug. */
  readonly found: number;
}

/**
 * Searches for the known bug that is bundled into this process, once per round, each time from a different
 * seed.
 */
export function measureBug(
  scenario: MeasuredScenario,
  bug: string | null,
  rounds: number,
  cpuMs: () => number,
): BugSample {
  const text = readFileSync(new URL(`../scenarios/${scenario}.yaml`, import.meta.url), 'utf8');
  const reading = scenarioForm.read(scenario, text);
  if (!('value' in reading)) throw new Error(`${scenario} cannot be read`);
  const fails = (seed: number): boolean => {
    const input = scenarioForm.inputOf(reading.value, seed, { nodes: null, durationMicros: null });
    const observer = controllerCluster.observe?.(input, false);
    const world = createWorld({
      ...controllerCluster.build(input, true),
      ...(observer === undefined ? {} : { watch: observer.watches }),
    });
    while (world.step());
    const result = world.result();
    observer?.findings(result);
    return result.violation !== null;
  };
  for (let seed = 1; seed <= WARM_UP; seed += 1) fails(seed);
  const samples = Array.from({ length: rounds }, (_, round) => {
    const start = cpuMs();
    const first = (round + 1) * SEED_SPACING;
    let seed = first;
    let isFound = fails(seed);
    while (!isFound && seed + 1 < first + SEEDS) {
      seed += 1;
      isFound = fails(seed);
    }
    return { seconds: (cpuMs() - start) / 1000, seeds: seed - first + 1, isFound };
  });
  return {
    bug,
    seconds: samples.map(({ seconds }) => seconds),
    seeds: samples.map(({ seeds }) => seeds),
    found: samples.filter(({ isFound }) => isFound).length,
  };
}

const LAUNCHER = fileURLToPath(new URL('../cli/launch.mjs', import.meta.url));

/** The value of `--mutant` for a process that runs the code without a bug. */
export const NO_BUG = 'none';

/**
 * Measures the unmodified code and the scenario's {@link MEASURED_BUGS}. Each needs its own process, because a
 * bug is applied during bundling.
 */
export async function measureAllBugs(
  { scenario, rounds, quick }: Pick<BenchOptions, 'scenario' | 'rounds' | 'quick'>,
  log: (bug: string) => void,
): Promise<readonly BugSample[]> {
  const samples: BugSample[] = [];
  const bugs = MEASURED_BUGS[scenario];
  const stride = quick ? Math.ceil(bugs.length / QUICK_BUGS) : 1;
  for (const bug of [NO_BUG, ...bugs.filter((_, position) => position % stride === 0)]) {
    log(bug);
    const options = ['--bugs', '--mutant', bug, '--rounds', String(bug === NO_BUG ? 1 : rounds), '--json'];
    const command = [...process.execArgv, LAUNCHER, 'bench', '--scenario', scenario, ...options];
    const { stdout } = await promisify(execFile)(process.execPath, command);
    const { bugs } = JSON.parse(stdout) as { readonly bugs: readonly BugSample[] };
    samples.push(...bugs);
  }
  return samples;
}

/** Returns the geometric mean, over all bugs, of the CPU time to find a bug, in seconds. */
export function meanSeconds(samples: readonly BugSample[]): number {
  const bugs = samples.filter(({ bug }) => bug !== null);
  const logarithms = bugs.map(({ seconds }) => Math.log(mean(seconds)));
  return Math.exp(mean(logarithms));
}

/** Formats the bug samples as a text table. */
export function bugTable(scenario: MeasuredScenario, samples: readonly BugSample[]): string {
  const width = Math.max(...samples.map(({ bug }) => bug?.length ?? 0));
  const rows = samples.flatMap(({ bug, seconds, seeds, found }) =>
    bug === null
      ? []
      : [
          `  ${bug.padEnd(width)}  ${mean(seconds).toFixed(2).padStart(7)} s  ${mean(seeds).toFixed(1).padStart(5)} seeds  found ${found} of ${seconds.length} times`,
        ],
  );
  const whole = samples.find(({ bug }) => bug === null);
  return [
    `CPU time until ${scenario} finds a known bug, mean of the searches`,
    ...rows,
    ...(rows.length > 1
      ? [`  ${'geometric mean'.padEnd(width)}  ${meanSeconds(samples).toFixed(2).padStart(7)} s`]
      : []),
    ...(whole === undefined
      ? []
      : [
          `Without a bug, ${((60 * mean(whole.seeds)) / mean(whole.seconds)).toFixed(0)} seeds per minute of CPU time`,
        ]),
  ].join('\n');
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
