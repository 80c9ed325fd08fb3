import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';

/**
 * A shell command that uses about one core.
 *
 * @typedef {object} Task
 * @property {string} name unique in its queue
 * @property {string} command
 * @property {number} seconds estimated duration; it only decides the order
 * @property {readonly string[]} [after] tasks that must pass first; names that are not in the queue are ignored
 */

/**
 * @typedef {object} Result
 * @property {Task} task
 * @property {number | null} status exit code; null: not started, after an abort or a failed prerequisite
 * @property {number} seconds
 * @property {string} output stdout and stderr, interleaved
 */

/**
 * Returns each task once, because several jobs can share one. Throws if two tasks have one name but different commands.
 *
 * @template {Task} T
 * @param {readonly T[]} tasks
 */
export function distinctTasks(tasks) {
  /** @type {Map<string, T>} */
  const byName = new Map();
  for (const task of tasks)
    if (byName.getOrInsert(task.name, task).command !== task.command)
      throw new Error(`two different tasks have the name ${task.name}`);
  return [...byName.values()];
}

/**
 * Runs a limited number of tasks at a time, first those that take longest together with their longest chain of
 * dependants. A failure stops only the tasks that depend on it.
 *
 * @param {readonly Task[]} tasks
 * @param {object} options
 * @param {number} options.concurrency
 * @param {string} options.logs folder for the output of each task, which can be read while it runs
 * @param {AbortSignal} options.signal terminates the running tasks, and starts no others
 * @param {(result: Result) => void} options.onFinish
 * @returns {Promise<Result[]>} in the order of `tasks`
 */
export async function runQueue(tasks, { concurrency, logs, signal, onFinish }) {
  mkdirSync(logs, { recursive: true });
  const names = new Set(tasks.map(({ name }) => name));
  /** @type {(task: Task) => number} */
  const chainOf = ({ name, seconds }) =>
    seconds + Math.max(0, ...tasks.filter(({ after }) => after?.includes(name)).map(chainOf));
  const waiting = tasks.toSorted((a, b) => chainOf(b) - chainOf(a));
  /** @type {Map<string, Result>} */
  const results = new Map();
  /** @type {Set<Promise<void>>} */
  const running = new Set();
  const isReady = (/** @type {Task} */ { after = [] }) =>
    after.every((name) => !names.has(name) || results.get(name)?.status === 0);

  for (;;) {
    const task = running.size < concurrency && !signal.aborted ? waiting.find(isReady) : undefined;
    if (task !== undefined) {
      waiting.splice(waiting.indexOf(task), 1);
      const done = runTask(task, logs, signal).then((result) => {
        running.delete(done);
        results.set(task.name, result);
        onFinish(result);
      });
      running.add(done);
    } else if (running.size > 0) {
      await Promise.race(running);
    } else {
      return tasks.map(
        (each) => results.get(each.name) ?? { task: each, status: null, seconds: 0, output: '' },
      );
    }
  }
}

/**
 * @param {Task} task
 * @param {string} logs
 * @param {AbortSignal} signal
 * @returns {Promise<Result>}
 */
function runTask(task, logs, signal) {
  const started = performance.now();
  const log = join(logs, `${task.name.replace(/\W+/g, '-')}.log`);
  const file = openSync(log, 'w');
  // Start a new process group, so that an abort also terminates the task's descendants.
  const child = spawn('bash', ['-c', task.command], { stdio: ['ignore', file, file], detached: true });
  closeSync(file);
  const terminate = () => child.pid !== undefined && process.kill(-child.pid, 'SIGTERM');
  signal.addEventListener('abort', terminate);
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code, killedBy) => {
      signal.removeEventListener('abort', terminate);
      const status = code ?? 128 + constants.signals[killedBy ?? 'SIGKILL'];
      resolve({
        task,
        status,
        seconds: (performance.now() - started) / 1000,
        output: readFileSync(log, 'utf8'),
      });
    });
  });
}
