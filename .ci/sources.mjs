import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { sim } from './command.mjs';

/** `node .ci/sources.mjs` checks that `npm run sim:source` gives the same runs as the bundle. */
const options = ['--seeds', '41..42', '--jobs', '2'];
const script = ['run', '-s', 'sim:source', '--', ...options, '--json'];
const { hash } = JSON.parse(execFileSync('npm', script, { encoding: 'utf8' }));
assert.match(hash, /^[0-9a-f]{16}$/);
assert.equal(hash, sim(options).document.hash, 'the sources run differently from the bundle');
process.stdout.write(`seeds 41..42: ${hash} from the sources and from the bundle\n`);
