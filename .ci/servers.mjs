import assert from 'node:assert/strict';
import { sim } from './command.mjs';

/** `node .ci/servers.mjs SEEDS NAME…` runs each system of `dev/servers` in two processes, which must give the same hash. */
const [seeds = '', ...names] = process.argv.slice(2);

for (const name of names) {
  const system = ['--system', `dev/servers/${name}.mjs`, '--out', `build/ci/servers-${name}`, '--no-shrink'];
  const [first, second] = [1, 2].map(() => sim([...system, '--seeds', seeds, '--jobs', '1']));
  assert.equal(first?.status, 0, `${name}: a run has failed`);
  assert.equal(second?.document.hash, first.document.hash, `${name}: the runs differ between processes`);
  process.stdout.write(
    `${name}: seeds ${seeds}, twice ${first.document.hash}; ${first.seconds.toFixed(0)} s\n`,
  );
}
