import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { sim } from './command.mjs';
import { nodeOf } from './node-version.mjs';

/**
 * `node .ci/libraries.mjs KIND NODE…` runs the programs in `extensions/programs/compatibility/libraries/` on the
 * current Node, where a library must work in every run. The first seeds must have the same hash with each given version.
 * KIND is `databases` for programs that use a database, or `others`.
 * `extensions/programs/compatibility/install.mjs` must first install the programs in `build/ci/libraries`.
 */
const [kind, ...versions] = process.argv.slice(2);
const INSTALLED = 'build/ci/libraries';
const FOLDER = `${INSTALLED}/libraries`;
const SEEDS = 50;
const COMPARED_SEEDS = 5;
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
const OUT = `${INSTALLED}/out-${kind}`;
const OPTIONS = ['--system', SYSTEM, '--jobs', '1', '--no-shrink', '--require-complete', '--out', OUT];

const wrong = [];
for (const program of programs) {
  process.env['LIBRARY'] = `${FOLDER}/${program}`;
  const { status, document, seconds } = sim([...OPTIONS, '--seeds', `1..${SEEDS}`]);
  const others = DEPENDS_ON_NODE.has(program) ? [process.execPath] : versions.map(nodeOf);
  const hashes = [process.execPath, ...others].map(
    (node) => sim([...OPTIONS, '--seeds', `1..${COMPARED_SEEDS}`], node).document.hash,
  );
  /** @type {readonly { readonly violation: { readonly message: string } }[]} */
  const failures = document.failures ?? [];
  const isSame = hashes.every((hash) => hash !== undefined && hash === hashes[0]);
  const [expectedStatus, expectedFailures] = WITHOUT_SERVER.has(program) ? [1, SEEDS] : [0, 0];
  if (!isSame || status !== expectedStatus || failures.length !== expectedFailures) wrong.push(program);
  const verdict = document.verdict ?? document.error.message;
  const comparison = isSame ? `${hashes[0]}, the same` : `${hashes.join(' and ')}, NOT the same`;
  process.stdout.write(`${program}: ${verdict} in ${seconds.toFixed(1)} s; ${comparison}\n`);
  if (failures[0] !== undefined)
    process.stdout.write(`  ${failures.length} of ${SEEDS} fail: ${failures[0].violation.message}\n`);
}
assert.deepEqual(wrong, []);
