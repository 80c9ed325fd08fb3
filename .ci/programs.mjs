import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { sim } from './command.mjs';
import { nodeOf } from './node-version.mjs';
import { shardOf } from './shard.mjs';

/**
 * `node .ci/programs.mjs SHARD NODE…` runs 20 seeds of each example that simulates ordinary programs, or
 * fewer if it uses a real server. It uses the current Node and each given version. All must give the same
 * hash and find the example's bug.
 */
const [shard = '', ...versions] = process.argv.slice(2);
const SEEDS = '1..20';
/** The seeds for examples with a real database server, whose runs are slower. */
const SEEDS_WITH_SERVER = '1..3';

const examples = readdirSync('examples', { withFileTypes: true })
  .filter((item) => item.isDirectory())
  .map(({ name }) => `examples/${name}/system.ts`)
  // The long job `go` runs the examples that need Go.
  .filter((system) => existsSync(system) && !readFileSync(system, 'utf8').includes('goProgram('));

for (const example of shardOf(examples, shard)) {
  const seeds = /\b(?:postgres|redis)\(/.test(readFileSync(example, 'utf8')) ? SEEDS_WITH_SERVER : SEEDS;
  const options = [
    '--system',
    example,
    '--seeds',
    seeds,
    '--no-shrink',
    '--out',
    `build/ci/programs-${shard.replace('/', '-')}`,
  ];
  // For so few runs, threads cost more than they save. The runs on the other Node versions cover threads.
  const outcomes = [
    sim([...options, '--jobs', '1']),
    ...versions.map((version) => sim(options, nodeOf(version))),
  ];
  const hashes = outcomes.map(({ document }) => document.hash);
  for (const { status } of outcomes) assert.equal(status, 1, `${example}: its bug is not found`);
  assert.equal(
    new Set(hashes).size,
    1,
    `${example}: ${hashes.join(' and ')} with Node ${versions.join(' and ')}`,
  );
  const seconds = outcomes.map((outcome) => outcome.seconds.toFixed(1)).join(' and ');
  process.stdout.write(`${example}: ${hashes[0]}, the same with Node ${versions.join(', ')}; ${seconds} s\n`);
}
