import { command } from '../cli/command.ts';
import { createBackend } from '../runner/create-backend.ts';
import { EXIT } from '../cli/exit-code.ts';
import { processHost } from '../cli/process-host.ts';
import { useNeutralLocale } from '../platform/locale/neutral-locale.ts';

/*
 * Runs one campaign for each argument SCENARIO:SEEDS, all in this process, so that V8 optimises the simulator
 * only once. A passing campaign prints one line, and any other prints its whole summary. The exit code is
 * that of the first campaign that does not pass.
 */
useNeutralLocale();
const host = processHost(import.meta.url);
const backend = createBackend(host);
const campaigns = process.argv.slice(2);
if (campaigns.length === 0) throw new Error('usage: node .ci/campaigns.mjs SCENARIO:SEEDS…');

for (const campaign of campaigns) {
  const [, scenario = '', seeds = ''] = /^(.*):(.*)$/.exec(campaign) ?? [];
  const started = performance.now();
  let summary = '';
  const stdout = { isTerminal: false, stream: null, write: (text: string) => void (summary += text) };
  const code = await command(
    ['--scenario', scenario, '--seeds', seeds, '--jobs', '1', '--require-complete'],
    { ...host, stdout },
    backend,
  );
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  const outcome = code === EXIT.passed ? 'passed' : `exit code ${code}`;
  const hash = /\bhash [\da-f]{16}\b/.exec(summary)?.[0] ?? 'no hash';
  host.stdout.write(`${scenario}, seeds ${seeds}: ${outcome}, ${hash}, ${seconds} s\n`);
  if (code !== EXIT.passed) {
    host.stdout.write(summary);
    process.exitCode ??= code;
  }
  // Ctrl-C ends a campaign early, and must not start the next one.
  if (code === EXIT.interrupted) break;
}
