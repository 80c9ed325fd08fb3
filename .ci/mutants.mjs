import { sim } from './command.mjs';

/**
 * `node .ci/mutants.mjs` checks that the command `mutants` finds each of these known bugs with seed 1: one for
 * replication, and one for each of the four documented properties. `dev/known-bugs/` searches for all of them.
 */
const SAMPLE = [
  'no-truncate-on-conflict',
  'vote-twice-same-term',
  'static-heartbeat-15s',
  'warning-without-repair',
  'join-not-reserved',
];

const options = ['mutants', '--only', SAMPLE.join(','), '--seeds', '1..1', '--jobs', '1'];
const { document, seconds } = sim(options);
if (document.error) throw new Error(`${document.error.kind}: ${document.error.message}`);
/** @type {readonly { id: string, found: boolean }[]} */
const results = document.mutants;
const missed = SAMPLE.filter((id) => !results.some((result) => result.id === id && result.found));
process.stdout.write(`${SAMPLE.length} known bugs, ${missed.length} missed, ${seconds.toFixed(1)} s\n`);
for (const id of missed) process.stdout.write(`  missed: ${id}\n`);
process.exitCode = missed.length === 0 ? 0 : 1;
