import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const LAUNCHER = fileURLToPath(new URL('../../../../cli/launch.mjs', import.meta.url));

/** The command in a process of its own. */
export class LaunchedCommand {
  stdout = '';
  stderr = '';
  /** Resolves to the exit code, or to null if a signal ended the process. */
  readonly ended: Promise<number | null>;
  private readonly process: ChildProcess;

  constructor(directory: string, argv: readonly string[]) {
    const started = spawn(process.execPath, [LAUNCHER, 'sim', ...argv], { cwd: directory });
    this.process = started;
    started.stdout.setEncoding('utf8').on('data', (piece: string) => (this.stdout += piece));
    started.stderr.setEncoding('utf8').on('data', (piece: string) => (this.stderr += piece));
    this.ended = new Promise((resolve, reject) => {
      started.on('error', reject);
      started.on('close', resolve);
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.process.kill(signal);
  }

  /** Waits until the process has printed a text to stdout or stderr. */
  async waitForOutput(text: string): Promise<void> {
    while (!this.stdout.includes(text) && !this.stderr.includes(text)) {
      if (this.process.exitCode !== null) throw new Error(`it has ended without '${text}': ${this.stderr}`);
      await sleep(50);
    }
  }
}
