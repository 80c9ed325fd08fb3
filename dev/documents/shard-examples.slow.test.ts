import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { z } from 'zod';
import { compilerErrors } from '../lint/testing/compile.ts';
import { readRequest } from '../../cli/arguments/read-request.ts';

const example = (name: string): string =>
  readFileSync(new URL(`../../docs/examples/${name}`, import.meta.url), 'utf8');

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-shards-'));
  // In the place of npx: it says what it was called with.
  writeFileSync(
    join(folder, 'npx'),
    '#!/usr/bin/env node\nconsole.log(JSON.stringify(process.argv.slice(2)));\n',
  );
  chmodSync(join(folder, 'npx'), 0o755);
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** What the command understands of a script that a machine runs. */
function requestIn(script: string, environment: Readonly<Record<string, string>>): unknown {
  const { stdout, stderr } = spawnSync('sh', ['-ec', script], {
    encoding: 'utf8',
    env: { PATH: [folder, process.env['PATH']].join(delimiter), ...environment },
  });
  expect(stderr).toBe('');
  const [program, ...options] = z.array(z.string()).parse(JSON.parse(stdout));
  expect(program).toBe('lockstep');
  const reading = readRequest(options, { version: '1', colours: false });
  return reading.kind === 'request' ? reading.request : reading;
}

const part = (number: number): object => ({ command: 'campaign', shard: { number, of: 16 } });

describe('docs/examples/github-shards.yml', () => {
  const steps = z.array(z.looseObject({ run: z.string().optional() }));
  const { jobs } = z
    .object({
      jobs: z.object({
        part: z.object({ strategy: z.object({ matrix: z.object({ part: z.array(z.number()) }) }), steps }),
        merge: z.object({ steps }),
      }),
    })
    .parse(parse(example('github-shards.yml')));

  it('has the machines make all parts, and one of them add the parts up', () => {
    const { matrix } = jobs.part.strategy;
    expect(matrix.part).toEqual(Array.from({ length: 16 }, (_, at) => at + 1));
    const script = jobs.part.steps.find(({ run }) => run?.includes('--shard'))?.run ?? '';
    const environment = { GITHUB_RUN_NUMBER: '7', SHARD: `16/${matrix.part.length}` };
    expect(requestIn(script, environment)).toMatchObject({ ...part(16), from: 7_150_000, to: 7_159_999 });
    const merge = jobs.merge.steps.find(({ run }) => run?.includes('merge'))?.run ?? '';
    expect(requestIn(merge, {})).toMatchObject({ command: 'merge', files: ['reports/out'], page: true });
  });
});

describe('docs/examples/gitlab-shards.yml', () => {
  const text = example('gitlab-shards.yml');

  /** What a program that runs pipelines on one's own machine says; it holds them to GitLab's schema first. */
  function listed(pipeline: string): { jobs: string[]; error: string } {
    writeFileSync(join(folder, '.gitlab-ci.yml'), pipeline);
    // It needs a method that Node 20 has not.
    const union = 'Set.prototype.union ??= function (other) { return new Set([...this, ...other]); };';
    const program = createRequire(import.meta.url).resolve('gitlab-ci-local');
    const { stdout, stderr, status } = spawnSync(
      process.execPath,
      ['--import', `data:text/javascript,${encodeURIComponent(union)}`, program, '--list-json'],
      { cwd: folder, encoding: 'utf8' },
    );
    if (status !== 0) return { jobs: [], error: stderr };
    const jobs = z.array(z.object({ name: z.string() })).parse(JSON.parse(stdout));
    return { jobs: jobs.map(({ name }) => name), error: '' };
  }

  it('is valid by the published schema, and would not be with a mistake', () => {
    const parts = Array.from({ length: 16 }, (_, at) => `lockstep-part: [${at + 1}/16]`);
    expect(listed(text)).toEqual({ jobs: [...parts, 'lockstep'], error: '' });
    expect(text).toContain('exit_codes: 1');
    expect(listed(text.replace('exit_codes: 1', 'exit_code: 1')).error).toContain('allow_failure');
  });

  it('has the machines make all parts, and one of them add the parts up', () => {
    const job = z.looseObject({ script: z.array(z.string()) });
    const jobs = z.object({ 'lockstep-part': job, lockstep: job }).parse(parse(text));
    const environment = { CI_PIPELINE_IID: '7', CI_NODE_INDEX: '1', CI_NODE_TOTAL: '16' };
    const request = requestIn(jobs['lockstep-part'].script.join('\n'), environment);
    expect(request).toMatchObject({ ...part(1), from: 7_000_000, to: 7_009_999 });
    const merge = requestIn(jobs.lockstep.script.join('\n'), {});
    expect(merge).toMatchObject({ command: 'merge', files: ['reports/out'], junit: 'results.xml' });
  });
});

describe('docs/examples/kubernetes-shards.yaml', () => {
  const text = example('kubernetes-shards.yaml');

  const jobsIn = (documents: string): unknown[] =>
    parseAllDocuments(documents).map((each) => z.unknown().parse(each.toJS()));

  /** What the compiler says of the documents as jobs; the types are made from Kubernetes' own description of its API. */
  const errorsIn = (documents: string): string[] =>
    compilerErrors(
      'core/planted.ts',
      [
        "import type { Job } from 'kubernetes-types/batch/v1';",
        `export const jobs: Job[] = ${JSON.stringify(jobsIn(documents))};`,
      ].join('\n'),
    );

  it('has jobs as the API has them, and would not with a mistake', () => {
    expect(errorsIn(text)).toEqual([]);
    for (const [right, mistake] of [
      ['completions: 16', 'completion: 16'],
      ['parallelism: 16', 'parallelism: all'],
      ['claimName:', 'claim:'],
    ] as const) {
      expect(text).toContain(right);
      expect(errorsIn(text.replace(right, mistake))).toHaveLength(1);
    }
  });

  it('has the pods make all parts, and one of them add the parts up', () => {
    const container = z.looseObject({
      command: z.tuple([z.literal('sh'), z.literal('-c')]),
      args: z.array(z.string()),
    });
    const job = z.object({
      spec: z.looseObject({
        completions: z.number().optional(),
        template: z.object({ spec: z.looseObject({ containers: z.tuple([container]) }) }),
      }),
    });
    const [parts, merge] = jobsIn(text).map((each) => job.parse(each).spec);
    expect(parts?.completions).toBe(16);
    const [script = ''] = parts?.template.spec.containers[0].args ?? [];
    expect(requestIn(script, { JOB_COMPLETION_INDEX: '0' })).toMatchObject({ ...part(1), resume: true });
    expect(requestIn(script, { JOB_COMPLETION_INDEX: '15' })).toMatchObject({ ...part(16), to: 160_000 });
    const [adding = ''] = merge?.template.spec.containers[0].args ?? [];
    const results = join(folder, 'results');
    mkdirSync(results);
    for (let number = 1; number <= 16; number += 1)
      writeFileSync(join(results, `a-${number}-of-16.json`), '');
    const request = requestIn(adding.replaceAll('/results', results), {});
    expect(request).toMatchObject({ command: 'merge', files: [results], out: results });
  });
});
