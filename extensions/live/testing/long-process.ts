import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';

/** A child process that runs until it is stopped. */
export class LongProcess {
  /** The process's standard output and standard error so far. */
  output = '';
  private readonly child: ChildProcess;
  private readonly ended: Promise<unknown>;

  constructor(program: string, ...argv: readonly string[]) {
    this.child = spawn(program, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [this.child.stdout, this.child.stderr])
      stream?.on('data', (piece: Buffer) => (this.output += piece.toString()));
    this.child.on('error', ({ message }) => (this.output += message));
    this.ended = new Promise((ended) => this.child.once('close', ended));
  }

  /** Sends the process a signal without waiting for it to exit. */
  signal(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }

  /**
   * Terminates the process with a signal. Resolves with its exit code, or with null if the signal killed it.
   */
  async end(signal: NodeJS.Signals): Promise<number | null> {
    this.child.kill(signal);
    return this.exited();
  }

  /** Waits until the process exits. Resolves with its exit code, or with null if a signal killed it. */
  async exited(): Promise<number | null> {
    await this.ended;
    return this.child.exitCode;
  }
}
