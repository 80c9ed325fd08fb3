import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { RACE_SCENARIO, raceSystem } from '../shrink/testing/race.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

function write(file: string, text: string): void {
  writeFileSync(join(sandbox.directory, file), text);
}

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

async function documentOf(
  text: string,
  ...options: string[]
): Promise<ReturnType<typeof runDocumentSchema.parse>> {
  write('stored.yaml', text);
  await run('--scenario', './stored.yaml', '--json', ...options);
  return runDocumentSchema.parse(JSON.parse(sandbox.stdout));
}

const shrunkWith = (simulator: string): string =>
  `${RACE_SCENARIO}shrunkWith: { simulator: ${simulator}, property: no-race }\n`;

describe('a stored failure that needs different timings with the current simulator', () => {
  beforeEach(() => {
    write('race.ts', raceSystem(1020, 1400));
  });

  it.each([
    ['records no simulator', RACE_SCENARIO, null],
    ['was renamed', RACE_SCENARIO.replace('race-shrunk', 'issue-7'), null],
    [
      'has another summary',
      RACE_SCENARIO.replace(/summary: .*/, 'summary: a race\nnetwork: {}\ndisk: {}'),
      null,
    ],
    ['records this simulator', shrunkWith('c0de00000000c0de'), 'c0de00000000c0de'],
    ['records another simulator', shrunkWith('0123456789012345'), '0123456789012345'],
  ])(
    'is found again by trying other timings if its scenario file %s',
    async (_how, text, recordedSimulator) => {
      expect(await documentOf(text, '--no-shrink')).toMatchObject({
        verdict: 'violated',
        violation: { property: 'no-race' },
        recheck: { property: 'no-race', recordedSimulator, simulator: sandbox.codeDigest, reproduced: true },
      });
    },
  );

  it('comes with commands that repeat it, and with a file to replace the old one', async () => {
    const { files, shrunk } = await documentOf(RACE_SCENARIO);
    expect(await run('replay', files.trace ?? '')).toBe(1);
    const file = shrunk?.scenario ?? '';
    const record = `shrunkWith:\n  version: 2\n  simulator: ${sandbox.codeDigest}\n  property: no-race\n  nearby: `;
    expect(readFileSync(join(sandbox.directory, file), 'utf8')).toContain(record);
    expect(await run('--scenario', file, '--json')).toBe(1);
    expect(JSON.parse(sandbox.stdout)).not.toHaveProperty('recheck');

    expect(await run('--scenario', './stored.yaml', '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toContain('code has changed since this scenario was shrunk');
    expect(sandbox.stdout).toContain('--seed 3 --scenario ./stored.yaml');
  });

  it.each([
    ['shrinking did not write the file', RACE_SCENARIO.replace(/name: .*\n.*/, 'name: a\nsummary: b'), []],
    ['another seed is asked for', RACE_SCENARIO, ['--seed', '4']],
    ['another duration is asked for', RACE_SCENARIO, ['--duration', '3s']],
    ['its property is not checked', RACE_SCENARIO, ['--properties', 'no-crash']],
  ])('is not searched for with other timings if %s', async (_why, text, options) => {
    const document = await documentOf(text, ...options);
    expect(document.verdict).toBe('passed');
    expect(document).not.toHaveProperty('recheck');
  });

  it('is mentioned in a note when a campaign runs its scenario', async () => {
    write('stored.yaml', RACE_SCENARIO);
    await run('--scenario', './stored.yaml', '--seeds', '1..2', '--jobs', '1');
    expect(sandbox.stdout).toContain('code has changed since this scenario was shrunk');
  });
});

it('an old shrunk scenario passes once its bug is fixed, after runs with other timings, and without a request to edit the file', async () => {
  write('race.ts', raceSystem(1, 0));
  expect(await documentOf(RACE_SCENARIO)).toMatchObject({
    verdict: 'passed',
    seed: 3,
    recheck: { runs: 60, reproduced: false },
  });
  expect(sandbox.stderr.replaceAll('\n', ' ')).toContain('not reproduced in 60 nearby runs');
  expect(sandbox.stderr).not.toContain('shrunkWith');
});

it("shrinking moves a plan's times from the edge of the interval in which it fails to its middle", async () => {
  write('race.ts', raceSystem(1000, 1400));
  const { shrunk } = await documentOf(RACE_SCENARIO, '--shrink-for', '1m');
  expect(shrunk?.robustness).toEqual({ runs: 20, seeds: 20, timings: 20, percent: 5 });
  await run('--scenario', './stored.yaml', '--shrink-for', '1m');
  expect(sandbox.stdout).toMatch(/fails +with 20 of 20 seeds, and 20 of 20 with timings varied by 5 %/);
  // Another simulator, in which the race begins later.
  write('race.ts', raceSystem(1030, 1430));
  expect(await run('--scenario', shrunk?.scenario ?? '', '--json')).toBe(1);
  expect(JSON.parse(sandbox.stdout)).not.toHaveProperty('recheck');
});
