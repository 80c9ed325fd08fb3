import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createBackend } from '../create-backend.ts';
import { temporarySandbox } from '../testing/scripted-campaign.ts';

it('the replay of a failure of a deleted property checks its successor, although the scenario does not name it', async () => {
  const sandbox = temporarySandbox();
  const backend = createBackend(sandbox.host());
  await sandbox.run(backend, '--scenario', 'calm', '--seed', '1', '--duration', '5s', '--trace');
  const file = join(sandbox.directory, 'reports/out/calm-1/trace.jsonl');
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  const violation = { property: 'timers-keep-running', message: 'A timer has stopped.' };
  const footer = { ...(JSON.parse(lines.at(-1)) as object), verdict: 'violated', violation };
  writeFileSync(file, `${lines.with(-1, JSON.stringify(footer)).join('\n')}\n`);

  const opened = await backend.openTrace(file);
  const { result } = await opened.replay(() => Promise.resolve());

  expect(opened.stored?.property).toBe('work-gets-done');
  expect(result.properties.map(({ id }) => id)).toEqual(
    expect.arrayContaining(['work-gets-done', 'log-matching']),
  );
  expect(opened.prepared.required).toEqual([]);
});
