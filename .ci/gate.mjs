import { existsSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { GATE, LONG } from './jobs.mjs';
import { distinctTasks, runQueue } from './queue.mjs';

/** @import { Job, JobTask } from './jobs.mjs' */
/** @import { Result } from './queue.mjs' */

/*
 * .ci/run            installs, and runs the jobs of the gate
 * .ci/run JOB…       only these; `install` is one of them, and `libraries` stands for all `libraries-*`
 * .ci/run --long     installs, and runs the gate and all long jobs
 * .ci/run --affected [REF] [--list]
 *                    installs, and runs the long jobs that the changes since REF can reach. Default: HEAD
 * .ci/run --list     what each job covers; with --json, for the nightly workflow
 *
 * This script runs before `npm ci`, so it must not import a package. Its last line of output counts tasks and tests.
 */
const INSTALL = {
  name: 'install',
  covers: 'npm ci, dist/, and the Debian packages that the other jobs need',
};
const JOBS = [...GATE, ...LONG];

const args = process.argv.slice(2);
if (args[0] === '--list') list(args[1] === '--json');
else if (args[0] === '--affected') await runAffected(args.slice(1));
else if (args.length === 0) await run(GATE, true);
else if (args.length === 1 && args[0] === '--long') await run(JOBS, true);
else await run(selected(args.filter((name) => name !== INSTALL.name)), args.includes(INSTALL.name));

/** @param {boolean} asJson */
function list(asJson) {
  const width = Math.max(...JOBS.map(({ name }) => name.length));
  const lines = (/** @type {readonly Pick<Job, 'name' | 'covers'>[]} */ jobs) =>
    jobs.map(({ name, covers }) => `  ${name.padEnd(width)}  ${covers}`);
  const names = (/** @type {readonly Job[]} */ jobs) => jobs.map(({ name }) => name);
  if (asJson) print(JSON.stringify({ gate: names(GATE), long: names(LONG) }));
  else print('The gate:', ...lines([INSTALL, ...GATE]), '', 'Long jobs:', ...lines(LONG));
}

/** @param {readonly string[]} options */
async function runAffected(options) {
  const [ref = 'HEAD'] = options.filter((option) => option !== '--list');
  const names = (await import('./affected.mjs')).jobsAffectedSince(ref);
  print(`${names.length} of ${LONG.length} long jobs are affected`, ...names.map((name) => `  ${name}`));
  if (names.length > 0 && !options.includes('--list')) await run(selected(names), true);
}

/** @param {readonly string[]} names of jobs, or of groups of them */
function selected(names) {
  const jobs = names.flatMap((name) => {
    const exact = JOBS.filter((job) => job.name === name);
    const found = exact.length > 0 ? exact : LONG.filter((job) => job.name.startsWith(`${name}-`));
    if (found.length > 0) return found;
    process.stderr.write(`no job ${name}; .ci/run --list names the jobs\n`);
    return process.exit(2);
  });
  return JOBS.filter((job) => jobs.includes(job));
}

/**
 * @param {readonly Job[]} jobs
 * @param {boolean} install
 * @returns {JobTask[]}
 */
function tasksOf(jobs, install) {
  const debian = new Set((jobs.length > 0 ? jobs : GATE).flatMap((job) => job.debian ?? []));
  const npm = { name: 'install', command: 'npm ci && npm run prepare', seconds: 30 };
  const apt = {
    name: 'debian packages',
    command: `.ci/debian-packages ${[...debian].join(' ')}`,
    seconds: 30,
  };
  const tasks = jobs.flatMap((job) => {
    const installed = job.debian === undefined ? [npm.name] : [npm.name, apt.name];
    return job.tasks().map((task) => ({ ...task, after: [...installed, ...(task.after ?? [])] }));
  });
  return [...(install ? [npm] : []), ...(install && debian.size > 0 ? [apt] : []), ...distinctTasks(tasks)];
}

/**
 * @param {readonly Job[]} jobs
 * @param {boolean} install
 */
async function run(jobs, install) {
  if (!install && !existsSync('node_modules')) {
    process.stderr.write(`nothing is installed yet; run .ci/run ${[INSTALL.name, ...args].join(' ')}\n`);
    process.exit(2);
  }
  const tasks = tasksOf(jobs, install);
  const reports = tasks.flatMap(({ report }) => report ?? []);
  for (const report of reports) rmSync(report, { force: true });
  const abort = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => abort.abort());
  const results = await runQueue(tasks, {
    // Many tests wait for real servers and timers. One extra task uses that idle time.
    concurrency: availableParallelism() + 1,
    logs: 'build/ci/logs',
    signal: abort.signal,
    onFinish: (result) => print(result.status === 0 ? section(result) : `\n== ${outcome(result)}`),
  });
  // Print the failures last, so that they are visible in the tail of a log.
  const failures = results.filter(({ status }) => status !== 0 && status !== null);
  print(...failures.map(section), '', ...results.map(outcome), `in ${Math.round(process.uptime())} s`);
  const tests = reports.filter((report) => existsSync(report)).map(testCounts);
  const passed = tests.reduce(
    (sum, each) => sum + each.passed,
    results.filter(({ status }) => status === 0).length,
  );
  const failed = tests.reduce((sum, each) => sum + each.failed, failures.length);
  print(`${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 && results.every(({ status }) => status === 0) ? 0 : 1;
}

/** @param {Result} result */
function section(result) {
  return `\n== ${outcome(result)}: ${result.task.command}\n${result.output}`.trimEnd();
}

/** @param {Result} result */
function outcome({ task, status, seconds }) {
  if (status === null) return `not run ${task.name}`;
  const time = `${Math.round(seconds)} s`;
  return status === 0
    ? `ok      ${task.name} (${time})`
    : `FAILED  ${task.name} (exit code ${status}, ${time})`;
}

/**
 * Returns the numbers of passed and failed tests. A test file that does not load counts as one failure.
 *
 * @param {string} report the output file of vitest's JSON reporter
 */
function testCounts(report) {
  /** @type {{ numPassedTests: number, numFailedTests: number, testResults: { status: string, assertionResults: unknown[] }[] }} */
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  const unloaded = testResults.filter(
    (file) => file.status === 'failed' && file.assertionResults.length === 0,
  );
  return { passed: numPassedTests, failed: numFailedTests + unloaded.length };
}

/** @param {string[]} lines */
function print(...lines) {
  process.stdout.write(`${lines.join('\n')}\n`);
}
