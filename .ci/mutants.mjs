import { readdirSync } from 'node:fs';
import { sim } from './command.mjs';
import { shardOf } from './shard.mjs';

/**
 * `node .ci/mutants.mjs [SHARD]` applies known bugs to the code one at a time, and checks that each is found.
 * With SHARD, it tests that shard of all known bugs within 200 seeds. Otherwise it tests a small sample with
 * seed 1.
 */
const [shard] = process.argv.slice(2);

/**
 * The known bugs that the gate tests: one for replication, and one for each of the four documented
 * properties.
 */
const SAMPLE = [
  'no-truncate-on-conflict',
  'vote-twice-same-term',
  'static-heartbeat-15s',
  'warning-without-repair',
  'join-not-reserved',
];

const [ids, seeds] = shard === undefined ? [SAMPLE, '1..1'] : [shardOf(allIds(), shard), '1..200'];
const { status, document, seconds } = sim([
  'mutants',
  '--only',
  ids.join(','),
  '--seeds',
  seeds,
  '--jobs',
  '1',
]);
if (document.error) {
  process.stdout.write(`${document.error.kind}: ${document.error.message}\n`);
} else {
  const missed = document.mutants.filter((/** @type {{ found: boolean }} */ { found }) => !found);
  process.stdout.write(
    `${ids.length} known bugs, seeds ${seeds}, ${missed.length} missed, ${seconds.toFixed(1)} s\n`,
  );
  for (const { id } of missed) process.stdout.write(`  missed: ${id}\n`);
}
process.exitCode = status ?? 5;

function allIds() {
  return readdirSync('scenarios/mutants')
    .flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? [])
    .sort();
}
