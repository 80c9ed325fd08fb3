import { command } from '../cli/command.ts';
import { createBackend } from '../runner/create-backend.ts';
import { EXIT } from '../cli/exit-code.ts';
import { processHost } from '../cli/process-host.ts';
import { useNeutralLocale } from '../platform/locale/neutral-locale.ts';

/*
 * Runs one campaign for each argument SCENARIO:SEEDS[:SECONDS], all in this process, so that V8 optimises the simulator
 * only once. A passing campaign prints one line, and any other prints its whole summary. The exit code is
 * that of the first campaign that does not pass.
 */
useNeutralLocale();
const host = processHost(import.meta.url);
const backend = createBackend(host);
const campaigns = process.argv.slice(2);
if (campaigns.length === 0) throw new Error('usage: node .ci/campaigns.mjs SCENARIO:SEEDS…');

/** How many seeds exercise all properties depends on what they draw, so an incomplete campaign is repeated at these multiples of its size. */
const LARGER = [2, 4, 8];

/** Runs a campaign with a multiple of its seeds and its time. */
async function outcomeOf(
  campaign: string,
  factor: number,
): Promise<{ code: number; summary: string; seeds: string }> {
  const [scenario = '', range = '', limit] = campaign.split(':');
  const [first = 0, last = 0] = range.split('..').map(Number);
  const seeds = `${first}..${limit === undefined ? first + factor * (last - first + 1) - 1 : ''}`;
  const time = limit === undefined ? [] : ['--for', `${factor * Number(limit)}s`];
  let summary = '';
  const stdout = { isTerminal: false, stream: null, write: (text: string) => void (summary += text) };
  const argv = ['--scenario', scenario, '--seeds', seeds, ...time, '--jobs', '1', '--require-complete'];
  const code = await command(argv, { ...host, stdout }, backend);
  return { code, summary, seeds };
}

for (const campaign of campaigns) {
  const started = performance.now();
  let outcome = await outcomeOf(campaign, 1);
  for (const factor of LARGER) if (outcome.code === EXIT.vacuous) outcome = await outcomeOf(campaign, factor);
  const { code, summary, seeds } = outcome;
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  const verdict = code === EXIT.passed ? 'passed' : `exit code ${code}`;
  const hash = /\bhash [\da-f]{16}\b/.exec(summary)?.[0] ?? 'no hash';
  const runs = /[\d,]+ runs?\b/.exec(summary)?.[0] ?? 'no runs';
  host.stdout.write(
    `${campaign.split(':')[0]}, seeds ${seeds}: ${verdict}, ${hash}, ${runs}, ${seconds} s\n`,
  );
  if (code !== EXIT.passed) {
    host.stdout.write(summary);
    process.exitCode ??= code;
  }
  // Ctrl-C ends a campaign early, and must not start the next one.
  if (code === EXIT.interrupted) break;
}
