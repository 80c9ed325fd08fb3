import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';

/** A program that goes on until it is stopped. */
export class LongProcess {
  /** What it has written so far. */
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

  /** Sends it a signal that does not end it. */
  signal(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }

  /** Ends it. Returns its exit code; null for a signal's. */
  async end(signal: NodeJS.Signals): Promise<number | null> {
    this.child.kill(signal);
    return this.exited();
  }

  /** Waits until it exits. Returns its exit code; null for a signal's. */
  async exited(): Promise<number | null> {
    await this.ended;
    return this.child.exitCode;
  }
}
