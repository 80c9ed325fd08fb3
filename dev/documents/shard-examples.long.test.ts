import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { z } from 'zod';
import { compilerErrors } from '../lint/testing/compile.ts';
import { readArguments } from '../../cli/testing/read-arguments.ts';

const example = (name: string): string =>
  readFileSync(new URL(`../../docs/examples/${name}`, import.meta.url), 'utf8');

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-shards-'));
  // A fake npx that prints its arguments.
  writeFileSync(
    join(folder, 'npx'),
    '#!/usr/bin/env node\nconsole.log(JSON.stringify(process.argv.slice(2)));\n',
  );
  chmodSync(join(folder, 'npx'), 0o755);
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Returns the CLI's interpretation of a script that a CI machine runs. */
function requestIn(script: string, environment: Readonly<Record<string, string>>): unknown {
  const { stdout, stderr } = spawnSync('sh', ['-ec', script], {
    encoding: 'utf8',
    env: { PATH: [folder, process.env['PATH']].join(delimiter), ...environment },
  });
  if (stderr !== '') throw new Error(stderr);
  const [flag, program, ...options] = z.array(z.string()).parse(JSON.parse(stdout));
  expect({ flag, program }).toEqual({ flag: '--no-install', program: 'lockstep' });
  const reading = readArguments(options, { version: '1', colours: false });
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

  it('runs every shard on some machine, and merges the shards on one', () => {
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

  /**
   * Returns the output of a local pipeline runner, which first validates the file against GitLab's schema.
   */
  function listed(pipeline: string): { jobs: string[]; error: string } {
    writeFileSync(join(folder, '.gitlab-ci.yml'), pipeline);
    const program = createRequire(import.meta.url).resolve('gitlab-ci-local');
    const { stdout, stderr, status } = spawnSync(process.execPath, [program, '--list-json'], {
      cwd: folder,
      encoding: 'utf8',
    });
    if (status !== 0) return { jobs: [], error: stderr };
    const jobs = z.array(z.object({ name: z.string() })).parse(JSON.parse(stdout));
    return { jobs: jobs.map(({ name }) => name), error: '' };
  }

  it('conforms to the published schema, which rejects a broken copy', () => {
    const parts = Array.from({ length: 16 }, (_, at) => `lockstep-part: [${at + 1}/16]`);
    expect(listed(text)).toEqual({ jobs: [...parts, 'lockstep'], error: '' });
    expect(text).toContain('exit_codes: 1');
    expect(listed(text.replace('exit_codes: 1', 'exit_code: 1')).error).toContain('allow_failure');
  });

  it('runs every shard on some machine, and merges the shards on one', () => {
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

  /** Type-checks the documents as Jobs, with types generated from Kubernetes' own API description. */
  const errorsIn = (documents: string): string[] =>
    compilerErrors(
      'core/planted.ts',
      [
        "import type { Job } from 'kubernetes-types/batch/v1';",
        `export const jobs: Job[] = ${JSON.stringify(jobsIn(documents))};`,
      ].join('\n'),
    );

  it('has Jobs that match the Kubernetes API types, which reject a broken copy', () => {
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

  it('runs every shard in some pod, and merges the shards in one', () => {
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
    const results = join(folder, 'results');
    mkdirSync(results);
    const script = parts?.template.spec.containers[0].args[0]?.replaceAll('/results', results) ?? '';
    // A pod that has not written its part fails.
    expect(() => requestIn(script, { JOB_COMPLETION_INDEX: '0' })).toThrow('of-16.json');
    for (let number = 1; number <= 16; number += 1)
      writeFileSync(join(results, `a-${number}-of-16.json`), '');
    expect(requestIn(script, { JOB_COMPLETION_INDEX: '0' })).toMatchObject({ ...part(1), resume: true });
    expect(requestIn(script, { JOB_COMPLETION_INDEX: '15' })).toMatchObject({ ...part(16), to: 160_000 });
    const [adding = ''] = merge?.template.spec.containers[0].args ?? [];
    const request = requestIn(adding.replaceAll('/results', results), {});
    expect(request).toMatchObject({ command: 'merge', files: [results], out: results });
  });
});
