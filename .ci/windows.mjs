import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { sim } from './command.mjs';

/**
 * `node .ci/windows.mjs REPORT…` compares Lockstep under Wine with Lockstep on Linux, after `.ci/wine install`.
 * The reports are those of the quick tests under Wine, which may skip only a few.
 */
const CLONE = 'build/ci/wine/prefix/drive_c/lockstep';
const MAX_SKIPPED_SHARE = 0.05;

const RUNS = {
  'the cluster': ['--seed', '42'],
  'a Node program': ['--system', 'examples/counter/system.ts', '--seed', '1', '--no-shrink'],
};

for (const [name, options] of Object.entries(RUNS)) {
  const traced = [...options, '--trace', '--out', 'build/windows'];
  const [linux, windows] = [sim(traced).document, onWindows(...traced, '--json').document];
  assert.equal(windows.hash, linux.hash, `${name} runs differently on Windows`);
  assert.equal(windows.files.trace, linux.files.trace, `${name} names its trace differently on Windows`);

  copyFileSync(linux.files.trace, `${CLONE}/build/other.jsonl`);
  copyFileSync(`${CLONE}/${windows.files.trace}`, 'build/other.jsonl');
  assert.match(onWindows('replay', 'build/other.jsonl').output, /^Reproduced/m);
  assert.match(onLinux('replay', 'build/other.jsonl'), /^Reproduced/m);
  console.log(`${name}: hash ${linux.hash} on both, and each replays the other's trace`);
}

const campaign = ['--scenario', 'swarm', '--seeds', '1..6', '--jobs', '2'];
const { hash } = sim(campaign).document;
assert.match(hash, /^[0-9a-f]{16}$/);
assert.equal(onWindows(...campaign, '--json').document.hash, hash, 'a campaign runs differently on Windows');
console.log(`a campaign in threads: hash ${hash} on both`);

/** @type {{ numPendingTests: number, numTotalTests: number }[]} */
const reports = process.argv.slice(2).map((file) => JSON.parse(readFileSync(file, 'utf8')));
const skipped = reports.reduce((sum, { numPendingTests }) => sum + numPendingTests, 0);
const total = reports.reduce((sum, { numTotalTests }) => sum + numTotalTests, 0);
console.log(`${skipped} of ${total} tests are skipped`);
assert.ok(skipped <= total * MAX_SKIPPED_SHARE, 'too many tests are skipped on Windows');

/**
 * Runs the README's command, through the shell of Windows.
 *
 * @param {string[]} options
 */
function onWindows(...options) {
  const command = ['cmd', '/c', 'npm', 'run', '-s', 'sim', '--', ...options];
  const { stdout: output } = spawnSync('.ci/wine', command, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  const json = /^\{[^]*\}$/m.exec(output)?.[0];
  assert.ok(json !== undefined || !options.includes('--json'), output);
  return { output, document: options.includes('--json') ? JSON.parse(json ?? '') : undefined };
}

/** @param {string[]} options */
function onLinux(...options) {
  const { stdout, stderr } = spawnSync('npm', ['run', '-s', 'sim', '--', ...options], { encoding: 'utf8' });
  return stderr + stdout;
}
