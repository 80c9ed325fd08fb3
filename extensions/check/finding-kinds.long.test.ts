import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { ROOT, timeless, transcript } from '../../dev/documents/testing/readme.ts';
import { checked, lockstep, serviceProject } from './testing/projects.ts';

it("finds the shop's race without an invariant, as the manual shows, and replays it in a new process", async () => {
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

it('has one finding of each kind, and none in the correct routes', async () => {
  const routes = [
    'withdrawals',
    'credits',
    'transfers',
    'crashing',
    'hanging',
    'unfinished',
    'leaking',
    'invoices',
    'limited',
  ];
  const flow = `await send('PUT', '/limits'); for (const route of ${JSON.stringify(routes)}) await send('POST', '/' + route);`;
  const schema = readFileSync(new URL('testing/every-kind.sql', import.meta.url), 'utf8');
  const directory = serviceProject('every-kind.mjs', flow, { files: { 'schema.sql': schema } });
  const { ids, checkedRoutes, unproven, findings } = await checked(directory, '--jobs', '1');
  expect(ids).toEqual([
    'crash (Error: read ECONNRESET)',
    'half-done POST /transfers',
    'hang POST /hanging',
    'no-recovery POST /leaking',
    'no-recovery POST /unfinished',
    'open-transaction POST /unfinished',
    'race POST /credits (billing.credits)',
    'race POST /withdrawals (entries)',
    'repeat PUT /limits',
  ]);
  expect(checkedRoutes).toHaveLength(routes.length + 1);
  expect(unproven).toEqual([]);

  const experiment = findings.find(({ id }) => id.endsWith('(entries)'))?.files.experiment ?? '';
  const text = readFileSync(join(directory, experiment), 'utf8');
  expect(text).toMatch(/"entries": ?\{"text":\[\{"amount":"10"\}\]\}/);
  expect(text).not.toContain('"accounts"');
}, 300_000);
