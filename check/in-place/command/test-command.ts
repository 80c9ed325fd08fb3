import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

const MAX_OUTPUT_CHARS = 10_000_000;
/** The time in which the last output of an ended command arrives. */
const DRAIN_MS = 50;

/** The running test command, with all processes that it starts. */
export class TestCommand {
  /** Resolves to how it has ended, such as `exit code 1`. */
  readonly ended: Promise<string>;
  /** The end of what it has written to both of its outputs. */
  output = '';
  /** When it has last written something, by `performance.now()`. */
  wroteAt = performance.now();
  private readonly pid: number | undefined;

  /** `line` is a line for the shell. */
  constructor(line: string, directory: string, env: Readonly<Record<string, string | undefined>>) {
    // Its own process group lets it be ended as a whole, and keeps Ctrl-C from it.
    const child = spawn(line, {
      shell: true,
      cwd: directory,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: process.platform !== 'win32',
    });
    this.pid = child.pid;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.output += text;
        if (this.output.length > 2 * MAX_OUTPUT_CHARS) this.output = this.output.slice(-MAX_OUTPUT_CHARS);
        this.wroteAt = performance.now();
      });
    this.ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.on('exit', (code, signal) => resolve(signal === null ? `exit code ${code}` : `signal ${signal}`));
    }).then(async (end) => {
      await sleep(DRAIN_MS);
      child.stdout.destroy();
      child.stderr.destroy();
      return end;
    });
  }

  /** Kills whatever is left of it. */
  kill(): void {
    try {
      if (this.pid !== undefined)
        process.kill(process.platform === 'win32' ? this.pid : -this.pid, 'SIGKILL');
    } catch {
      // All of its processes have ended.
    }
  }
}
