import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { sim } from './command.mjs';
import { nodeOf } from './node-version.mjs';
import { shardOf } from './shard.mjs';

/**
 * `node .ci/libraries.mjs KIND SHARD NODE…` runs the programs in `extensions/programs/compatibility/libraries/` on the
 * current Node and each given version. All versions must give the same hash, and a library must work in every run.
 * KIND is `databases` for programs that use a database, or `others`.
 * `extensions/programs/compatibility/install.mjs` must first install the programs in `build/ci/libraries`.
 */
const [kind, shard = '', ...versions] = process.argv.slice(2);
const INSTALLED = 'build/ci/libraries';
const FOLDER = `${INSTALLED}/libraries`;
const SEEDS = 50;
const DATABASES = /_URL|better-sqlite3/;
/** Programs whose runs depend on how Node joins the parts of a streamed HTTP body. They run twice on one version. */
const DEPENDS_ON_NODE = new Set(['aws-s3.mjs']);
/** Programs that must fail in every run, because their system lacks their server. The job `mongodb` has it. */
const WITHOUT_SERVER = new Set(['mongodb.mjs']);

const programs = readdirSync(FOLDER).filter((file) => {
  if (!/\.m?[jt]s$/.test(file)) return false;
  const text = readFileSync(`${FOLDER}/${file}`, 'utf8');
  return text.includes('export { outcome }') && DATABASES.test(text) === (kind === 'databases');
});

const SYSTEM = 'extensions/programs/compatibility/testing/library-system.ts';
const OPTIONS = [
  '--system',
  SYSTEM,
  '--seeds',
  `1..${SEEDS}`,
  '--jobs',
  '1',
  '--no-shrink',
  '--require-complete',
  '--out',
  `${INSTALLED}/out-${kind}-${shard.replace('/', '-')}`,
];
const wrong = [];
for (const program of shardOf(programs, shard)) {
  process.env['LIBRARY'] = `${FOLDER}/${program}`;
  const others = DEPENDS_ON_NODE.has(program) ? [process.execPath] : versions.map(nodeOf);
  const outcomes = [process.execPath, ...others].map((node) => sim(OPTIONS, node));
  const results = outcomes.map(({ document }) => document.hash ?? document.error.message);
  /** @type {readonly (readonly { readonly violation: { readonly message: string } }[])[]} */
  const failures = outcomes.map(({ document }) => document.failures ?? []);
  const isSame = new Set(results).size === 1;
  const [expectedStatus, expectedFailures] = WITHOUT_SERVER.has(program) ? [1, SEEDS] : [0, 0];
  const isAsExpected =
    outcomes.every(({ status }) => status === expectedStatus) &&
    failures.every(({ length }) => length === expectedFailures);
  if (!isSame || !isAsExpected) wrong.push(program);
  const seconds = outcomes.map((outcome) => outcome.seconds.toFixed(1)).join(' and ');
  const verdict = isSame ? `${results[0]}, the same` : `${results.join(' and ')}, NOT the same`;
  process.stdout.write(`${program}: ${verdict}; ${seconds} s\n`);
  if (!isAsExpected)
    process.stdout.write(`  ${outcomes.map(({ document }) => document.verdict).join(', ')}\n`);
  for (const failed of failures)
    if (failed[0] !== undefined)
      process.stdout.write(`  ${failed.length} of ${SEEDS} fail: ${failed[0].violation.message}\n`);
}
assert.deepEqual(wrong, []);
