import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryProject, writeTree } from '../../../programs/testing/temporary-project.ts';
import { plainPaint } from '../../../reports/index.ts';
import { checkResult } from '../../check-report.ts';
import { checkSummary } from '../../report/check-summary.ts';
import type { InPlaceRequest } from '../check-in-place.ts';
import { NOTHING_ACCEPTED, ROUTES, check, sending } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { commitAll } from '../testing/repository.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';
import { changedFiles } from './changed-files.ts';
import { Changes } from './changes.ts';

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
  expect([...changedFiles('main', join(root, 'api'), 'out').keys()].toSorted()).toEqual([
    '../shared/größe.js',
    'gone.js',
    'new file.js',
    'outer.js',
  ]);
  for (const ref of ['none', '--all'])
    expect(() => changedFiles(ref, root, 'out')).toThrow('Git finds no common commit');
});

const SHOP = `const limit = 1;
class Shop {
  sell() {
    charge();
    ship();
  }
  refund() {
    repay();
  }
  start() {
    listen();
  }
}
const shop = { refund() {} };
function guard() {
  lock();
}
router.post('/gifts', async () => {
  wrap();
});
router.use('/gifts', () => {
  queue();
});
`;
const EVERY_ROUTE = ['sell', 'guard', 'other'];

it.each([
  ['a line of a function', 'charge', 'chargeTwice', ['sell']],
  ['the last statement of a function', '    ship();\n', '', ['sell']],
  ['the head of a function', 'sell()', 'sell(item)', EVERY_ROUTE],
  ['a constant', '= 1', '= 2', EVERY_ROUTE],
  ['a function with a namesake', 'repay', 'repayTwice', EVERY_ROUTE],
  ['a function that no request runs', 'listen', 'listenTwice', EVERY_ROUTE],
  ['a function that also runs at the start', 'lock()', 'unlock()', EVERY_ROUTE],
  ['a handler without a name', 'wrap', 'wrapTwice', ['sell', 'guard']],
  ['a registration', "'/gifts', async", "'/gifts', guard, async", EVERY_ROUTE],
  [
    'a middleware, whose removal Git shows inside a handler',
    "});\nrouter.use('/gifts', () => {\n",
    '',
    EVERY_ROUTE,
  ],
])('attributes a change of %s', (_name, old, changed, routes) => {
  const directory = realpathSync(temporaryProject({ 'shop.js': SHOP }));
  commitAll(directory);
  writeTree(directory, { 'shop.js': SHOP.replace(old, changed) });
  const changes = new Changes(changedFiles('HEAD', directory, 'out'), directory);
  changes.observeStart([{ path: join(directory, 'shop.js'), functions: ['', 'guard'] }]);
  for (const name of ['sell', 'guard'])
    changes.observe(name, [{ path: join(directory, 'shop.js'), functions: [name] }]);
  changes.observe('other', []);
  changes.conclude(true);
  expect(EVERY_ROUTE.filter((route) => changes.affects(route))).toEqual(routes);
});

it('attributes a function to the routes that would call it only after an error', () => {
  const directory = realpathSync(
    temporaryProject({
      'store.js': 'export function repair() {\n  lock();\n}',
      'routes.js': `router.post('/repairs', () => repair());
        router.post('/orders/:id', () => add().catch(repair));
        router.put('/orders/:id', () => add());
        router.post('/likes', () => add());`,
      'test/routes.js': 'it(() => repair());',
    }),
  );
  commitAll(directory);
  writeTree(directory, { 'store.js': 'export function repair() {\n  unlock();\n}' });
  const changes = new Changes(changedFiles('HEAD', directory, 'out'), directory);
  const handlers = ['routes.js', 'test/routes.js'].map((file) => ({
    path: join(directory, file),
    functions: [''],
  }));
  const routes = ['POST /v1/repairs', 'POST /v1/orders/:order', 'PUT /v1/orders/:order', 'POST /v1/likes'];
  for (const route of routes) changes.observe(route, handlers);
  changes.observe('POST /v1/repairs', [{ path: join(directory, 'store.js'), functions: ['repair'] }]);
  changes.conclude(true);
  expect(routes.filter((route) => changes.affects(route))).toEqual(routes.slice(0, 2));
});

it.each([
  ['src/lock.js', 'deleted', true, ['src/lock.js was deleted']],
  ['src/docs/routes.js', 'outside functions', true, [expect.stringContaining('outside of')]],
  ['test/shop.js', 'outside functions', false, ['test/shop.js has changed, and the tests have not passed']],
  ['test/shop.js', 'outside functions', true, []],
  ['test/shop.js', 'deleted', true, []],
  ['docs/build.js', 'outside functions', false, []],
] as const)(
  'says whether %s (%s) counts for all routes, if the tests have passed: %s',
  (file, kind, havePassed, reasons) => {
    const changes = new Changes(new Map([[file, { kind }]]), '.');
    changes.conclude(havePassed);
    expect([...changes.unattributed.values()]).toEqual(reasons);
  },
);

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
        (context) => (
          context.service.runFiles.push({ path: join(directory, `${name}.js`), functions: ['run'] }),
          route(context)
        ),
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

  it(
    'tries a changed route alone and against the others, in one pass',
    inVirtualTime(async () => {
      const report = await checkSince(['likes.js', 'README.md', 'test/likes.js']);
      expect(report).toMatchObject({
        ids: ['race POST /likes (likes)'],
        changes: { routes: ['POST /likes'], unattributed: [] },
        checkedRoutes: ['POST /add/likes', 'POST /likes'],
      });
      expect(report.passes).toHaveLength(1);
      expect(report.summary).toMatch(
        /changed +POST \/likes\n +all of their combinations have run\n[^]*POST \/orders and 1 more route: it runs no changed code/,
      );
    }),
  );

  it.each([[['README.md']], [['report.js']]])(
    'passes if %j has changed no route that changes data',
    inVirtualTime(async (files) => {
      expect(await checkSince(files)).toMatchObject({
        verdict: 'passed',
        changes: { routes: [] },
        probes: { done: 0 },
      });
    }),
  );

  it(
    'is incomplete if a changed route is',
    inVirtualTime(async () => {
      const { verdict, summary } = await checkSince(['forbidden.js']);
      expect(verdict).toBe('incomplete');
      expect(summary).toContain('not all combinations have run for POST /forbidden');
    }),
  );

  it.each(['package-lock.json', 'test/schema.sql', 'migrations/1.js', 'config.js'])(
    'takes all routes for changed after a change of %s',
    inVirtualTime(async (file) => {
      expect(await checkSince(['likes.js', file])).toMatchObject({
        checkedRoutes: ALL,
        changes: { routes: [...ALL, 'POST /forbidden'], unattributed: [file] },
        probes: { left: 0 },
      });
    }),
  );

  it(
    'begins with the routes that run a change, if all routes count',
    inVirtualTime(async () => {
      const { unchecked, partlyChecked, probes } = await checkSince(['likes.js', 'config.js'], {
        maxExperiments: 50,
      });
      expect(probes.left).toBeGreaterThan(0);
      expect([...unchecked, ...partlyChecked].map(({ route }) => route)).not.toContain('POST /likes');
    }),
  );

  it(
    'says that a single pass has shown too late that all routes count',
    inVirtualTime(async () => {
      const { verdict, summary } = await checkSince(['unused.js'], { isSinglePass: true });
      expect(verdict).toBe('vacuous');
      expect(summary).toMatch(
        /all routes, because no request runs run in unused.js[^]*they did not run again/,
      );
    }),
  );

  it(
    'gives the other routes only what the changed ones leave of a stated budget',
    inVirtualTime(async () => {
      const small = await checkSince(['likes.js'], { triesUnchanged: true, maxExperiments: 50 });
      expect(small.summary).toContain('all of their combinations have run');
      expect(small.probes.left).toBeGreaterThan(0);
      const large = await checkSince(['likes.js'], { triesUnchanged: true, maxExperiments: 1000 });
      expect(large).toMatchObject({ checkedRoutes: ALL, probes: { left: 0 } });
    }),
  );
});
