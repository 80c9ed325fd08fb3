import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { COMMAND, sim } from './command.mjs';

/**
 * `node .ci/same-runs.mjs`: every scenario still runs as `.ci/same-runs.json` says, with five seeds, and its reports of seed 1 are the
 * same. It is for changes that must change nothing. `--renew` writes the file again, after one that is meant to.
 *
 * The reports are in `build/same-runs` afterwards. To see how two commits differ, compare this folder of two checkouts.
 */
const KEPT = '.ci/same-runs.json';
const REPORTS = 'build/same-runs';

/** How long a run really took, in the summary and its tables, and a line that is only there where the machine is quick enough. */
const REAL_TIME =
  / in (?:\d+ min )?[\d.,]+ (?:ms|s|min)\b|[\d.,]+( k)? events\/s, [\d.,]+( k)? × real time|^ {2}explain .*\n/gm;

const started = performance.now();
mkdirSync(REPORTS, { recursive: true });
/** @type {string[]} the longest first, so that no processor has one of them left while the others have nothing to do */
const names = sim(['list', 'scenarios']).document.scenarios.map((/** @type {{ id: string }} */ { id }) => id);
const waiting = names.toSorted((a, b) => Number(b.startsWith('stress')) - Number(a.startsWith('stress')));
/** @type {Record<string, { hash: string, document: string, summary: string }>} */
const seen = {};

async function work() {
  for (let name = waiting.shift(); name !== undefined; name = waiting.shift())
    seen[name] = await runsOf(name);
}

await Promise.all(Array.from({ length: availableParallelism() }, work));
const now = Object.fromEntries(names.map((name) => [name, seen[name]]));
const seconds = ((performance.now() - started) / 1000).toFixed(0);
if (process.argv.includes('--renew')) {
  writeFileSync(KEPT, `${JSON.stringify(now, undefined, 2)}\n`);
  process.stdout.write(`${names.length} scenarios written to ${KEPT} in ${seconds} s\n`);
} else {
  const kept = JSON.parse(readFileSync(KEPT, 'utf8'));
  const others = new Set([...Object.keys(kept), ...names]);
  let different = 0;
  for (const name of others) {
    const parts = /** @type {const} */ (['hash', 'document', 'summary']).filter(
      (part) => kept[name]?.[part] !== now[name]?.[part],
    );
    if (parts.length === 0) continue;
    different += 1;
    process.stdout.write(`${name}: another ${parts.join(', ')}\n`);
  }
  process.stdout.write(
    `${others.size - different} of ${others.size} scenarios run as before, in ${seconds} s\n`,
  );
  process.exitCode = different === 0 ? 0 : 1;
}

/** @param {string} name */
async function runsOf(name) {
  const campaign = JSON.parse(await output(['--scenario', name, '--seeds', '1..5', '--jobs', '1', '--json']));
  const document = await output(['--scenario', name, '--seed', '1', '--json']);
  const summary = (await output(['--scenario', name, '--seed', '1', '--verbose'])).replace(REAL_TIME, '');
  writeFileSync(`${REPORTS}/${name}.json`, `${JSON.stringify(JSON.parse(document), undefined, 2)}\n`);
  writeFileSync(`${REPORTS}/${name}.txt`, summary);
  return { hash: campaign.hash, document: digest(document), summary: digest(summary) };
}

/**
 * What the command prints, whatever it comes to: the verdict stands there.
 *
 * @param {readonly string[]} options
 * @returns {Promise<string>}
 */
function output(options) {
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [...COMMAND, ...options], { maxBuffer: 2 ** 28 }, (error, stdout, stderr) => {
      if (stdout === '') reject(error ?? new Error(`sim ${options.join(' ')} printed nothing\n${stderr}`));
      else resolve(stdout);
    });
  });
}

/** @param {string} text */
function digest(text) {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
