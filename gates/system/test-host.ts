import { paintFor, printable, printableInColour } from '../../reports/index.ts';
import type { GateCommand, Paint } from '../../reports/index.ts';
import type { CommandError } from '../../runner/host/command-error.ts';
import { UNKNOWN_CODE } from '../../runner/host/host.ts';
import type { Host } from '../../runner/host/host.ts';
import { NO_PROGRESS } from '../../runner/host/progress.ts';
import { codeDigest } from './code-digest.ts';

/** Collects the text of a failing test's message: the runner's notes, and then the report. */
export class TestMessage {
  readonly paint: Paint = paintFor({ isTerminal: false, environment: process.env });
  private readonly lines: string[] = [];

  add(lines: readonly string[] = []): void {
    this.lines.push(...lines);
  }

  /** The message, with the control characters of users' texts escaped. */
  text(): string {
    const text = this.lines.join('\n');
    return (this.paint.red('') === '' ? printable(text) : printableInColour(text)).trimEnd();
  }
}

/** Returns what the command prints for an error. */
export function textOf(error: CommandError): string {
  return [error.line(), ...error.notes].join('\n');
}

/** Yields to the event loop, so that vitest does not consider the test to be hanging. */
export function yieldNow(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** The host of the runner within a test. Notes are added to `message`. `gate` is given if only the test can repeat the runs. */
export function testHost(message = new TestMessage(), gate?: GateCommand): Host {
  return {
    progress: {
      ...NO_PROGRESS,
      notes: (lines) => message.add(lines),
      warning: (line) => message.add([line]),
    },
    environment: process.env,
    directory: process.cwd(),
    version: UNKNOWN_CODE,
    codeDigest: UNKNOWN_CODE,
    computeCodeDigest: codeDigest,
    programDigest: UNKNOWN_CODE,
    mutant: null,
    ...(gate === undefined ? {} : { gate }),
    launch: () => Promise.reject(new Error('a gate starts no processes')),
    startThreads: null,
    processors: 1,
    clock: () => performance.now(),
    drawSeed: () => Math.floor(Math.random() * 2 ** 31),
    yieldNow,
    // Ctrl-C stops vitest itself.
    onInterrupt: () => () => undefined,
  };
}
