import { spawnSync } from 'node:child_process';
import { COMMAND } from './command.mjs';

/** `node .ci/campaigns.mjs SCENARIO:SEEDS…` runs `run-campaigns.ts` in the same way as `npm run sim`. */
const launcher = COMMAND.slice(0, COMMAND.indexOf('sim'));
const { status } = spawnSync(process.execPath, [...launcher, 'campaigns', ...process.argv.slice(2)], {
  stdio: 'inherit',
});
process.exitCode = status ?? 5;
