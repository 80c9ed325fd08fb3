import { lstatSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { suiteWithError, emptySuite, junitDocument } from '../../reports/index.ts';
import type { JunitSuite } from '../../reports/index.ts';
import { ProtectedFiles } from '../../runner/files/inputs.ts';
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
  /** Before the first result, the suite has only the command's name. */
  private suite = emptySuite('command');
  private earlier: readonly JunitSuite[] = [];

  /**
   * `path` as given; null: no file is wanted. `inputs`: files that must not be replaced, as paths from the directory.
   *
   * @throws {CommandError} of kind `output` if it cannot be written
   */
  constructor(
    path: string | null,
    { directory, version, codeDigest }: CommandHost,
    inputs: readonly string[] = [],
  ) {
    this.path = path === null ? null : resolve(directory, path);
    this.fixed = [
      ['lockstep', version],
      ['code', codeDigest],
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
   * Writes the results so far, instead of the earlier ones. `earlier`: suites that stand before this one.
   *
   * @throws {CommandError} of kind `output`, with what was to be written in short: it must not be lost with the file
   */
  replace(suite: () => JunitSuite, earlier: readonly JunitSuite[] = []): void {
    this.hold(suite);
    this.earlier = earlier;
    if (this.path === null) return;
    try {
      this.write(this.path);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      throw new CommandError('output', error.message, { notes: inShort(this.suite), cause: error });
    }
  }

  /** Keeps what is known by now for {@link JunitFile.breakOff}, which may come next. */
  hold(suite: () => JunitSuite): void {
    if (this.path !== null) this.suite = suite();
  }

  /** Adds the error that ended the command. */
  breakOff(error: CommandError): void {
    if (this.path === null) return;
    const text = [error.line(), ...error.notes].join('\n');
    this.suite = suiteWithError(this.suite, error.kind, error.message, text);
    try {
      this.write(this.path);
    } catch {
      // The first error is the one to report, and usually this is the same.
    }
  }

  private write(path: string): void {
    const suites = [...this.earlier, this.suite].map((suite) => {
      return { ...suite, properties: [...this.fixed, ...suite.properties] };
    });
    writeFileWhole(path, junitDocument(suites));
  }
}

/** What is wrong, in a line each, or that nothing is. */
function inShort({ name, cases }: JunitSuite): string[] {
  const wrong = cases.flatMap(({ name: id, outcome }) =>
    'message' in outcome ? [`Unwritten result of ${name}: ${id}: ${outcome.message}`] : [],
  );
  return wrong.length === 0 ? [`Unwritten result of ${name}: passed`] : wrong;
}

/**
 * Makes sure, by trying, that a file can be made and renamed to this one; and that this takes away no directory, no device
 * and no link to somewhere else.
 */
function expectReplaceable(path: string, given: string): void {
  const refusal = (what: string): CommandError =>
    new CommandError('output', `cannot write ${given}: it is ${what}; --junit takes the name of a file`);
  if (/[/\\]$/.test(given)) throw refusal('a directory');
  new OutputFile(path).abandon();
  const there = lstatSync(path, { throwIfNoEntry: false });
  if (there === undefined || there.isFile()) return;
  throw refusal(there.isDirectory() ? 'a directory' : 'not a regular file');
}
