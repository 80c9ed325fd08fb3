import { expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { commandsOf } from './testing/page-commands.ts';
import { manual, timeless, transcript } from './testing/readme.ts';

it('the manual shows the story that its commands print', async () => {
  const sandbox = new Sandbox();
  const { lockstep } = commandsOf(manual.get('docs/reference/debugging-reference.md') ?? '');
  for (const line of lockstep.filter((each) => each.includes('ordinary-failover')))
    expect(await sandbox.run(createBackend(sandbox.host()), ...line.split(' '))).toBe(0);
  expect(transcript('story of a failover')).toEqual(timeless(sandbox.stdout));
  sandbox.remove();
});
