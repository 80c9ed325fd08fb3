import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createSmallRepository } from '../lint/testing/small-repository.ts';
import type { Outcome, SmallRepository } from '../lint/testing/small-repository.ts';

const CONCURRENCY = availableParallelism() + 1;

let repository: SmallRepository;
beforeEach(() => {
  repository = createSmallRepository();
});
afterEach(() => repository.remove());

/** Returns a job with a single task of the same name. */
interface FakeJob {
  readonly name: string;
  readonly command: string;
  readonly seconds?: number;
  readonly after?: readonly string[];
  readonly debian?: readonly string[];
  readonly report?: string;
}

function define(gate: readonly FakeJob[], long: readonly FakeJob[] = []): void {
  repository.write(
    '.ci/jobs.mjs',
    `const job = ({ debian, ...task }) => ({ name: task.name, covers: 'runs ' + task.command, debian, tasks: () => [{ seconds: 1, ...task }] });
    export const GATE = ${JSON.stringify(gate)}.map(job);
    export const LONG = ${JSON.stringify(long)}.map(job);`,
  );
}

const gate = (...args: string[]): Promise<Outcome> => repository.run('bash', '.ci/run', ...args);
const read = (file: string): string => readFileSync(join(repository.path, file), 'utf8');

/** The lines of the summary, without their times. */
const summary = ({ stdout }: Outcome): string[] =>
  [...stdout.matchAll(/^(ok|FAILED|not run) +([\w -]*\w)/gm)].map(
    ([, outcome, name]) => `${outcome} ${name}`,
  );

/** Replaces npm and apt with scripts that only log their arguments. */
function withFakeInstallers(npmStatus: number, ...args: string[]): Promise<Outcome> {
  for (const [file, status] of [
    ['bin/npm', npmStatus],
    ['.ci/debian-packages', 0],
  ] as const) {
    repository.write(file, `#!/bin/sh\necho "$@" >>${file}.log\nexit ${status}\n`);
    chmodSync(join(repository.path, file), 0o755);
  }
  return repository.run('bash', '-c', 'PATH=$PWD/bin:$PATH .ci/run "$@"', 'bash', ...args);
}

test('starts the longest tasks first, and runs one more task than there are cores', async () => {
  // Each task waits until all slots have been in use, and records the number of running tasks.
  const command = (name: string): string =>
    `echo ${name} >>started; touch running-${name}; until (($(wc -l <started) >= ${CONCURRENCY})); do sleep 0.02; done
    sleep 0.2; ls running-* | wc -l >>counts; rm running-${name}`;
  const names = Array.from({ length: CONCURRENCY + 2 }, (_, index) => `task${index}`);
  define(names.map((name, seconds) => ({ name, seconds, command: command(name) })));
  expect((await gate(...names)).status).toBe(0);
  expect(new Set(read('started').split('\n').slice(0, CONCURRENCY))).toEqual(new Set(names.slice(2)));
  expect(Math.max(...read('counts').split('\n').map(Number))).toBe(CONCURRENCY);
});

test('starts a short task first if a long one waits for it', async () => {
  const command = (name: string): string =>
    `echo ${name} >>started; until (($(wc -l <started) >= ${CONCURRENCY})); do sleep 0.02; done`;
  const others = Array.from({ length: CONCURRENCY }, (_, index) => `other${index}`);
  define([
    ...others.map((name) => ({ name, seconds: 5, command: command(name) })),
    { name: 'short', command: command('short') },
    { name: 'middle', command: 'true', after: ['short'] },
    { name: 'long', command: 'true', after: ['middle'], seconds: 9 },
  ]);
  expect((await gate(...others, 'short', 'middle', 'long')).status).toBe(0);
  expect(read('started').split('\n').slice(0, CONCURRENCY)).toContain('short');
});

test('continues after a failed task, skips its dependants, and prints its output last', async () => {
  define([
    { name: 'bad', command: 'echo out-$((1 + 1)); echo err-$((1 + 2)) >&2; exit 7', seconds: 9 },
    { name: 'dependent', command: 'touch ran', after: ['bad'] },
    { name: 'good', command: 'sleep 0.2; echo fine-$((2 + 2))' },
    { name: 'killed', command: 'kill -KILL $$' },
  ]);
  const outcome = await gate('bad', 'dependent', 'good', 'killed');
  expect(summary(outcome)).toEqual(['FAILED bad', 'not run dependent', 'ok good', 'FAILED killed']);
  expect(outcome.stdout).toMatch(
    /fine-4\n[^]*exit code 7.*\nout-2\nerr-3\n[^]*exit code 137[^]*\n1 passed, 2 failed\n$/,
  );
  expect(existsSync(join(repository.path, 'ran'))).toBe(false);
  expect(outcome.status).toBe(1);
});

test('counts tests and test files that fail to load, and ignores the reports of an earlier run', async () => {
  const report = {
    numPassedTests: 5,
    numFailedTests: 2,
    testResults: [{ status: 'failed', assertionResults: [] }],
  };
  repository.write('source.json', JSON.stringify(report));
  define([{ name: 'test', command: 'mv source.json report.json; exit 1', report: 'report.json' }]);
  expect((await gate('test')).stdout).toMatch(/\n5 passed, 4 failed\n$/);
  expect((await gate('test')).stdout).toMatch(/\n0 passed, 1 failed\n$/);
});

test('installs what the selected jobs need before they start', async () => {
  define([{ name: 'quick', command: 'test -e bin/npm.log', seconds: 999 }], [
    { name: 'slow', command: 'test -e .ci/debian-packages.log', debian: ['haproxy'], seconds: 999 },
  ]);
  expect(summary(await withFakeInstallers(0))).toEqual(['ok install', 'ok quick']);
  expect(read('bin/npm.log')).toBe('ci\nrun prepare\n');
  expect(summary(await withFakeInstallers(0, 'install', 'slow'))).toEqual([
    'ok install',
    'ok debian packages',
    'ok slow',
  ]);
  expect(read('.ci/debian-packages.log')).toBe('haproxy\n');
  expect((await withFakeInstallers(0, '--long')).stdout).toMatch(/\n4 passed, 0 failed\n$/);
  const failed = await withFakeInstallers(1);
  expect(summary(failed)).toEqual(['FAILED install', 'not run quick']);
  expect(failed.status).toBe(1);
});

test('lists the jobs, selects a group by name, and rejects an unknown name', async () => {
  define([{ name: 'lint', command: 'true' }], ['fresh-1', 'fresh-2', 'live'].map((name) => ({
    name,
    command: 'true',
  })));
  expect((await gate('--list')).stdout).toMatch(
    /^ {2}lint +runs true\n\nLong jobs:\n {2}fresh-1 +runs true\n/m,
  );
  expect(JSON.parse((await gate('--list', '--json')).stdout)).toEqual({
    gate: ['lint'],
    long: ['fresh-1', 'fresh-2', 'live'],
  });
  expect(summary(await gate('fresh', 'fresh-2'))).toEqual(['ok fresh-1', 'ok fresh-2']);
  expect(await gate('lint', 'lynt')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('no job lynt') as string,
  });
});

test('terminates all processes of a task on SIGTERM, and still prints the summary', async () => {
  define([
    { name: 'hangs', command: `(trap 'touch ended; exit' TERM; touch ready; sleep 60 & wait) & wait` },
    { name: 'later', command: 'true', after: ['hangs'] },
  ]);
  const child = spawn('bash', ['.ci/run', 'hangs', 'later'], { cwd: repository.path });
  let stdout = '';
  child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
  await vi.waitFor(() => read('ready'), { timeout: 30_000 });
  child.kill('SIGTERM');
  expect(await once(child, 'close')).toEqual([1, null]);
  expect(stdout).toMatch(/\nnot run later\n.*\n0 passed, 1 failed\n$/);
  await vi.waitFor(() => read('ended'), { timeout: 30_000 });
});
