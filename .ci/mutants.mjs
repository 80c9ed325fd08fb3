import { readdirSync } from 'node:fs';
import { sim } from './command.mjs';
import { fastNode } from './node-version.mjs';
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

/** Most bugs fail with their first seeds, so each range is tried only for the bugs that are still missed. */
const SEED_RANGES = shard === undefined ? ['1..1'] : ['1..2', '3..12', '13..50', '51..200'];

let missed = shard === undefined ? SAMPLE : shardOf(allIds(), shard);
for (const seeds of SEED_RANGES) if (missed.length > 0) missed = search(missed, seeds);
for (const id of missed) process.stdout.write(`  missed: ${id}\n`);
process.exitCode = missed.length === 0 ? 0 : 1;

/**
 * Returns the ids of the bugs that these seeds do not find.
 *
 * @param {readonly string[]} ids
 * @param {string} seeds
 */
function search(ids, seeds) {
  const options = ['mutants', '--only', ids.join(','), '--seeds', seeds, '--jobs', '1'];
  const { document, seconds } = sim(options, fastNode());
  if (document.error) throw new Error(`${document.error.kind}: ${document.error.message}`);
  /** @type {readonly { id: string, found: boolean }[]} */
  const results = document.mutants;
  const left = ids.filter((id) => !results.some((result) => result.id === id && result.found));
  process.stdout.write(
    `${ids.length} known bugs, seeds ${seeds}, ${left.length} missed, ${seconds.toFixed(1)} s\n`,
  );
  return left;
}

function allIds() {
  return readdirSync('scenarios/mutants')
    .flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? [])
    .sort();
}
