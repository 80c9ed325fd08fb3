import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryProject, writeTree } from '../../../../platform/testing/temporary-project.ts';
import { plainPaint } from '../../../../reports/index.ts';
import { checkResult } from '../../check-verdict.ts';
import { checkSummary } from '../../report/check-summary.ts';
import type { InPlaceRequest } from '../check-in-place.ts';
import { NOTHING_ACCEPTED, ROUTES, check, sending } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { commitAll } from '../testing/repository.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';
import { changedFiles } from './changed-files.ts';

it("lists the branch's own changes, committed or not, from the folder of a service", () => {
  const root = temporaryProject({
    'api/same.js': '',
    'api/gone.js': '',
    'api/theirs.js': '',
    '.gitignore': 'ignored.js',
  });
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, stdio: 'pipe' });
  commitAll(root);
  git('branch', 'feature');
  writeTree(root, { 'api/theirs.js': 'later' });
  commitAll(root);
  git('checkout', 'feature');
  writeTree(root, { 'shared/größe.js': '' });
  commitAll(root);
  writeTree(root, {
    'api/new file.js': '',
    'api/ignored.js': '',
    'api/out/tests.log': '',
    'api/outer.js': '',
  });
  rmSync(join(root, 'api/gone.js'));
  expect(changedFiles('main', join(root, 'api'), 'out').toSorted()).toEqual([
    '../shared/größe.js',
    'gone.js',
    'new file.js',
    'outer.js',
  ]);
  for (const ref of ['none', '--all'])
    expect(() => changedFiles(ref, root, 'out')).toThrow('Git finds no common commit');
});

describe('a check with --since', () => {
  const ALL = ['POST /add/likes', 'POST /likes', 'POST /orders'];
  /** Each route runs the file of its name. `POST /orders` also has findings, and `POST /forbidden` is never checked. */
  async function checkSince(changed: readonly string[], options: Partial<InPlaceRequest> = {}) {
    const directory = realpathSync(temporaryProject({}));
    const filesWith = (body: string) =>
      Object.fromEntries(changed.map((file) => [file, `function run() {\n${body}\n}`]));
    writeTree(directory, { ...filesWith('before();'), 'config.js': '' });
    commitAll(directory);
    writeTree(directory, filesWith('after();'));
    const routes: MemoryRoutes = Object.fromEntries(
      Object.entries(ROUTES).map(([name, route]) => [
        name,
        (context) => (context.service.runFiles.push(join(directory, `${name}.js`)), route(context)),
      ]),
    );
    const tests = sending('GET /report', 'POST /add/likes', 'POST /orders', 'POST /forbidden', 'POST /likes');
    const accepted = { ...NOTHING_ACCEPTED, requiresComplete: true };
    const report = await check(tests, { since: 'HEAD', accepted, ...options }, { routes, directory });
    return {
      ...report,
      verdict: checkResult(report),
      summary: checkSummary(report, plainPaint, false).join('\n'),
    };
  }

  it.each([
    ['likes.js', ['POST /likes']],
    ['unused.js', []],
    ['schema.sql', []],
  ])(
    'omits no route after a change of %s',
    inVirtualTime(async (file, triedFirst) => {
      expect(await checkSince([file])).toMatchObject({
        verdict: 'violated',
        checkedRoutes: ALL,
        changes: { triedFirst, routes: [...ALL, 'POST /forbidden'], unattributed: [file] },
        probes: { left: 0 },
      });
    }),
  );

  it(
    'says that a changed route was not checked in full',
    inVirtualTime(async () => {
      const { summary } = await checkSince(['forbidden.js']);
      expect(summary).toContain('not all combinations have run for POST /forbidden');
    }),
  );

  it(
    'completes a changed route before the others',
    inVirtualTime(async () => {
      const { summary, probes } = await checkSince(['likes.js'], { maxExperiments: 50 });
      expect(probes.left).toBeGreaterThan(0);
      expect(summary).toMatch(/had priority: POST \/likes\n +all of their combinations have run/);
    }),
  );

  it(
    'keeps a small budget for a changed route that the tests reach last',
    inVirtualTime(async () => {
      const without = await checkSince(['likes.js'], { maxExperiments: 10, since: null });
      const withSince = await checkSince(['likes.js'], { maxExperiments: 10 });
      expect(without.ids).not.toContain('race POST /likes (likes)');
      expect(withSince.ids).toContain('race POST /likes (likes)');
    }),
  );
});
