import { paintFor } from '../../reports/terminal/paint.ts';
import { printable, printableInColour } from '../../reports/terminal/printable.ts';
import type { JunitSuite, Paint } from '../../reports/index.ts';
import type { CommandError } from '../../runner/host/command-error.ts';
import type { CommandHost, Output } from '../command-host.ts';
import type { JunitOptions, ShowOptions } from '../options/command-request.ts';
import { buildAndRuntime } from '../../runner/host/build-name.ts';
import { JunitFile } from './junit-file.ts';

/**
 * The command's output: either one JSON document or text for people, never both. It also writes the JUnit
 * file.
 */
export class Printer {
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
  /** Whether documents, suites and the exit code treat an incomplete result as a failure. */
  readonly requiresComplete: boolean;
  /** Colours of stdout. */
  readonly paint: Paint;
  /** The number of lines of notes so far, which share the first screen with the result. */
  linesAbove = 0;
  private readonly stdout: Output;
  private readonly stderr: Output;
  private readonly errorPaint: Paint;
  private readonly junit: JunitFile;
  private readonly build: string;

  /**
   * `inputs` are files that must not be replaced, relative to the current directory.
   *
   * @throws {CommandError} of kind `output` if the JUnit file cannot be written
   */
  constructor(
    {
      json,
      quiet,
      verbose = false,
      requiresComplete = false,
      junit = null,
    }: ShowOptions & Partial<JunitOptions>,
    host: CommandHost,
    inputs: readonly string[] = [],
  ) {
    const { stdout, stderr, environment } = host;
    this.build = buildAndRuntime(host);
    this.json = json;
    this.quiet = quiet;
    this.verbose = verbose;
    this.requiresComplete = requiresComplete;
    this.stdout = stdout;
    this.stderr = stderr;
    this.paint = paintFor({ isTerminal: stdout.isTerminal, environment });
    this.errorPaint = paintFor({ isTerminal: stderr.isTerminal, environment });
    this.junit = new JunitFile(junit, host, inputs);
  }

  /** Prints the single document of `--json`. */
  document(document: object): void {
    // JSON.stringify leaves some control characters as they are.
    const text = JSON.stringify(document).replace(/[\u007f-\u009f]|\p{Cf}/gu, (sign) =>
      Array.from(
        { length: sign.length },
        (_, at) => `\\u${sign.charCodeAt(at).toString(16).padStart(4, '0')}`,
      ).join(''),
    );
    this.stdout.write(`${text}\n`);
  }

  /** Prints text for another program unchanged, or wrapped in a document with `--json`. */
  text(text: string): void {
    if (this.json) this.document({ schema: 1, text });
    else this.stdout.write(text);
  }

  /** Prints lines of text, with control characters escaped. */
  lines(lines: readonly string[]): void {
    this.stdout.write(`${this.escape(lines.join('\n'))}\n`);
  }

  private escape(text: string): string {
    return this.paint.red('') === '' ? printable(text) : printableInColour(text);
  }

  /**
   * Prints the summary of a result. With `--verbose`, it is preceded by the tables, which must begin with an
   * empty line.
   */
  result(summary: readonly string[], tables: () => readonly string[]): void {
    this.lines(this.verbose ? [...tables().slice(1), '', ...summary] : summary);
  }

  /** Prints a line that is not part of the result. With `--json`, it goes to stderr. */
  aside(line: string): void {
    this.linesAbove += line.split('\n').length;
    (this.json ? this.stderr : this.stdout).write(`${this.escape(line)}\n`);
  }

  /** Prints notes for the user, except with `--quiet`. */
  notes(lines: readonly string[] = []): void {
    if (!this.quiet) for (const line of lines) this.aside(line);
  }

  /**
   * Writes the JUnit file, replacing earlier results. Call it before {@link Printer.document} and
   * {@link Printer.lines}, because an error must not follow a JSON document. `earlier` are suites that
   * precede this one.
   *
   * @throws {CommandError} of kind `output` if the file cannot be written
   */
  suite(suite: () => JunitSuite, earlier: readonly JunitSuite[] = []): void {
    this.junit.replace(suite, earlier);
  }

  /** Stores the results so far, which go into the JUnit file if an error follows. */
  suiteSoFar(suite: () => JunitSuite): void {
    this.junit.hold(suite);
  }

  /** Prints the error that ended the command, and adds it to the JUnit file. */
  error(error: CommandError): void {
    this.junit.writeError(error);
    if (this.json) {
      this.document(error.document());
      return;
    }
    const { red, dim } = this.errorPaint;
    // An interruption is not labelled as an error.
    const opening = error.kind === 'interrupted' ? '' : `${red('error:')} `;
    const lines = [`${opening}${printable(error.line())}`, ...error.notes.map(printable)];
    if (error.kind === 'internal') lines.push(this.build);
    // A stack trace helps with an internal error, but not with a user's mistake.
    if (error.kind === 'internal' && error.cause instanceof Error)
      lines.push('', dim(error.cause.stack ?? ''));
    this.stderr.write(`${lines.join('\n')}\n`);
  }
}
