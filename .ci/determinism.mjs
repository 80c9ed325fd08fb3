import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { sim as command } from './command.mjs';
import { nodeOf } from './node-version.mjs';

/**
 * `node .ci/determinism.mjs NODE…` checks that the seed alone determines a run. A seed must give the same
 * hash, event count and verdict in two processes, alone and after other seeds, with one or two threads, and
 * on each given Node version. Different seeds must give different hashes.
 */
const versions = process.argv.slice(2);
const SEEDS = ['1', '9007199254740991', 'a seed of text'];
/** The selection of properties does not affect the hash, and one is fastest. */
const ONE_PROPERTY = ['--properties', 'no-crash'];

const hashes = SEEDS.map((seed) => {
  const [first, second] = [sim(['--seed', seed]), sim(['--seed', seed])];
  for (const run of [first, second]) assert.equal(run.status, 0, `seed ${seed}: exit code ${run.status}`);
  assert.match(first.document.hash, /^[0-9a-f]{16}$/);
  assert.deepEqual(
    essence(second.document),
    essence(first.document),
    `seed ${seed} ran differently the second time`,
  );
  process.stdout.write(`seed ${seed}: ${first.document.hash}, ${first.document.events} events, twice\n`);
  return first.document.hash;
});
assert.equal(new Set(hashes).size, hashes.length, 'different seeds gave the same hash');

const once = sim(['--seeds', '1..5', '--jobs', '1', ...ONE_PROPERTY]);
const again = sim(['--seeds', '1..5', '--jobs', '2']);
assert.match(once.document.hash, /^[0-9a-f]{16}$/);
assert.equal(again.document.hash, once.document.hash, 'the campaign 1..5 ran differently with two threads');
process.stdout.write(`seeds 1..5: ${once.document.hash}, with one thread and with two\n`);

// A campaign's hash chains the hashes of its runs. Recompute it from runs in separate processes, to check
// that no run affects the next.
let chain = '';
for (const seed of ['1', '2', '3', '4', '5']) {
  const alone = seed === SEEDS[0] ? hashes[0] : sim(['--seed', seed, ...ONE_PROPERTY]).document.hash;
  chain = createHash('sha256').update(chain).update(alone).digest('hex');
}
const together = chain.slice(0, 16);
assert.equal(together, once.document.hash, 'a seed ran differently after others than alone');
process.stdout.write('seeds 1..5: the same alone\n');

const swarm = ['--scenario', 'swarm', '--seeds', '1..20', '--jobs', '1', ...ONE_PROPERTY];
const here = sim(swarm);
process.stdout.write(`seeds 1..20: ${here.document.hash} with Node ${process.version}\n`);
for (const version of versions) {
  const there = sim(swarm, nodeOf(version));
  assert.equal(there.document.hash, here.document.hash, `seeds 1..20 run differently with Node ${version}`);
  process.stdout.write(`seeds 1..20: the same with Node ${version}, in ${there.seconds.toFixed(1)} s\n`);
}

/**
 * Returns the part of a run's JSON output that must be reproducible: everything except the file names.
 *
 * @param {any} document
 */
function essence({ files, ...rest }) {
  return rest;
}

/**
 * @param {readonly string[]} options
 * @param {string} [node] the executable
 */
function sim(options, node) {
  const outcome = command(options, node);
  const { error } = outcome.document;
  assert.equal(error, undefined, `sim ${options.join(' ')}: ${error?.message}`);
  return outcome;
}
