import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { sim } from './command.mjs';

/**
 * `node .ci/applications.mjs NAME` installs a published application from `dev/applications` and simulates its
 * `npm start` twice, in separate processes. Each time, the client must log in, create a record and read it
 * back, and both runs must have the same hash.
 */
const [name = ''] = process.argv.slice(2);
const INSTALLED = `build/ci/applications/${name}`;
const cwd = `${INSTALLED}/${name}`;

// The ratio benchmark measures the application only if this marker file exists.
const marker = `${INSTALLED}/installed`;
rmSync(marker, { force: true });
for (const path of [name, 'application-system.mjs', 'round-trip.mjs'])
  cpSync(`dev/applications/${path}`, `${INSTALLED}/${path}`, { recursive: true });
const env = {
  ...process.env,
  NEXT_TELEMETRY_DISABLED: '1',
};
execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, env, stdio: 'inherit' });
execFileSync('npm', ['run', 'build', '--if-present'], { cwd, env, stdio: 'inherit' });
writeFileSync(marker, '');

const options = ['--system', `${cwd}/system.mjs`, '--seed', '1', '--no-shrink', '--out', `${INSTALLED}/out`];
const hashes = [1, 2].map(() => {
  const { status, document, seconds } = sim([...options, '--require-complete']);
  assert.equal(status, 0, JSON.stringify(document.violation ?? document.error ?? document, null, 2));
  console.log(`${name}: hash ${document.hash} in ${seconds.toFixed(1)} s`);
  return document.hash;
});
assert.match(hashes[0], /^[0-9a-f]{16}$/);
assert.equal(hashes[1], hashes[0]);
