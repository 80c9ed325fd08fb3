import { readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { EXIT } from '../../cli/exit-code.ts';
import { Project, counter, counting } from './testing/project.ts';

let project: Project;

beforeEach(() => {
  project = new Project();
  project.write({ 'server.mjs': counter("const FIELD = 'count';"), 'system.mjs': counting('./server.mjs') });
});
afterEach(() => project.remove());

const upgrade = (ref: string, ...options: string[]): Promise<number> =>
  project.lockstep('--system', 'project/system.mjs', '--upgrade-from', ref, '--seed', '1', ...options);

describe('--upgrade-from', () => {
  it('finds new code that ignores old data, records the commit in its files, and leaves the project unchanged', async () => {
    // This name has characters that a shell would interpret.
    const tag = "v1;$(exit)'";
    project.release(tag);
    project.write({
      'server.mjs': counter("const FIELD = 'total';"),
      'added.mjs': '',
      'system.mjs': counting('./server.mjs', "eve: program('./added.mjs')"),
    });
    const before = project.snapshot();
    expect(await upgrade(tag)).toBe(EXIT.violated);
    expect(project.snapshot()).toEqual(before);
    expect(project.stdout).toMatch(
      /upgraded from v1;\S+ \(\w{7}\): server; with the current code throughout: eve/,
    );
    expect(project.stdout).toContain('count 1, then total 1');
    expect(project.stdout).toMatch(/versions +next version: server/);
    expect(project.stdout).toContain(String.raw`--upgrade-from 'v1;$(exit)'\'''`);

    project.call('git', 'tag', '--delete', tag);
    rmSync(project.cache, { recursive: true });
    const folder = 'reports/out/system-1';
    expect(project.read(`${folder}/scenario.yaml`)).toMatch(
      /faults:\n +- \{ at: \w+, upgrade: server \}\n\w/,
    );
    for (const argv of [
      ['--scenario', `${folder}/scenario.yaml`, '--out', 'again'],
      ['replay', `${folder}/trace.jsonl`],
      ['replay', `${folder}/shrunk/trace.jsonl`],
    ]) {
      expect(await project.lockstep(...argv), project.stderr).toBe(EXIT.violated);
      expect(project.stdout).toContain('count 1, then total 1');
    }
  });

  it.each([
    ["program('./server.mjs', { envFile: 'secrets.txt' })", ''],
    ["program('./server.mjs', { cwd: '.' })", "process.loadEnvFile('.env.local');"],
    ["program('dotenv -e secrets.txt node server.mjs')", ''],
  ])('gives the old version the env files that git ignores: %s', async (node, load) => {
    project.write({
      '.gitignore': 'secrets.txt\n.env*',
      'package.json': {},
      'secrets.txt': 'FIELD=count',
      '.env.local': 'FIELD=count',
      'server.mjs': counter(`${load} const FIELD = process.env.FIELD.trim();`),
      'system.mjs': counting('./server.mjs').replace("program('./server.mjs')", node),
    });
    project.release('v1');
    expect(await upgrade('v1'), project.stdout + project.stderr).toBe(EXIT.passed);
  });

  it('is incomplete if the release lacks one of the programs', async () => {
    project.release('v1');
    project.write({ 'added.mjs': '', 'system.mjs': counting('./server.mjs', "eve: program('./added.mjs')") });
    expect(await upgrade('v1', '--require-complete')).toBe(EXIT.incomplete);
    expect(project.stdout).toContain('the upgrade of eve, because the earlier release lacks its program');
  });

  it('upgrades only the nodes that the steps of a deployment name', async () => {
    const system = counting('./server.mjs', "other: program('./server.mjs')");
    project.write({ 'system.mjs': system.replace('faults:', "deployment: ['server'], faults:") });
    project.release('v1');
    expect(await upgrade('v1')).toBe(EXIT.passed);
    expect(project.stdout).toContain('server; with the current code throughout: other');
  });
});

describe('--upgrade-from reports an error if the release', () => {
  async function refusal(ref: string): Promise<string> {
    expect(await upgrade(ref), project.stderr).toBe(EXIT.badInput);
    return project.stderr;
  }

  it('has a name that git does not know', async () => {
    expect(await refusal('v0')).toContain('The repository has no tags');
    project.release('v1');
    expect(await refusal('v0')).toMatch(/no tag, branch or commit 'v0'\n.*The latest tags: v1/);
    expect(await refusal('--all')).toContain("no tag, branch or commit '--all'");
    expect(await refusal('')).toContain('it is empty');
  });

  it('is missing from a shallow clone', async () => {
    project.release('v1');
    project.write({ 'README.md': '' });
    project.release('v2');
    project.call('git', 'clone', '--quiet', '--depth', '1', `file://${project.top}`, '../shallow');
    rmSync(project.top, { recursive: true });
    renameSync(join(project.directory, 'shallow'), project.top);
    expect(await refusal('v1')).toContain('The clone is shallow');
  });

  it('belongs to a folder without git', async () => {
    rmSync(join(project.top, '.git'), { recursive: true });
    expect(await refusal('v1')).toContain('not a git repository');
  });

  it('has dependencies and no lock file', async () => {
    project.write({ 'package.json': { dependencies: { field: 'file:field.tgz' } } });
    project.release('v1');
    expect(await refusal('v1')).toContain('v1 has no lock file for the dependencies in package.json');
  });

  it('has none of the programs', async () => {
    project.release('v1');
    project.write({ 'moved.mjs': '', 'system.mjs': counting('./moved.mjs') });
    expect(await refusal('v1')).toContain('v1 has none of the programs');
  });

  it('cannot be built, and leaves nothing in the cache', async () => {
    project.write({ 'package.json': { scripts: { build: 'echo the compiler is missing && exit 1' } } });
    project.release('v1');
    expect(await refusal('v1')).toMatch(
      /v1 cannot be built: npm run build reports[^]*\nthe compiler is missing/,
    );
    expect(readdirSync(join(project.cache, 'lockstep/releases'))).toEqual([]);
  });
});
