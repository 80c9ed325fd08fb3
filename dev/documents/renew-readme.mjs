import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

// Replaces the README's transcript of seed 42 with the current output. The elapsed time stays, because it depends on the machine.
const TRANSCRIPT = /(?<=<!-- transcript: npm run sim -- --seed 42 -->\n\n```text\n)[^`]*/;
const ELAPSED = /events in [^,]+,/;

const readme = readFileSync('README.md', 'utf8');
const output = execFileSync(process.execPath, ['cli/launch.mjs', 'sim', '--seed', '42'], {
  encoding: 'utf8',
  env: { ...process.env, NO_COLOR: '1' },
});
writeFileSync(
  'README.md',
  readme.replace(TRANSCRIPT, (before) => output.replace(ELAPSED, (now) => ELAPSED.exec(before)?.[0] ?? now)),
);
