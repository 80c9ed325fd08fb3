import { randomInt } from 'node:crypto';
import { Command } from 'commander';
import { Project } from './project.ts';
import type { Cost } from './project.ts';
import { waitsOf } from './waits.ts';
import type { Wait } from './waits.ts';

/* Times the commands, the gates and the library of the installed package, each with a small and a large input. */

const command = new Command('bench:waits')
  .argument('[words...]', 'only the waits whose names contain one of these')
  .option('--seed <n>', 'the seed of the inputs (default: a random one)', Number)
  .option('--tarball <file>', 'time this package, such as that of a release, instead of the checkout')
  .parse();
const { seed = randomInt(1e6), tarball } = command.opts<{ seed?: number; tarball?: string }>();
const isChosen = ({ name }: Wait): boolean =>
  command.args.length === 0 || command.args.some((word) => name.includes(word));

const project = new Project();
const costs = new Map<string, Cost>();

/** Returns the cost of a plain run, or of a step before a wait. Several waits share it. */
function once(shared: string): Cost {
  return costs.getOrInsertComputed(shared, () => project.time(shared));
}

function measure({ name, files, before, command: timed, plain }: Wait): string {
  project.write(files?.() ?? {});
  if (before !== undefined) once(before);
  const { cpuSeconds, megabytes, exitCode } = plain === undefined ? once(timed) : project.time(timed);
  const other = plain === undefined ? undefined : once(plain);
  return [
    name.padEnd(40),
    `${cpuSeconds.toFixed(1)} s`.padStart(8),
    `${Math.round(megabytes)} MB`.padStart(8),
    (other === undefined ? '' : `${(cpuSeconds / other.cpuSeconds).toFixed(2)} ×`).padStart(8),
    exitCode === (other?.exitCode ?? 0) ? '' : `exit code ${exitCode}, against ${other?.exitCode ?? 0}`,
  ]
    .join('  ')
    .trimEnd();
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);
try {
  project.install(tarball);
  print(`Seed ${seed}: CPU time, memory, and the ratio to the plain run or the peer`);
  for (const scale of [1, 10]) {
    print(scale === 1 ? '\nSmall inputs' : '\nTen times as large');
    for (const wait of waitsOf(seed, scale).filter(isChosen)) print(measure(wait));
  }
} finally {
  project.remove();
}
