import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { LAUNCHER } from '../../cli/process-host.ts';
import { readme } from './testing/readme.ts';
import { excerpts, expectTranscripts } from './testing/transcripts.ts';

const [, commands = ''] = /<!-- commands: failure -->\n\n```sh\n([^]*?)\n```/.exec(readme) ?? [];

it("the README's failure shrinks, replays and is fixed as described", async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-readme-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const sim = (command: string) =>
    spawnSync(process.execPath, [LAUNCHER, 'sim', ...command.replace('npm run sim -- ', '').split(' ')], {
      cwd,
      encoding: 'utf8',
    });
  const [find = '', replay = ''] = commands.replace(/ +#.*/g, '').split('\n');

  const found = sim(find);
  const replayed = sim(replay);
  const fixed = sim(replay.replace(/ --mutant \S+/, ''));

  expect(found.stdout).toMatch(/Shrunk to 1 fault of \d+ /);
  expect(replayed.stdout).toContain('Reproduced: every event matches the trace.');
  expect(fixed.stdout).toMatch(/not\sreproduced\sin\s\d+\smore\sruns/);
  expect({ found: found.status, replayed: replayed.status, fixed: fixed.status }).toEqual({
    found: 1,
    replayed: 1,
    fixed: 0,
  });
  await expectTranscripts('README.md', {
    'the stale status': excerpts(found.stdout, /^VIOLATED[^]*?actual .*/m, /^Shrunk to .* runs/m),
  });
});
