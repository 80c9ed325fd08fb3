import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { build } from 'esbuild';
import { mutatedSources, mutating } from '../../bundle/mutate.mjs';
import { BUGS } from './bugs.ts';
import type { Measurement } from './measure-shrinking.ts';

/* Shrinks the first failure that default seeds find for known bugs, each in a process of its own, and prints the results and their cost. */

/** A shrunk run with at most this many faults counts as small. */
const FEW_FAULTS = 5;

/** The bundle finds the scenarios only from a folder of the checkout. */
const BUNDLE = fileURLToPath(new URL(`../../../build/shrinking-${process.pid}.mjs`, import.meta.url));

async function measure(bug: string): Promise<Measurement | null> {
  const sources = mutatedSources(bug);
  if (sources === null) throw new Error(`there is no known bug ${bug}`);
  await build({
    stdin: {
      contents: `import { measureFirstFailure } from './measure-shrinking.ts';
        console.log(JSON.stringify(await measureFirstFailure()));`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    outfile: BUNDLE,
    logLevel: 'error',
    plugins: [mutating(sources)],
  });
  try {
    const output = execFileSync(process.execPath, ['--max-semi-space-size=32', BUNDLE], { encoding: 'utf8' });
    return JSON.parse(output) as Measurement | null;
  } finally {
    rmSync(BUNDLE);
  }
}

function describe({
  faultsBefore,
  faults,
  requests,
  nodes,
  runs,
  events,
  cpuSeconds,
  ending,
}: Measurement): string {
  const left = `${faultsBefore} faults to ${faults}, ${requests} requests, ${nodes} nodes`;
  return `${left}; ${runs} runs, ${events} events, ${cpuSeconds.toFixed(1)} s; ${ending}`;
}

function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const { args: bugs } = new Command('bench:shrinking')
  .argument('[bug...]', 'these known bugs, in place of the usual ones')
  .parse();

const measured: Measurement[] = [];
for (const bug of bugs.length === 0 ? BUGS : bugs) {
  const measurement = await measure(bug);
  if (measurement === null) {
    print(`${bug}: no default seed fails`);
    process.exitCode = 1;
    continue;
  }
  measured.push(measurement);
  print(`${bug}, seed ${measurement.seed}: ${describe(measurement)}`);
}
if (measured.length === 0) throw new Error('no failure was shrunk');
const small = measured.filter(({ faults }) => faults <= FEW_FAULTS);
const events = geometricMean(measured.map((each) => each.events));
const seconds = geometricMean(measured.map((each) => each.cpuSeconds));
print(`${small.length} of ${measured.length} failures shrink to at most ${FEW_FAULTS} faults`);
print(`geometric means: ${Math.round(events)} events, ${seconds.toFixed(2)} s of CPU time`);
