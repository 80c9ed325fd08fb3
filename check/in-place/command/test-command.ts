import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { processGroup } from './process-group.ts';
import type { ListedProcess } from './process-group.ts';

const MAX_OUTPUT_CHARS = 10_000_000;
/** How long to wait for the remaining output after the command has exited. */
const DRAIN_MS = 50;

/** The running test command, with all processes that it starts. */
export class TestCommand {
  /** Resolves to a description of the command's exit, such as `exit code 1`. */
  readonly ended: Promise<string>;
  /** The most recent part of the command's standard output and standard error, interleaved. */
  output = '';
  /** The time of the command's last output, according to `performance.now()`. */
  wroteAt = performance.now();
  private readonly pid: number | undefined;

  /** Starts `line` as a shell command. */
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

  /** The running processes of the command, or null if they cannot be listed. */
  get processes(): readonly ListedProcess[] | null {
    return this.pid === undefined ? null : processGroup(this.pid);
  }

  /** Kills all remaining processes of the command. */
  kill(): void {
    try {
      if (this.pid !== undefined)
        process.kill(process.platform === 'win32' ? this.pid : -this.pid, 'SIGKILL');
    } catch {
      // All of its processes have ended.
    }
  }
}
