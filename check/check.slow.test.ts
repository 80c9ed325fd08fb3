import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../programs/testing/temporary-project.ts';
import { ROOT, timeless, transcript } from '../dev/documents/testing/readme.ts';
import { lockstep } from './testing/projects.ts';

it("finds the shop's race without an invariant, as the README shows, and replays it in a new process", async () => {
  const directory = temporaryProject({});
  const outputs = ['--out', directory, '--junit', join(directory, 'check.xml')];
  const { code, stdout } = await lockstep(ROOT, 'check', '--system', 'examples/shop/system.ts', ...outputs);
  const shown = transcript('check of the shop');
  expect(timeless(stdout).slice(0, shown.length)).toEqual(shown);
  expect(stdout).toContain('FAILED  1 finding in 1 route');
  expect(code).toBe(1);
  expect(readFileSync(join(directory, 'check.xml'), 'utf8')).toMatch(
    /name="race POST \/orders \(items\)"[^>]*>\s*<failure/,
  );

  const replayed = await lockstep(ROOT, 'replay', /\S+trace\.jsonl/.exec(stdout)?.[0] ?? '');
  expect(replayed.stdout).toMatch(/^Reproduced: every event matches the trace\.\n\nVIOLATED {2}no-race/);
  expect(replayed.code).toBe(1);
}, 120_000);
