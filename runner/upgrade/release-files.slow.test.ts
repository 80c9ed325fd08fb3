import { chmodSync, readFileSync, readdirSync, readlinkSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Release } from './release.ts';
import { Project } from './testing/project.ts';

let project: Project;
const pathOf = (file: string): string => join(project.top, file);
const noView = (): never => expect.unreachable();
const releaseOf = (ref: string, changes = {}): Promise<Release> =>
  Release.of(
    { ref, host: { ...project.host(), environment: { ...project.environment, ...changes } } },
    project.top,
  );

beforeAll(() => {
  project = new Project();
  project.write({
    'a b.sql': 'old\nü',
    'run.sh': '',
    'api/package.json': { dependencies: {} },
    'api/src/main.js': '',
    'web/package.json': { devDependencies: { vite: '*' } },
  });
  chmodSync(pathOf('run.sh'), 0o755);
  symlinkSync('run.sh', pathOf('link'));
  project.release('v1');
  project.write({ 'a b.sql': 'new', 'new.sql': '' });
});
afterAll(() => project.remove());

it('copies the contents, modes and links of a commit, and nothing else', async () => {
  const release = await releaseOf('v1');
  const [sql, script, added, outside] = await Promise.all(
    ['a b.sql', 'run.sh', 'new.sql', '..'].map((file) => release.files(pathOf(file))),
  );
  if (!sql || !script) expect.unreachable();
  expect(readFileSync(sql, 'utf8')).toBe('old\nü');
  expect(readlinkSync(join(sql, '../link'))).toBe('run.sh');
  expect(added).toBeNull();
  expect(outside).toBeNull();
  expect([sql, script].map((file) => statSync(file).mode & 0o100)).toEqual([0, 0o100]);
  expect(readdirSync(join(project.cache, 'lockstep/releases')).join()).toMatch(/\b\w{16}-files\b/);
});

it("installs a program's package once, and refuses one whose versions are unknown", async () => {
  for (const release of [await releaseOf('v1'), await releaseOf('v1')]) {
    expect(await release.program(pathOf('api/new.js'), noView)).toBeNull();
    expect(await release.program(pathOf('../a.js'), noView)).toBeNull();
    expect(release.hasProgram).toBe(false);
    expect(await release.program(pathOf('api/src/main'), noView)).toMatch(
      /releases\/\w{16}-\w{8}\/api\/src\/main$/,
    );
    expect(release.hasProgram).toBe(true);
    await expect(release.program(pathOf('web/a.js'), noView)).rejects.toThrow(
      'no lock file for the dependencies in web/package.json',
    );
  }
  expect(project.stderr.match(/installing v1/g)).toHaveLength(1);
});

it('says why there is no release', async () => {
  await expect(releaseOf('')).rejects.toMatchObject({
    message: expect.stringContaining('it is empty') as unknown,
    notes: ['The latest tags: v1'],
  });
  await expect(releaseOf('v1', { PATH: project.top })).rejects.toThrow('it needs git');
  const release = await releaseOf('v1', { XDG_CACHE_HOME: pathOf('run.sh') });
  await expect(release.files(pathOf('run.sh'))).rejects.toThrow('cannot be written');
});
