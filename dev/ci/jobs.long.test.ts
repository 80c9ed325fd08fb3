import { execFileSync, spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** Returns the task commands of a job list in `.ci/jobs.mjs`. */
function commandsOf(list: 'GATE' | 'LONG'): string[] {
  const script = `import('./.ci/jobs.mjs').then(({ ${list}: jobs }) =>
    console.log(JSON.stringify(jobs.flatMap((job) => job.tasks().map(({ command }) => command)))))`;
  return JSON.parse(execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' })) as string[];
}

function campaignsOf(list: 'GATE' | 'LONG'): { scenario: string; first: number; last: number }[] {
  return commandsOf(list)
    .filter((command) => command.startsWith('node .ci/campaigns.mjs'))
    .flatMap((command) => [...command.matchAll(/ (\S+):(\d+)\.\.(\d+)/g)])
    .map(([, scenario = '', first, last]) => ({ scenario, first: Number(first), last: Number(last) }));
}

test('each long test file belongs to one long task', () => {
  const listing = execFileSync('npx', ['vitest', 'list', '--filesOnly', '--project', 'long'], {
    encoding: 'utf8',
  });
  const files = (text: string): string[] => text.match(/\S+\.test\.ts/g)?.sort() ?? [];
  expect(files(listing)).not.toEqual([]);
  expect(files(commandsOf('LONG').join(' '))).toEqual(files(listing));
});

test('each slow test file belongs to one task of the gate', () => {
  const listing = execFileSync('npx', ['vitest', 'list', '--filesOnly', '--project', 'slow'], {
    encoding: 'utf8',
  });
  const files = (text: string): string[] => text.match(/\S+\.slow\.test\.ts/g)?.sort() ?? [];
  expect(files(listing)).not.toEqual([]);
  expect(files(commandsOf('GATE').join(' '))).toEqual(files(listing));
});

test('each scenario has a campaign in the gate, and fresh seeds in a long job', () => {
  const listing = execFileSync(process.execPath, ['cli/launch.mjs', 'sim', 'list', 'scenarios', '--json']);
  const { scenarios } = JSON.parse(listing.toString()) as { scenarios: { id: string }[] };
  const all = scenarios.map(({ id }) => id).sort();
  expect(
    campaignsOf('GATE')
      .map(({ scenario }) => scenario)
      .sort(),
  ).toEqual(all);
  expect(
    campaignsOf('LONG')
      .map(({ scenario }) => scenario)
      .sort(),
  ).toEqual(all);
});

test('campaigns that share a process keep their hashes, and a failing campaign fails the task', () => {
  const alone = [
    'cli/launch.mjs',
    'sim',
    '--scenario',
    'jitter',
    '--seeds',
    '1..15',
    '--jobs',
    '1',
    '--json',
  ];
  const { hash } = JSON.parse(execFileSync(process.execPath, alone).toString()) as { hash: string };
  const campaigns = ['calm:1..15', 'unknown:1..2', 'jitter:1..15'];
  const { status, stdout } = spawnSync(process.execPath, ['.ci/campaigns.mjs', ...campaigns], {
    encoding: 'utf8',
  });
  expect(stdout).toContain('unknown, seeds 1..2: exit code 2');
  expect(stdout).toContain(`jitter, seeds 1..15: passed, hash ${hash}`);
  expect(status).toBe(2);
});
