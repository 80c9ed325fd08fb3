import { join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { writeAtomically } from '../dev/bundle/build.mjs';
import { ROOT, bundled } from '../dev/bundle/bundle.mjs';

/**
 * `node .ci/campaigns.mjs SCENARIO:SEEDS…` bundles `run-campaigns.ts` in the same way as the CLI, and runs
 * it.
 */
const file = join(ROOT, 'build/campaigns.mjs');

/** The V8 flags that `npm run sim` also uses. */
const V8_FLAGS = ['--max-semi-space-size=32', '--max-inlined-bytecode-size-cumulative=300'];

for (const { path, contents } of await bundled('.ci/run-campaigns.ts', {
  file,
  mutant: null,
  imported: 'few',
})) {
  // Write atomically, because another task may be loading the same bundle.
  writeAtomically(path, contents);
}
const { status } = spawnSync(process.execPath, [...V8_FLAGS, file, ...process.argv.slice(2)], {
  stdio: 'inherit',
});
process.exitCode = status ?? 5;
