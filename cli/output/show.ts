import { paintFor, printable, printableInColour } from '../../reports/index.ts';
import type { JunitSuite, Paint } from '../../reports/index.ts';
import type { CommandError } from '../../runner/host/command-error.ts';
import type { CommandHost, Output } from '../command-host.ts';
import type { JunitOptions, ShowOptions } from '../options/command-request.ts';
import { JunitFile } from './junit-file.ts';

/** Where results go: one JSON document, or lines for people; never both. And a file for CI servers, beside either. */
export class Show {
  readonly json: boolean;
  readonly quiet: boolean;
  private readonly verbose: boolean;
  /** Colours of stdout. */
  readonly paint: Paint;
  private readonly stdout: Output;
  private readonly stderr: Output;
  private readonly errorPaint: Paint;
  private readonly junit: JunitFile;

  /**
   * `inputs`: files that must not be replaced, as paths from the current directory.
   *
   * @throws {CommandError} of kind `output` if the file for CI servers cannot be written
   */
  constructor(
    { json, quiet, verbose = false, junit = null }: ShowOptions & Partial<JunitOptions>,
    host: CommandHost,
    inputs: readonly string[] = [],
  ) {
    const { stdout, stderr, environment } = host;
    this.json = json;
    this.quiet = quiet;
    this.verbose = verbose;
    this.stdout = stdout;
    this.stderr = stderr;
    this.paint = paintFor({ isTerminal: stdout.isTerminal, environment });
    this.errorPaint = paintFor({ isTerminal: stderr.isTerminal, environment });
    this.junit = new JunitFile(junit, host, inputs);
  }

  /** The one document of `--json`. */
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

  /** What another program reads, as it is; with `--json`, within the document. */
  text(text: string): void {
    if (this.json) this.document({ schema: 1, text });
    else this.stdout.write(text);
  }

  /** Lines for people. */
  lines(lines: readonly string[]): void {
    this.stdout.write(`${this.shown(lines.join('\n'))}\n`);
  }

  private shown(text: string): string {
    return this.paint.red('') === '' ? printable(text) : printableInColour(text);
  }

  /** The last lines of a result; above them its tables, which begin with an empty line, where they are asked for. */
  result(summary: readonly string[], tables: () => readonly string[]): void {
    this.lines(this.verbose ? [...tables().slice(1), '', ...summary] : summary);
  }

  /** A line beside the result, which must not get into the document. */
  aside(line: string): void {
    (this.json ? this.stderr : this.stdout).write(`${this.shown(line)}\n`);
  }

  /** What the user has to know of the files that were read, unless only the verdict is wanted. */
  notes(lines: readonly string[] = []): void {
    if (!this.quiet) for (const line of lines) this.aside(line);
  }

  /**
   * Writes the results for CI servers, and replaces earlier ones. Call it before {@link Show.document} and {@link
   * Show.lines}: an error must not follow a document. `earlier`: suites that stand before it.
   *
   * @throws {CommandError} of kind `output` if the file cannot be written
   */
  suite(suite: () => JunitSuite, earlier: readonly JunitSuite[] = []): void {
    this.junit.replace(suite, earlier);
  }

  /** The results for CI servers, to be written if an error comes next. */
  suiteSoFar(suite: () => JunitSuite): void {
    this.junit.hold(suite);
  }

  /** Why there is no result, or no more of it. */
  error(error: CommandError): void {
    this.junit.breakOff(error);
    if (this.json) {
      this.document(error.document());
      return;
    }
    const { red, dim } = this.errorPaint;
    // After Ctrl-C, no error is shown.
    const opening = error.kind === 'interrupted' ? '' : `${red('error:')} `;
    const lines = [`${opening}${printable(error.line())}`, ...error.notes.map(printable)];
    // What is broken here has to be found here, so the place in the code helps; a user's mistake has none.
    if (error.kind === 'internal' && error.cause instanceof Error)
      lines.push('', dim(error.cause.stack ?? ''));
    this.stderr.write(`${lines.join('\n')}\n`);
  }
}
