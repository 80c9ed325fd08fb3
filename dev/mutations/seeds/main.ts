import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { drawSample } from '../draw-sample.ts';
import { positive } from '../positive.ts';
import { sourcesOf } from '../sources.ts';
import { formatSeedResult, formatSeedSummary } from './format-seed-results.ts';
import type { SeedResult } from './format-seed-results.ts';
import { Simulation } from './simulation.ts';
import { runBaseline, tryWithSeeds } from './try-with-seeds.ts';

/* Measures the simulation by the mutations of `core/` that seeds find, without any test. CONTRIBUTING.md describes it. */

const options = new Command('mutations of core')
  .requiredOption('--seed <text>', 'decides the sample')
  .option('--count <number>', 'the number of mutations', positive, 40)
  .option('--seeds <number>', 'the number of seeds, from 1, that may find each mutation', positive, 50)
  .option('--scenario <file>', 'the scenario of those seeds', 'scenarios/chaos.yaml')
  .option('--only <number...>', 'tries only the mutations with these numbers, such as earlier survivors')
  .option('--jobs <number>', 'the number of processes', positive, availableParallelism())
  .parse()
  .opts<{ seed: string; count: number; seeds: number; scenario: string; only?: string[]; jobs: number }>();

const folder = mkdtempSync(join(tmpdir(), 'lockstep-mutations-'));
const stop = new AbortController();
process.on('exit', () => {
  stop.abort();
  rmSync(folder, { recursive: true, force: true });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));

const sample = (await drawSample(sourcesOf('core'), options.count, options.seed))
  .map((mutation, index) => ({ number: index + 1, mutation }))
  .filter(({ number }) => options.only?.includes(String(number)) ?? true);
const simulation = new Simulation(folder, options.scenario, stop.signal);
const seeds = Array.from({ length: options.seeds }, (_, index) => index + 1);
const baseline = await runBaseline(simulation, sample, seeds);

const results: SeedResult[] = [];
const pending = sample.values();
await Promise.all(
  Array.from({ length: options.jobs }, async () => {
    for (const numbered of pending) {
      const result = { ...numbered, outcome: await tryWithSeeds(simulation, numbered, baseline) };
      results.push(result);
      process.stdout.write(`${formatSeedResult(result)}\n`);
    }
  }),
);
process.stdout.write(`\n${formatSeedSummary(results)}\n`);
