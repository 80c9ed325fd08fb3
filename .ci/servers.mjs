import assert from 'node:assert/strict';
import { readdirSync, rmSync } from 'node:fs';
import { sim } from './command.mjs';

/**
 * `node .ci/servers.mjs SEEDS NAME…` runs each system of `dev/servers` in two processes, which must give the same hash, and replays
 * the trace of the first seed.
 */
const [seeds = '', ...names] = process.argv.slice(2);

for (const name of names) {
  const out = `build/ci/servers-${name}`;
  const system = ['--system', `dev/servers/${name}.mjs`, '--out', out, '--no-shrink', '--require-complete'];
  rmSync(out, { recursive: true, force: true });
  const traced = sim([...system, '--seed', String(Number.parseInt(seeds)), '--trace']);
  assert.equal(traced.status, 0, `${name}: the traced run has failed`);
  const trace = readdirSync(out, { recursive: true, encoding: 'utf8' }).find((path) =>
    path.endsWith('trace.jsonl'),
  );
  assert.ok(trace, `${name}: no trace was written`);
  assert.equal(sim(['replay', `${out}/${trace}`]).status, 0, `${name}: the replay differs from its trace`);
  const [first, second] = [campaign(system), campaign(system)];
  assert.equal(second.document.hash, first.document.hash, `${name}: the runs differ between processes`);
  process.stdout.write(
    `${name}: seeds ${seeds}, twice ${first.document.hash}, one replayed; ${first.seconds.toFixed(0)} s\n`,
  );
}

/** @param {readonly string[]} system the options that name it */
function campaign(system) {
  const outcome = sim([...system, '--seeds', seeds, '--jobs', '1']);
  const { error, failures } = outcome.document;
  assert.equal(outcome.status, 0, `${system[1]}: ${JSON.stringify(error ?? failures, null, 2)}`);
  return outcome;
}
