import { lstatSync, rmSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { resolve } from 'node:path';
import { COMPLETED, suiteWithError, emptySuite } from '../../reports/junit/junit-suite.ts';
import { junitDocument } from '../../reports/junit/junit-document.ts';
import type { JunitSuite } from '../../reports/index.ts';
import { relativePath } from '../../reports/paths.ts';
import { ProtectedFiles } from '../../runner/files/protected-files.ts';
import { OutputFile, writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { CommandHost } from '../command-host.ts';

/**
 * The file of `--junit`. It is written as soon as there is a result, and rewritten when there is more, so that an
 * interrupted command leaves its results so far. An older file is removed first: a server must not take an old result
 * for this one.
 */
export class JunitFile {
  private readonly path: string | null;
  private readonly fixed: JunitSuite['properties'];
  /** The system or scenario that the command reads, if it is the user's. */
  private readonly source: Pick<JunitSuite, 'file'>;
  /** The latest results. Before the first one, the suite is empty. */
  private suite = emptySuite('command');
  private earlier: readonly JunitSuite[] = [];

  /**
   * `path` is as the user gave it, or null if no file is wanted. `inputs` are files that must not be
   * replaced.
   *
   * @throws {CommandError} of kind `output` if the file cannot be written
   */
  constructor(
    path: string | null,
    { directory, version, codeDigest, programDigest }: CommandHost,
    inputs: readonly string[] = [],
  ) {
    this.path = path === null ? null : resolve(directory, path);
    const file = inputs.find((input) => /\.(?:[cm]?[jt]s|ya?ml)$/.test(input));
    this.source = file === undefined ? {} : { file: relativePath(directory, resolve(directory, file)) };
    this.fixed = [
      ['lockstep', version],
      ['code', codeDigest],
      ['build', programDigest],
    ];
    if (path === null || this.path === null) return;
    if (new ProtectedFiles(inputs, directory).has(this.path)) {
      const message = `cannot write ${path}: it is the file that the command reads; give --junit another name`;
      throw new CommandError('output', message);
    }
    expectReplaceable(this.path, path);
    rmSync(this.path, { force: true });
  }

  /**
   * Writes the results so far, replacing the file's content. `earlier` are suites that precede this one.
   *
   * @throws {CommandError} of kind `output`, with a summary of the results, so that they are not lost with
   *   the file
   */
  replace(suite: () => JunitSuite, earlier: readonly JunitSuite[] = []): void {
    this.hold(suite);
    this.earlier = earlier;
    if (this.path === null) return;
    try {
      this.write(this.path);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      throw new CommandError('output', error.message, {
        notes: [...earlier, this.suite].flatMap(summarize),
        cause: error,
      });
    }
  }

  /** Stores the results so far without writing them, in case {@link JunitFile.writeError} is called next. */
  hold(suite: () => JunitSuite): void {
    if (this.path !== null) this.suite = suite();
  }

  /** Adds the error that ended the command. */
  writeError(error: CommandError): void {
    if (this.path === null) return;
    const text = [error.line(), ...error.notes].join('\n');
    this.suite = suiteWithError(this.suite, error.kind, error.message, text);
    try {
      this.write(this.path);
    } catch {
      // Report the first error instead, which usually has the same cause.
    }
  }

  private write(path: string): void {
    const suites = [...this.earlier, this.suite].map((suite) => {
      return { ...suite, ...this.source, properties: [...this.fixed, ...suite.properties] };
    });
    writeFileWhole(path, junitDocument(suites));
  }
}

/** Summarises a suite: one line for each failed case, or one line that says that it passed. */
function summarize({ name, cases }: JunitSuite): string[] {
  const wrong = cases.flatMap(({ name: id, outcome }) =>
    'message' in outcome ? [`Unwritten result of ${name}: ${id}: ${outcome.message}`] : [],
  );
  const isComplete = cases.every(({ name: id, outcome }) => id !== COMPLETED || outcome.kind === 'held');
  return wrong.length === 0
    ? [`Unwritten result of ${name}: ${isComplete ? 'passed' : 'incomplete'}`]
    : wrong;
}

/**
 * Checks that a file can be written at this path, by trying it, and that doing so would not replace a
 * directory, a device or a link.
 */
function expectReplaceable(path: string, given: string): void {
  const refusal = (what: string): CommandError =>
    new CommandError('output', `cannot write ${given}: it is ${what}; --junit takes the name of a file`);
  if (/[/\\]$/.test(given)) throw refusal('a directory');
  // A device is in a folder that only root can write, which would hide the better reason.
  const stats = statsOf(path);
  if (stats?.isFile() === false) throw refusal(stats.isDirectory() ? 'a directory' : 'not a regular file');
  new OutputFile(path).abandon();
}

/** Returns null if nothing is at the path, or it cannot be reached. The attempt to write then reports why. */
function statsOf(path: string): Stats | null {
  try {
    return lstatSync(path);
  } catch {
    return null;
  }
}
