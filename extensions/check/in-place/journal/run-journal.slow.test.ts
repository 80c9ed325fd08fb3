import { execSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { TestsLayer } from '../../agent/effects/tests-layer.ts';
import { LIMITS } from './file-journal.ts';
import { RunJournal } from './run-journal.ts';

/** The clock of a file system advances in ticks. */
const TICK_MS = 12;
const FILES = { env: 'own', test: 'test', 'data/a': 'mine', 'data/empty': '' };

function filesIn(directory: string): Record<string, string> {
  const names = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => fs.lstatSync(join(directory, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, fs.readFileSync(join(directory, name), 'utf8')]));
}

/** A project, whose parent has the file `far`, and the folder for its journals. */
class Project {
  readonly root = fs.realpathSync(temporaryProject({ far: 'remote', 'project/env': '' }));
  readonly directory = join(this.root, 'project');
  readonly state = temporaryProject({});

  constructor() {
    fs.mkdirSync(join(this.directory, 'data'));
    for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(join(this.directory, name), text);
  }

  get kept(): string[] {
    return Object.values(filesIn(this.state)).sort();
  }

  /**
   * Runs steps in the shell, except that one such as `node mv a b` acts on the layer. The last one may be `fail`, or `kill`,
   * which leaves the journal open. A step that cannot be done is skipped.
   */
  async run(steps: string) {
    const { directory } = this;
    await sleep(TICK_MS);
    const journal = new RunJournal({ directory, environment: { XDG_STATE_HOME: this.state } }, 'out');
    const { folder } = journal;
    const layer = new TestsLayer({ layerFolder: temporaryProject({}), journalFolder: folder, allowed: [] });
    for (const step of steps.split('; ')) {
      const [program, verb, ...names] = step.split(' ');
      if (program === 'kill') {
        const name = basename(folder).replace(`-${process.pid}-`, `-${spawnSync('true').pid}-`);
        fs.renameSync(folder, join(dirname(folder), name));
        return { files: filesIn(directory), warnings: [] };
      }
      const [from, to] = names.map((name) => join(directory, name));
      if (program !== 'node') spawnSync(step, { cwd: directory, shell: true });
      if (program !== 'node' || layer.entry(from) === undefined || from === to) continue;
      if (to !== undefined) layer.keepOriginal(from, 'copied');
      if (verb === 'mv') fs.renameSync(layer.own(from, 'kept'), layer.own(to, 'kept'));
      if (verb === 'cp') fs.cpSync(layer.locate(from), layer.own(to, 'kept'), { recursive: true });
      if (verb === 'rm') fs.rmSync(layer.own(from, 'kept'), { recursive: true });
      if (verb === 'open') layer.own(from, 'kept');
      if (verb === 'append') fs.appendFileSync(layer.own(from, 'kept'), '!');
    }
    const { misplacedFiles } = journal.close(layer, !steps.endsWith('fail'));
    const warnings = [...journal.warnings, ...misplacedFiles].map((text) =>
      text
        .replaceAll(`${this.root}/`, '')
        .replace(/\S*lockstep-journal-\S*/, 'COPY')
        .replace(/:.*/, ''),
    );
    return { files: filesIn(directory), warnings };
  }
}

it.each([
  ['mv env bak; cp test env; node mv bak env', {}],
  ['mv env bak; ln -s test env; node mv bak env', {}],
  ['mv env bak; node mv bak env', {}],
  ['mv env ../bak; cp test env; node mv ../bak env', {}],
  ['mv env bak; cp test env; node cp bak copy; node mv bak env', {}],
  ['mv env bak; cp test env; node mv bak env; node append env', {}],
  ['cp env bak; cp test env; node cp bak env; node rm bak', {}],
  ['cp env bak; cp test env; node cp bak env', { bak: 'own' }],
  ['cp env bak; cp test env; node cp bak env; node append env', { bak: 'own' }],
  ['node cp env bak; cp test env; node mv bak env', {}],
  ['mv data bak; mkdir data; cp test data/b; node rm data; node mv bak data', {}],
  ['cp -r data bak; cp test data/a; cp test data/b; node rm data; node mv bak data', {}],
  ['cp -r data ../other; mv data bak; ln -s ../other data; node rm data; node mv bak data', {}],
  ['cp -r data bak; cp test data/b; node rm data; node mv bak data', {}],
])('puts back what the tests would have, and keeps no copy, after: %s', async (steps, added) => {
  const project = new Project();
  expect(await project.run(steps)).toEqual({ files: { ...FILES, ...added }, warnings: [] });
  expect(project.kept).toEqual([]);
});

it('leaves no folder if no content has changed', async () => {
  const project = new Project();
  await project.run('cp test new; node cp ../far copy');
  expect(fs.readdirSync(join(project.state, 'lockstep'))).toEqual([]);
});

it.each([
  ['cp test env; node append env', { env: 'test' }, ['own']],
  ['node open env; sleep 0.02; printf edited > env', { env: 'edited' }, ['own']],
  ['printf + >> env; node append env', { env: 'own+' }, []],
  ['cp env env~; printf edited > env', { env: 'edited', 'env~': 'own' }, ['own']],
  ['printf edited > env; fail', { env: 'edited' }, ['own']],
  ['printf other > new; node rm new', { new: 'other' }, []],
  ['cp test data/b; node rm data', {}, []],
  ['cp test new; node cp new upload', { new: 'test' }, []],
  ['cp test new; node cp new env', { new: 'test' }, []],
  ['cp env bak; cp test new; node cp new env; mv bak env', { new: 'test' }, []],
  ['node mv env bak; node cp test env; node mv bak env', {}, []],
  ['mv env bak; cp test env; node append env; mv bak env', {}, []],
  ['node cp ../far copy', {}, []],
])('reverts nothing, and lets the check go on, after: %s', async (steps, added, kept) => {
  const project = new Project();
  expect(await project.run(steps)).toEqual({ files: { ...FILES, ...added }, warnings: [] });
  expect(project.kept).toEqual(kept);
});

it.each([
  ['node cp env bak; cp test env', 'Put COPY back as project/env', 'own'],
  ['mv env bak; cp test env; fail', 'Put COPY back as project/env', 'own'],
  ['node cp ../far bak; cp test ../far', 'Put COPY back as far', 'remote'],
  ['mv ../far ../bak; node mv ../bak ../far', 'Put bak back', 'remote'],
])('keeps and names the file to put back after: %s', async (steps, warning, content) => {
  const project = new Project();
  expect((await project.run(steps)).warnings).toEqual([warning]);
  expect(project.kept).toEqual([content]);
});

it('keeps what it replaces', async () => {
  const project = new Project();
  const { files } = await project.run('mv env bak; printf edited > env; node mv bak env');
  expect(files).toEqual(FILES);
  expect(project.kept).toEqual(['edited']);
});

it('names the changed files of a killed run once, and keeps their content for the owner alone', async () => {
  const project = new Project();
  await project.run('node cp env bak; cp test env; kill');
  expect((await project.run('true')).warnings).toEqual([expect.stringContaining('that env had before it')]);
  expect((await project.run('true')).warnings).toEqual([]);
  expect(project.kept).toEqual(['own']);
  const [name] = fs.readdirSync(join(project.state, 'lockstep'));
  expect(fs.statSync(join(project.state, 'lockstep', name)).mode & 0o777).toBe(0o700);
});

it('keeps the old journal of a killed check of another project', async () => {
  const [project, other] = [new Project(), new Project()];
  await project.run('cp test env; kill');
  const [name] = fs.readdirSync(join(project.state, 'lockstep'));
  fs.utimesSync(join(project.state, 'lockstep', name), 0, 0);
  await Object.assign(other, { state: project.state }).run('true');
  expect(project.kept).toContain('own');
});

it('removes a journal after 30 days', async () => {
  const project = new Project();
  await project.run('cp test env');
  const [name] = fs.readdirSync(join(project.state, 'lockstep'));
  const keptAfter = async (days: number) => {
    const then = new Date(Date.now() - days * 24 * 3_600_000);
    fs.utimesSync(join(project.state, 'lockstep', name), then, then);
    await project.run('true');
    return project.kept;
  };
  expect(await keptAfter(29)).toEqual(['own']);
  expect(await keptAfter(31)).toEqual([]);
});

it.each([
  ['above the project in its repository', 'mkdir ../.git', 'cp test ../far', 'remote'],
  ['behind a link', 'ln -s ../far link', 'cp test link', 'remote'],
  [
    'that is too large until Node copies it',
    `truncate -s ${LIMITS.fileBytes + 1} env`,
    'node cp env bak; cp test env',
    'own',
  ],
])('keeps a file %s', async (_name, setUp, steps, content) => {
  const project = new Project();
  execSync(setUp, { cwd: project.directory });
  await project.run(steps);
  expect(project.kept.map((text) => text.replaceAll('\0', ''))).toEqual([content]);
});

describe('a file that is too large for the journal', () => {
  const warningsAfter = async (steps: string) => {
    const project = new Project();
    execSync(`truncate -s ${LIMITS.fileBytes + 1} env`, { cwd: project.directory });
    return (await project.run(steps)).warnings;
  };

  it.each([
    'mv env ../bak; cp test env; fail',
    'cp env bak; cp test env; fail',
    'mv env bak; fail',
    'cp env bak; printf x | dd of=env seek=20 conv=notrunc; fail',
    'cp env bak; cp test env; node append env',
  ])('ends the runs after: %s', async (steps) => {
    expect(await warningsAfter(steps)).toEqual(['Put back the earlier content of env']);
  });

  it('stops the next check once, if a killed run has set it aside', async () => {
    const project = new Project();
    execSync(`truncate -s ${LIMITS.fileBytes + 1} env`, { cwd: project.directory });
    await project.run('mv env bak; cp test env; kill');
    await expect(project.run('mv env bak')).rejects.toThrow('killed, and env changed');
    expect((await project.run('true')).warnings).toEqual([]);
  });

  it('does not stop the next check after a kill, if it has only grown', async () => {
    const project = new Project();
    execSync(`truncate -s ${LIMITS.fileBytes + 1} env`, { cwd: project.directory });
    await project.run('printf + >> env; kill');
    expect((await project.run('true')).warnings).toEqual([]);
  });

  it('is named beside a smaller one that is set aside', async () => {
    expect(await warningsAfter('mv env bak; mv test old; fail')).toHaveLength(2);
  });

  it.each([
    'mv env bak; cp test env; mv bak env; fail',
    'printf + >> env; fail',
    'printf x | dd of=env seek=20 conv=notrunc; fail',
    'cp test env',
    'node append env; fail',
  ])('lets the check go on after: %s', async (steps) => {
    expect(await warningsAfter(steps)).toEqual([]);
  });
});

it('loses no content, whatever the steps do, and however each of three runs ends', async () => {
  const name = fc.constantFrom('env', 'bak', 'test', 'data/a');
  const step = fc.oneof(
    fc.tuple(fc.constantFrom('mv', 'cp', 'node mv', 'node cp', 'gzip <'), name, name),
    fc.tuple(fc.constantFrom('rm', 'node rm', 'node append', 'echo new >', 'sed -i s/./X/'), name),
  );
  const ends = fc.array(fc.constantFrom('true', 'fail', 'kill'), { minLength: 3, maxLength: 3 });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 2, maxLength: 6 }), ends, async (steps, ends) => {
      const project = new Project();
      const line = steps.map((words) => words.join(' ').replace(/^(gzip < \S+)/, '$1 >')).join('; ');
      for (const end of ends) {
        const { files } = await project.run(`${line}; ${end}`);
        const contents = [...Object.values(files), ...project.kept];
        expect(contents).toEqual(expect.arrayContaining(['own', 'test', 'mine']));
      }
    }),
    { seed: 1, numRuns: 25 },
  );
});
