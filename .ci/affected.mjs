import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { EVERY_PART, LONG, git } from './jobs.mjs';

/**
 * What a job can read.
 *
 * @typedef {object} Reader
 * @property {readonly string[]} commands the files that these name are where its imports start
 * @property {readonly string[]} inputs the files and folders that it uses without naming them, and extensions such as `.md`
 */

/**
 * The code that every job runs: the command, and what builds and tests it. It registers the cluster and the extensions, but
 * runs them only on request. So its imports are not followed, and a job that runs one of those has it among its inputs.
 */
const COMMON =
  /^(?:(?:cli|gates|platform|reports|runner|sim|dev\/bundle|dev\/vitest)\/|exports\/(?!raft|controllers)|package(?:-lock)?\.json$|vitest\.config\.ts$)/;

/** The files that belong to no folder's product. Only a file that names them reaches them. */
const NO_PRODUCT = /\.test\.tsx?$|\.md$|\/(?:testing|golden|__snapshots__)\//;

const CODE = /\.[cm]?[jt]sx?$/;

/** Matches a string that can be a path, or the start of a template up to its first variable. */
const PATH = /(?<=['"`])[\w.-]*[/.][\w./-]*(?=['"`]|\$\{)/g;

/** Matches comments and imports of types, which load nothing. */
const INERT = /^\s*(?:\/\/|\/?\*).*|^(?:import|export) type [^;]*;/gm;

/**
 * Returns the names of the long jobs that the changes since a commit can reach, including those that are not committed.
 *
 * @param {string} ref
 */
export function jobsAffectedSince(ref) {
  const paths = (/** @type {string[]} */ ...command) =>
    git(...command)
      .split('\0')
      .filter((path) => path !== '');
  const changed = [
    ...paths('diff', '-z', '--name-only', '--no-renames', ref, '--'),
    ...paths('ls-files', '-z', '--others', '--exclude-standard'),
  ];
  const files = [...new Set([...paths('ls-files', '-z'), ...changed])];
  const jobs = LONG.map(({ name, tasks, inputs = EVERY_PART }) => ({
    name,
    commands: tasks().map(({ command }) => command),
    inputs,
  }));
  const gate = { commands: files.filter((file) => /(?<!\.long)\.test\.ts$/.test(file)), inputs: [] };
  return affectedBy(jobs, gate, files, '.')(changed).map(({ name }) => name);
}

/**
 * Returns a function that selects the jobs which a change can reach. A job reaches its inputs, the files in its commands,
 * and every file or folder that one of those imports or names in a string. A changed file that no job and no check of
 * the gate reaches selects all jobs.
 *
 * @template {Reader} Job
 * @param {readonly Job[]} jobs
 * @param {Reader} gate
 * @param {readonly string[]} files all files of the checkout, from its root
 * @param {string} root
 * @returns {(changed: readonly string[]) => readonly Job[]}
 */
export function affectedBy(jobs, gate, files, root) {
  const known = new Set(files);
  const common = new Set(files.filter((file) => COMMON.test(file) && !NO_PRODUCT.test(file)));
  /** @type {Map<string, string[]>} */
  const folders = new Map();
  for (const file of files)
    for (let folder = posix.dirname(file); folder !== '.'; folder = posix.dirname(folder))
      folders.getOrInsert(folder, []).push(file);

  /** Returns the file at a path, or the files of that folder apart from its own tests and pages. */
  const filesAt = (/** @type {string} */ path) => {
    const folder = path.replace(/\/$/, '');
    if (known.has(path)) return [path];
    return (folders.get(folder) ?? []).filter((file) => !NO_PRODUCT.test(file.slice(folder.length)));
  };

  /** @param {string} file */
  function namedBy(file) {
    const source = join(root, file);
    if (common.has(file) || !CODE.test(file) || !existsSync(source)) return [];
    const folder = posix.dirname(file);
    const paths = (readFileSync(source, 'utf8').replaceAll(INERT, '').match(PATH) ?? [])
      .flatMap((path) => [posix.join(folder, path), path, path.replace(/^lockstep\/(\w+)$/, 'exports/$1.ts')])
      // A folder that contains the file is only the start of other paths.
      .filter((path) => !`${folder}/`.startsWith(path.replace(/\/?$/, '/')));
    // A test can build the paths of its fixtures in any way.
    const fixtures = /\.test\./.test(file) ? [`${folder}/testing`, `${folder}/golden`] : [];
    return [...new Set([...paths, ...fixtures])].flatMap(filesAt);
  }

  /** @type {Map<string, readonly string[]>} */
  const named = new Map();

  /** @param {Reader} reader */
  function reachOf({ commands, inputs }) {
    const reached = new Set([
      ...common,
      ...commands.flatMap((command) => command.split(' ').filter((word) => known.has(word))),
      ...inputs.flatMap((input) =>
        input.startsWith('.') ? files.filter((file) => file.endsWith(input)) : filesAt(input),
      ),
    ]);
    for (const file of reached)
      for (const other of named.getOrInsertComputed(file, namedBy)) reached.add(other);
    return reached;
  }

  const reaches = new Map([gate, ...jobs].map((reader) => [reader, reachOf(reader)]));
  const isUnclaimed = (/** @type {string} */ file) => !reaches.values().some((reach) => reach.has(file));
  return (changed) =>
    changed.some(isUnclaimed)
      ? jobs
      : jobs.filter((job) => changed.some((file) => reaches.get(job)?.has(file)));
}
