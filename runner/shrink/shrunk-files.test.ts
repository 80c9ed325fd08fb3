import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';
import { RACE_SCENARIO, raceSystem } from './testing/race.ts';

it('names the scenario, the HTML report and the trace of a shrunk run in its summary', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const { directory } = sandbox;
  writeFileSync(join(directory, 'race.ts'), raceSystem(0, 5000));
  writeFileSync(
    join(directory, 'race.yaml'),
    RACE_SCENARIO.replace(/name: .*\n.*/, 'name: race\nsummary: a race'),
  );
  const argv = ['--scenario', 'race.yaml', '--out', 'out', '--jobs', '1'];
  expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(1);

  const shrunkPart = sandbox.stdout.slice(sandbox.stdout.indexOf('Shrunk to'));
  for (const name of ['scenario.yaml', 'report.html', 'shrunk/trace.jsonl']) {
    const path = `out/race-3/${name}`;
    expect(shrunkPart).toContain(path);
    expect(existsSync(join(directory, path)), path).toBe(true);
  }
});
